package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.Trace;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.record.Primitives;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Any two rows of one form whose fields compare in known ways. It proves what a function of both returns, by following
 * the one path that all such rows take. A field is a single value in its natural order, and is null only if its form is
 * {@link RowForm.OrNull}. Immutable.
 */
public final class RelatedRows {
    private static final Set<Class<?>> INTEGERS = Set.of(byte.class, short.class, char.class, int.class, long.class);

    /** How a field of the first row compares with that of the second. */
    public enum Relation {
        BELOW,
        EQUAL,
        ABOVE,
        FIRST_NULL,
        SECOND_NULL,
        BOTH_NULL
    }

    /** What is known about a call. */
    public sealed interface Outcome {}

    /** The function returns a value, and has no other effect. */
    public record Returns(Value value) implements Outcome {}

    /** The path depends on a field whose relation is not known. */
    public record Needs(RowForm field) implements Outcome {}

    /** The function does more than compare fields. */
    public record Unknown() implements Outcome {}

    /** The sign of the difference of a field in the two rows, multiplied by 1 or -1. */
    private record Difference(RowForm field, int factor) {
        Difference times(int sign) {
            return new Difference(field, factor * sign);
        }
    }

    /** The answer to a test: {@code holds} counts only if there is no {@code obstacle}. */
    private record Answer(boolean holds, @Nullable Outcome obstacle) {
        static final Answer UNKNOWN = new Answer(false, new Unknown());
    }

    private final RowForm both;

    /** What is added to a column of the first row to get that of the second. */
    private final int width;

    private final Map<RowForm, Relation> relations;

    /** Creates rows about which nothing is known. */
    public RelatedRows(RowForm form) {
        this.width = form.columns().length();
        this.both = RowForm.Struct.pair(form, form.moved(width));
        this.relations = Map.of();
    }

    private RelatedRows(RelatedRows rows, Map<RowForm, Relation> relations) {
        this.both = rows.both;
        this.width = rows.width;
        this.relations = relations;
    }

    /** Returns those of the rows in which a field has a relation. */
    public RelatedRows with(RowForm field, Relation relation) {
        Map<RowForm, Relation> more = new HashMap<>(relations);
        more.put(field, relation);
        return new RelatedRows(this, more);
    }

    /**
     * Follows a function of the two rows.
     *
     * @param isInitialized whether the static initialiser of a class is known to have run
     */
    public Outcome apply(SerializableBiFunction<?, ?, ?> function, Predicate<Class<?>> isInitialized) {
        List<Boolean> answers = new ArrayList<>();
        Trace trace = LambdaAnalyzer.traceOnPairs(function, both, answers);
        while (answers.size() < trace.tests().size()) {
            Answer answer = answer(trace.tests().get(answers.size()), isInitialized);
            if (answer.obstacle() != null) {
                return answer.obstacle();
            }
            answers.add(answer.holds());
            trace = answer.holds() ? LambdaAnalyzer.traceOnPairs(function, both, answers) : trace;
        }
        Value result = trace.result();
        boolean cannotFail = trace.roots().stream().allMatch(root -> sign(root) != null || equality(root) != null);
        return result != null && cannotFail ? new Returns(result) : new Unknown();
    }

    private Answer answer(Decision.Test test, Predicate<Class<?>> isInitialized) {
        if (test instanceof Decision.IsNull isNull) {
            return isNull(isNull.value());
        } else if (test instanceof Decision.Related times) {
            return holds(difference(times.value(), times.other()), sign -> isOn(times.sides(), sign));
        } else if (test instanceof Decision.Compared compared
                && compared.constant().equals(0L)
                && compared.value() instanceof Value.Expression computed) {
            Difference equality = equality(computed);
            return equality == null
                    ? holds(sign(computed), sign -> isOn(compared.sides(), sign))
                    : holds(equality, sign -> isOn(compared.sides(), sign == 0 ? 1 : 0));
        }
        return test instanceof Decision.Initialized used && isInitialized.test(used.type())
                ? new Answer(true, null)
                : Answer.UNKNOWN;
    }

    private static boolean isOn(int sides, int sign) {
        return (sides & Decision.sides(side -> side == sign)) != 0;
    }

    private Answer isNull(InputShape value) {
        if (!(value instanceof RowForm part && LogicalType.isSingleValue(part.valueType()))) {
            return Answer.UNKNOWN;
        }
        boolean isSecond = part.columns().length() > width;
        RowForm field = isSecond ? part.moved(-width) : part;
        Relation relation = relations.get(field);
        if (relation == null && field instanceof RowForm.OrNull) {
            return new Answer(false, new Needs(field));
        }
        return new Answer(
                relation == Relation.BOTH_NULL || relation == (isSecond ? Relation.SECOND_NULL : Relation.FIRST_NULL),
                null);
    }

