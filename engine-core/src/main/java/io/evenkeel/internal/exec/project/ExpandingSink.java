package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;

/** The input of a {@code flatMap}, which can absorb the maps and filters before it. Confined to the task's thread. */
public interface ExpandingSink extends ColumnSink {
    /** Returns the function whose results it passes on. */
    SerializableFunction<Object, Object> expansion();

    /** Returns the sink that calls this function for each row. */
    ColumnSink calling();

    /** Returns an input of the same operator for other rows, given the counterparts of those two. */
    ColumnSink with(SerializableFunction<Object, Object> expansion, ColumnSink calling);
}
