package io.evenkeel.internal.format.text;

import io.evenkeel.error.Closing;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.HeapLimit;
import io.evenkeel.internal.vector.ByteSearch;
import io.evenkeel.text.LineEnding;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Steps over the lines of one piece of a file. A line belongs to the piece that contains its first byte, so the last
 * line may reach beyond the piece, and the bytes before the first line start belong to the previous piece. In a piece
 * of a compressed file, where the preceding byte is unknown, a line that begins with the piece belongs to the previous
 * piece too. Confined to the task's thread; closes its bytes.
 */
final class LineReader implements AutoCloseable {

    /** Up to this size the text before a piece is read again to find the line number of an error. */
    private static final long MAX_COUNTED_BYTES = 1L << 30;

    /** Stands for the first and last byte of a blank line. */
    static final int BLANK = ' ';

    private final TextPiece text;
    private final FilePiece piece;
    private final ByteFeed bytes;
    private final TextOptions options;
    private final LineEnding ending;
    private final int maxLineBytes;

    /** Lines that start here or later belong to the next piece. */
    private long end;

    /** The bytes read but not yet returned; {@code buffer[0]} is the byte at {@code offset} of the text. */
    private byte[] buffer;

    private final int bufferBytes;
    private int next;
    private int limit;
    private long offset;

    private int lineStart;
    private int lineLength;

    /** The number of lines found in the piece. */
    private long lines;

    private LineReader(TextPiece text, ByteFeed bytes, long offset, long end, TextOptions options, int bufferBytes) {
        this.text = text;
        this.piece = text.piece();
        this.bytes = bytes;
        this.options = options;
        this.offset = offset;
        this.end = end;
        this.ending = text.dialect().lineEnding();
        this.maxLineBytes = Math.min(options.maxLineBytes(), HeapLimit.lineBytes());
        this.bufferBytes = bufferBytes;
        this.buffer = new byte[bufferBytes];
    }

    /**
     * Opens a piece positioned before the first line that belongs to it.
     *
     * @param bufferBytes how much is read at a time
     */
    static LineReader open(TextPiece text, TextOptions options, int bufferBytes) {
        FilePiece piece = text.piece();
        piece.requireUnchanged();
        long from = text.isPlaced() ? Math.max(0, piece.start() - 1) : 0;
        long end = text.isPlaced() ? piece.end() : Long.MAX_VALUE;
        LineReader reader = null;
        try {
            reader = new LineReader(text, text.open(from, bufferBytes), from, end, options, bufferBytes);
            reader.skipToFirstLine();
            return reader;
        } catch (IOException e) {
            EngineException failure = piece.failed(piece.start(), e);
            if (reader != null) {
                Closing.after(failure, reader);
            }
            throw failure;
        }
    }

    private void skipToFirstLine() throws IOException {
        if (piece.start() > 0) {
            skipLineOfPieceBefore();
        } else if (!text.dialect().isConverted()) {
            skipByteOrderMark(text.dialect().markBytes());
        }
    }

    /** The first line start of the piece follows a line end, which may be the last byte of the piece before. */
    private void skipLineOfPieceBefore() throws IOException {
        while (position() < end) {
            int stop = lineEnd(next);
            if (stop >= 0) {
                next = stop;
                int bytes = lineEndBytes(); // which may move the buffer's content
                next += bytes;
                return;
            }
            next = limit;
            if (!fill()) {
                return;
            }
        }
    }

    private void skipByteOrderMark(int markBytes) throws IOException {
        while (limit - next < markBytes && fill()) {
            // A read may return fewer bytes than are available.
        }
        if (markBytes > 0) {
            next += Math.min(markBytes, limit - next);
            end = Math.max(end, position() + 1); // The first line is the first piece's, however short the piece.
        }
    }

    /** Returns the index of the next line end from a buffer index; -1 if there is none. */
    private int lineEnd(int from) {
        return ending == LineEnding.ANY
                ? ByteSearch.findEither((byte) '\n', (byte) '\r', buffer, from, limit)
                : ByteSearch.find((byte) '\n', buffer, from, limit);
    }

    /** Returns the length of the line end at {@code next}: a line feed may follow a carriage return. */
    private int lineEndBytes() throws IOException {
        if (buffer[next] != '\r') {
            return 1;
        }
        boolean isMore = limit - next > 1 || fill();
        return isMore && buffer[next + 1] == '\n' ? 2 : 1;
    }

    /** Steps to the next line. */
    boolean advance() {
        return hasOwnLine() && advanceBeyondPiece();
    }

