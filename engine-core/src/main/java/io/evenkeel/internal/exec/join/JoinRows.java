package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The values of one side of a join as its condition reads them. Confined to the task's thread.
 *
 * @param objects creates the value at a position
 * @param columns returns them in columns, for which it may generate code
 */
record JoinRows(IntFunction<@Nullable Object> objects, Supplier<Columns> columns) {

    /** Vectors, and the code for the values in them. */
    @SuppressWarnings("ArrayRecordComponent") // borrowed for reading
    record Columns(RecordLoops loops, Vector[] vectors) {}

    static JoinRows of(RecordLoops loops, Vector[] vectors) {
        return new JoinRows(position -> loops.row(vectors, position), () -> new Columns(loops, vectors));
    }

    /** Returns the values of a batch, which must not change while they are used. */
    static JoinRows of(RowDecoder decoder, Batch values) {
        return new JoinRows(decoder.ofUnchanging(values), () -> {
            ColumnRows rows = decoder.columnsOf(values);
            return new Columns(rows.records(), rows.columns());
        });
    }
}
