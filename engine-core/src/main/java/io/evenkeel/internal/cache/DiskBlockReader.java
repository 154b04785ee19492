package io.evenkeel.internal.cache;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.storage.ReadableFile;
import java.io.IOException;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Reads a block's chunks from its file and verifies each before returning it. Confined to one thread. */
final class DiskBlockReader implements SerializedBatches {

    private final BlockId block;
    private final DiskBlock form;
    private final ReadableFile file;
    private final CRC32C crc = new CRC32C();
    private final boolean ownArrays;
    private byte[] buffer = new byte[0];
    private int next;

    /**
     * @param file which it closes
     * @param ownArrays whether every chunk gets an array of its own that the caller may retain
     */
    DiskBlockReader(BlockId block, DiskBlock form, ReadableFile file, boolean ownArrays) {
        this.block = block;
        this.form = form;
        this.file = file;
        this.ownArrays = ownArrays;
    }

    @Override
    public @Nullable SerializedBatch next() throws IOException {
        if (next == form.parts().size()) {
            return null;
        }
        DiskBlock.Part part = form.parts().get(next);
        if (ownArrays || buffer.length < part.length()) {
            buffer = new byte[part.length()];
        }
        file.readFully(part.offset(), buffer, 0, part.length());
        crc.reset();
        crc.update(buffer, 0, part.length());
        if ((int) crc.getValue() != part.checksum()) {
            throw new EngineException(
                    ErrorCode.CORRUPT_DATA,
                    block.name() + ": its file " + form.path() + " is corrupt at byte " + part.offset()
                            + ". Its rows are recomputed. The disk may be failing;"
                            + " evenkeel.local.dirs sets the directories.");
        }
        next++;
        return new SerializedBatch(part.codec(), part.rows(), buffer, part.length());
    }

    @Override
    public void close() throws IOException {
        next = form.parts().size();
        file.close();
    }
}
