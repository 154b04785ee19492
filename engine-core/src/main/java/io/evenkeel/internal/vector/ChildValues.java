package io.evenkeel.internal.vector;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the objects of lists or maps that are stored as ranges of positions in child vectors. */
@FunctionalInterface
public interface ChildValues {
    /** Returns the element at a position. */
    @Nullable
    Object element(int position);

    /** Returns the list or map of the elements in a range. */
    default Object collection(int from, int to) {
        return list(from, to);
    }

    /** Returns the list of the elements in a range. All lists are of one kind, which is unmodifiable by default. */
    default List<@Nullable Object> list(int from, int to) {
        return Collections.unmodifiableList(Arrays.asList(elements(from, to)));
    }

    /** Returns a new array of the elements in a range. */
    default @Nullable Object[] elements(int from, int to) {
        @Nullable Object[] values = new Object[to - from];
        for (int i = 0; i < values.length; i++) {
            values[i] = element(from + i);
        }
        return values;
    }
}
