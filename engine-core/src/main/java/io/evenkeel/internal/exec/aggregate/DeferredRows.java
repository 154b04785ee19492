package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the rows of a partial aggregation in {@link BufferedPartitions}, and then aggregates and flushes one partition at a
 * time. Confined to the task's thread.
 */
final class DeferredRows implements AutoCloseable {
    private final HashAggregation aggregation;
    private final AggregationContext context;
    private final RawInputs raw;
    private final RowTypeMatcher matcher = new RowTypeMatcher();
    private @Nullable BufferedPartitions buffer;

    DeferredRows(HashAggregation aggregation, Combiner<?, ?> combiner, AggregationContext context) {
        this.aggregation = aggregation;
        this.context = context;
        this.raw = new RawInputs(combiner, context);
    }

    /** Takes some rows. Returns false if the caller must aggregate these and all later rows; the earlier ones then have been. */
    boolean add(Batch keys, RowValues values) throws Exception {
        context.checkCancelled().run();
        Batch inputs = aggregation.passesThrough() ? null : raw.encode(values);
        if (inputs == null) {
            drain();
            return false;
        }
        Batch pairs = Batch.pairs(keys, inputs);
        if (buffer == null || !matcher.matches(buffer.rowType(), pairs.rowType())) {
            drain();
            buffer = aggregation.reservePartitions(pairs.rowType());
            if (buffer == null) {
                return false;
            }
            aggregation.restart();
        }
        if (!buffer.add(pairs)) {
            drain();
        }
        return true;
    }

    /** Aggregates the rows that were held back. A failure is reported with the key and the inputs of its row. */
    void drain() throws Exception {
        for (BatchSource partition; buffer != null && (partition = buffer.next()) != null; ) {
            for (Batch pairs = partition.next(); pairs != null; pairs = partition.next()) {
                raw.decode(pairs, aggregation::add);
            }
            aggregation.flush(true);
        }
        buffer = null;
    }

    @Override
    public void close() {
        if (buffer != null) {
            buffer.close();
        }
    }
}
