package io.evenkeel.internal.format.compression;

import io.evenkeel.error.Closing;
import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.compression.CompressedBlocks.Unit;
import io.evenkeel.packing.Packing;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import org.jspecify.annotations.Nullable;

/**
 * The decompressed bytes of the units that start in a split of a compressed file, followed by later units on demand;
 * {@link #boundary} returns where those start. Confined to the task's thread.
 */
public final class UnitFeed implements ByteFeed {

    private final CompressedBlocks units;
    private final long end;
    private @Nullable InputStream bytes;
    private @Nullable Unit ahead;
    private long given;
    private long boundary = Long.MAX_VALUE;

    private UnitFeed(CompressedBlocks units, long end) {
        this.units = units;
        this.end = end;
    }

    /** Returns whether a file has more than one unit, and is therefore splittable. */
    public static boolean canCut(StoredFile file, Packing packing) throws IOException {
        return CompressedBlocks.several(file, packing);
    }

    /** Opens the units that start in {@code [from, to)} of the compressed file. */
    public static UnitFeed open(StoredFile file, Packing packing, long from, long to) throws IOException {
        return new UnitFeed(CompressedBlocks.of(file, packing, from), to);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        try {
            while (true) {
                InputStream current = bytes;
                if (current != null) {
                    int read = current.read(target, offset, length);
                    if (read > 0) {
                        given += read;
                        return read;
                    }
                    if (read < 0) {
                        bytes = null;
                        current.close();
                    }
                } else if (!advance()) {
                    return -1;
                }
            }
        } catch (FileSystemException | DamagedFileException | UnsupportedCompressionException | EngineException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new DamagedFileException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Opens the next unit. The first unit after the split is opened only if more bytes are requested. */
    private boolean advance() throws IOException {
        Unit unit = ahead == null ? units.next() : ahead;
        ahead = null;
        if (unit == null) {
            boundary = Math.min(boundary, given);
            return false;
        }
        if (unit.start() >= end) {
            boundary = Math.min(boundary, given);
        }
        bytes = unit.open();
        return true;
    }

    @Override
    public long boundary() {
        return boundary;
    }

    @Override
    public void close() throws IOException {
        InputStream open = bytes;
        bytes = null;
        try {
            units.close();
        } catch (IOException | RuntimeException e) {
            if (open != null) {
                Closing.after(e, open);
            }
            throw e;
        }
        if (open != null) {
            open.close();
        }
    }
}
