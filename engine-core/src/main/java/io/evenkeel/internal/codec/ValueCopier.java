package io.evenkeel.internal.codec;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.record.Pair;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes deep copies of values that the engine retains, or hands to a function that may modify them. Immutable values are
 * returned as they are, and so are objects that are not data; see {@link CopyStrategy}. Unlike a codec it needs no registry
 * and keeps transient fields. An instance makes one copy and is confined to one thread.
 */
public final class ValueCopier {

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
            case DATE -> (T) copyDate(value);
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

    /** Returns the copy of a part of the value. */
    @Nullable
    Object copyPart(@Nullable Object value) {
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
            case DATE -> remember(value, copyDate(value));
            case FIELDS ->
                needsRehashing(value)
                        ? remember(value, SerializedCopy.of(value, this::copyPart))
                        : copyFields(strategy, value);
            case LIBRARY -> new LibraryCopier(this).copy(value);
        };
    }

    /** Records the copy of an object, and returns it. */
    @CanIgnoreReturnValue
    <T> T remember(Object original, T copy) {
        copies.put(original, copy);
        return copy;
    }

    @SuppressWarnings("JavaUtilDate") // programs use these classes
    private static Object copyDate(Object date) {
        return ((Date) date).clone();
    }

    private static Object copyPrimitives(Object array) {
        int length = Array.getLength(array);
        Object copy = Array.newInstance(array.getClass().getComponentType(), length);
        System.arraycopy(array, 0, copy, 0, length);
        return copy;
    }

    Object copyArray(Object[] array) {
        @Nullable Object[] copy = remember(array, array.clone());
        copyInPlace(copy);
        return copy;
    }

    /** Replaces the elements by copies; returns whether any of them is a new object. */
    @SuppressWarnings("ReferenceEquality") // an immutable value is its own copy
    boolean copyInPlace(@Nullable Object[] elements) {
        boolean changed = false;
        for (int i = 0; i < elements.length; i++) {
            Object copy = copyPart(elements[i]);
            changed |= copy != elements[i];
            elements[i] = copy;
        }
        return changed;
    }

    @SuppressWarnings({"NullAway", "ReferenceEquality"}) // a pair may hold nulls; an immutable value is its own copy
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

    /**
     * Returns whether a set or map has keys whose copies get other hash codes, so that a copy of its fields would not find them,
     * and can rebuild its table when it is deserialized.
     */
    private static boolean needsRehashing(Object value) {
        if (!(value instanceof Set || value instanceof Map)
                || !ClassTraits.customizesSerialization(value.getClass())
                || SerializedCopy.losesFields(value.getClass())) {
            return false;
        }
        Collection<?> keys = value instanceof Map<?, ?> map ? map.keySet() : (Set<?>) value;
        return keys.stream().anyMatch(key -> mayChange(key) && key.hashCode() == System.identityHashCode(key));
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
}
