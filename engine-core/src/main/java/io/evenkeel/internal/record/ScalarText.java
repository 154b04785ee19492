package io.evenkeel.internal.record;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.TemporalAccessor;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;

/** Formats single values as strings that are parsed back to equal values. Stateless. */
public final class ScalarText {

    private ScalarText() {}

    /** Returns the string of a value; empty if it is no single value. */
    public static Optional<String> of(Object value) {
        if (value instanceof String text) {
            return Optional.of(text);
        } else if (value instanceof BigDecimal decimal) {
            // Without its exponent, 1E+3 would come back with another scale.
            return Optional.of(decimal.scale() < 0 ? decimal.toString() : decimal.toPlainString());
        } else if (value instanceof Number
                || value instanceof Boolean
                || value instanceof Character
                || value instanceof UUID
                || value instanceof Duration) {
            return Optional.of(value.toString());
        } else if (value instanceof Enum<?> constant) {
            return Optional.of(constant.name());
        } else if (value instanceof byte[] bytes) {
            return Optional.of(Base64.getEncoder().encodeToString(bytes));
        }
        return value instanceof TemporalAccessor time ? Optional.of(TimeText.of(time)) : Optional.empty();
    }
}
