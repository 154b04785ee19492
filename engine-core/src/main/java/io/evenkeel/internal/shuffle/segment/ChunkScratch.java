package io.evenkeel.internal.shuffle.segment;

import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.format.ChunkEncoder;
import io.evenkeel.internal.shuffle.format.ChunkEntry;
import io.evenkeel.internal.shuffle.format.FileAppender;
import io.evenkeel.internal.storage.ReadableFile;
import io.evenkeel.internal.storage.WritableFile;
import java.io.IOException;
import java.util.Arrays;

/** A scratch buffer for encoding one chunk. Confined to the task's thread. */
final class ChunkScratch implements WritableFile {

    private static final byte[] UNBUFFERED = {};

    private final byte[] bytes;
    private final FileAppender out = new FileAppender(this, UNBUFFERED);
    private int position;

    ChunkScratch(ShuffleSettings settings) {
        bytes = new byte[Math.toIntExact(memoryBytes(settings))];
    }

    /** Returns the heap bytes needed. */
    static long memoryBytes(ShuffleSettings settings) {
        return ChunkEncoder.mostBytes(settings);
    }

    /** Encodes a buffer's rows, overwriting the previous chunk. */
    ChunkEntry encode(ChunkEncoder encoder, int layout, ReducerBuffer buffer) throws IOException {
        position = 0;
        return encoder.encode(out, layout, buffer.bytes(), 0, buffer.filled(), buffer.records());
    }

    /** Returns a copy of the last encoded chunk. */
    byte[] copy() {
        return Arrays.copyOf(bytes, position);
    }

    @Override
    public void write(byte[] source, int offset, int length) {
        System.arraycopy(source, offset, bytes, position, length);
        position += length;
    }

    @Override
    public void append(ReadableFile source, long offset, long length) throws IOException {
        source.readFully(offset, bytes, position, Math.toIntExact(length));
        position += Math.toIntExact(length);
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public void close() {}
}
