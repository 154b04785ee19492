package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.error.Closing;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReadAhead;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.project.BatchReader;
import io.evenkeel.internal.hash.KeyKind;
import io.evenkeel.internal.record.PulledRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The result of a final or single aggregation: a pair of key and state for each key. Confined to the task's thread. */
public final class AggregatedRows implements Records<Object> {

    private final HashAggregation aggregation;
    private final BatchDecoder decoder = new BatchDecoder();
    private IntFunction<@Nullable Object> keys = row -> null;
    private List<@Nullable Object> states = List.of();
    private int position;

    private AggregatedRows(HashAggregation aggregation) {
        this.aggregation = aggregation;
    }

    /** Reads and merges the states that partial aggregations have written to the first input. */
    public static Records<Object> merge(ReduceInputs inputs, Combiner<Object, Object> combiner) throws Exception {
        AggregationContext context = AggregationContext.of(inputs.context(), inputs.rules(), inputs.spills());
        HashAggregation.Step step =
                inputs.hasRawInputs(0) ? HashAggregation.Step.FINAL_WITH_RAW_INPUTS : HashAggregation.Step.FINAL;
        HashAggregation aggregation = HashAggregation.spilling(step, combiner, context);
        try {
            List<ReduceInputs> ranges = inputs.byKeyRange();
            if (ranges.size() > 1
                    && (combiner.selectsValue() || ranges.stream().noneMatch(AggregatedRows::mayHaveLargeState))) {
                aggregation.mergeByRange(ranges);
            } else {
                mergeWhole(inputs, aggregation);
            }
            aggregation.finish();
            return of(aggregation);
        } catch (Throwable e) {
            Closing.after(e, aggregation);
            throw e;
        }
    }

    /** One state cannot be spilled, so a large one must get its memory before the next operator does. */
    private static boolean mayHaveLargeState(ReduceInputs range) {
        return StateSizes.OBJECT_FACTOR * range.bytes(0) > range.heldBytes() / 4
                && hasVariableWidth(range.pairType(0).parts().get(1));
    }

    private static boolean hasVariableWidth(RowType type) {
        return type.kind() == RowType.Kind.ENCODED || type.parts().stream().anyMatch(AggregatedRows::hasVariableWidth);
    }

    private static void mergeWhole(ReduceInputs inputs, HashAggregation aggregation) throws Exception {
        try (BatchSource pairs = inputs.batchesWithObjects(0)) {
            if (!(pairs instanceof ReadAhead.Source) && gainsFromPartitions(inputs)) {
                aggregation.mergeByPartition(pairs, inputs.pairType(0), inputs.heldBytes() / 2);
            } else {
                aggregation.merge(pairs, () -> inputs.estimatedRows(0), inputs.heldBytes() / 2);
            }
        }
    }

    /** Returns whether the states are many objects that are not split into columns, and are likely to fit into a buffer. */
    private static boolean gainsFromPartitions(ReduceInputs inputs) {
        long bytes = inputs.bytes(0);
        return bytes >= HashAggregation.MIN_PARTITIONED_BYTES / StateSizes.OBJECT_FACTOR
                && bytes <= inputs.heldBytes() / 4
                && !inputs.hasRawInputs(0)
                && KeyKind.of(inputs.keyType()) != KeyKind.OBJECT
                && hasEncodedObjects(inputs.pairType(0).parts().get(1));
    }

    private static boolean hasEncodedObjects(RowType type) {
        return type.kind() == RowType.Kind.ENCODED
                ? type.mayHoldObjects()
                : type.parts().stream().anyMatch(AggregatedRows::hasEncodedObjects);
    }

    /** Reads, aggregates and closes rows that include all rows of their keys. */
    public static Records<Object> aggregate(
            Records<Object> rows,
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value,
            Combiner<Object, Object> combiner,
            AggregationContext context)
            throws Exception {
        HashAggregation aggregation = HashAggregation.spilling(HashAggregation.Step.SINGLE, combiner, context);
        try {
            AggregationInput input = new AggregationInput(aggregation, key, value, combiner, context);
            try (rows) {
                rows.forEachRemaining(input);
            }
            input.finish();
            return of(aggregation);
        } catch (Throwable e) {
            Closing.after(e, aggregation);
            throw e;
        }
    }

    /** Returns the result of a finished aggregation; closing it closes the aggregation. */
    static Records<Object> of(HashAggregation aggregation) {
        return aggregation.isColumnar() ? new BatchReader(new Columns(aggregation)) : new AggregatedRows(aggregation);
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        Object pair = next();
        if (pair != null) {
            sink.accept(pair);
        }
        return pair != null;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        for (Object pair = next(); pair != null; pair = next()) {
            if (!sink.accept(pair)) {
                return false;
            }
        }
        return true;
    }

    @SuppressWarnings("NullAway") // a pair may hold nulls
    private @Nullable Object next() throws Exception {
        if (position == states.size()) {
            HashAggregation.Groups groups = aggregation.nextGroups();
            if (groups == null) {
                return null;
            }
            keys = decoder.of(groups.keys());
            states = groups.states();
            position = 0;
        }
        return new Pair<>(keys.apply(position), states.get(position++));
    }

    @Override
    public void close() throws IOException {
        position = states.size();
        aggregation.close();
    }

    /** A result that downstream operators can process in columnar form. */
    private record Columns(HashAggregation aggregation) implements BatchSource {

        @Override
        public @Nullable Batch next() throws IOException {
            try {
                return aggregation.nextPairs();
            } catch (Exception e) {
                throw PulledRows.<RuntimeException>unchecked(e); // the user's exception, as in an earlier merge
            }
        }

        @Override
        public void close() throws IOException {
            aggregation.close();
        }
    }
}
