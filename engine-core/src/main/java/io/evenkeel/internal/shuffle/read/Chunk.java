package io.evenkeel.internal.shuffle.read;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.codec.RecordLayout;

/**
 * A sequence of serialised batches, read, checked and decompressed. Valid until the reader's next call: the array is used again.
 *
 * @param map whose output it comes from
 * @param layout the row type of the batches
 * @param bytes the array that holds them
 * @param offset where they begin in it
 * @param length how many bytes they take
 * @param records how many rows they have
 * @param from the first requested row; those before it belong to another task
 * @param to the row after the last requested one
 */
@SuppressWarnings("ArrayRecordComponent") // a range onto the reader's buffer, documented as such
public record Chunk(
        MapIndex map, RecordLayout layout, byte[] bytes, int offset, int length, int records, int from, int to) {

    /** Returns whether all records are requested. */
    public boolean isWhole() {
        return from == 0 && to == records;
    }
}
