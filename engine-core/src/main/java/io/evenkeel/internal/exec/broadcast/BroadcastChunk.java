package io.evenkeel.internal.exec.broadcast;

import java.io.Serializable;

/**
 * A part of an encoded value. Immutable by convention: the array is never modified.
 *
 * @param rawLength its length before compression; equal to the length of the bytes if it is not compressed
 * @param checksum CRC32C of the bytes
 */
@SuppressWarnings("ArrayRecordComponent") // shared for reading
public record BroadcastChunk(int rawLength, int checksum, byte[] bytes) implements Serializable {}
