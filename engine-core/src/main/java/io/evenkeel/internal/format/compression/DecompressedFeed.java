package io.evenkeel.internal.format.compression;

import io.evenkeel.packing.Packing;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import org.tukaani.xz.MemoryLimitException;

/**
 * The bytes that a library's stream decompresses. It distinguishes I/O failures from corrupt content. Confined to the
 * task's thread.
 */
final class DecompressedFeed implements ByteFeed {

    private final Packing packing;
    private final PackedBytes packed;
    private final InputStream buffered;
    private @Nullable InputStream unpacked;

    DecompressedFeed(Packing packing, ByteFeed packed, int bufferBytes) {
        this.packing = packing;
        this.packed = new PackedBytes(packed);
        this.buffered = new BufferedInputStream(this.packed, bufferBytes);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // recognizes the exception of the underlying stream
    public int read(byte[] target, int offset, int length) throws IOException {
        try {
            if (unpacked == null) {
                buffered.mark(1);
                if (buffered.read() < 0) {
                    if (packing == Packing.SNAPPY) {
                        return -1; // snappy-java writes no byte for an empty stream of Hadoop blocks
                    }
                    throw new DamagedFileException("ends before its first byte");
                }
                buffered.reset();
                unpacked = Decompression.stream(
                        packing, buffered, Runtime.getRuntime().maxMemory());
            }
            int read = unpacked.read(target, offset, length);
            while (read == 0) {
                read = unpacked.read(target, offset, length);
            }
            return read;
        } catch (IOException e) {
            if (e == packed.failure
                    || e instanceof DamagedFileException
                    || e instanceof UnsupportedCompressionException) {
                throw e;
            }
            throw e instanceof MemoryLimitException ? tooLarge(e) : damaged(e);
        } catch (OutOfMemoryError e) {
            throw tooLarge(e);
        } catch (RuntimeException e) {
            if (e == packed.changed) {
                throw e;
            }
            throw damaged(e);
        }
    }

    private static UnsupportedCompressionException tooLarge(Throwable e) {
        return new UnsupportedCompressionException(
                "it needs more memory than is available"
                        + (e instanceof MemoryLimitException ? ": " + e.getMessage() : ""),
                e);
    }

    private static DamagedFileException damaged(Exception e) {
        return new DamagedFileException(String.valueOf(e.getMessage()), e);
    }

    @Override
    public void close() throws IOException {
        try (packed) {
            if (unpacked != null) {
                unpacked.close();
            }
        }
    }

    /** The compressed bytes as a stream that records the failures of its file. */
    private static final class PackedBytes extends BulkInputStream {

        private final ByteFeed feed;
        private @Nullable IOException failure;
        private @Nullable RuntimeException changed;

        PackedBytes(ByteFeed feed) {
            this.feed = feed;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            try {
                return feed.read(target, offset, length);
            } catch (IOException e) {
                failure = e;
                throw e;
            } catch (RuntimeException e) {
                changed = e;
                throw e;
            }
        }

        @Override
        public void close() throws IOException {
            feed.close();
        }
    }
}
