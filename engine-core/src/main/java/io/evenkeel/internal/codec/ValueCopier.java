package io.evenkeel.internal.codec;

import io.evenkeel.internal.record.Detachable;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.record.Pair;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes deep copies of values that the engine retains, or hands to a function that may modify them. Immutable values are
 * returned as they are, and so are objects that are not data; see {@link CopyStrategy}. Unlike a codec it needs no registry
 * and keeps transient fields. An instance makes one copy and is confined to one thread.
 */
public final class ValueCopier {

    private static final Class<?> UNMODIFIABLE_LIST =
            Collections.unmodifiableList(new ArrayList<>()).getClass();

    /** The copies of mutable objects so far, which preserves cycles and shared references. */
    private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>(4);

    private final Consumer<Object> uncopied;

    /** Whether singletons are detected; if not, they are already in {@link #copies}. */
    private final boolean findsSingletons;

    private final boolean detachesGroups;

    /** Whether {@code readResolve} has run on an object that is part of the copy, and may have modified it. */
    private boolean isTainted;

    private ValueCopier(Consumer<Object> uncopied, boolean findsSingletons, boolean detachesGroups) {
        this.detachesGroups = detachesGroups;
        this.uncopied = uncopied;
        this.findsSingletons = findsSingletons;
    }

    /** Returns a value with the same content that shares no mutable state with this one. */
    public static <T extends @Nullable Object> T copy(T value) {
        return copyValue(value, false);
    }

    @SuppressWarnings("unchecked") // a copy has the class of its original
    private static <T extends @Nullable Object> T copyValue(T value, boolean detachesGroups) {
        if (value == null || isScalar(value) || value.getClass() == BigDecimal.class) {
            return value;
        } else if (value instanceof Object[] array && areScalar(array)) {
            return (T) array.clone();
        }
        CopyStrategy strategy = CopyStrategy.of(value.getClass());
        return switch (strategy.kind()) {
            case SHARED, UNCOPYABLE -> value;
            case PRIMITIVE_ARRAY -> (T) copyPrimitives(value);
            case DATE -> (T) ((Date) value).clone();
            case FLAT_BEAN -> (T) BeanCopier.of(value.getClass()).copy(value);
            default -> (T) new ValueCopier(object -> {}, true, detachesGroups).copyRoot(strategy, value);
        };
    }

    /**
     * Works like {@link #copy(Object)} for a row that is retained: the values of a group, at any depth, become a list.
     */
    @SuppressWarnings({"unchecked", "NullAway"}) // a copy is of the row's type, as users see it; rows may be null
    public static <T extends @Nullable Object> T retained(T row) {
        return (T) copyValue(DetachedRows.detach(row), true);
    }

    /** Copies a value, and reports once each object in it that may change but can't be copied. */
    public static @Nullable Object copy(@Nullable Object value, Consumer<Object> uncopied) {
        return value == null || isScalar(value)
                ? value
                : new ValueCopier(uncopied, true, false).copyRoot(CopyStrategy.of(value.getClass()), value);
    }

    /** Returns a function's result, or a copy if the result is the argument, which the caller does not own. */
    @SuppressWarnings("ReferenceEquality") // the test is for identity
    public static <T extends @Nullable Object> T copyIfSame(T result, @Nullable Object argument) {
        // The type test comes first: comparing the reference of a box keeps the JIT compiler from eliminating the box.
        return isScalar(argument) || result != argument ? result : copy(result);
    }

    /** Returns whether a value may have mutable parts, as far as its class shows. */
    public static boolean mayChange(@Nullable Object value) {
        return value != null
                && !isScalar(value)
                && CopyStrategy.of(value.getClass()).kind() != CopyStrategy.Kind.SHARED;
    }

