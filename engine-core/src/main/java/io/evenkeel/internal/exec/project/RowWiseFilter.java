package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RowAssembler;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Vector;
import java.util.BitSet;
import java.util.Optional;

/**
 * Runs a first filter that no generated loop can hold, such as one that captures a {@code HashSet}. Like
 * such a loop, it gives the filter only the columns that it reads, and creates the whole row only if that passes. Confined to the
 * task's thread.
 */
final class RowWiseFilter {
    private final SerializablePredicate<Object> condition;
    private final RowAssembler pruned;
    private long tested;
    private long passed;

    private RowWiseFilter(SerializablePredicate<Object> condition, RowAssembler pruned) {
        this.condition = condition;
        this.pruned = pruned;
    }

    /** Returns the filter for rows like these, which have no steps; empty if it reads all columns that they have. */
    static Optional<RowWiseFilter> of(ColumnRows rows, SerializablePredicate<Object> condition) {
        BitSet read = rows.reads().components(condition);
        return read == null || read.equals(rows.records().form().columns())
                ? Optional.empty()
                : Optional.of(new RowWiseFilter(condition, rows.records().assembler(read)));
    }

    /** Returns whether so few rows have passed that it pays to create those twice. */
    boolean isSelective() {
        return 3 * passed <= tested;
    }

    /** Passes the rows that satisfy the filter to a sink, and returns what {@link ColumnSink#acceptAll} does. */
    int push(ColumnRows rows, Sink<Object> sink) throws FailedRowException {
        pruned.preload(rows.columns());
        return rows.pushRanges((from, to) -> push(rows, from, to, sink));
    }

    private int push(ColumnRows rows, int from, int to, Sink<Object> sink) throws FailedRowException {
        Vector[] columns = rows.columns();
        for (int at = from; at < to; at++) {
            try {
                tested++;
                if (condition.test(pruned.make(columns, at))) {
                    passed++;
                    if (!sink.accept(rows.row(at - rows.place(0)))) {
                        return ~(at + 1);
                    }
                }
            } catch (Throwable e) {
                throw rows.failedAt(at, e);
            }
        }
        return to;
    }
}
