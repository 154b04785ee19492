package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.vector.Words;
import java.util.Arrays;

/**
 * A range of a buffer that is read sequentially. The buffer has {@link Slices#SLACK} bytes of padding after it.
 * Confined to one thread.
 */
final class PageBytes {

    private final byte[] array;
    private final int end;
    private int position;

    /** Signals a read past the end. */
    static final class EndedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        EndedException() {
            super("a page is truncated");
        }
    }

    PageBytes(byte[] array, int start, int length) {
        this.array = array;
        this.position = start;
        this.end = start + length;
    }

    static PageBytes empty() {
        return new PageBytes(new byte[Slices.SLACK], 0, 0);
    }

    /** Returns the given buffer if it can hold {@code length} bytes, and otherwise a new one with spare capacity. */
    static byte[] room(byte[] buffer, long length) {
        return length + Slices.SLACK <= buffer.length
                ? buffer
                : new byte[Math.toIntExact(length + Math.min(length / 4, 1 << 20) + Slices.SLACK)];
    }

    byte[] array() {
        return array;
    }

    int position() {
        return position;
    }

    int remaining() {
        return end - position;
    }

    /** Advances by {@code length} bytes, and returns their offset. */
    int take(long length) {
        if (length < 0 || length > end - position) {
            throw new EndedException();
        }
        int start = position;
        position += (int) length;
        return start;
    }

    /** Returns the next bytes as a separate range. */
    PageBytes part(long length) {
        return new PageBytes(array, take(length), (int) length);
    }

    int readByte() {
        return array[take(1)] & 0xFF;
    }

    /** Reads a little-endian integer of up to four bytes. */
    int readInt(int bytes) {
        return (int) (Words.get(array, take(bytes)) & ~(-1L << (Byte.SIZE * bytes)));
    }

    /** Reads an unsigned varint. */
    long readUnsigned() {
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            int next = readByte();
            number |= (next & 0x7FL) << shift;
            if (next < 0x80) {
                return number;
            }
        }
    }

    /** Reads a zigzag-encoded varint. */
    long readSigned() {
        long number = readUnsigned();
        return number >>> 1 ^ -(number & 1);
    }

    /** Reads plain values of {@code width} bytes each, or length-prefixed values if {@code width} is 0. */
    void slice(int width, Slices into, int count) {
        into.pointInto(array);
        int[] starts = into.starts();
        int[] lengths = into.lengths();
        if (width == 0) {
            slicePrefixed(starts, lengths, count);
            return;
        }
        int start = take((long) width * count);
        Arrays.fill(lengths, 0, count, width);
        for (int i = 0; i < count; i++) {
            starts[i] = start + i * width;
        }
    }

    /** A length that is cut off is read from the padding, and exceeds the bytes that remain. */
    private void slicePrefixed(int[] starts, int[] lengths, int count) {
        int at = position;
        for (int i = 0; i < count; i++) {
            int length = (int) Words.get(array, at);
            at += Integer.BYTES;
            if (length < 0 || length > end - at) {
                throw new EndedException();
            }
            starts[i] = at;
            lengths[i] = length;
            at += length;
        }
        position = at;
    }
}
