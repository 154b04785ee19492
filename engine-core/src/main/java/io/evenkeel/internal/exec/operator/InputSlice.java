package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.List;

/** Consecutive rows that were detached from a task's input, so that another thread can read them. Opened once. */
@FunctionalInterface
public interface InputSlice {

    /** Opens the rows, which are counted in the context's metrics. The caller closes them. */
    Records<?> open(TaskContext context) throws Exception;

    /** Returns a slice of rows that do not change while it is read. */
    static InputSlice of(List<?> rows) {
        return new OfRows(rows);
    }

    /** A slice that holds its rows. */
    record OfRows(List<?> rows) implements InputSlice {
        @Override
        public Records<?> open(TaskContext context) {
            context.counters().addRead(rows.size(), 0);
            return new IteratorRecords<>(rows.iterator());
        }
    }

    /** A slice that holds only the location of its rows, so that any executor can read them. */
    @FunctionalInterface
    interface Portable extends InputSlice, Serializable {}
}
