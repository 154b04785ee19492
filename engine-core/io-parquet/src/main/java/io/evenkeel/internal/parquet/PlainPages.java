package io.evenkeel.internal.parquet;

import io.evenkeel.internal.vector.Words;
import org.apache.parquet.io.ParquetDecodingException;

/**
 * Decodes other numeric encodings to plain values, one page at a time, in a reused buffer. Confined to one thread.
 *
 * <pre>
 * delta:         values per block, miniblocks per block, count, first value, block ...
 * block:         minimum delta, the bit width of each miniblock, miniblock ...: each delta minus the minimum
 * stream split:  the first bytes of all values, their second bytes, ...
 * </pre>
 */
final class PlainPages {

    private byte[] plain = {};

    /** Decodes DELTA_BINARY_PACKED with at most {@code most} values of {@code width} bytes each. */
    PageBytes ofDifferences(PageBytes in, int width, int most) {
        int ofBlock = (int) in.readUnsigned();
        int parts = (int) in.readUnsigned();
        long count = in.readUnsigned();
        if (parts <= 0 || ofBlock <= 0 || ofBlock % (8L * parts) != 0 || count < 0 || count > most) {
            throw damaged();
        }
        int ofPart = ofBlock / parts;
        plain = PageBytes.room(plain, count * width);
        Words.set(plain, 0, in.readSigned());
        for (int done = 1; done < count; ) {
            long least = in.readSigned();
            PageBytes widths = in.part(parts);
            while (widths.remaining() > 0 && done < count) {
                int bits = widths.readByte();
                if (bits > Long.SIZE) {
                    throw damaged();
                }
                int taken = (int) Math.min(ofPart, count - done);
                addUp(in.part((long) ofPart / Byte.SIZE * bits), bits, least, width, done, done + taken);
                done += taken;
            }
        }
        return new PageBytes(plain, 0, (int) count * width);
    }

    /** Sums the deltas with wraparound. Each write overwrites the excess bytes of the previous one. */
    private void addUp(PageBytes part, int bits, long least, int width, int from, int to) {
        byte[] bytes = part.array();
        long mask = bits == Long.SIZE ? -1 : ~(-1L << bits);
        long bit = (long) Byte.SIZE * part.position();
        long value = Words.get(plain, (from - 1) * width);
        for (int i = from; i < to; i++) {
            int at = (int) (bit >>> 3);
            int shift = (int) bit & 7;
            long word = Words.get(bytes, at) >>> shift | (long) bytes[at + Long.BYTES] << 1 << (63 - shift);
            value += least + (word & mask);
            Words.set(plain, i * width, value);
            bit += bits;
        }
    }

    /** Decodes BYTE_STREAM_SPLIT with at most {@code most} values of {@code width} bytes each. */
    PageBytes ofStreams(PageBytes in, int width, int most) {
        int count = in.remaining() / width;
        if (count > most || count * width != in.remaining()) {
            throw damaged();
        }
        plain = PageBytes.room(plain, in.remaining());
        for (int stream = 0; stream < width; stream++) {
            deal(in.array(), in.take(count), count, stream, width);
        }
        return new PageBytes(plain, 0, count * width);
    }

    private void deal(byte[] bytes, int start, int count, int stream, int width) {
        for (int i = 0; i < count; i++) {
            plain[i * width + stream] = bytes[start + i];
        }
    }

    private static RuntimeException damaged() {
        return new ParquetDecodingException("the encoded values of a page are corrupt");
    }
}
