package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.record.Sink;
import org.jspecify.annotations.Nullable;

/** Some rows, one after the other, to be read as often as wanted. Does not change any more; any thread may read it. */
public sealed interface RowBatch permits ColumnBatch, ObjectBatch {

    /** How many rows it has. */
    int size();

    /** The row at a place below {@link #size}. */
    @Nullable
    Object row(int at);

    /**
     * Gives the sink row after row, to the end or until it says "enough".
     *
     * @param from the place of the first one
     * @return the place behind the last row that was given; the complement of it if the sink said "enough"
     */
    int push(int from, Sink<? super Object> sink) throws Exception;

    /**
     * Gives a sink that takes columns the rows from a place on, if they lie in columns.
     *
     * @return the place behind those it took; the complement of it if the sink wants no more
     */
    int pushColumns(int from, ColumnSink sink) throws Exception;
}
