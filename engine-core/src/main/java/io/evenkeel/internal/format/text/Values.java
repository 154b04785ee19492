package io.evenkeel.internal.format.text;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.PathColumn;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.IdentityHashMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The known values of a column, in one row or in several. */
public sealed interface Values permits Values.Range, Values.Stored, RowPredicate.Nested, RowPredicate.Lenient {

    /** The results of comparing one value with another. */
    int BELOW = 1;

    int EQUAL = 2;
    int ABOVE = 4;

    /** Unordered, like NaN. */
    int APART = 8;

    int NULL = 16;

    /** Nothing is known. */
    Values ANY = new Range(null, null, true, true);

    /** There are only nulls. */
    Values NONE = new Range(null, null, true, false);

    /** Returns a bit for each possible result of comparing the values with another one. */
    int sides(Object other);

    /** Returns whether there may be nulls. */
    boolean mayBeNull();

    /** Returns whether there may be non-null values. */
    boolean mayBeThere();

    /** Returns the values as they are when the column is read as a class. */
    Values as(Class<?> type);

    /** Returns the value of one row. */
    static Values of(@Nullable Object value) {
        return value == null ? NONE : new Range(value, value, false, true);
    }

    /**
     * Values between two others. Immutable.
     *
     * @param least no value is less; null if that is not known
     * @param greatest no value is greater; null if that is not known
     */
    record Range(@Nullable Object least, @Nullable Object greatest, boolean mayBeNull, boolean mayBeThere)
            implements Values {

        @Override
        @SuppressWarnings("ReferenceEquality") // one object as both bounds stands for a single value
        public Values as(Class<?> type) {
            if (least != null && least == greatest) {
                Object value = ValueOrder.converted(least, type);
                return value == least ? this : new Range(value, value, mayBeNull, mayBeThere);
            }
            return new Range(bound(least, type), bound(greatest, type), mayBeNull, mayBeThere);
        }

        /** Strings are not in the order of the values that they are parsed to. */
        private static @Nullable Object bound(@Nullable Object value, Class<?> type) {
            boolean isParsed = value instanceof String && !ValueOrder.isComparedAsString(type);
            return value == null || isParsed ? null : ValueOrder.converted(value, type);
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
        public int sides(Object other) {
            int sides = mayBeNull ? NULL : 0;
            if (!mayBeThere) {
                return sides;
            }
            if (least != null && least == greatest) {
                return sides | ValueOrder.side(least, other);
            }
            int from = least == null ? BELOW : ValueOrder.side(least, other);
            int to = greatest == null ? ABOVE : ValueOrder.side(greatest, other);
            boolean isWrong = least != null && greatest != null && ValueOrder.side(least, greatest) >= ABOVE;
            if (from == APART || to == APART || isWrong) {
                return sides | BELOW | EQUAL | ABOVE | APART;
            }
            // The bounds of floating-point numbers exclude NaN.
            return sides
                    | APART
                    | (from == BELOW ? BELOW : 0)
                    | (from <= EQUAL && to >= EQUAL ? EQUAL : 0)
                    | (to == ABOVE ? ABOVE : 0);
        }
    }

    /**
     * One value as stored in a file or in its path: a string is compared as its parsed value. Confined to one thread.
     */
    final class Stored implements Values {

        private final String column;
        private final @Nullable Object value;
        private final ValueOrder.TextReading reading;
        private @Nullable IdentityHashMap<Object, Integer> known;
        private @Nullable Class<?> convertedTo;
        private Values converted = this;
        private boolean isNullIfInvalid;
        private boolean isPaddedNullWord;

        /** Whether it was found to be invalid for its component. */
        private boolean isInvalid;

        /**
         * A value of a column.
         *
         * @param reading the parser of strings
         */
        public Stored(String column, @Nullable Object value, ValueOrder.TextReading reading) {
            this.column = column;
            this.value = value;
            this.reading = reading;
        }

        /** The value that the path of a file has for all of its rows, each of which may be compared. */
        public Stored(PathColumn column) {
            this(column, ValueOrder.TextReading.USUAL);
        }

        /** The same value, for a reader that parses paths in another notation. */
        public Stored(PathColumn column, ValueOrder.TextReading reading) {
            this(column.name(), column.value(), reading);
            this.known = new IdentityHashMap<>();
        }

        @Override
        public int sides(Object other) {
            if (value == null || (isPaddedNullWord && !FieldType.keepsPadding(other.getClass()))) {
                return NULL;
            }
            return known == null ? side(value, other) : known.computeIfAbsent(other, same -> side(value, same));
        }

        @Override
        public Values as(Class<?> type) {
            if (type != convertedTo) {
                converted = value instanceof String text ? parsed(text, type) : this;
                convertedTo = type;
            }
            return converted;
        }

        /** Makes it null for each class that it is no value of, and returns it. */
        public Stored nullIfInvalid() {
            isNullIfInvalid = true;
            return this;
        }

        /** Makes it null for each class that ignores white space around its values. */
        public void markPaddedNullWord() {
            isPaddedNullWord = true;
        }

        /** A string that is no value of the class stays as it is: the row is rejected if it is selected. */
        private Values parsed(String text, Class<?> type) {
            if (isPaddedNullWord && !FieldType.keepsPadding(type)) {
                return NONE;
            }
            Optional<Object> parsed = reading.read(type, text);
            if (parsed.isEmpty()) {
                isInvalid = true;
                return isNullIfInvalid || text.isBlank() ? NONE : this;
            }
            return ValueOrder.isComparedAsString(type)
                    ? new Stored(column, ValueOrder.withNames(parsed.get()), reading)
                    : Values.of(parsed.get());
        }

        private int side(Object here, Object other) {
            if (other instanceof LooseConstant loose && here instanceof String text) {
                return loose.matches(text, column, reading) ? EQUAL : APART;
            }
            Object constant = other instanceof MismatchedConstant mismatched ? mismatched.value() : other;
            try {
                Object there =
                        here instanceof String ? constant : ValueOrder.comparable(constant, here.getClass(), column);
                return ValueOrder.side(ValueOrder.stored(here, there, column, reading), there);
            } catch (EngineException e) {
                if (e.code() != ErrorCode.INVALID_ARGUMENT) {
                    throw e;
                } else if (other instanceof MismatchedConstant mismatched) {
                    Object valid =
                            reading.read(mismatched.type(), here.toString()).orElseThrow(() -> e);
                    return ValueOrder.side(valid, mismatched.localTime().orElseThrow(() -> wrongType(here, constant)));
                }
                throw !isInvalid && areTimes(here.toString(), constant) ? wrongType(here, constant) : e;
            }
        }

        private boolean areTimes(String text, Object constant) {
            return (constant instanceof LocalDate || TimeFormats.isTimestamp(constant.getClass()))
                    && (reading.read(LocalDateTime.class, text).isPresent()
                            || reading.read(ZonedDateTime.class, text).isPresent());
        }

        /** Returns an error of the predicate. As a bad row it could be skipped, together with all other rows. */
        private EngineException wrongType(Object here, Object constant) {
            return new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    "column '" + column + "' has values such as '" + here + "', which can't be compared with "
                            + constant + " (" + constant.getClass().getSimpleName()
                            + "); use a constant of the column's type");
        }

        @Override
        public boolean mayBeNull() {
            return value == null;
        }

        @Override
        public boolean mayBeThere() {
            return value != null;
        }
    }
}
