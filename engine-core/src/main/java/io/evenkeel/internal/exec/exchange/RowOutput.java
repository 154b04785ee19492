package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.record.Sink;
import java.io.Closeable;

/**
 * The sink at the end of a map stage. The task calls {@link #finish} after the last row, and closes it in any case to release its
 * memory. Confined to the task's thread.
 */
public interface RowOutput extends Sink<Object>, Closeable {

    /** Writes the rows that are still buffered. */
    void finish() throws Exception;
}
