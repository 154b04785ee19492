package io.evenkeel.internal.shuffle.format;

import io.evenkeel.internal.codec.RecordLayout;
import java.util.ArrayList;
import java.util.List;

/** Numbers record layouts in the order they first appear; there are few. Confined to one thread. */
public final class LayoutTable {

    private final List<RecordLayout> layouts = new ArrayList<>();

    /** Returns the layout's number, from 0. */
    public int numberOf(RecordLayout layout) {
        int known = layouts.indexOf(layout);
        if (known < 0) {
            layouts.add(layout);
        }
        return known < 0 ? layouts.size() - 1 : known;
    }

    /** Returns all layouts, by number. */
    public List<RecordLayout> layouts() {
        return List.copyOf(layouts);
    }
}
