package io.evenkeel.internal.exec.broadcast;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.internal.storage.ReadableFile;
import io.evenkeel.internal.storage.WritableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files of the broadcast values that the driver has spilled, one for each value. Their directories are created with the first
 * file. Thread-safe: one lock, for the directories.
 */
final class BroadcastFiles implements AutoCloseable {

    private final List<Path> roots;
    private final BlockFiles files;

    @GuardedBy("this")
    private @Nullable LocalDirectories directories;

    @GuardedBy("this")
    private boolean closed;

    /** A value whose pieces are in a file, one after the other. */
    record Spilled(Path path, String codec, int rawLength, List<Extent> pieces) {}

    /** The location of a {@link BroadcastChunk} in its file. */
    record Extent(long offset, int length, int rawLength, int checksum) {}

    BroadcastFiles(List<Path> roots, BlockFiles files) {
        this.roots = List.copyOf(roots);
        this.files = files;
    }

    private synchronized LocalDirectories directories() throws IOException {
        if (closed) {
            throw new IOException("the session is closed");
        }
        if (directories == null) {
            directories = new LocalDirectories(roots, "broadcasts");
        }
        return directories;
    }

    /** Writes a value. A failure leaves no file. */
    Spilled write(BroadcastId id, BroadcastValue value) throws IOException {
        Path path = directories().fileFor("broadcast-" + id.value());
        List<Extent> pieces = new ArrayList<>();
        try (WritableFile file = files.create(path)) {
            for (BroadcastChunk piece : value.pieces()) {
                pieces.add(new Extent(file.position(), piece.bytes().length, piece.rawLength(), piece.checksum()));
                file.write(piece.bytes(), 0, piece.bytes().length);
            }
        } catch (IOException e) {
            delete(path);
            throw e;
        }
        return new Spilled(path, value.codec(), value.rawLength(), pieces);
    }

    /** Reads a range of the pieces of a value. */
    List<BroadcastChunk> read(Spilled value, int from, int to) throws IOException {
        List<BroadcastChunk> pieces = new ArrayList<>();
        try (ReadableFile file = files.open(value.path())) {
            for (Extent piece : value.pieces().subList(from, to)) {
                byte[] bytes = new byte[piece.length()];
                file.readFully(piece.offset(), bytes, 0, bytes.length);
                pieces.add(new BroadcastChunk(piece.rawLength(), piece.checksum(), bytes));
            }
        }
        return pieces;
    }

    void delete(Path path) {
        try {
            files.delete(path);
        } catch (IOException e) {
            // It is removed with its directory.
        }
    }

    /** Removes all files. Idempotent. */
    @Override
    public synchronized void close() {
        closed = true;
        if (directories != null) {
            directories.close();
        }
    }
}
