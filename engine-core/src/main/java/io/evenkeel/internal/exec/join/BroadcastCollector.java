package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.PairProjection;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.record.Pair;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects one partition of a {@link BroadcastSide}, until its rows would take more than a limit as objects in a hash
 * table. Of columnar rows, only a sample is materialized, to estimate that size. Rows of numbers and repeated values count with
 * their columns if that is less, since they share the objects of those values. Confined to the task's thread.
 */
public final class BroadcastCollector implements ColumnSink {

    /** What the hash table is assumed to take per row. */
    private static final int TABLE_BYTES_PER_ROW = 20;

    /** One in this many rows of a batch is measured. It is prime, so that periodic data rarely biases the sample. */
    private static final int SAMPLE_STEP = 31;

    private final JoinType type;
    private final long limit;
    private final BroadcastSide.Writer writer;
    private final int[] positions = new int[Batch.MAX_ROWS];
    private long rows;

    private final RowSizes singleRows = new RowSizes(ObjectSizes.ofDecoded());
    private final RowSizes sampledRows = new RowSizes(ObjectSizes.ofDecoded());

    /** The serialised size of the batches: a lower bound, in case the sample has missed their large values. */
    private long batchBytes;

    private @Nullable ColumnRows planned;
    private @Nullable PairProjection projection;

    public BroadcastCollector(JoinType type, CodecRegistry codecs, long limit) {
        this.type = type;
        this.limit = limit;
        this.writer = new BroadcastSide.Writer(type, codecs);
    }

    @Override
    public boolean accept(Object row) {
        Pair<?, ?> pair = (Pair<?, ?>) row;
        return add(pair.key(), type.emitsPairs() ? DetachedRows.detach(pair.value()) : null);
    }

    private boolean add(@Nullable Object key, @Nullable Object value) {
        if (key == null && !type.matchesNull()) {
            return true;
        }
        singleRows.add(key);
        singleRows.add(value);
        rows++;
        if (bytes() > limit) {
            return false;
        }
        writer.add(key, value);
        return true;
    }

    @Override
    public int acceptAll(ColumnRows pairs) throws Exception {
        if (!pairs.isLike(planned)) {
            planned = pairs;
            projection = PairProjection.of(pairs).orElse(null);
        }
        PairProjection columns = projection;
        if (columns == null) {
            return pairs.push(this);
        }
        for (int done = 0; done < pairs.size(); ) {
            int size = Math.min(Batch.MAX_ROWS, pairs.size() - done);
            int count = columns.filter().find(pairs, done, size, positions);
            done += size;
            if (!addSelected(pairs, columns, count)) {
                return ~done;
            }
        }
        return pairs.size();
    }

    private boolean addSelected(ColumnRows pairs, PairProjection columns, int count) throws Exception {
        int written = count < ColumnRows.FEWEST_ROWS ? -1 : writer.tryAdd(pairs, columns, positions, count);
        for (int i = 0; i < count; i += written < 0 ? 1 : SAMPLE_STEP) {
            try {
                Object key = columns.key().make(pairs, positions[i]);
                Object value = type.emitsPairs() ? columns.value().make(pairs, positions[i]) : null;
                if (written >= 0) {
                    sampledRows.add(key);
                    sampledRows.add(value);
                } else if (!add(key, value)) {
                    return false;
                }
            } catch (Exception e) {
                throw pairs.failedAt(positions[i], e);
            }
        }
        if (written >= 0) {
            batchBytes += written;
            rows += count;
        }
        return bytes() <= limit;
    }

    /** Returns the estimated size of the rows so far. Above the limit, rows have been left out. */
    public long bytes() {
        long objects = Math.max(batchBytes, SAMPLE_STEP * sampledRows.bytes());
        // The arrays of columns grow by doubling.
        long batches = batchBytes == 0 || writer.hasDistinctValues()
                ? objects
                : Math.min(objects, batchBytes + columns().bytes() * 3 / 2);
        return singleRows.bytes() + batches + TABLE_BYTES_PER_ROW * rows;
    }

    /**
     * Returns the columns of the rows, which is complete after {@link #finish}. Together with those of the other partitions they may
     * take more than the objects, in which a null is small.
     */
    public StoredColumns columns() {
        return writer.columns();
    }

    /** Returns the blocks of all rows. */
    public List<BroadcastSide.Block> finish() {
        return writer.finish();
    }
}
