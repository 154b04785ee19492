package io.evenkeel.internal.checkpoint;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.format.file.FileKind;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.WrittenPart;
import io.evenkeel.internal.format.file.WrongFormat;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.RangedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The file of one partition of a checkpoint, an object file or a bucket. Numbers are big-endian.
 *
 * <pre>
 * file:   "EVKCKPT" | version (1 byte, a digit) | chunk ... | end
 * chunk:  rows (4, above 0) | length (4) | descriptor length (4) | CRC32C (4) | codec descriptor | bytes
 * end:    0 (4) | rows of the file (8) | CRC32C (4)
 * CRC32C: of the position in the file (8 bytes) and of all of the chunk or end but itself
 * </pre>
 *
 * Stateless.
 */
final class CheckpointFormat {

    /**
     * The format version that is written, and the newest that is read. It is raised when older readers would misread a
     * file or fail to reject it; codecs are named within chunks and may be added without raising it.
     */
    static final int VERSION = 1;

    private static final long NAME = 0x45564b43_4b505400L;
    private static final int DIGIT = '0';

    static final int CHUNK_HEADER = 16;
    static final int END_BYTES = 16;

    private CheckpointFormat() {}

    /**
     * Returns the metadata in a file's footer, which the reader checks against the rows.
     *
     * @param place the index of the part
     * @throws EngineException if the file is not such a part, or is truncated
     */
    static WrittenPart part(FilePiece file, int place) {
        byte[] start = new byte[Long.BYTES];
        byte[] end = new byte[END_BYTES];
        long endsAt = file.size() - END_BYTES;
        try (RangedFile opened = file.file().stored().open()) {
            opened.readFully(0, start, 0, (int) Math.min(Long.BYTES, file.size()));
            opened.readFully(Math.max(0, endsAt), end, 0, (int) Math.min(END_BYTES, file.size()));
        } catch (IOException e) {
            throw file.failed(Math.max(0, endsAt), e);
        }
        if (!isReadable(ByteBuffer.wrap(start).getLong(), file.path())) {
            WrongFormat.insteadOf(FileKind.OBJECTS, file.file()).ifPresent(found -> {
                throw new EngineException(ErrorCode.INPUT_UNREADABLE, file.path() + " is " + found);
            });
        }
        PartitionIndex partition = new PartitionIndex(place);
        String name = file.path().name();
        if (!name.equals(WrittenPart.fileName(partition))) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE,
                    file.path() + " was found where " + WrittenPart.fileName(partition)
                            + " of an output of saveAsObjectFile or checkpoint should be");
        }
        ByteBuffer words = ByteBuffer.wrap(end);
        if (checksum(endsAt, words.slice(0, 12), new byte[0], new byte[0], 0) != words.getInt(12)) {
            throw new EngineException(
                    ErrorCode.CORRUPT_DATA,
                    file.path()
                            + " is truncated or has a corrupt footer; copy it again, or rerun the program that wrote it");
        }
        return new WrittenPart(partition, name, words.getLong(Integer.BYTES), file.size());
    }

    /** Returns the first eight bytes of a new file. */
    static long start() {
        return NAME | (DIGIT + VERSION);
    }

    /**
     * Returns whether a file that starts with these eight bytes can be read.
     *
     * @throws EngineException if it has a newer format version
     */
    static boolean isReadable(long start, FilePath file) {
        int version = (int) (start & 0xFF) - DIGIT;
        if ((start & ~0xFF) != NAME || version < 1) {
            return false;
        }
        if (version > VERSION) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE,
                    file + " was written by a newer version of Evenkeel: format " + version + ", this one reads up to "
                            + VERSION + ". Read it with that version.");
        }
        return true;
    }

    static int checksum(long position, ByteBuffer words, byte[] descriptor, byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES).putLong(position).flip());
        crc.update(words);
        crc.update(descriptor, 0, descriptor.length);
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
