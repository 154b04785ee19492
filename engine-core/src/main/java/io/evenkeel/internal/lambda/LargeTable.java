package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.LookupTable;
import java.util.Map;
import java.util.Set;

/**
 * Recognises a constant map or set with too many entries to memoise its lookups, or to check the classes of its values in each
 * task. A trace assumes that they all have the class of the first. It always tests {@code containsKey} before it uses one, and the
 * kernel of that test gives up at a value of another class. Stateless.
 */
public final class LargeTable {

    /** The size limit of a table whose lookups are memoised. */
    static final int MAX_MEMOIZED_VALUES = 1 << 18;

    /** Each component of a record has a memo of its own, which a short task would not get to use. */
    static final int MAX_MEMOIZED_RECORDS = 1 << 12;

    private LargeTable() {}

    /** Returns whether a constant is such a table. */
    public static boolean is(Object table) {
        int size = LookupTable.keysOf(table).size();
        return (table instanceof Map || table instanceof Set)
                && size > MAX_MEMOIZED_RECORDS
                && (size > MAX_MEMOIZED_VALUES || valueClass(table).isRecord());
    }

    /** Returns the class of the first value of a map that is not empty; {@code Object} for null, and for a set. */
    public static Class<?> valueClass(Object table) {
        Object first = table instanceof Map<?, ?> map ? map.values().iterator().next() : null;
        return first == null ? Object.class : first.getClass();
    }
}
