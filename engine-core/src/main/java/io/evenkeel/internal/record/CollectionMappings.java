package io.evenkeel.internal.record;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Maps the collection and map types of the JDK to lists and maps. Stateless. */
final class CollectionMappings {

    /** A declared type is read as the first of these that it accepts. */
    @SuppressWarnings("JdkObsolete") // for properties that are declared as LinkedList or Deque
    private static final List<Implementation<Collection<@Nullable Object>>> COLLECTIONS = List.of(
            new Implementation<>(ArrayList.class, ArrayList::new),
            new Implementation<>(LinkedHashSet.class, LinkedHashSet::new),
            new Implementation<>(TreeSet.class, TreeSet::new),
            new Implementation<>(LinkedList.class, LinkedList::new),
            new Implementation<>(ArrayDeque.class, ArrayDeque::new));

    private static final List<Implementation<Map<@Nullable Object, @Nullable Object>>> MAPS = List.of(
            new Implementation<>(LinkedHashMap.class, LinkedHashMap::new),
            new Implementation<>(TreeMap.class, TreeMap::new),
            new Implementation<>(ConcurrentHashMap.class, ConcurrentHashMap::new));

    private record Implementation<C>(Class<?> type, Supplier<C> empty) {}

    private CollectionMappings() {}

    static Optional<TypeMapping> ofCollection(Class<?> type, TypeMapping element, boolean isMutable) {
        ValueType stored = new ValueType.ListOf(element.stored());
        if (type == List.class && element.isIdentity() && !isMutable) {
            return Optional.of(TypeMapping.same(stored));
        }
        return find(COLLECTIONS, Iterable.class, type)
                .map(empty -> new TypeMapping(
                        type,
                        type,
                        stored,
                        new TypeMapping.Conversion(
                                value -> copy(value, SetElements.listFor(type, value), element::toStored),
                                value -> {
                                    Collection<@Nullable Object> read = copy(value, empty.get(), element::fromStored);
                                    return isMutable ? read : unmodifiable(type, read);
                                },
                                null)));
    }

    static Optional<TypeMapping> ofMap(Class<?> type, TypeMapping key, TypeMapping value, boolean isMutable) {
        ValueType stored = new ValueType.MapOf(key.stored(), value.stored());
        if (type == Map.class && key.isIdentity() && value.isIdentity() && !isMutable) {
            return Optional.of(TypeMapping.same(stored));
        }
        return find(MAPS, Map.class, type)
                .map(empty -> new TypeMapping(
                        type,
                        type,
                        stored,
                        new TypeMapping.Conversion(
                                map -> copy(map, new LinkedHashMap<>(), key::toStored, value::toStored),
                                map -> {
                                    Map<@Nullable Object, @Nullable Object> read =
                                            copy(map, empty.get(), key::fromStored, value::fromStored);
                                    return type == Map.class && !isMutable ? Collections.unmodifiableMap(read) : read;
                                },
                                null)));
    }

    private static <C> Optional<Supplier<C>> find(List<Implementation<C>> known, Class<?> family, Class<?> type) {
        return known.stream()
                .filter(each -> family.isAssignableFrom(type) && type.isAssignableFrom(each.type()))
                .findFirst()
                .map(Implementation::empty);
    }

    private static Object unmodifiable(Class<?> type, Collection<@Nullable Object> read) {
        if (type == Set.class) {
            return Collections.unmodifiableSet((Set<?>) read);
        }
        return type.isAssignableFrom(List.class) ? Collections.unmodifiableList((List<?>) read) : read;
    }

    private static Collection<@Nullable Object> copy(
            Object elements,
            Collection<@Nullable Object> target,
            Function<@Nullable Object, @Nullable Object> convert) {
        for (Object element : (Iterable<?>) elements) {
            target.add(convert.apply(element));
        }
        return target;
    }

    private static Map<@Nullable Object, @Nullable Object> copy(
            Object map,
            Map<@Nullable Object, @Nullable Object> target,
            Function<@Nullable Object, @Nullable Object> keys,
            Function<@Nullable Object, @Nullable Object> values) {
        ((Map<?, ?>) map).forEach((key, value) -> target.put(keys.apply(key), values.apply(value)));
        return target;
    }
}
