package io.evenkeel.internal.task;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.exec.aggregate.AggregatedRows;
import io.evenkeel.internal.exec.aggregate.AggregationContext;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.merge.InputPartition;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.plan.MergeOperator.KeyedSide;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.ReduceVisitor;
import io.evenkeel.internal.record.Records;
import io.evenkeel.record.Pair;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens reduce-side operators on input that is already partitioned by key. Confined to the task's thread. */
record InPlaceOpener(List<InputPartition> parts, List<KeyedSide> sides, ReduceInputs inputs)
        implements ReduceVisitor<Records<Object>> {

    /** A partition that consists of the unchanged pairs of a shuffle, whose batches an operator can read directly. */
    record ShuffledPairs(InputPartition rows, Supplier<ReduceInputs> shuffle) implements InputPartition {
        @Override
        public Records<Object> open() throws Exception {
            return rows.open();
        }
    }

    @Override
    public Records<Object> rows(ReduceOperator.Rows operator) {
        throw losesKeys(operator);
    }

    @Override
    public Records<Object> pairs(ReduceOperator.Pairs operator) throws Exception {
        KeyedSide side = sides.get(0);
        return new MapOperator<Object, Object>(
                        "pairs",
                        row -> new Pair<>(side.key().apply(row), side.value().apply(row)))
                .open(parts.get(0).open(), inputs.context());
    }

    @Override
    public Records<Object> aggregate(ReduceOperator.Aggregate operator) throws Exception {
        KeyedSide side = sides.get(0);
        AggregationContext context = AggregationContext.of(inputs.context(), inputs.rules(), inputs.spills());
        return AggregatedRows.aggregate(parts.get(0).open(), side.key(), side.value(), operator.combiner(), context);
    }

    @Override
    public Records<Object> group(ReduceOperator.Group operator) throws Exception {
        return asShuffled(operator);
    }

    @Override
    public Records<Object> sort(ReduceOperator.Sort operator) {
        throw losesKeys(operator);
    }

    @Override
    public Records<Object> join(ReduceOperator.Join operator) throws Exception {
        return asShuffled(operator);
    }

    @Override
    public Records<Object> conditionalJoin(ReduceOperator.ConditionalJoin operator) throws Exception {
        return asShuffled(operator);
    }

    @Override
    public Records<Object> cogroup(ReduceOperator.Cogroup operator) throws Exception {
        return asShuffled(operator);
    }

    @Override
    public Records<Object> keyHashes(ReduceOperator.KeyHashes operator) {
        throw losesKeys(operator);
    }

    @Override
    public Records<Object> window(ReduceOperator.Window operator) throws Exception {
        return asShuffled(operator);
    }

    private Records<Object> asShuffled(ReduceOperator operator) throws Exception {
        try {
            for (int side = 0; side < sides.size(); side++) {
                ReduceInputs shuffled = shuffled(side);
                if (shuffled != null) {
                    inputs.addAll(shuffled);
                    continue;
                }
                ReduceInputs other = operator instanceof ReduceOperator.AnyJoin ? shuffled(1 - side) : null;
                try (Records<Object> rows = parts.get(side).open()) {
                    inputs.add(rows, sides.get(side).key(), sides.get(side).value(), other);
                }
            }
            return ReduceOpener.open(operator, inputs);
        } catch (Throwable e) {
            Closing.after(e, inputs::closeBuffers);
            throw e;
        }
    }

    /** Returns a side that can be read directly from a shuffle; otherwise null. */
    private @Nullable ReduceInputs shuffled(int side) {
        return parts.get(side) instanceof ShuffledPairs pairs && takesPairsUnchanged(sides.get(side))
                ? pairs.shuffle().get()
                : null;
    }

    private static boolean takesPairsUnchanged(KeyedSide side) {
        return (Object) side.key() instanceof Projections.PairKey<?, ?>
                && (Object) side.value() instanceof Projections.PairValue<?, ?>;
    }

    private static IllegalStateException losesKeys(ReduceOperator operator) {
        return new IllegalStateException("planned in place, though its rows have no keys: " + operator.describe());
    }
}
