package io.evenkeel.internal.format.compression;

import io.evenkeel.error.Closing;
import io.evenkeel.packing.Packing;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * The independently decompressible units of a compressed file, in order: bzip2 blocks, Zstandard frames, LZ4 frames or
 * blocks. Confined to the task's thread; the caller that opened them closes them.
 */
interface CompressedBlocks extends Closeable {

    /**
     * Returns the next unit; null after the last one.
     *
     * @throws DamagedFileException if the file is corrupt or truncated
     */
    @Nullable
    Unit next() throws IOException;

    /** One unit. */
    interface Unit {

        /** Returns its offset in the compressed file. */
        long start();

        /** Returns its decompressed bytes. */
        InputStream open() throws IOException;
    }

    /** Returns the units of a file that start at or after an offset. */
    static CompressedBlocks of(StoredFile stored, Packing packing, long from) throws IOException {
        CompressedFile file = CompressedFile.open(stored);
        try {
            return switch (packing) {
                case BZIP2 -> new Bzip2Blocks(file, from);
                case ZSTD -> new SkippedUnits(new ZstdFrames(file), from);
                case LZ4 -> new SkippedUnits(new Lz4Blocks(file), from);
                case NONE, GZIP, XZ, LZMA, SNAPPY, DEFLATE, COMPRESS ->
                    throw new IllegalArgumentException(packing + " has no parts");
            };
        } catch (IOException | RuntimeException e) {
            Closing.after(e, file);
            throw e;
        }
    }

    /**
     * Returns whether a file is splittable, that is, has more than one unit. A corrupt file is not, so that its reader
     * reports the error.
     */
    static boolean several(StoredFile stored, Packing packing) throws IOException {
        if (packing != Packing.BZIP2 && packing != Packing.ZSTD && packing != Packing.LZ4) {
            return false;
        }
        try (CompressedBlocks units = of(stored, packing, 0)) {
            Unit first = units.next();
            return first != null && units.next() != null;
        } catch (DamagedFileException e) {
            return false;
        }
    }

    /** The units at or after an offset, for formats in which all earlier units must be skipped to find them. */
    record SkippedUnits(CompressedBlocks all, long from) implements CompressedBlocks {

        @Override
        public @Nullable Unit next() throws IOException {
            Unit unit = all.next();
            while (unit != null && unit.start() < from) {
                unit = all.next();
            }
            return unit;
        }

        @Override
        public void close() throws IOException {
            all.close();
        }
    }
}