    /** Returns whether the next line, if there is one, starts in this piece. */
    boolean hasOwnLine() {
        return position() < end;
    }

    /** Steps to the next line of the file, whichever piece it belongs to. */
    boolean advanceBeyondPiece() {
        int scanned = 0;
        while (true) {
            int stop = lineEnd(next + scanned);
            if (stop >= 0 && (buffer[stop] == '\n' || stop + 1 < limit)) {
                found(stop);
                return true;
            }
            scanned = (stop < 0 ? limit : stop) - next;
            requireLength(scanned - 1);
            if (!fillOrFail()) {
                requireLength(scanned);
                lineStart = next;
                lineLength = scanned;
                next = limit;
                boolean isLine = lineLength > 0 || stop >= 0;
                lines += isLine ? 1 : 0;
                return isLine;
            }
        }
    }

    /** Steps back before the line that was just found. */
    void unread() {
        next = lineStart;
        lines--;
    }

    /** Returns the first byte of the line that is no white space, or {@link #BLANK}. */
    int firstNonBlank() {
        for (int at = lineStart; at < lineStart + lineLength; at++) {
            if (!isBlank(buffer[at])) {
                return buffer[at];
            }
        }
        return BLANK;
    }

    /** Returns the last byte of the line that is no white space, or {@link #BLANK}. */
    int lastNonBlank() {
        for (int at = lineStart + lineLength - 1; at >= lineStart; at--) {
            if (!isBlank(buffer[at])) {
                return buffer[at];
            }
        }
        return BLANK;
    }

    private static boolean isBlank(byte value) {
        return value >= 0 && value <= ' ' && Character.isWhitespace(value);
    }

    /** Returns the lines after the current one that leave {@code slack} bytes of the buffer after them. */
    LinesAhead ahead(int slack, boolean isUtf8) {
        int stop = (int) Math.min(Math.min(limit, buffer.length - slack), (long) next + maxLineBytes);
        stop = ending == LineEnding.ANY ? next : stop; // there may be no line feeds
        while (stop > next && buffer[stop - 1] != '\n') {
            stop--;
        }
        return new LinesAhead(buffer, next, (int) Math.min(stop, end - offset), isUtf8);
    }

    /** Reads on if the buffer ends within the next line or its slack, and returns whether it did. The current line becomes invalid. */
    boolean refill(int slack) {
        return ending != LineEnding.ANY
                && hasOwnLine()
                && limit - next < Math.min(bufferBytes / 2, maxLineBytes)
                && ahead(slack, false).end() <= next
                && fillOrFail();
    }

    /** Skips this many of those lines, which end at a buffer index. */
    void stepOver(int count, int stop) {
        next = stop;
        lines += count;
    }

    /** Returns whether a whole line of this piece follows in the buffer. */
    boolean canDetach() {
        return ahead(0, false).end() > next;
    }

    /**
     * Removes about {@code count} whole lines, and returns a reader of a copy of their bytes; null at the end of the
     * piece, and before a line that is long or has no line feed.
     */
    @Nullable
    LineReader detach(long count, long maxBytes) {
        ByteWriter block = new ByteWriter(0);
        long start = position();
        long before = lines;
        while (lines - before < count && block.position() < maxBytes) {
            int whole = ahead(0, false).end();
            if (whole > next) {
                int stop = afterLines(count - (lines - before), whole);
                block.writeBytes(buffer, next, stop - next);
                stepOver(ByteSearch.count((byte) '\n', buffer, next, stop), stop);
            } else if (!hasOwnLine() || limit - next >= Math.min(bufferBytes / 2, maxLineBytes) || !fillOrFail()) {
                break;
            }
        }
        if (block.position() == 0) {
            return null;
        }
        LineReader reader = new LineReader(
                text,
                ByteFeed.of(block.array(), block.position()),
                start,
                Long.MAX_VALUE,
                options,
                Math.min(bufferBytes, block.position() + Long.BYTES));
        reader.lines = before;
        return reader;
    }

    /** Returns the end of about {@code count} lines, all of which start before an index of the buffer. */
    private int afterLines(long count, int whole) {
        int first = ByteSearch.find((byte) '\n', buffer, next, limit);
        int last = (int) Math.min(whole - 1, next + count * (first + 1 - next) - 1);
        return ByteSearch.find((byte) '\n', buffer, last, limit) + 1;
    }

    TextPiece text() {
        return text;
    }

