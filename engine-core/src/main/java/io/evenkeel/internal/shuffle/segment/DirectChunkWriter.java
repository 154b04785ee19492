package io.evenkeel.internal.shuffle.segment;

import io.evenkeel.internal.shuffle.format.ChunkEncoder;
import io.evenkeel.internal.shuffle.format.ChunkEntry;
import io.evenkeel.internal.shuffle.format.FileAppender;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes chunks directly to their final position in the data file, in arrival order. This requires a single data file,
 * and ends permanently with the first chunk that the encoder compresses. Confined to the task's thread.
 */
final class DirectChunkWriter {

    private final SegmentSink sink;
    private final ChunkEncoder encoder;
    private boolean isOpen = true;
    private @Nullable FileAppender file;

    DirectChunkWriter(SegmentSink sink, ChunkEncoder encoder) {
        this.sink = sink;
        this.encoder = encoder;
    }

    /** Returns whether the next chunk is written directly. */
    boolean takesNext() throws IOException {
        if (!isOpen) {
            return false;
        }
        if (encoder.leavesRaw()) {
            if (file == null) {
                file = sink.dataFile();
            }
            isOpen = file != null;
        } else {
            isOpen = false;
            if (file != null) {
                file.flush();
            }
        }
        return isOpen;
    }

    /** Writes a chunk, after {@link #takesNext} has returned true. */
    ChunkEntry write(int layout, byte[] bytes, int offset, int length, int records) throws IOException {
        return encoder.encode(Objects.requireNonNull(file), layout, bytes, offset, length, records);
    }
}
