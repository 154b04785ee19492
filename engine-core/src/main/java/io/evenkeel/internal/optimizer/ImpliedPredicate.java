package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.Decision.Branch;
import io.evenkeel.internal.lambda.Decision.Outcome;
import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.RecordField;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.record.Row;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Derives a predicate for one input of a join from the {@link Decision} of a predicate on its output. It rejects a row
 * only if that one would return false, without an exception, whatever the row is joined with. So a test of another
 * input's column counts with both of its outcomes. The result consists of plain lambdas, which scans prune by and
 * vectorise like those of a user. Confined to one thread.
 */
final class ImpliedPredicate {

    /** A larger tree would exceed the budget of its own analysis, so it is replaced by one that keeps every row. */
    private static final int MAX_TESTS = 100;

    /** The function that reads each part of the input's rows, by the id of its shape. */
    private final Map<Integer, SerializableFunction<Object, Object>> fields = new HashMap<>();

    /** The number of steps that merging trees may still take, since their size can double with each one. */
    private int budget = 2_000;

    private ImpliedPredicate() {}

    /** Returns the predicate for the rows of an input; empty if it would reject none. */
    static Optional<SerializablePredicate<Object>> of(Decision ofOutput, ValueShape input) {
        ImpliedPredicate implied = new ImpliedPredicate();
        implied.addFields(input, SameValue.function());
        Decision own = implied.projected(ofOutput);
        return own instanceof Branch
                ? Optional.of(implied.predicate(own)).filter(LambdaAnalyzer::isPure)
                : Optional.empty();
    }

    private void addFields(ValueShape shape, SerializableFunction<Object, Object> field) {
        fields.putIfAbsent(shape.id(), field);
        shape.parts()
                .forEach((accessor, part) ->
                        addFields(part, Projections.inTurn(field, getter(shape.valueType(), accessor))));
    }

    @SuppressWarnings("NullAway") // columns may be null
    private static SerializableFunction<Object, Object> getter(Class<?> type, String accessor) {
        if (type == Row.class) {
            String column = PartsRead.columnOf(accessor).orElseThrow();
            return row -> ((Row) row).get(column);
        }
        return new RecordField(type, PartsRead.accessors(type).indexOf(accessor));
    }

    /** Returns the tree of only this input's tests, in which {@code TRUE} means that the row may be needed. */
    private Decision projected(Decision decision) {
        if (!(decision instanceof Branch branch)) {
            return decision == Outcome.FALSE ? decision : Outcome.TRUE;
        }
        Decision ifTrue = projected(branch.ifTrue());
        Decision ifFalse = projected(branch.ifFalse());
        return fieldOf(branch.test()) == null ? either(ifTrue, ifFalse) : branch(branch.test(), ifTrue, ifFalse);
    }

    private Decision either(Decision one, Decision other) {
        if (one == Outcome.FALSE || other == Outcome.FALSE || one.equals(other)) {
            return one == Outcome.FALSE ? other : one;
        } else if (one instanceof Branch first && other instanceof Branch second && budget-- > 0) {
            boolean isSameTest = first.test().equals(second.test());
            return branch(
                    first.test(),
                    either(first.ifTrue(), isSameTest ? second.ifTrue() : second),
                    either(first.ifFalse(), isSameTest ? second.ifFalse() : second));
        }
        return Outcome.TRUE;
    }

    private static Decision branch(Decision.Test test, Decision ifTrue, Decision ifFalse) {
        if (ifTrue.equals(ifFalse)) {
            return ifTrue;
        }
        return size(ifTrue) + size(ifFalse) < MAX_TESTS ? new Branch(test, ifTrue, ifFalse) : Outcome.TRUE;
    }

    private static int size(Decision decision) {
        return decision instanceof Branch branch ? 1 + size(branch.ifTrue()) + size(branch.ifFalse()) : 0;
    }