    private void found(int stop) {
        lineStart = next;
        lineLength = stop - next;
        if (ending == LineEnding.LF_OR_CRLF && lineLength > 0 && buffer[stop - 1] == '\r') {
            lineLength--;
        }
        requireLength(lineLength);
        next = stop + (buffer[stop] == '\r' && buffer[stop + 1] == '\n' ? 2 : 1);
        lines++;
    }

    private void requireLength(int length) {
        if (length > maxLineBytes) {
            throw tooLong("line", position());
        }
    }

    /** Returns the length of the longest line that is read. */
    int maxLineBytes() {
        return maxLineBytes;
    }

    /** Returns the error for a line, or a row over several lines, that exceeds {@link #maxLineBytes}. */
    EngineException tooLong(String what, long start) {
        String problem = piece.name() + ": the " + what + " at " + place(start) + " is longer than ";
        return maxLineBytes == options.maxLineBytes()
                ? new EngineException(
                        ErrorCode.MALFORMED_INPUT,
                        problem + TextSettings.MAX_LINE_LENGTH.key() + " = " + maxLineBytes
                                + " bytes; raise it if this length is expected")
                : new EngineException(
                        ErrorCode.OUT_OF_MEMORY,
                        problem + maxLineBytes
                                + " bytes and does not fit into the heap; if this length is expected, "
                                + HeapLimit.REMEDY);
    }

    /** Returns the decoded line. */
    String line(LineDecoder decoder) {
        try {
            return decoder.decode(buffer, lineStart, lineLength);
        } catch (MalformedLineException e) {
            throw CharsetProblem.of(
                    piece.name(),
                    lineNumber(),
                    text.dialect(),
                    options.charsetName() != null,
                    buffer,
                    lineStart,
                    lineStart + lineLength,
                    lineStart + e.index());
        }
    }

    /**
     * Returns a description of the line's number in the file. For errors only, because it counts the lines before the
     * piece.
     */
    private String lineNumber() {
        long before = 0;
        if (piece.start() > 0) {
            if (piece.start() > MAX_COUNTED_BYTES) {
                return "the line at " + linePlace();
            }
            TextPiece above = new TextPiece(piece.part(0, piece.start()), text.dialect());
            try (LineReader counted = open(above, options, bufferBytes)) {
                while (counted.advance()) {
                    before++;
                }
            } catch (IOException | EngineException e) {
                return "the line at " + linePlace();
            }
        }
        return "line " + (before + lines);
    }

    /** Returns how many lines of the piece were found. */
    long lines() {
        return lines;
    }

    /** Returns the file's name for messages. */
    String file() {
        return piece.name();
    }

    /** Returns the current line's offset, for messages. */
    String linePlace() {
        return place(lineOffset());
    }

    /** Describes an offset of the text for messages. */
    String place(long position) {
        return "byte " + position + piece.fromWhere();
    }

    /** Returns the offset at which the current line starts. */
    long lineOffset() {
        return offset + lineStart;
    }

    /** Returns the piece's offset in the text. */
    long start() {
        return text.isPlaced() ? piece.start() : 0;
    }

    /** Returns the extent of the positions of the piece's lines. */
    long places() {
        return text.places();
    }

    /** Returns the next line's offset in the text. */
    long position() {
        return offset + next;
    }

    private boolean fillOrFail() {
        try {
            return fill();
        } catch (IOException e) {
            throw piece.failed(offset + limit, e);
        }
    }

    /** Refills the buffer, retaining unconsumed bytes; returns false at the end. */
    private boolean fill() throws IOException {
        int kept = limit - next;
        if (next > 0 || kept == buffer.length) {
            byte[] target = roomFor(kept);
            System.arraycopy(buffer, next, target, 0, kept);
            buffer = target;
            offset += next;
            next = 0;
            limit = kept;
        }
        int read = bytes.read(buffer, limit, buffer.length - limit);
        if (bytes.boundary() != Long.MAX_VALUE) {
            end = bytes.boundary() + 1;
        }
        if (read < 0) {
            return false;
        }
        limit += read;
        return true;
    }

    /** Returns the buffer itself, a larger one for a long line, or a small one again after that line. */
    private byte[] roomFor(int kept) {
        if (kept >= buffer.length / 2) {
            long wanted = Math.min(Math.max(bufferBytes, 2L * kept), Math.max(bufferBytes, maxLineBytes + 3L));
            return wanted > buffer.length ? new byte[(int) Math.max(wanted, kept + 1L)] : buffer;
        }
        return buffer.length > bufferBytes && kept < bufferBytes / 2 ? new byte[bufferBytes] : buffer;
    }

    /** Checks that the file is still the one that was listed; called when all of the piece was read. */
    void finish() {
        piece.requireUnchanged();
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
