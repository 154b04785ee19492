package io.evenkeel.internal.format.file;

import io.evenkeel.error.Closing;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.compression.DamagedFileException;
import io.evenkeel.internal.format.compression.Decompression;
import io.evenkeel.internal.format.compression.FileFeed;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.compression.UnitFeed;
import io.evenkeel.internal.format.compression.UnsupportedCompressionException;
import io.evenkeel.internal.format.compression.ZipArchive;
import io.evenkeel.packing.Packing;
import java.io.IOException;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A file of an input: one that is stored, or one in an archive. Immutable.
 *
 * @param stored the file, or the archive that it is in
 * @param entry its name in the archive; empty for a file that is in none
 * @param packings its compression layers, outermost first; empty if it is uncompressed or not yet examined
 * @param columns the partition columns in its path below the input directory
 */
public record InputFile(StoredFile stored, String entry, List<Packing> packings, List<PathColumn> columns)
        implements Serializable {

    /** Copies the lists. */
    public InputFile {
        packings = List.copyOf(packings);
        columns = List.copyOf(columns);
    }

    /** Returns a file whose compression is not yet detected. */
    static InputFile of(StoredFile stored, List<PathColumn> columns) {
        return new InputFile(stored, "", List.of(), columns);
    }

    /** Returns the partition column with this name. */
    public Optional<PathColumn> column(String name) {
        return columns.stream().filter(column -> column.name().equals(name)).findFirst();
    }

    InputFile withEntry(String name) {
        return new InputFile(stored, name, packings, columns);
    }

    InputFile withPackings(List<Packing> found) {
        return new InputFile(stored, entry, found, columns);
    }

    /** Returns its name for messages and programs: its path, followed by its path in the archive. */
    public String name() {
        return stored.path() + (entry.isEmpty() ? "" : "/" + entry);
    }

    /**
     * Returns whether it is compressed or archived, so that stored offsets are not content offsets and it is read from
     * its start.
     */
    public boolean isPacked() {
        return !entry.isEmpty() || !packings.isEmpty();
    }

    /** Returns the whole file as one piece. */
    public FilePiece whole() {
        return new FilePiece(this, 0, stored.size());
    }

    /** Returns whether it is compressed in several independently decompressible units. */
    public boolean hasParts() {
        try {
            return entry.isEmpty() && packings.size() == 1 && UnitFeed.canCut(stored, packings.get(0));
        } catch (IOException e) {
            throw failed("byte 0", e);
        }
    }

    /**
     * Returns the decompressed bytes from a position, which must be 0 in a compressed file. The caller closes them.
     *
     * @param bufferBytes the read size
     */
    public ByteFeed open(long from, int bufferBytes) throws IOException {
        ByteFeed feed = stored(from);
        for (Packing packing : packings) {
            feed = Decompression.unpack(packing, feed, bufferBytes);
        }
        return feed;
    }

    private ByteFeed stored(long from) throws IOException {
        if (entry.isEmpty()) {
            return FileFeed.open(stored, from);
        }
        ZipArchive archive = ZipArchive.open(stored);
        try {
            return archive.read(entry);
        } catch (IOException | RuntimeException e) {
            Closing.after(e, archive);
            throw e;
        }
    }

    /**
     * Returns the first decompressed bytes; none if decompression fails, which the file's reader reports.
     *
     * @param most the maximum number of bytes
     */
    public byte[] head(int most) {
        byte[] head = new byte[isPacked() ? most : (int) Math.min(most, stored.size())];
        int filled = 0;
        try (ByteFeed feed = open(0, most)) {
            while (filled < head.length) {
                int read = feed.read(head, filled, head.length - filled);
                if (read < 0) {
                    break;
                }
                filled += read;
            }
        } catch (DamagedFileException | UnsupportedCompressionException e) {
            return new byte[0];
        } catch (IOException e) {
            throw failed("byte 0", e);
        }
        return Arrays.copyOf(head, filled);
    }

    /** Returns the exception for a failed read; {@code at} describes the position reached. */
    EngineException failed(String at, IOException cause) {
        if (cause instanceof DamagedFileException) {
            return new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    name() + " is not a complete " + packedAs() + " file: " + cause.getMessage() + ", after " + at,
                    cause);
        }
        if (cause instanceof UnsupportedCompressionException) {
            return new EngineException(
                    ErrorCode.INPUT_UNREADABLE, name() + " can't be decompressed: " + cause.getMessage(), cause);
        }
        return new EngineException(
                ErrorCode.INPUT_UNREADABLE,
                name() + " can't be read at " + at + ": " + FileFailures.reason(cause),
                cause);
    }

    /** Returns its compression layers, such as {@code gzip} or {@code zip, gzip}; empty if there are none. */
    public String packedAs() {
        String layers = packings.stream().map(Packing::title).collect(Collectors.joining(", "));
        return entry.isEmpty() ? layers : layers.isEmpty() ? "zip" : "zip, " + layers;
    }
}
