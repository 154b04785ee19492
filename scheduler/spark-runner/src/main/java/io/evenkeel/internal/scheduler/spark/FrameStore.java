package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.internal.storage.ReadableFile;
import io.evenkeel.internal.storage.WritableFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Numbered byte arrays: the first ones stay in memory, up to a limit, and the rest spill to a file. Used by one thread at a
 * time. Closing deletes the file and is idempotent.
 */
final class FrameStore implements Closeable {

    /** The location of a frame: in memory, or in the file. */
    @SuppressWarnings("ArrayRecordComponent") // handed over once
    private record Entry(byte @Nullable [] bytes, long offset, int length) {}

    private final LocalDirectories directories;
    private final BlockFiles files;
    private final String name;
    private final long mostInMemory;
    private final List<Entry> frames = new ArrayList<>();
    private long inMemory;
    private @Nullable Path path;
    private @Nullable WritableFile written;
    private @Nullable ReadableFile read;

    /**
     * Creates an empty store.
     *
     * @param name the name of its spill file, if one is needed
     * @param mostInMemory the maximum bytes held in memory
     */
    FrameStore(LocalDirectories directories, BlockFiles files, String name, long mostInMemory) {
        this.directories = directories;
        this.files = files;
        this.name = name;
        this.mostInMemory = mostInMemory;
    }

    /** Adds a frame; frames are numbered consecutively from 0. All must be added before the first is read. */
    void add(byte[] frame) throws IOException {
        if (written == null && inMemory + frame.length <= mostInMemory) {
            inMemory += frame.length;
            frames.add(new Entry(frame, 0, frame.length));
            return;
        }
        WritableFile file = written;
        if (file == null) {
            Path created = directories.fileFor(name);
            file = files.create(created);
            path = created;
            written = file;
        }
        frames.add(new Entry(null, file.position(), frame.length));
        file.write(frame, 0, frame.length);
    }

    int size() {
        return frames.size();
    }

    /** Returns a frame by its number. */
    byte[] get(int number) throws IOException {
        Entry frame = frames.get(number);
        if (frame.bytes() != null) {
            return frame.bytes();
        }
        byte[] bytes = new byte[frame.length()];
        opened().readFully(frame.offset(), bytes, 0, bytes.length);
        return bytes;
    }

    /** Returns all frames in their order, and closes the store after the last. */
    Iterator<byte[]> drain() {
        return new Iterator<>() {
            private int next;

            @Override
            public boolean hasNext() {
                return next < size();
            }

            @Override
            public byte[] next() {
                try {
                    byte[] frame = get(next++);
                    if (next == size()) {
                        close();
                    }
                    return frame;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }

    private ReadableFile opened() throws IOException {
        ReadableFile file = read;
        if (file == null) {
            if (written != null) {
                written.close();
            }
            file = files.open(Objects.requireNonNull(path));
            read = file;
        }
        return file;
    }

    @Override
    public void close() throws IOException {
        frames.clear();
        Cleanup cleanup = new Cleanup();
        ReadableFile reading = read;
        WritableFile writing = written;
        Path file = path;
        read = null;
        written = null;
        path = null;
        if (reading != null) {
            cleanup.run(reading::close);
        }
        if (writing != null) {
            cleanup.run(writing::close);
        }
        if (file != null) {
            cleanup.run(() -> files.delete(file));
        }
        cleanup.throwFailure();
    }
}
