package io.evenkeel.internal.shuffle.read;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.codec.RecordLayout;

/**
 * A run of whole records, read, checked and decompressed. Valid until the reader's next call: the array is used again.
 *
 * @param map whose output it comes from
 * @param layout how its records are encoded
 * @param bytes the array that holds them
 * @param offset where they begin in it
 * @param length how many bytes they take
 * @param records how many they are
 * @param from the first record that is asked for; those before it belong to another reader
 * @param to the record behind the last one that is asked for
 */
@SuppressWarnings("ArrayRecordComponent") // a range onto the reader's buffer, documented as such
public record Chunk(
        MapIndex map, RecordLayout layout, byte[] bytes, int offset, int length, int records, int from, int to) {

    /** Whether all records are asked for. */
    public boolean isWhole() {
        return from == 0 && to == records;
    }
}
