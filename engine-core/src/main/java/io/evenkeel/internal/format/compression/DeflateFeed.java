package io.evenkeel.internal.format.compression;

import java.io.IOException;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * The decompressed bytes of one or more deflate streams (RFC 1951), raw or with the zlib header and checksum (RFC 1950)
 * that Hadoop writes. The first two bytes determine which: no encoder starts a raw stream with a zlib header. Confined
 * to the task's thread.
 */
final class DeflateFeed implements ByteFeed {

    private final ByteFeed packed;
    private final byte[] buffer;
    private int limit;
    private Inflater inflater = new Inflater();
    private boolean started;

    /** Takes ownership of the compressed input. */
    DeflateFeed(ByteFeed packed, int bufferBytes) {
        this.packed = packed;
        this.buffer = new byte[Math.max(2, bufferBytes)];
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (!started) {
            start();
        }
        while (true) {
            int unpacked = inflate(target, offset, length);
            if (unpacked > 0) {
                return unpacked;
            }
            if (inflater.finished()) {
                int left = inflater.getRemaining();
                if (left == 0 && !fill(0)) {
                    return -1;
                }
                inflater.reset();
                inflater.setInput(buffer, limit - (left == 0 ? limit : left), left == 0 ? limit : left);
            } else if (inflater.needsInput()) {
                if (!fill(0)) {
                    throw new DamagedFileException("ends inside a compressed block");
                }
                inflater.setInput(buffer, 0, limit);
            } else {
                throw new DamagedFileException("needs a preset dictionary");
            }
        }
    }

    private void start() throws IOException {
        while (limit < 2 && fill(limit)) {
            // A read may return fewer bytes than are available.
        }
        if (limit == 0) {
            throw new DamagedFileException("ends before its first byte");
        }
        if (!hasHeader(buffer, limit)) {
            inflater.end();
            inflater = new Inflater(true);
        }
        inflater.setInput(buffer, 0, limit);
        started = true;
    }

    /** Returns whether the bytes start with a zlib header. */
    static boolean hasHeader(byte[] head, int length) {
        return length > 1 && (head[0] & 0x8F) == 8 && (((head[0] & 0xFF) << 8) + (head[1] & 0xFF)) % 31 == 0;
    }

    /** Returns whether a stream may start with these bytes, that is, they decompress without an error. */
    static boolean mayBegin(byte[] head) {
        Inflater trial = new Inflater(!hasHeader(head, head.length));
        try {
            trial.setInput(head);
            byte[] unpacked = new byte[1 << 12];
            while (trial.inflate(unpacked) > 0) {
                // The output is discarded.
            }
            return true;
        } catch (DataFormatException e) {
            return false;
        } finally {
            trial.end();
        }
    }

    private int inflate(byte[] target, int offset, int length) throws DamagedFileException {
        try {
            return inflater.inflate(target, offset, length);
        } catch (DataFormatException e) {
            throw new DamagedFileException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Reads more input after the first {@code kept} bytes of the buffer; returns false at the end. */
    private boolean fill(int kept) throws IOException {
        int read = packed.read(buffer, kept, buffer.length - kept);
        limit = kept + Math.max(0, read);
        return read > 0;
    }

    @Override
    public void close() throws IOException {
        inflater.end();
        packed.close();
    }
}
