package io.evenkeel.parquet;

import io.evenkeel.internal.column.Slices;
import io.evenkeel.internal.column.Words;

/**
 * A stretch of a buffer that is read from its start on. The buffer has {@link Slices#SLACK} bytes behind it, which mean nothing.
 * Confined to one thread.
 */
final class PageBytes {

    private final byte[] array;
    private final int end;
    private int position;

    /** More bytes were asked for than there are. */
    static final class EndedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        EndedException() {
            super("a page ends before all that it should have");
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

    /** A buffer for so many bytes: this one, or a new one with some room to spare. */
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

    /** Goes behind so many bytes; gives where they begin. */
    int take(long length) {
        if (length < 0 || length > end - position) {
            throw new EndedException();
        }
        int start = position;
        position += (int) length;
        return start;
    }

    /** The next bytes as a stretch of their own. */
    PageBytes part(long length) {
        return new PageBytes(array, take(length), (int) length);
    }

    int readByte() {
        return array[take(1)] & 0xFF;
    }

    /** A number of up to four bytes, the lowest first. */
    int readInt(int bytes) {
        return (int) (Words.get(array, take(bytes)) & ~(-1L << (Byte.SIZE * bytes)));
    }

    /** A number of seven bits a byte, the lowest first. */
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

    /** The same with the sign in the lowest bit. */
    long readSigned() {
        long number = readUnsigned();
        return number >>> 1 ^ -(number & 1);
    }

    /** Takes plain values of so many bytes each; with 0, of as many as stands before each. */
    void slice(int width, Slices into, int count) {
        into.lieIn(array);
        int[] starts = into.starts();
        int[] lengths = into.lengths();
        for (int i = 0; i < count; i++) {
            int length = width == 0 ? (int) Words.get(array, take(Integer.BYTES)) : width;
            starts[i] = take(length);
            lengths[i] = length;
        }
    }
}