    private Answer holds(@Nullable Difference difference, IntPredicate condition) {
        if (difference == null) {
            return Answer.UNKNOWN;
        }
        Relation relation = relations.get(difference.field());
        if (relation == null) {
            return new Answer(false, new Needs(difference.field()));
        }
        return switch (relation) {
            case BELOW -> new Answer(condition.test(-difference.factor()), null);
            case EQUAL -> new Answer(condition.test(0), null);
            case ABOVE -> new Answer(condition.test(difference.factor()), null);
            case FIRST_NULL, SECOND_NULL, BOTH_NULL -> Answer.UNKNOWN;
        };
    }

    /**
     * Returns the difference that has the sign of an integer; null if there is none. Such an integer is computed
     * without failing, and is never {@code Integer.MIN_VALUE}, so negating it reverses its sign.
     */
    private @Nullable Difference sign(Value value) {
        if (!(value instanceof Value.Expression computed)) {
            return null;
        }
        List<Value> operands = computed.operands();
        return switch (computed.signature()) {
            case "Integer.signum(int)" -> sign(operands.get(0));
            case "-(int)" -> multiplied(operands.get(0), -1);
            case "*(int,int)" ->
                operands.get(0) instanceof Value.Constant factor
                        ? multiplied(operands.get(1), factor.number().intValue())
                        : operands.get(1) instanceof Value.Constant factor
                                ? multiplied(operands.get(0), factor.number().intValue())
                                : null;
            // A subtraction of other integers can overflow.
            case "-(int,int)" -> operands.stream().allMatch(RelatedRows::isOrdinal) ? ofOperands(computed) : null;
            default -> isComparison(computed) ? ofOperands(computed) : null;
        };
    }

    private @Nullable Difference multiplied(Value value, int factor) {
        Difference difference = factor == 1 || factor == -1 ? sign(value) : null;
        return difference == null ? null : difference.times(factor);
    }

    /** The operators on floating-point numbers do not count, since they order NaN and the zeros differently. */
    private static boolean isComparison(Value.Expression computed) {
        Method method = computed.method();
        if (method == null) {
            return computed.name().equals("cmpg")
                    && computed.operands().stream().allMatch(operand -> INTEGERS.contains(operand.type()));
        }
        return (method.getName().equals("compareTo") || method.getName().equals("compare"))
                && LogicalType.isSingleValue(method.getDeclaringClass());
    }

    /** Returns the difference that is 0 exactly if a call of {@code equals} is true; null for any other value. */
    private @Nullable Difference equality(Value.Expression computed) {
        return switch (computed.signature()) {
            case "String.equals(String,String)", "Integer.equals(Integer,Integer)", "Long.equals(Long,Long)" ->
                ofOperands(computed);
            default -> null;
        };
    }

    private @Nullable Difference ofOperands(Value.Expression computed) {
        List<Value> operands = computed.operands();
        return operands.size() == 2 && operands.get(0).type() == operands.get(1).type()
                ? difference(fieldOf(operands.get(0)), fieldOf(operands.get(1)))
                : null;
    }

    /** Returns the field that has the same order as a value; null if there is none. */
    private @Nullable RowForm fieldOf(Value value) {
        if (isOrdinal(value)) {
            return fieldOf(((Value.Expression) value).operands().get(0));
        } else if (value instanceof Value.Widened widened) {
            return INTEGERS.contains(Primitives.unbox(widened.type())) ? fieldOf(widened.source()) : null;
        }
        RowForm field = value instanceof Value.Input input ? both.find(input) : null;
        return field != null && Primitives.box(field.valueType()) == Primitives.box(value.type()) ? field : null;
    }

    private static boolean isOrdinal(Value value) {
        return value instanceof Value.Expression computed && computed.name().equals(Value.Expression.ORDINAL);
    }

    /** Returns null unless these are one field, in either row once. */
    private @Nullable Difference difference(@Nullable InputShape left, @Nullable InputShape right) {
        if (!(left instanceof RowForm one && right instanceof RowForm other)
                || !LogicalType.isSingleValue(one.valueType())) {
            return null;
        }
        return other.equals(one.moved(width))
                ? new Difference(one, 1)
                : one.equals(other.moved(width)) ? new Difference(other, -1) : null;
    }
}
