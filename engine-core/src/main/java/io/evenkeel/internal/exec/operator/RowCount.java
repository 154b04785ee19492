package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.RowFilter;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Sink;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Counts rows. Those in a batch are counted without creating their objects. Confined to the task's thread. */
public final class RowCount implements ColumnSink {

    private long rows;

    /** The last batch with pending steps, and the filter for batches like it. */
    private @Nullable ColumnRows last;

    private @Nullable RowFilter conditions;

    /** Returns the number of rows so far. */
    public long rows() {
        return rows;
    }

    /** Returns the same sink for rows of a type. */
    @SuppressWarnings("unchecked") // it reads no row
    public <T> Sink<T> typed() {
        return (Sink<T>) (Sink<?>) this;
    }

    @Override
    public boolean accept(Object row) {
        rows++;
        return true;
    }

    @Override
    public BitSet componentsRead(ComponentReads reads) {
        return new BitSet();
    }

    @Override
    public PartsRead partsRead() {
        return PartsRead.NOTHING;
    }

    @Override
    public int acceptAll(ColumnRows columns) throws Exception {
        if (!columns.steps().isEmpty()) {
            return countPassing(columns);
        }
        rows += columns.size();
        return columns.size();
    }

    private int countPassing(ColumnRows columns) throws Exception {
        if (!columns.isLike(last)) {
            last = columns;
            conditions = columns.isMapped() ? null : RowFilter.of(columns).orElse(null);
        }
        RowFilter known = conditions;
        if (known == null) {
            return columns.push(this);
        }
        rows += known.forEach(columns, (positions, count) -> {});
        return columns.size();
    }
}
