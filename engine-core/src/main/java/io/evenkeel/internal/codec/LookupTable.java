package io.evenkeel.internal.codec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A task's copy of a captured map, set or list, which its functions are proven to use only for lookups. It is therefore
 * a constant. Its classes extend the JDK's, so that it fits every variable that could hold the original.
 */
public sealed interface LookupTable {
    /** Replaces a {@code HashMap}. */
    final class OfMap extends LinkedHashMap<Object, Object> implements LookupTable {
        private OfMap(Map<?, ?> entries) {
            super(entries);
        }
    }

    /** Replaces a {@code HashSet}. */
    final class OfSet extends LinkedHashSet<Object> implements LookupTable {
        private OfSet(Set<?> elements) {
            super(elements);
        }
    }

    /** Replaces an {@code ArrayList} or the list of an array. */
    final class OfList extends ArrayList<Object> implements LookupTable {
        private OfList(List<?> elements) {
            super(elements);
        }
    }

    /**
     * Returns the copy of a {@linkplain ConstantClasses#isPlainTable plain table}; empty unless its keys are immutable
     * values or null.
     */
    static Optional<LookupTable> copyOf(Object table) {
        for (Object key : keysOf(table)) {
            if (key != null && !(key instanceof Enum<?>) && !ConstantClasses.isValue(key.getClass())) {
                return Optional.empty();
            }
        }
        return Optional.of(
                table instanceof Map<?, ?> map
                        ? new OfMap(map)
                        : table instanceof Set<?> set ? new OfSet(set) : new OfList((List<?>) table));
    }

    /** Returns the keys of any map or the elements of a collection, and none for other objects. */
    static Collection<?> keysOf(Object table) {
        return table instanceof Map<?, ?> map
                ? map.keySet()
                : table instanceof Collection<?> elements ? elements : List.of();
    }
}
