package io.evenkeel.internal.csv;

import io.evenkeel.internal.record.TimeText;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.temporal.TemporalAccessor;
import java.util.Optional;
import java.util.UUID;

/** Values as fields: what is written is read back as the same value. Stateless. */
final class CsvText {

    private CsvText() {}

    /** Whether values of a class have a text. */
    static boolean isWritable(Class<?> type) {
        return type.isPrimitive()
                || type.isEnum()
                || type == String.class
                || type == Boolean.class
                || type == Character.class
                || type == UUID.class
                || Number.class.isAssignableFrom(type)
                || TemporalAccessor.class.isAssignableFrom(type);
    }

    /** A value's text; empty for a value that has none. */
    static Optional<String> of(Object value) {
        if (value instanceof BigDecimal decimal) {
            return Optional.of(decimal.toPlainString());
        }
        if (value instanceof Enum<?> constant) {
            return Optional.of(constant.name());
        }
        if (value instanceof TemporalAccessor time) {
            return Optional.of(TimeText.of(time));
        }
        boolean plain = value instanceof String
                || value instanceof Boolean
                || value instanceof Character
                || value instanceof BigInteger
                || value instanceof Number
                || value instanceof UUID;
        return plain ? Optional.of(value.toString()) : Optional.empty();
    }
}