    private static boolean areScalar(@Nullable Object[] values) {
        for (Object value : values) {
            if (!isScalar(value)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isScalar(@Nullable Object value) {
        return value instanceof Long || value instanceof Integer || value instanceof Double || value instanceof String;
    }

    /**
     * Finding singletons runs {@code readResolve}, which may also initialize fields that the copy has already. In that case
     * the value is copied again without it, sharing the objects that the first pass shared.
     */
    @SuppressWarnings("ReferenceEquality") // a shared object is its own copy
    private Object copyRoot(CopyStrategy strategy, Object value) {
        Object copy = copyWith(strategy, value);
        if (!isTainted || copy == value) {
            return copy;
        }
        ValueCopier second = new ValueCopier(object -> {}, false, detachesGroups);
        copies.forEach((original, result) -> {
            if (original == result) {
                second.remember(original, original);
            }
        });
        return second.copyWith(strategy, value);
    }

    private @Nullable Object copyPart(@Nullable Object value) {
        if (value == null || isScalar(value)) {
            return value;
        } else if (detachesGroups && value instanceof Detachable group) {
            return copyPart(group.detached());
        }
        CopyStrategy strategy = CopyStrategy.of(value.getClass());
        Object known = strategy.kind() == CopyStrategy.Kind.SHARED ? value : copies.get(value);
        return known != null ? known : copyWith(strategy, value);
    }

    private Object copyWith(CopyStrategy strategy, Object value) {
        return switch (strategy.kind()) {
            case SHARED -> value;
            case UNCOPYABLE -> {
                uncopied.accept(value);
                yield remember(value, value);
            }
            case PRIMITIVE_ARRAY -> remember(value, copyPrimitives(value));
            case OBJECT_ARRAY -> copyArray((Object[]) value);
            case RECORD -> copyRecord(value);
            case FLAT_BEAN -> remember(value, BeanCopier.of(value.getClass()).copy(value));
            case DATE -> remember(value, ((Date) value).clone());
            case FIELDS -> copyFields(strategy, value);
            case LIBRARY -> copyLibraryValue(value);
        };
    }

    private <T> T remember(Object original, T copy) {
        copies.put(original, copy);
        return copy;
    }

    private static Object copyPrimitives(Object array) {
        int length = Array.getLength(array);
        Object copy = Array.newInstance(array.getClass().getComponentType(), length);
        System.arraycopy(array, 0, copy, 0, length);
        return copy;
    }

    private Object copyArray(Object[] array) {
        @Nullable Object[] copy = remember(array, array.clone());
        copyInPlace(copy);
        return copy;
    }

    /** Replaces the elements by copies; returns whether any of them is a new object. */
    private boolean copyInPlace(@Nullable Object[] elements) {
        boolean changed = false;
        for (int i = 0; i < elements.length; i++) {
            Object copy = copyPart(elements[i]);
            changed |= copy != elements[i];
            elements[i] = copy;
        }
        return changed;
    }

    @SuppressWarnings("NullAway") // a pair may hold nulls
    private Object copyRecord(Object record) {
        if (record instanceof Pair<?, ?> pair) {
            Object key = copyPart(pair.key());
            Object value = copyPart(pair.value());
            return key == pair.key() && value == pair.value() ? pair : new Pair<>(key, value);
        }
        RecordShape shape = RecordShape.of(record.getClass());
        @Nullable Object[] components = new Object[shape.components().size()];
        Arrays.setAll(components, i -> shape.components().get(i).valueOf(record));
        if (!copyInPlace(components)) {
            return record;
        }
        try {
            return (Object) RecordConstructors.spreading(shape).invokeExact(components);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("can't copy a " + record.getClass().getName(), e);
        }
    }

    private Object copyFields(CopyStrategy strategy, Object value) {
        Object copy = remember(value, strategy.newInstance());
        try {
            for (Field field : strategy.fields()) {
                Object content = field.get(value);
                field.set(copy, field.getType().isPrimitive() ? content : copyPart(content));
            }
            if (findsSingletons && strategy.readResolve() != null) {
                if (strategy.resolvesToOriginal(copy, value)) {
                    return remember(value, value);
                }
                isTainted = true;
            }
            return copy;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("can't copy a " + value.getClass().getName(), e);
        }
    }

    @SuppressWarnings({"unchecked", "JdkObsolete", "NullAway"}) // elements are only moved, and may be null
    private Object copyLibraryValue(Object value) {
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
        } else if (type == PriorityQueue.class) { // adding the elements of a heap in their order moves none
            return fill(
                    value, new PriorityQueue<>((Comparator<Object>) copyPart(((PriorityQueue<?>) value).comparator())));
        } else if (type == EnumMap.class) {
            Map<?, Object> copy = remember(value, ((EnumMap<?, Object>) value).clone());
            copy.replaceAll((key, part) -> copyPart(part));
            return copy;
        } else if (value instanceof EnumSet<?> constants) {
            return remember(value, constants.clone());
        } else if (type == BitSet.class) {
            return remember(value, ((BitSet) value).clone());
        } else if (value instanceof StringBuilder builder) {
            return remember(value, new StringBuilder(builder));
        } else if (value instanceof Optional<?> optional) {
            return optional.map(this::copyPart);
        } else if (type == CopyStrategy.IMMUTABLE_ENTRY) {
            Object[] parts = {((Map.Entry<?, ?>) value).getKey(), ((Map.Entry<?, ?>) value).getValue()};
            return copyInPlace(parts) ? Map.entry(parts[0], parts[1]) : value;
        } else if (type == AbstractMap.SimpleEntry.class) {
            Map.Entry<?, ?> entry = (Map.Entry<?, ?>) value;
            Map.Entry<Object, Object> copy =
                    remember(value, new AbstractMap.SimpleEntry<>(copyPart(entry.getKey()), null));
            copy.setValue(copyPart(entry.getValue()));
            return copy;
        } else if (type == IntSummaryStatistics.class) {
            return combine((IntSummaryStatistics) value, new IntSummaryStatistics(), IntSummaryStatistics::combine);
        } else if (type == LongSummaryStatistics.class) {
            return combine((LongSummaryStatistics) value, new LongSummaryStatistics(), LongSummaryStatistics::combine);
        } else if (type == DoubleSummaryStatistics.class) {
            return combine(
                    (DoubleSummaryStatistics) value, new DoubleSummaryStatistics(), DoubleSummaryStatistics::combine);
        } else if (type == CopyStrategy.ARRAY_VIEW) {
            return Arrays.asList((Object[]) copyArray(((List<?>) value).toArray()));
        }
        return ConstantClasses.isHolder(type) ? copyUnmodifiable(value) : copyWrapper(value);
    }

    /**
     * Copies the common results of {@link Collections}, which include the lists and maps of all readers. Any other value takes Java
     * serialization, which is many times slower.
     */
    @SuppressWarnings("NullAway") // elements may be null
    private Object copyWrapper(Object value) {
        Class<?> type = value.getClass();
        if (type == UNMODIFIABLE_LIST) {
            @Nullable Object[] elements = ((List<?>) value).toArray(new Object[0]);
            List<?> copy = remember(value, Collections.unmodifiableList(Arrays.asList(elements)));
            copyInPlace(elements);
            return copy;
        }
        Object wrapped = WrappedCollections.unwrap(value);
        if (wrapped != null) {
            return remember(value, WrappedCollections.wrap(copyPart(wrapped)));
        }
        CollectionKind kind = CollectionKind.ofClass(type);
        if (kind == CollectionKind.EMPTY && (value instanceof Collection || value instanceof Map)) {
            return value;
        } else if (kind == CollectionKind.SINGLETON && value instanceof Collection<?> one) {
            Object element = copyPart(one.iterator().next());
            return remember(
                    value, value instanceof Set ? Collections.singleton(element) : Collections.singletonList(element));
        } else if (kind == CollectionKind.SINGLETON && value instanceof Map<?, ?> one) {
            Map.Entry<?, ?> entry = one.entrySet().iterator().next();
            return remember(value, Collections.singletonMap(copyPart(entry.getKey()), copyPart(entry.getValue())));
        }
        return remember(value, SerializedCopy.of(value, this::copyPart));
    }

    private <T> T combine(T original, T empty, BiConsumer<T, T> combine) {
        combine.accept(empty, original);
        return remember(original, empty);
    }

    private Object fill(Object original, Collection<Object> copy) {
        remember(original, copy);
        ((Collection<?>) original).forEach(element -> copy.add(copyPart(element)));
        return copy;
    }

    private Object fill(Object original, Map<Object, Object> copy) {
        remember(original, copy);
        ((Map<?, ?>) original).forEach((key, value) -> copy.put(copyPart(key), copyPart(value)));
        return copy;
    }

    private Object copyUnmodifiable(Object holder) {
        if (holder instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new LinkedHashMap<>();
            map.forEach((key, value) -> copy.put(copyPart(key), copyPart(value)));
            return Map.copyOf(copy);
        }
        @Nullable Object[] elements = ((Collection<?>) holder).toArray();
        if (!copyInPlace(elements)) {
            return holder;
        }
        return holder instanceof Set
                ? Set.of(elements)
                : Arrays.stream(elements).toList();
    }
}
