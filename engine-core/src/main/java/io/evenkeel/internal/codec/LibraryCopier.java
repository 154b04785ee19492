package io.evenkeel.internal.codec;

import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the objects whose fields are not accessible for a {@link ValueCopier}, which copies their parts. Confined to one thread.
 */
final class LibraryCopier {

    private static final Class<?> UNMODIFIABLE_LIST =
            Collections.unmodifiableList(new ArrayList<>()).getClass();

    /** Ends the search for plain data in a cycle. */
    private static final int MAX_PLAIN_DEPTH = 8;

    private final ValueCopier copier;

    LibraryCopier(ValueCopier copier) {
        this.copier = copier;
    }

    @SuppressWarnings({"unchecked", "JdkObsolete"}) // elements are only moved; the copy has the original's class
    Object copy(Object value) {
        Class<?> type = value.getClass();
        if (type == ArrayList.class) {
            return fill(value, new ArrayList<>(((List<?>) value).size()));
        } else if (type == LinkedList.class) {
            return fill(value, new LinkedList<>());
        } else if (type == ArrayDeque.class) {
            return fill(value, new ArrayDeque<>());
        } else if (type == HashSet.class) {
            return fill(value, new HashSet<>());
        } else if (type == LinkedHashSet.class) {
            return fill(value, new LinkedHashSet<>());
        } else if (type == TreeSet.class) {
            return fill(value, new TreeSet<>(((TreeSet<Object>) value).comparator()));
        } else if (type == HashMap.class) {
            return fill(value, new HashMap<>());
        } else if (type == LinkedHashMap.class) {
            Map<Object, Object> empty = (Map<Object, Object>) ((LinkedHashMap<?, ?>) value).clone();
            empty.clear(); // only a clone has the original's access order
            return fill(value, empty);
        } else if (type == TreeMap.class) {
            return fill(value, new TreeMap<>(((TreeMap<Object, Object>) value).comparator()));
        } else if (value instanceof EnumSet<?> constants) {
            return copier.remember(value, constants.clone());
        } else if (type == BitSet.class) {
            return copier.remember(value, ((BitSet) value).clone());
        } else if (value instanceof StringBuilder builder) {
            return copier.remember(value, new StringBuilder(builder));
        } else if (value instanceof Optional<?> optional) {
            return optional.map(copier::copyPart);
        } else if (type == CopyStrategy.IMMUTABLE_ENTRY) {
            Object[] parts = {((Map.Entry<?, ?>) value).getKey(), ((Map.Entry<?, ?>) value).getValue()};
            return copier.copyInPlace(parts) ? Map.entry(parts[0], parts[1]) : value;
        } else if (type == IntSummaryStatistics.class) {
            return combine((IntSummaryStatistics) value, new IntSummaryStatistics(), IntSummaryStatistics::combine);
        } else if (type == LongSummaryStatistics.class) {
            return combine((LongSummaryStatistics) value, new LongSummaryStatistics(), LongSummaryStatistics::combine);
        } else if (type == DoubleSummaryStatistics.class) {
            return combine(
                    (DoubleSummaryStatistics) value, new DoubleSummaryStatistics(), DoubleSummaryStatistics::combine);
        } else if (type == CopyStrategy.ARRAY_VIEW) {
            return Arrays.asList((Object[]) copier.copyArray(((List<?>) value).toArray()));
        }
        if (ConstantClasses.isHolder(type)) {
            return copyUnmodifiable(value);
        }
        Object copy = isPlainData(value, MAX_PLAIN_DEPTH) ? copyPlain(value) : null;
        return copier.remember(value, copy != null ? copy : SerializedCopy.of(value, copier::copyPart));
    }

