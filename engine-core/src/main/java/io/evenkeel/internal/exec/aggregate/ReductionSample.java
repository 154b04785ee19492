package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.RowLengths;

/**
 * Measures how much a partial aggregation would shrink the rows that bypass it. It aggregates all rows of one key in {@value
 * #INTERVAL}, only to compare the encoded sizes. It stops when a table of all keys would have been flushed. Confined to the task's
 * thread.
 */
final class ReductionSample implements AutoCloseable {

    static final int INTERVAL = 64;

    /** Combining pays if the states are this many times smaller than their rows, because a byte of them costs more. */
    private static final int MIN_REDUCTION = 8;

    /** Creating, encoding and merging even a small state takes as long as shuffling this many rows. */
    private static final long MIN_ROWS_PER_KEY = 24;

    /** Or this many bytes of wide rows. */
    private static final long MIN_BYTES_PER_KEY = 1 << 10;

    /** The states are encoded after this many bytes of rows, and whenever those have doubled. */
    private static final int FIRST_CHECK_BYTES = 1 << 14;

    private final GroupTable table;
    private final MemoryLease memory;
    private final long maxBytes;
    private long rows;
    private long rowBytes;
    private long nextCheck = FIRST_CHECK_BYTES;
    private boolean favoursCombining;
    private boolean isClosed;

    /** @param tableBytes the memory limit of the partial aggregation */
    ReductionSample(Combiner<Object, Object> combiner, AggregationContext context, long tableBytes) {
        this.table = GroupTable.withRawInputs(combiner, context);
        this.memory = context.spills().memory().lease(new Unspillable("sample of an aggregation"));
        this.maxBytes = tableBytes / INTERVAL;
    }

    /** Adds pairs of keys and raw inputs. Throws what the combiner throws. */
    void add(Batch pairs) throws Exception {
        if (isClosed) {
            return;
        }
        table.merge(pairs, Integer.MAX_VALUE);
        rows += pairs.size();
        rowBytes += RowLengths.total(pairs);
        boolean isFull = !memory.growWithin(table.bytes(0), maxBytes);
        if (isFull || rowBytes >= nextCheck) {
            nextCheck = 2 * rowBytes;
            boolean areKeysLarge =
                    rows >= MIN_ROWS_PER_KEY * table.size() || rowBytes >= MIN_BYTES_PER_KEY * table.size();
            favoursCombining = areKeysLarge && MIN_REDUCTION * stateBytes() < rowBytes;
        }
        if (isFull) {
            close();
        }
    }

    private long stateBytes() {
        long bytes = 0;
        for (int group = 0; group < table.size(); ) {
            Batch pairs = table.pairs(group);
            group += pairs.size();
            bytes += RowLengths.total(pairs);
        }
        return bytes;
    }

    boolean favoursCombining() {
        return favoursCombining;
    }

    @Override
    public void close() {
        isClosed = true;
        table.clear(false);
        memory.close();
    }
}
