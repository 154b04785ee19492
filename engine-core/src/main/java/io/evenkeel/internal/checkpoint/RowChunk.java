package io.evenkeel.internal.checkpoint;

/**
 * Rows that one codec has encoded one after another: the unit of a checkpoint or object file.
 *
 * @param codec the descriptor of the codec
 * @param bytes holds the rows from index 0
 */
@SuppressWarnings("ArrayRecordComponent") // a view of a buffer
record RowChunk(String codec, int rows, byte[] bytes, int length) {}
