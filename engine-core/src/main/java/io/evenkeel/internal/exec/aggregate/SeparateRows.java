package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.vector.Batch;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Rows each of which is combined alone, where combining them by key does not pay. Used again for the next ones. */
public final class SeparateRows<V, C> {

    private final Combiner<V, C> combiner;
    private final RowKeys keys = new RowKeys();
    private GroupedAccumulator<V, C> combined;
    private long[] hashes = {};
    private int[] begun = {};

    /** @param combiner one that {@link CombinerInputs} takes */
    public SeparateRows(Combiner<V, C> combiner) {
        this.combiner = combiner;
        this.combined = combiner.column();
    }

    /** Takes the rows that come next. Throws what the combiner throws. */
    public void take(RowValues rows) throws Exception {
        if (begun.length < rows.size()) {
            begun = new int[rows.size()];
            Arrays.setAll(begun, row -> ~row);
        }
        combined = combiner.column();
        combined.resize(rows.size());
        combined.addAll(begun, rows, 0);
    }

    /** Hashes the keys of these rows. */
    public void hashKeys(RowValues rows) {
        hashes = keys.hashes(rows);
    }

    /** Gives what the rows are combined to; false if some are no numbers. */
    public boolean store(Batch into) {
        return combined.store(0, into);
    }

    /** The structural hash of a row's key. */
    public long hash(int row) {
        return hashes[row];
    }

    /** What a row's value alone is combined to. */
    public @Nullable C combined(int row) {
        return combined.get(row);
    }
}
