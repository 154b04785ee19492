package io.evenkeel.internal.format.file;

import org.jspecify.annotations.Nullable;

/** Receives the values of a column. Confined to one thread. */
@FunctionalInterface
public interface ColumnSink {

    /** Receives the next row's value, which may be null. */
    void accept(@Nullable Object value);
}
