package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.PlanNode;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The joins of a {@link Dataset} by key functions. This dataset is the left side. Immutable and thread-safe.
 *
 * @param <T> the row type
 */
abstract sealed class DatasetJoins<T> extends DatasetAggregates<T> permits Dataset {

    DatasetJoins(EngineSession session, PlanNode node) {
        super(session, node);
    }

    /**
     * Returns the inner join: the result of a function for each row of this dataset and each row of {@code other} with an
     * equal key, in unspecified order. Example: {@code orders.join(customers, Order::customerId, Customer::id, Line::of)}.
     *
     * <p>In every join, keys are compared as in SQL: integers of different widths and decimals of different scales match,
     * and a null key matches nothing. For several fields use a {@code Pair}, a record, a list or a {@code Row} as the key.
     * It matches nothing if one of its components is null.
     *
     * @throws EngineException if the two key functions are known to return classes that are never equal; the job fails
     *     if only one of the classes is known
     */
    public <U, K, R> Dataset<R> join(
            Dataset<U> other,
            SerializableFunction<? super T, ? extends K> leftKey,
            SerializableFunction<? super U, ? extends K> rightKey,
            SerializableBiFunction<? super T, ? super U, ? extends R> result) {
        return new FieldJoin("join", JoinType.INNER, leftKey, rightKey, null).pairs(self(), other, result);
    }

    /** Returns the inner join in which rows match only if they also satisfy a condition. */
    public <U, K, R> Dataset<R> join(
            Dataset<U> other,
            SerializableFunction<? super T, ? extends K> leftKey,
            SerializableFunction<? super U, ? extends K> rightKey,
            JoinCondition<? super T, ? super U> condition,
            SerializableBiFunction<? super T, ? super U, ? extends R> result) {
        return new FieldJoin("join", JoinType.INNER, leftKey, rightKey, Objects.requireNonNull(condition))
                .pairs(self(), other, result);
    }

    /** Returns the inner join by a condition alone, as if all rows had the same key. */
    public <U, R> Dataset<R> join(
            Dataset<U> other,
            JoinCondition<? super T, ? super U> condition,
            SerializableBiFunction<? super T, ? super U, ? extends R> result) {
        return FieldJoin.withoutKeys("join", JoinType.INNER, Objects.requireNonNull(condition))
                .pairs(self(), other, result);
    }

    /** Returns the inner join, plus the result for each unmatched row of this dataset and null. */
    public <U, K, R> Dataset<R> leftOuterJoin(
            Dataset<U> other,
            SerializableFunction<? super T, ? extends K> leftKey,
            SerializableFunction<? super U, ? extends K> rightKey,
            SerializableBiFunction<? super T, ? super @Nullable U, ? extends R> result) {
        return new FieldJoin("leftOuterJoin", JoinType.LEFT_OUTER, leftKey, rightKey, null)
                .pairs(self(), other, result);
    }

    /** Returns the left outer join in which rows match only if they also satisfy a condition. */
    public <U, K, R> Dataset<R> leftOuterJoin(
            Dataset<U> other,
            SerializableFunction<? super T, ? extends K> leftKey,
            SerializableFunction<? super U, ? extends K> rightKey,
            JoinCondition<? super T, ? super U> condition,
            SerializableBiFunction<? super T, ? super @Nullable U, ? extends R> result) {
        return new FieldJoin("leftOuterJoin", JoinType.LEFT_OUTER, leftKey, rightKey, Objects.requireNonNull(condition))
                .pairs(self(), other, result);
    }

    /** Returns the left outer join by a condition alone, as if all rows had the same key. */
    public <U, R> Dataset<R> leftOuterJoin(
            Dataset<U> other,
            JoinCondition<? super T, ? super U> condition,
            SerializableBiFunction<? super T, ? super @Nullable U, ? extends R> result) {
        return FieldJoin.withoutKeys("leftOuterJoin", JoinType.LEFT_OUTER, Objects.requireNonNull(condition))
                .pairs(self(), other, result);
    }

