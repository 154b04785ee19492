package io.evenkeel.internal.record;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** The stored form of a set whose order means nothing. Files write it as it is, and a row sorts it. Not thread-safe. */
public final class SetElements extends ArrayList<@Nullable Object> {

    private SetElements() {}

    /** Returns whether the order of some elements means nothing. */
    public static boolean areUnordered(Object elements) {
        return elements instanceof SetElements || (elements instanceof Set && !(elements instanceof SortedSet));
    }

    /**
     * Returns an empty list for a copy of a property's elements. If the property is declared as a set, that type decides
     * whether they have an order, so that equal sets of different classes are treated alike.
     */
    static List<@Nullable Object> listFor(Class<?> declared, Object elements) {
        if (!Set.class.isAssignableFrom(declared)) {
            return listFor(elements);
        }
        return declared.isAssignableFrom(HashSet.class) ? new SetElements() : new ArrayList<>();
    }

    /** Returns an empty list for a copy of some elements, which is unordered if they are. */
    static List<@Nullable Object> listFor(Object elements) {
        return areUnordered(elements) ? new SetElements() : new ArrayList<>();
    }
}
