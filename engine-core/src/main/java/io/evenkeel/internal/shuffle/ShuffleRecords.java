package io.evenkeel.internal.shuffle;

import io.evenkeel.internal.codec.RecordLayout;
import java.io.IOException;

/**
 * Accepts serialised batches for reducers. It treats them as opaque bytes: a chunk is a sequence of whole batches with
 * one layout. Confined to the task's thread.
 */
public interface ShuffleRecords {

    /** Sets the layout of the batches that follow. Called before the first one. */
    void layout(RecordLayout layout) throws IOException;

    /**
     * Appends a batch to a reducer's output. The bytes are copied.
     *
     * @param rows how many rows the batch has, from 1 to 2<sup>20</sup>
     */
    void write(int reducer, byte[] bytes, int offset, int length, int rows) throws IOException;
}