    /** Returns the function of the value that a test reads; null if it is not of this input, or is not supported. */
    private @Nullable SerializableFunction<Object, Object> fieldOf(Decision.Test test) {
        InputShape value = null;
        if (test instanceof Decision.IsNull isNull) {
            value = isNull.value();
        } else if (test instanceof Decision.Matches matches) {
            value = matches.value();
        } else if (test instanceof Decision.Compared compared && comparison(compared) != null) {
            value = compared.value();
        }
        return value instanceof ValueShape shape ? fields.get(shape.id()) : null;
    }

    private SerializablePredicate<Object> predicate(Decision decision) {
        if (!(decision instanceof Branch branch)) {
            return decision == Outcome.FALSE ? row -> false : row -> true;
        }
        SerializableFunction<Object, Object> field = Objects.requireNonNull(fieldOf(branch.test()));
        SerializablePredicate<Object> ifTrue = predicate(branch.ifTrue());
        SerializablePredicate<Object> ifFalse = predicate(branch.ifFalse());
        if (branch.test() instanceof Decision.IsNull) {
            return row -> field.apply(row) == null ? ifTrue.test(row) : ifFalse.test(row);
        }
        SerializablePredicate<Object> test = branch.test() instanceof Decision.Matches matches
                ? match(matches)
                : Objects.requireNonNull(comparison((Decision.Compared) branch.test()));
        return row -> {
            Object value = field.apply(row);
            return value == null || (test.test(value) ? ifTrue.test(row) : ifFalse.test(row));
        };
    }

    private static SerializablePredicate<Object> match(Decision.Matches test) {
        String constant = test.constant();
        return switch (test.match()) {
            case EQUALS -> value -> constant.equals(value);
            case STARTS_WITH -> value -> ((String) value).startsWith(constant);
            case ENDS_WITH -> value -> ((String) value).endsWith(constant);
            case CONTAINS -> value -> ((String) value).contains(constant);
        };
    }

    /** Returns null for an unsupported type. Each type has its own lambda, so the analysis knows what it calls. */
    private static @Nullable SerializablePredicate<Object> comparison(Decision.Compared test) {
        Class<?> type = test.value().valueType();
        Object constant = test.constant();
        SignTest sign = SignTest.of(test.sides());
        if (sign == null) {
            return null;
        } else if (constant instanceof Long number && (type == long.class || type == Long.class)) {
            long bound = number;
            return value -> sign.holds(Long.compare((Long) value, bound));
        } else if (constant instanceof Long number && (type == int.class || type == Integer.class)) {
            int bound = number.intValue();
            return bound != number ? null : value -> sign.holds(Integer.compare((Integer) value, bound));
        } else if (constant instanceof BigDecimal bound) {
            return value -> sign.holds(((BigDecimal) value).compareTo(bound));
        } else if (constant instanceof LocalDate bound) {
            return value -> sign.holds(((LocalDate) value).compareTo(bound));
        } else if (constant instanceof LocalDateTime bound) {
            return value -> sign.holds(((LocalDateTime) value).compareTo(bound));
        } else if (constant instanceof Instant bound) {
            return value -> sign.holds(((Instant) value).compareTo(bound));
        }
        return null;
    }

    /** A condition on the result of a comparison. */
    private interface SignTest extends Serializable {
        boolean holds(int sign);

        /** Returns null if the sides are none or all. */
        static @Nullable SignTest of(int sides) {
            return switch (sides & ~Decision.UNORDERED) {
                case Decision.BELOW -> sign -> sign < 0;
                case Decision.BELOW | Decision.EQUAL -> sign -> sign <= 0;
                case Decision.EQUAL -> sign -> sign == 0;
                case Decision.BELOW | Decision.ABOVE -> sign -> sign != 0;
                case Decision.EQUAL | Decision.ABOVE -> sign -> sign >= 0;
                case Decision.ABOVE -> sign -> sign > 0;
                default -> null;
            };
        }
    }
}
