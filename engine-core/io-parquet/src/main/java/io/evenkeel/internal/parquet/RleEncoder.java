package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.ByteWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Parquet's hybrid of run-length encoding and bit packing, for levels and dictionary ids. Stateless. */
final class RleEncoder {
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    /** Values are packed in groups of this size. */
    private static final int GROUP = 8;

    /** The longest packed run whose header is one byte. */
    private static final int MAX_PACKED = 63 * GROUP;

    private RleEncoder() {}

    /** Returns the number of bits that the values from 0 to {@code max} need. */
    static int width(int max) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(max);
    }

    /** Appends levels, preceded by their length in bytes. */
    static void encodeLevels(int[] levels, int count, int maxLevel, ByteWriter out) {
        int start = out.skip(Integer.BYTES);
        encode(levels, count, width(maxLevel), out);
        INT.set(out.array(), start, out.position() - start - Integer.BYTES);
    }

    /** Appends values that have at most {@code width} bits. */
    static void encode(int[] values, int count, int width, ByteWriter out) {
        int pending = 0;
        int at = 0;
        while (at < count) {
            int end = endOfRun(values, at, count);
            if (end - at >= GROUP) {
                writePacked(values, pending, at, width, out);
                out.writeVarInt((end - at) << 1);
                for (int shift = 0; shift < width; shift += Byte.SIZE) {
                    out.writeByte(values[at] >>> shift);
                }
                at = end;
                pending = end;
            } else {
                at = Math.min(count, at + GROUP);
                if (at - pending == MAX_PACKED) {
                    writePacked(values, pending, at, width, out);
                    pending = at;
                }
            }
        }
        writePacked(values, pending, count, width, out);
    }

    private static int endOfRun(int[] values, int start, int count) {
        int end = start + 1;
        while (end < count && values[end] == values[start]) {
            end++;
        }
        return end;
    }

    private static void writePacked(int[] values, int from, int to, int width, ByteWriter out) {
        int groups = (to - from + GROUP - 1) / GROUP;
        if (groups == 0) {
            return;
        }
        out.writeByte(groups << 1 | 1);
        int start = out.skip(groups * width + Integer.BYTES);
        byte[] bytes = out.array();
        Arrays.fill(bytes, start, out.position(), (byte) 0);
        long buffer = 0;
        int bits = 0;
        int at = start;
        for (int i = from; i < to; i++) {
            buffer |= (long) values[i] << bits;
            bits += width;
            if (bits >= Integer.SIZE) {
                INT.set(bytes, at, (int) buffer);
                at += Integer.BYTES;
                buffer >>>= Integer.SIZE;
                bits -= Integer.SIZE;
            }
        }
        INT.set(bytes, at, (int) buffer);
        out.truncate(start + groups * width);
    }
}
