package io.evenkeel.internal.codec;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The behaviour of a plain JDK collection, apart from its elements and their order. Ordinals are stored in files: new
 * constants go at the end.
 */
@SuppressWarnings({"NullAway", "EnumOrdinal"}) // elements may be null; ordinals are the stored numbers
enum CollectionKind {
    /** Read as an {@link ArrayList}, {@link LinkedHashSet} or {@link LinkedHashMap}. */
    MUTABLE,
    /** {@code List.of}, {@code Set.of} and {@code Map.of}, which reject null even as an argument of {@code contains}. */
    IMMUTABLE,
    /** {@code Stream.toList}, which accepts null. */
    STREAM_LIST,
    /** {@code Arrays.asList}. */
    FIXED_SIZE,
    /** {@code Collections.emptyList}, {@code emptySet} and {@code emptyMap}. */
    EMPTY,
    /** {@code Collections.singletonList}, {@code singleton} and {@code singletonMap}. */
    SINGLETON,
    /** {@code Collections.unmodifiableList} and {@code nCopies}. */
    UNMODIFIABLE_LIST,
    /** A {@link LinkedHashMap} in access order. */
    ACCESS_ORDERED,
    /** Any other wrapper of {@link Collections}: it behaves as the collection that it wraps, so both must be written. */
    WRAPPER;

    private static final List<CollectionKind> ALL = List.of(values());

    private static final ClassValue<CollectionKind> BY_CLASS = new ClassValue<>() {
        @Override
        protected CollectionKind computeValue(Class<?> type) {
            String name = type.getName();
            if (name.startsWith("java.util.ImmutableCollections$")) {
                return IMMUTABLE;
            } else if (name.equals("java.util.Arrays$ArrayList")) {
                return FIXED_SIZE;
            } else if (!name.startsWith("java.util.Collections$")) {
                return MUTABLE;
            } else if (name.contains("$Empty")) {
                return EMPTY;
            } else if (name.contains("$Singleton")) {
                return SINGLETON;
            } else if (List.class.isAssignableFrom(type)
                    && (name.contains("$Unmodifiable") || name.contains("$Copies"))) {
                return UNMODIFIABLE_LIST;
            }
            return Serializable.class.isAssignableFrom(type) ? WRAPPER : MUTABLE;
        }
    };

    static CollectionKind ofClass(Class<?> type) {
        return BY_CLASS.get(type);
    }

    static CollectionKind of(Object collection) {
        if (collection.getClass() == ArrayList.class) {
            return MUTABLE;
        }
        if (collection instanceof LinkedHashMap<?, ?> map) {
            return isAccessOrdered(map) ? ACCESS_ORDERED : MUTABLE;
        }
        CollectionKind kind = ofClass(collection.getClass());
        return kind == IMMUTABLE && collection instanceof List<?> list && acceptsNull(list) ? STREAM_LIST : kind;
    }

    static CollectionKind withNumber(int number) {
        if (number < 0 || number >= ALL.size()) {
            throw new MalformedEncodingException("no kind of collection has the number " + number);
        }
        return ALL.get(number);
    }

    /** {@code List.copyOf} returns its argument only if that is an immutable list which rejects null. */
    @SuppressWarnings("ReferenceEquality") // that is the test
    private static boolean acceptsNull(List<?> immutable) {
        for (int i = 0; i < immutable.size(); i++) {
            if (immutable.get(i) == null) {
                return true;
            }
        }
        return List.copyOf(immutable) != immutable;
    }

    /** The order has no getter. It is tested on a clone, as other threads may be reading the map. */
    @SuppressWarnings("NonApiType") // only this class has an access order
    static boolean isAccessOrdered(LinkedHashMap<?, ?> map) {
        @SuppressWarnings("unchecked") // emptied before it is used
        Map<Object, Object> probe = (Map<Object, Object>) map.clone();
        probe.clear();
        probe.put(0, 0);
        probe.put(1, 1);
        probe.put(0, 0);
        return probe.keySet().iterator().next().equals(1);
    }

    /** Takes ownership of the array. */
    List<?> list(@Nullable Object[] elements) {
        return switch (this) {
            case MUTABLE -> new ArrayList<>(Arrays.asList(elements));
            case IMMUTABLE -> List.of(elements);
            case STREAM_LIST -> Arrays.stream(elements).toList();
            case FIXED_SIZE -> Arrays.asList(elements);
            case EMPTY -> Collections.emptyList();
            case SINGLETON -> Collections.singletonList(elements[0]);
            case UNMODIFIABLE_LIST -> Collections.unmodifiableList(Arrays.asList(elements));
            case ACCESS_ORDERED, WRAPPER -> throw notA("list");
        };
    }

    Set<?> set(@Nullable Object[] elements) {
        Set<Object> set = new LinkedHashSet<>(Arrays.asList(elements));
        if (set.size() != elements.length) {
            throw new MalformedEncodingException("a set of " + elements.length + " elements, of which only "
                    + set.size() + " differ; classes of elements need equals and hashCode that are stable");
        }
        return switch (this) {
            case MUTABLE -> set;
            case IMMUTABLE -> Set.of(elements);
            case EMPTY -> Collections.emptySet();
            case SINGLETON -> Collections.singleton(elements[0]);
            case STREAM_LIST, FIXED_SIZE, UNMODIFIABLE_LIST, ACCESS_ORDERED, WRAPPER -> throw notA("set");
        };
    }

    Map<?, ?> map(@Nullable Object[] keys, @Nullable Object[] values) {
        Map<Object, Object> map = new LinkedHashMap<>(keys.length * 2, 0.75f, this == ACCESS_ORDERED);
        for (int i = 0; i < Math.min(keys.length, values.length); i++) {
            map.put(keys[i], values[i]);
        }
        if (map.size() != keys.length || keys.length != values.length) {
            throw new MalformedEncodingException(
                    "a map of " + keys.length + " keys and " + values.length + " values has " + map.size()
                            + " entries; classes of keys need equals and hashCode that are stable");
        }
        return switch (this) {
            case MUTABLE, ACCESS_ORDERED -> map;
            case IMMUTABLE -> Map.copyOf(map);
            case EMPTY -> Collections.emptyMap();
            case SINGLETON -> Collections.singletonMap(keys[0], values[0]);
            case STREAM_LIST, FIXED_SIZE, UNMODIFIABLE_LIST, WRAPPER -> throw notA("map");
        };
    }

    private MalformedEncodingException notA(String what) {
        return new MalformedEncodingException("no " + what + " is of the kind " + this);
    }
}
