package io.evenkeel.dataset;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.lambda.FieldType;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.record.Pair;
import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Plans a join by key functions as the join of two keyed datasets, followed by the result function. Immutable.
 *
 * @param condition null if equal keys are enough
 */
record FieldJoin(
        String operation,
        JoinType type,
        SerializableFunction<?, ?> leftKey,
        SerializableFunction<?, ?> rightKey,
        @Nullable JoinCondition<?, ?> condition)
        implements Serializable {

    /** Returns the join in which all rows have the same key. */
    static FieldJoin withoutKeys(String operation, JoinType type, JoinCondition<?, ?> condition) {
        SerializableFunction<?, ?> same = new Projections.Constant<>(0);
        return new FieldJoin(operation, type, same, same, condition);
    }

    /** Returns the results of a function for the joined rows. */
    <R> Dataset<R> pairs(Dataset<?> left, Dataset<?> right, SerializableBiFunction<?, ?, ?> result) {
        CallSite site = left.checked(operation, (Serializable) List.of(this, result));
        SerializableBiFunction<Object, Object, Object> function = Projections.untypedPair(result);
        SerializableFunction<Pair<Object, Pair<Object, Object>>, Object> ofRow =
                row -> function.apply(row.value().key(), row.value().value());
        return mapped(site, joined(site, left, right), right, ofRow);
    }

    /** Returns the left rows that a semi or anti join selects. */
    <T> Dataset<T> leftRows(Dataset<T> left, Dataset<?> right) {
        CallSite site = left.checked(operation, this);
        return mapped(site, joined(site, left, right), right, new Projections.PairValue<>());
    }

    private <R> Dataset<R> mapped(
            CallSite site, PlanNode joined, Dataset<?> right, SerializableFunction<?, ?> function) {
        // The order of the right side breaks the ties of an as-of join.
        boolean dependsOnOrder = condition != null
                && IndexedCondition.match(condition).kind() == JoinMatch.Kind.AS_OF
                && right.node.determinism() != Determinism.DETERMINATE;
        return new Dataset<>(
                right.session,
                new PipeNode(
                        right.session.newNode(),
                        site,
                        joined,
                        new MapOperator<>(operation, Projections.untyped(function)),
                        dependsOnOrder ? Determinism.INDETERMINATE : Determinism.DETERMINATE));
    }

    private PlanNode joined(CallSite site, Dataset<?> left, Dataset<?> right) {
        left.requireSameSession(operation, right);
        JoinKeyCasts casts = ColumnKeyCasts.of(leftKey, left.node, rightKey, right.node)
                .orElseGet(() -> JoinKeyCasts.of(site, FieldType.of(leftKey), FieldType.of(rightKey)));
        RowJoinKeys.requireComparable(site, left, leftKey, right, rightKey);
        KeyedDataset<Object, Object> lefts = keyed(site, left, leftKey, casts.left());
        KeyedDataset<Object, Object> rights = keyed(site, right, rightKey, casts.right());
        if (condition == null) {
            return Joins.join(site, type, lefts, rights).node;
        }
        JoinMatch match = IndexedCondition.match(condition);
        if (type == JoinType.INNER && match.kind() == JoinMatch.Kind.PREDICATE) {
            SerializablePredicate<Pair<Object, Object>> predicate = Objects.requireNonNull(match.predicate());
            return Joins.join(site, type, lefts, rights)
                    .pipe(
                            site,
                            new FilterOperator<Pair<Object, Pair<Object, Object>>>(row -> predicate.test(row.value())));
        }
        return Reductions.plan(
                left.session,
                site,
                new ReduceOperator.ConditionalJoin(type, match, false),
                List.of(lefts.side(Optional.empty()), rights.side(Optional.empty())));
    }

    private static KeyedDataset<Object, Object> keyed(
            CallSite site, Dataset<?> rows, SerializableFunction<?, ?> key, SerializableFunction<Object, Object> cast) {
        SerializableFunction<Object, Object> used = Projections.inTurn(Projections.untyped(key), cast);
        return KeyedDataset.projected(rows.session, rows.node, site, used, SameValue.function());
    }
}
