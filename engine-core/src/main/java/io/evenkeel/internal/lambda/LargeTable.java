package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.LookupTable;
import java.util.Map;
import java.util.Set;

/**
 * Recognises a constant map or set with too many entries to check the classes of its values in each
 * task. A trace assumes that they all have the class of the first. It always tests {@code containsKey} before it uses one, and the
 * kernel of that test gives up at a value of another class. Stateless.
 */
public final class LargeTable {

    /** The size limit of a map or set whose lookups are memoised together with the calls around them. */
    static final int MAX_MEMOIZED_ENTRIES = 1 << 12;

    private LargeTable() {}

    /** Returns whether a constant is such a table. */
    public static boolean is(Object table) {
        return (table instanceof Map || table instanceof Set)
                && LookupTable.keysOf(table).size() > MAX_MEMOIZED_ENTRIES;
    }

    /** Returns the class of the first value of a map that is not empty; {@code Object} for null, and for a set. */
    public static Class<?> valueClass(Object table) {
        Object first = table instanceof Map<?, ?> map ? map.values().iterator().next() : null;
        return first == null ? Object.class : first.getClass();
    }
}