    /** Returns the inner join, plus the result for null and each unmatched row of {@code other}. */
    public <U, K, R> Dataset<R> rightOuterJoin(
            Dataset<U> other,
            SerializableFunction<? super T, ? extends K> leftKey,
            SerializableFunction<? super U, ? extends K> rightKey,
            SerializableBiFunction<? super @Nullable T, ? super U, ? extends R> result) {
        return new FieldJoin("rightOuterJoin", JoinType.RIGHT_OUTER, leftKey, rightKey, null)
                .pairs(self(), other, result);
    }

    /** Returns the right outer join in which rows match only if they also satisfy a condition. */
    public <U, K, R> Dataset<R> rightOuterJoin(
            Dataset<U> other,
            SerializableFunction<? super T, ? extends K> leftKey,
            SerializableFunction<? super U, ? extends K> rightKey,
            JoinCondition<? super T, ? super U> condition,
            SerializableBiFunction<? super @Nullable T, ? super U, ? extends R> result) {
        return new FieldJoin(
                        "rightOuterJoin", JoinType.RIGHT_OUTER, leftKey, rightKey, Objects.requireNonNull(condition))
                .pairs(self(), other, result);
    }

    /** Returns the inner join, plus the result for each unmatched row of either side and null. */
    public <U, K, R> Dataset<R> fullOuterJoin(
            Dataset<U> other,
            SerializableFunction<? super T, ? extends K> leftKey,
            SerializableFunction<? super U, ? extends K> rightKey,
            SerializableBiFunction<? super @Nullable T, ? super @Nullable U, ? extends R> result) {
        return new FieldJoin("fullOuterJoin", JoinType.FULL_OUTER, leftKey, rightKey, null)
                .pairs(self(), other, result);
    }

    /** Returns the full outer join in which rows match only if they also satisfy a condition. */
    public <U, K, R> Dataset<R> fullOuterJoin(
            Dataset<U> other,
            SerializableFunction<? super T, ? extends K> leftKey,
            SerializableFunction<? super U, ? extends K> rightKey,
            JoinCondition<? super T, ? super U> condition,
            SerializableBiFunction<? super @Nullable T, ? super @Nullable U, ? extends R> result) {
        return new FieldJoin("fullOuterJoin", JoinType.FULL_OUTER, leftKey, rightKey, Objects.requireNonNull(condition))
                .pairs(self(), other, result);
    }

    /** Returns the rows that have a match in {@code other}, each once, like SQL's {@code EXISTS}. */
    public <U, K> Dataset<T> semiJoin(
            Dataset<U> other,
            SerializableFunction<? super T, ? extends K> leftKey,
            SerializableFunction<? super U, ? extends K> rightKey) {
        return new FieldJoin("semiJoin", JoinType.SEMI, leftKey, rightKey, null).leftRows(self(), other);
    }

    /** Returns the semi join in which rows match only if they also satisfy a condition. */
    public <U, K> Dataset<T> semiJoin(
            Dataset<U> other,
            SerializableFunction<? super T, ? extends K> leftKey,
            SerializableFunction<? super U, ? extends K> rightKey,
            JoinCondition<? super T, ? super U> condition) {
        return new FieldJoin("semiJoin", JoinType.SEMI, leftKey, rightKey, Objects.requireNonNull(condition))
                .leftRows(self(), other);
    }

    /** Returns the rows that have no match in {@code other}, like SQL's {@code NOT EXISTS}. */
    public <U, K> Dataset<T> antiJoin(
            Dataset<U> other,
            SerializableFunction<? super T, ? extends K> leftKey,
            SerializableFunction<? super U, ? extends K> rightKey) {
        return new FieldJoin("antiJoin", JoinType.ANTI, leftKey, rightKey, null).leftRows(self(), other);
    }

    /** Returns the anti join in which rows match only if they also satisfy a condition. */
    public <U, K> Dataset<T> antiJoin(
            Dataset<U> other,
            SerializableFunction<? super T, ? extends K> leftKey,
            SerializableFunction<? super U, ? extends K> rightKey,
            JoinCondition<? super T, ? super U> condition) {
        return new FieldJoin("antiJoin", JoinType.ANTI, leftKey, rightKey, Objects.requireNonNull(condition))
                .leftRows(self(), other);
    }
}
