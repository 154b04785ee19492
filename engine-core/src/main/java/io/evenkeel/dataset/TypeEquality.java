package io.evenkeel.dataset;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether values of two classes may be equal. Joins and set operations reject inputs that never are. The
 * constants differ in the classes that the comparison converts to each other.
 */
enum TypeEquality {
    /** The declared classes of join keys. Integers are widened. */
    DECLARED_KEYS,
    /** The classes of actual join keys, where a user's classes may also be the alternatives of one interface. */
    ACTUAL_KEYS,
    /** Columns and list elements in join keys, where all numbers, and all instants, are compared by value. */
    KEY_COLUMNS,
    /** The columns of a set operation. Numbers are converted, and so are strings and characters. */
    SET_COLUMNS;

    boolean mayBeEqual(Class<?> one, Class<?> other) {
        return one.isAssignableFrom(other) || other.isAssignableFrom(one) || familyOf(one) == familyOf(other);
    }

    /** Returns the class that represents all classes whose values are converted to each other. */
    private Class<?> familyOf(Class<?> type) {
        boolean isNumber = Number.class.isAssignableFrom(type);
        return switch (this) {
            case DECLARED_KEYS -> isInteger(type) ? Long.class : type;
            case ACTUAL_KEYS ->
                ConstantClasses.isValue(type)
                                || (!type.isEnum() && ScalarType.of(type).isPresent())
                        ? DECLARED_KEYS.familyOf(type)
                        : containerOf(type).orElse(Object.class);
            case KEY_COLUMNS -> isNumber ? Number.class : isZoned(type) ? Instant.class : ACTUAL_KEYS.familyOf(type);
            case SET_COLUMNS -> isNumber ? Number.class : type == Character.class ? String.class : type;
        };
    }

    private static boolean isZoned(Class<?> type) {
        return type == OffsetDateTime.class || type == ZonedDateTime.class;
    }

    static boolean isInteger(Class<?> type) {
        return type == Long.class || type == Integer.class || type == Short.class || type == Byte.class;
    }

    /** Returns the built-in container that a class implements. */
    static Optional<Class<?>> containerOf(Class<?> type) {
        return Stream.<Class<?>>of(Pair.class, Optional.class, Row.class, List.class, Map.class)
                .filter(container -> container.isAssignableFrom(type))
                .findFirst();
    }
}
