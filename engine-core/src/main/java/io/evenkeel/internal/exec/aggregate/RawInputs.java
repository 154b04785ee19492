package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.exchange.RawTag;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.vector.Batch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain CombinerInputs inputs} of a combiner that are shuffled in place of its states, if a map task has
 * {@linkplain CombiningBypass bypassed} it. They are pairs of a {@link RawTag} and the tuple of {@link InputColumns}.
 * Confined to the task's thread.
 */
final class RawInputs {

    private final AggregationContext context;
    private final InputColumns columns;
    private final RowValues decoded;
    private final Batch tags;

    RawInputs(Combiner<?, ?> combiner, AggregationContext context) {
        this.context = context;
        CodecRegistry codecs = context.codecs();
        List<RowWork.Input> inputs = CombinerInputs.of(combiner).orElseThrow();
        this.columns = new InputColumns(inputs, codecs);
        this.decoded = new RowValues(
                new RowWork(List.of(), SameValue.function(), SameValue.function(), inputs), Batch.MAX_ROWS);
        this.tags = new Batch(RowType.of(codecs.forValue(RawTag.RAW)));
        tags.column(0).fill(0);
    }

    /** Returns the values to shuffle for some rows, valid until the next call; null unless their inputs are immutable. */
    @Nullable
    Batch encode(RowValues rows) throws FailedRowException {
        Batch tuples = columns.encode(rows);
        tags.size(rows.size());
        return tuples == null ? null : Batch.pairs(tags, tuples);
    }

    /** Returns the inputs in pairs of keys and such values. */
    static Batch tuplesOf(Batch pairs) {
        return pairs.values().values();
    }

    /** Aggregates rows. */
    @FunctionalInterface
    interface Target {
        void add(Batch keys, RowValues inputs) throws Exception;
    }

    /** Decodes pairs of keys and such values for a target. Throws what the combiner throws, and reports the row. */
    void decode(Batch pairs, Target target) throws Exception {
        columns.decode(tuplesOf(pairs), decoded);
        try {
            target.add(pairs.keys(), decoded);
        } catch (FailedRowException e) {
            throw context.reported(pairs.keys(), decoded, e);
        }
    }
}
