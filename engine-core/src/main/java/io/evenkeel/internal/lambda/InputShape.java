package io.evenkeel.internal.lambda;

import io.evenkeel.record.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the caller knows about the rows that a function receives, or about a part of them. Immutable. */
public interface InputShape extends ClassScopedCache.Key {

    /** Returns the class of the values; a primitive type if they are stored unboxed. */
    Class<?> valueType();

    /** Returns whether a value may be null. */
    boolean isNullable();

    /**
     * Returns whether the values are beans of exactly that class that no other code refers to, so that reading their fields is pure.
     */
    default boolean isBean() {
        return false;
    }

    /** Returns whether the values are such beans where a function treats them as this class. */
    default boolean isBean(Class<?> type) {
        return isBean() && valueType() == type;
    }

    /** Returns whether the values are arrays that no code changes, and have every element that has a {@link #part}. */
    default boolean isUnchangingArray() {
        return false;
    }

    /** Returns the length of such arrays, or -1 if it is unknown. */
    default int arrayLength() {
        return -1;
    }

    /**
     * Returns the class of the elements if the values are unmodifiable lists that a scan has created, so that reading them is pure;
     * otherwise null.
     */
    default @Nullable Class<?> elementType() {
        return null;
    }

    /**
     * Returns the class of the maps' values if the values are unmodifiable maps from strings to single values that a scan
     * has created; otherwise null.
     */
    default @Nullable Class<?> mapValueType() {
        return null;
    }

    /** Returns the shape of a part by its {@linkplain PartsRead#accessor accessor}, or null if it is unknown. */
    @Nullable
    InputShape part(String accessor);

    /** Returns the shape of a part of a function's input, or null if it is unknown. */
    default @Nullable InputShape find(Value.Input input) {
        InputShape shape = this;
        for (String accessor : input.path()) {
            shape = shape == null ? null : shape.part(accessor);
        }
        return shape;
    }

    /** Returns whether the values are {@code Row}s with this column, which holds the values of its part without a conversion. */
    default boolean hasTypedColumn(String name) {
        return false;
    }

    /** Returns the schema if the values are {@code Row}s that all have it; otherwise null. */
    default @Nullable Schema schema() {
        return null;
    }

    @Override
    default List<?> keyParts() {
        return List.of(valueType());
    }
}
