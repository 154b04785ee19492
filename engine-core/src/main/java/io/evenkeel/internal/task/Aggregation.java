package io.evenkeel.internal.task;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.GroupTable;
import io.evenkeel.internal.exec.aggregate.MergedGroups;
import io.evenkeel.internal.exec.aggregate.SpillingObjectAggregator;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.exchange.ShuffleCursor;
import io.evenkeel.internal.exec.project.BatchReader;
import io.evenkeel.internal.plan.MergeOperator.KeyedSide;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The reduce side of an aggregation: what map tasks combined is combined further, per key. In columns where all keys are
 * written by one canonical codec, else on objects; the results are the same. Stateless.
 */
final class Aggregation {

    private Aggregation() {}

    /** Reads the whole share of the reducer and combines it. */
    static Records<Object> of(ReduceInputs inputs, Combiner<Object, Object> combiner) throws Exception {
        Optional<RowType> key = inputs.flatKeys();
        Optional<Codec<Object>> numbers =
                GroupTable.codecOf(combiner, inputs.codecs()).filter(inputs::hasOnlyValuesOf);
        if (key.isPresent() && numbers.isPresent()) {
            return inColumns(inputs, combiner, RowType.pair(key.get(), RowType.of(numbers.get())));
        } else if (key.isPresent() && inputs.count() == 1) {
            return HashPartitions.open(
                    inputs, List.of(inputs.flatPairs(key.get(), 0)), new ObjectMerging(inputs, combiner));
        }
        return onObjects(inputs.spills(), inputs.codecs(), combiner, aggregator -> {
            for (int input = 0; input < inputs.count(); input++) {
                mergeAll(inputs, input, aggregator);
            }
        });
    }

    private static Records<Object> inColumns(ReduceInputs inputs, Combiner<Object, Object> combiner, RowType pairs)
            throws IOException {
        MergedGroups groups = new MergedGroups(inputs.spills(), combiner, pairs, inputs.context()::checkCancelled);
        try {
            for (int input = 0; input < inputs.count(); input++) {
                try (BatchSource combined = inputs.openFlat(input, pairs)) {
                    groups.merge(combined);
                }
            }
            return new BatchReader(groups);
        } catch (Throwable e) {
            Closing.after(e, groups);
            throw e;
        }
    }

    /** What puts all there is into an aggregator. */
    @FunctionalInterface
    interface Filling {
        void fill(SpillingObjectAggregator<Object, Object, Object> aggregator) throws Exception;
    }

    static Records<Object> onObjects(
            SpillContext spills, CodecRegistry codecs, Combiner<Object, Object> combiner, Filling filling)
            throws Exception {
        SpillingObjectAggregator<Object, Object, Object> aggregator =
                new SpillingObjectAggregator<>(spills, combiner, codecs.tagged(), codecs.tagged());
        try {
            filling.fill(aggregator);
            return new AggregatedRows(aggregator.finish());
        } catch (Throwable e) {
            Closing.after(e, aggregator);
            throw e;
        }
    }

    private static void mergeAll(
            ReduceInputs inputs, int input, SpillingObjectAggregator<Object, Object, Object> aggregator)
            throws Exception {
        try (ShuffleCursor cursor = inputs.open(input)) {
            while (cursor.next()) {
                Object key = cursor.keyCodec().read(cursor.in());
                aggregator.merge(
                        key, StructuralHash.hash(key), cursor.valueCodec().read(cursor.in()));
            }
        }
    }

    /** Combines rows that lie by their keys already, on objects. */
    @SuppressWarnings("NullAway") // values may be null
    static Records<Object> inPlace(
            MergedRows.Part part,
            KeyedSide side,
            Combiner<Object, Object> combiner,
            TaskContext context,
            SpillContext spills)
            throws Exception {
        KeyCheck keys = new KeyCheck();
        return onObjects(spills, context.codecs(), combiner, aggregator -> {
            try (Records<Object> rows = part.open()) {
                rows.forEachRemaining(row -> {
                    Object key = side.key().apply(row);
                    keys.check(key);
                    aggregator.add(
                            key,
                            StructuralHash.hash(key),
                            Detachable.detach(side.value().apply(row)));
                    return true;
                });
            }
        });
    }
}