    /**
     * Copies further containers of {@linkplain #isPlainData plain data} without Java serialization, which is many times slower.
     * They include the lists and maps of all readers. Returns null for another class.
     */
    @SuppressWarnings({"unchecked", "NullAway"}) // elements are only moved, and may be null
    private @Nullable Object copyPlain(Object value) {
        Class<?> type = value.getClass();
        CollectionKind kind = CollectionKind.ofClass(type);
        if (type == UNMODIFIABLE_LIST) {
            @Nullable Object[] elements = ((List<?>) value).toArray(new Object[0]);
            copier.copyInPlace(elements);
            return Collections.unmodifiableList(Arrays.asList(elements));
        } else if (kind == CollectionKind.EMPTY) {
            return value;
        } else if (kind == CollectionKind.SINGLETON && value instanceof Collection<?> one) {
            Object element = copier.copyPart(one.iterator().next());
            return value instanceof Set ? Collections.singleton(element) : Collections.singletonList(element);
        } else if (kind == CollectionKind.SINGLETON && value instanceof Map<?, ?> one) {
            Map.Entry<?, ?> entry = one.entrySet().iterator().next();
            return Collections.singletonMap(entry.getKey(), copier.copyPart(entry.getValue()));
        } else if (type == PriorityQueue.class) { // adding the elements of a heap in their order moves none
            return fill(value, new PriorityQueue<>(((PriorityQueue<Object>) value).comparator()));
        } else if (type == EnumMap.class) {
            Map<?, Object> copy = ((EnumMap<?, Object>) value).clone();
            copy.replaceAll((key, part) -> copier.copyPart(part));
            return copy;
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return new AbstractMap.SimpleEntry<>(copier.copyPart(entry.getKey()), copier.copyPart(entry.getValue()));
        }
        Object wrapped = WrappedCollections.unwrap(value);
        return wrapped != null && ClassFiles.isJdk(wrapped.getClass())
                ? WrappedCollections.wrap(copier.copyPart(wrapped))
                : null;
    }

    /**
     * Returns whether a value is a tree of records, flat beans, dates and the JDK's containers, whose keys and comparators are
     * immutable. Neither serialization hooks nor the order in which it is copied then matter.
     */
    private static boolean isPlainData(@Nullable Object value, int depth) {
        if (value == null || !ValueCopier.mayChange(value)) {
            return true;
        } else if (depth == 0) {
            return false;
        }
        return switch (CopyStrategy.of(value.getClass()).kind()) {
            case DATE, FLAT_BEAN, PRIMITIVE_ARRAY -> true;
            case RECORD ->
                RecordShape.of(value.getClass()).components().stream()
                        .allMatch(part -> isPlainData(part.valueOf(value), depth - 1));
            case LIBRARY -> holdsPlainData(value, depth - 1);
            case SHARED, UNCOPYABLE, OBJECT_ARRAY, FIELDS -> false;
        };
    }

    private static boolean holdsPlainData(Object container, int depth) {
        Class<?> type = container.getClass();
        if (container instanceof PriorityQueue<?> queue) {
            return type == PriorityQueue.class
                    && !ValueCopier.mayChange(queue.comparator())
                    && arePlainData(queue, depth);
        } else if (container instanceof Map.Entry<?, ?> entry) {
            return type == AbstractMap.SimpleEntry.class
                    && isPlainData(entry.getKey(), depth)
                    && isPlainData(entry.getValue(), depth);
        } else if (type != EnumMap.class && JdkCollections.descriptor(type) == null) {
            return false;
        }
        return container instanceof Map<?, ?> map
                ? arePlainData(map.keySet(), 0) && arePlainData(map.values(), depth)
                : arePlainData((Collection<?>) container, container instanceof Set ? 0 : depth);
    }

    private static boolean arePlainData(Collection<?> values, int depth) {
        for (Object value : values) {
            if (!isPlainData(value, depth)) {
                return false;
            }
        }
        return true;
    }

    private <T> T combine(T original, T empty, BiConsumer<T, T> combine) {
        combine.accept(empty, original);
        return copier.remember(original, empty);
    }

    private Object fill(Object original, Collection<Object> copy) {
        copier.remember(original, copy);
        ((Collection<?>) original).forEach(element -> copy.add(copier.copyPart(element)));
        return copy;
    }

    private Object fill(Object original, Map<Object, Object> copy) {
        copier.remember(original, copy);
        ((Map<?, ?>) original).forEach((key, value) -> copy.put(copier.copyPart(key), copier.copyPart(value)));
        return copy;
    }

    private Object copyUnmodifiable(Object holder) {
        if (holder instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new LinkedHashMap<>();
            map.forEach((key, value) -> copy.put(copier.copyPart(key), copier.copyPart(value)));
            return Map.copyOf(copy);
        }
        @Nullable Object[] elements = ((Collection<?>) holder).toArray();
        if (!copier.copyInPlace(elements)) {
            return holder;
        }
        return holder instanceof Set
                ? Set.of(elements)
                : Arrays.stream(elements).toList();
    }
}
