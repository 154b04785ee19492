package io.evenkeel.internal.exec.join;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.internal.vector.Batch;
import org.jspecify.annotations.Nullable;

/**
 * A {@link JoinTable} that all tasks of an executor probe. Each build value is decoded at most once, so output rows share its
 * objects. Thread-safe: each task has its own {@link Lookup}.
 */
final class BroadcastTable {
    private final GroupByHash keys;
    private final Lookup.Rows rows;
    private final long bytes;
    private final int size;

    @GuardedBy("this")
    private @Nullable MatchIndex index;

    /** Takes over a table to which all rows have been added. */
    BroadcastTable(JoinTable table) {
        table.finish();
        Batch values = table.values();
        long valueBytes = values.freeze();
        BatchView.Shared shared = BatchView.share(values);
        this.keys = table.keys();
        this.size = table.size();
        this.bytes = valueBytes + (long) Integer.BYTES * table.starts().length + keys.bytes(0);
        this.rows = new Lookup.Rows(table.starts(), shared.columns(), shared.form());
    }

    /** Returns the memory that it takes. */
    long bytes() {
        return bytes;
    }

    /** Returns the index for the condition of the one join that probes this table. The first task builds it. */
    synchronized MatchIndex index(JoinMatch match, JoinRows values) throws Exception {
        if (index == null) {
            index = new MatchIndex(match, values, rows.starts(), size, false);
        }
        return index;
    }

    Lookup newLookup() {
        return new Lookup() {
            private final GroupByHash view = keys.view();

            @Override
            public int find(@Nullable Object key) {
                return view.find(key);
            }

            @Override
            public RowType keyType(@Nullable Object sample) {
                return keys.rowType();
            }

            @Override
            public void find(Batch probeKeys, int[] groups) {
                view.find(probeKeys, groups);
            }

            @Override
            public Rows rows() {
                return rows;
            }
        };
    }
}
