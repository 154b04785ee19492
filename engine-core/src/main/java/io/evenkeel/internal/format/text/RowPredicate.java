package io.evenkeel.internal.format.text;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.predicate.ConditionNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Evaluates a predicate on one CSV or JSON row. A value that cannot be compared with a constant matters only if the rest of the
 * predicate does not decide the row. Stateless.
 */
public final class RowPredicate {

    private RowPredicate() {}

    /** Whether a row is selected depends on a value that cannot be compared with its constant. */
    public static final class MismatchException extends Exception {

        private final boolean isValidValue;

        private MismatchException(String reason, boolean isValidValue) {
            super(reason, null, false, false);
            this.isValidValue = isValidValue;
        }

        /** Returns whether the row class accepts the value, so that the predicate is at fault and the row must not be skipped. */
        public boolean isValidValue() {
            return isValidValue;
        }

        public String reason() {
            String reason = String.valueOf(getMessage());
            return isValidValue
                    ? reason.replace(ValueOrder.ADVICE, "") + ValueOrder.ADVICE
                            + ", declare another type, or use filter(…)"
                    : reason;
        }
    }

    /**
     * Returns whether a row is selected.
     *
     * @param isUnparsed whether a column is read into a {@code String} or {@code Object} component
     */
    public static boolean matches(ConditionNode condition, Outcomes.Known row, Predicate<String> isUnparsed)
            throws MismatchException {
        try {
            return Outcomes.canBeTrue(condition, row);
        } catch (EngineException e) {
            requireMismatch(e);
        }
        Map<String, String> mismatches = new LinkedHashMap<>();
        int outcomes = Outcomes.of(condition, column -> new Lenient(column, row.of(column), mismatches));
        if (outcomes == Outcomes.TRUE || (outcomes & Outcomes.TRUE) == 0) {
            return outcomes == Outcomes.TRUE;
        }
        throw mismatches.entrySet().stream()
                .filter(mismatch -> !isUnparsed.test(mismatch.getKey()))
                .findFirst()
                .map(mismatch -> new MismatchException(mismatch.getValue(), false))
                .orElseGet(() -> new MismatchException(String.join("; ", mismatches.values()), true));
    }

    private static void requireMismatch(EngineException e) {
        if (e.code() != ErrorCode.INVALID_ARGUMENT) {
            throw e;
        }
    }

    /** An object or a list, which can only be tested for null. */
    public record Nested(String column) implements Values {

        @Override
        public int sides(Object other) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "column '" + column + "' has an object or a list; it is not a scalar, and can't be compared with "
                            + other);
        }

        @Override
        public boolean mayBeNull() {
            return false;
        }

        @Override
        public boolean mayBeThere() {
            return true;
        }

        @Override
        public Values as(Class<?> type) {
            return this;
        }
    }

    /** A value whose failed comparisons may have any result. It records their reasons by column. */
    record Lenient(String column, Values value, Map<String, String> mismatches) implements Values {

        @Override
        public int sides(Object other) {
            try {
                return value.sides(other);
            } catch (EngineException e) {
                requireMismatch(e);
                mismatches.putIfAbsent(column, String.valueOf(e.getMessage()));
                return BELOW | EQUAL | ABOVE;
            }
        }

        @Override
        public boolean mayBeNull() {
            return value.mayBeNull();
        }

        @Override
        public boolean mayBeThere() {
            return value.mayBeThere();
        }

        @Override
        public Values as(Class<?> type) {
            return new Lenient(column, value.as(type), mismatches);
        }
    }
}
