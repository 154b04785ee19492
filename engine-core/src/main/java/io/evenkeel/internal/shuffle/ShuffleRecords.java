package io.evenkeel.internal.shuffle;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RecordLayout;
import java.io.IOException;
import java.util.Optional;

/** Takes encoded records for reducers. Confined to the task's thread. */
public interface ShuffleRecords {

    /** Says how the records that follow are encoded; called before the first one, and again when the encoding changes. */
    void layout(RecordLayout layout) throws IOException;

    /** Takes one encoded record; the bytes are copied. */
    void write(int reducer, byte[] bytes, int offset, int length) throws IOException;

    /** What takes blocks of records in place of single ones, if this writer can. */
    default Optional<Blocks> blocks() {
        return Optional.empty();
    }

    /** Takes records that lie column by column. */
    @FunctionalInterface
    interface Blocks {
        /** Makes a chunk of a block, behind all that its reducer got before; the bytes are copied. */
        void write(int reducer, RecordLayout layout, ByteWriter block, int records) throws IOException;
    }
}
