package io.evenkeel.internal.plan;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.record.Pair;
import java.io.Serializable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The condition that two rows with equal keys must also satisfy to match. Its functions may be called any number of
 * times for a row. Immutable.
 *
 * @param left the bounds of a left row; for a point in time both are the same function
 * @param right the bounds of a right row
 * @param predicate tests the pair of a left and a right row; null if the bounds are the whole condition
 */
public record JoinMatch(
        Kind kind, Bounds left, Bounds right, @Nullable SerializablePredicate<Pair<Object, Object>> predicate)
        implements Serializable {

    /** How the bounds are compared. A null bound matches nothing. */
    public enum Kind {
        /** They are not used. */
        PREDICATE("a condition"),
        /** The closed intervals overlap. */
        RANGE("a range condition"),
        /** The intervals overlap, but the right interval excludes its upper bound. */
        HALF_OPEN_RANGE("a range condition"),
        /** The right lower bound is the largest that does not exceed the left one; of equal ones, the first. */
        AS_OF("an as-of condition");

        private final String description;

        Kind(String description) {
            this.description = description;
        }

        /** Returns whether the rows have upper bounds. */
        public boolean isRange() {
            return this == RANGE || this == HALF_OPEN_RANGE;
        }
    }

    /** The functions that return the lower and the upper bound of a row. */
    public record Bounds(SerializableFunction<Object, Object> low, SerializableFunction<Object, Object> high)
            implements Serializable {

        public static Bounds of(SerializableFunction<?, ?> low, SerializableFunction<?, ?> high) {
            return new Bounds(Projections.untyped(low), Projections.untyped(high));
        }
    }

    /** Returns the condition that is only a predicate. */
    public static JoinMatch of(SerializablePredicate<Pair<Object, Object>> predicate) {
        SerializableFunction<Object, Object> none = new Projections.NoKey<>();
        return new JoinMatch(Kind.PREDICATE, new Bounds(none, none), new Bounds(none, none), predicate);
    }

    /** Returns this condition with a further predicate. */
    public JoinMatch and(SerializablePredicate<Pair<Object, Object>> more) {
        SerializablePredicate<Pair<Object, Object>> first = predicate;
        return new JoinMatch(kind, left, right, first == null ? more : rows -> first.test(rows) && more.test(rows));
    }

    /** Returns whether a lower bound is small enough for an upper bound. */
    private static boolean reaches(@Nullable Object low, @Nullable Object high, boolean isStrict) {
        return low != null && high != null && NaturalOrder.compare(low, high) < (isStrict ? 0 : 1);
    }

    /** Returns whether a right row is a candidate for a left row. An as-of join selects one of the candidates. */
    public boolean accepts(Object leftRow, Object rightRow) throws Exception {
        boolean isInBounds = kind == Kind.PREDICATE
                || (reaches(right.low().apply(rightRow), left.high().apply(leftRow), false)
                        && (kind == Kind.AS_OF
                                || reaches(
                                        left.low().apply(leftRow),
                                        right.high().apply(rightRow),
                                        kind == Kind.HALF_OPEN_RANGE)));
        return isInBounds && (predicate == null || predicate.test(new Pair<>(leftRow, rightRow)));
    }

    /** Returns whether a left row needs only its first match in a join of a type. */
    public boolean matchesOnce(JoinType type) {
        return !type.emitsPairs() || kind == Kind.AS_OF;
    }

    /** Returns the parts that it reads of the rows of one side. */
    public PartsRead partsRead(boolean isLeft) {
        Bounds bounds = isLeft ? left : right;
        PartsRead ofPair = predicate == null ? PartsRead.NOTHING : readBy(predicate);
        return readBy(bounds.low()).and(readBy(bounds.high())).and(isLeft ? ofPair.key() : ofPair.value());
    }

    private static PartsRead readBy(Object function) {
        return FunctionReads.of(function).read(PartsRead.ALL);
    }

    /** Returns whether all its functions are proven pure. */
    public boolean isPure() {
        return Stream.of(left.low(), left.high(), right.low(), right.high()).allMatch(Purity::isPure)
                && (predicate == null || Purity.isPure(predicate));
    }

    /** Returns what a join of a type with this condition is called in plans. */
    public String describe(JoinType type) {
        return type.describe() + " with " + kind.description;
    }
}
