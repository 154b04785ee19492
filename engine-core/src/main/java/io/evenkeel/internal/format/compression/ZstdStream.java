package io.evenkeel.internal.format.compression;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdIOException;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * The decompressed bytes of Zstandard frames. The decompressor holds its window off-heap; a frame that needs a window
 * larger than the heap is rejected, because the heap size is the process's memory budget. Confined to the task's
 * thread.
 */
final class ZstdStream extends FilterInputStream {

    /** Every reader of the format accepts windows up to this size. */
    private static final int USUAL_WINDOW_LOG = 27;

    private static final int MAX_WINDOW_LOG = 31;

    private static final int HEADER_BYTES = 18;

    private final long memoryBytes;

    private ZstdStream(InputStream unpacked, long memoryBytes) {
        super(unpacked);
        this.memoryBytes = memoryBytes;
    }

    /** Returns the decompressed bytes of a stream that supports mark. */
    static InputStream open(InputStream packed, long memoryBytes) throws IOException {
        packed.mark(HEADER_BYTES);
        long window = window(packed.readNBytes(HEADER_BYTES));
        packed.reset();
        if (window > 1L << MAX_WINDOW_LOG) {
            throw new DamagedFileException("one of its frames would need a window of " + mib(window));
        }
        if (window > Math.max(memoryBytes, 1L << USUAL_WINDOW_LOG)) {
            throw new UnsupportedCompressionException(tooLarge("a window of " + mib(window), memoryBytes));
        }
        int enough = Long.SIZE - Long.numberOfLeadingZeros(Math.max(1, memoryBytes - 1));
        ZstdInputStreamNoFinalizer unpacked = new ZstdInputStreamNoFinalizer(packed);
        unpacked.setLongMax(Math.max(USUAL_WINDOW_LOG, Math.min(MAX_WINDOW_LOG, enough)));
        return new ZstdStream(unpacked, memoryBytes);
    }

    private static String mib(long bytes) {
        return (bytes >> 20) + " MB";
    }

    private static String tooLarge(String window, long memoryBytes) {
        return "it needs " + window + ", and the heap has " + mib(memoryBytes)
                + "; give the process more memory, or compress the file with zstd --long=" + USUAL_WINDOW_LOG
                + " or less";
    }

    /** Returns the window size of the frame with this header (RFC 8878, 3.1.1.1); 0 if no frame begins here. */
    private static long window(byte[] header) {
        boolean isFrame = header.length > 5
                && header[0] == 0x28
                && header[1] == (byte) 0xB5
                && header[2] == 0x2F
                && header[3] == (byte) 0xFD;
        if (!isFrame) {
            return 0;
        }
        int descriptor = header[4] & 0xFF;
        boolean isSingleSegment = (descriptor & 0x20) != 0;
        if (!isSingleSegment) {
            int window = header[5] & 0xFF;
            long base = 1L << (10 + (window >>> 3));
            return base + base / 8 * (window & 7);
        }
        int from = 5 + new int[] {0, 1, 2, 4}[descriptor & 3];
        int sizeBytes = new int[] {1, 2, 4, 8}[descriptor >>> 6];
        long size = 0;
        for (int i = Math.min(header.length, from + sizeBytes) - 1; i >= from; i--) {
            size = size << 8 | (header[i] & 0xFF);
        }
        return size;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        try {
            return super.read(target, offset, length);
        } catch (ZstdIOException e) {
            long code = e.getErrorCode();
            if (code == Zstd.errFrameParameterWindowTooLarge() || code == Zstd.errMemoryAllocation()) {
                throw new UnsupportedCompressionException(tooLarge("a larger window", memoryBytes), e);
            }
            if (code == Zstd.errDictionaryWrong()) {
                throw new UnsupportedCompressionException("it needs the dictionary that it was compressed with", e);
            }
            throw e;
        }
    }
}
