package io.evenkeel.internal.format.csv;

import io.evenkeel.config.ByteSize;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.compression.ByteFeed;
import java.io.IOException;

/** A text without its last lines, which are held back as long as others may follow. Confined to the task's thread. */
final class WithoutLastLines implements ByteFeed {

    private final ByteFeed bytes;
    private final String file;
    private final int lines;
    private final byte lineByte;
    private final int mostBytes;

    /** The bytes read but not yet returned; those up to {@code free} precede the last lines, whatever follows. */
    private byte[] held;

    private int next;
    private int free;
    private int limit;

    /**
     * Takes ownership of the bytes and closes them.
     *
     * @param lines how many are skipped
     * @param lineByte the line terminator
     * @param mostBytes their maximum total length
     */
    WithoutLastLines(ByteFeed bytes, String file, int lines, byte lineByte, int mostBytes, int bufferBytes) {
        this.bytes = bytes;
        this.file = file;
        this.lines = lines;
        this.lineByte = lineByte;
        this.mostBytes = mostBytes;
        this.held = new byte[2 * bufferBytes];
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (next == free) {
            makeRoom();
            int read = bytes.read(held, limit, held.length - limit);
            if (read < 0) {
                return -1;
            }
            limit += read;
            free = TableEnd.lastLines(held, limit, lineByte, lines);
        }
        int given = Math.min(length, free - next);
        System.arraycopy(held, next, target, offset, given);
        next += given;
        return given;
    }

    private void makeRoom() {
        int kept = limit - next;
        if (kept > mostBytes) {
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    file + ": the last lines, which are to be skipped, are longer than " + new ByteSize(mostBytes)
                            + "; raise " + CsvSettings.MAX_ROW_LENGTH.key() + " if this length is expected");
        }
        byte[] target = kept > held.length / 2 ? new byte[2 * held.length] : held;
        System.arraycopy(held, next, target, 0, kept);
        held = target;
        next = 0;
        free = 0;
        limit = kept;
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
