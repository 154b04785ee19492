package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.text.LineEnding;
import io.evenkeel.text.Malformed;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the lines of one split, or its JSON objects, file after file, and counts what is read. Confined to the
 * task's thread; closes what it opened.
 */
public final class LinesOfSplit implements Closeable {

    private static final int REPORT_EVERY = 1 << 10;

    private final TextOptions options;
    private final int bufferBytes;
    private final TaskContext context;
    private Iterator<TextPiece> pieces;
    private final boolean readsJson;
    private @Nullable LineReader current;
    private @Nullable FilePiece currentPiece;

    /** Regroups the lines of the current piece; null unless JSON is read. */
    private @Nullable JsonTexts objects;

    /** Whether the next text was counted before it was put back. */
    private boolean isCounted;

    private List<PathColumn> columns = List.of();
    private LineDecoder decoder = TextCharsets.decoder(TextDialect.USUAL, Malformed.REFUSE);

    /** The extent of the positions in the pieces already read. */
    private long before;

    private int lines;
    private long reportedPosition;
    private long reportedRepairs;

    /**
     * Creates a reader of a split's lines without opening a file.
     *
     * @param bufferBytes how much is read at a time
     */
    public LinesOfSplit(TextSplit split, TextOptions options, int bufferBytes, TaskContext context) {
        this(split, options, bufferBytes, context, false);
    }

    /**
     * Returns a reader with a line for each top-level JSON object. The caller calls {@link #rescan} for a line that
     * fails to parse.
     */
    public static LinesOfSplit ofJson(TextSplit split, TextOptions options, int bufferBytes, TaskContext context) {
        return new LinesOfSplit(split, options, bufferBytes, context, true);
    }

    private LinesOfSplit(
            TextSplit split, TextOptions options, int bufferBytes, TaskContext context, boolean readsJson) {
        this.readsJson = readsJson;
        this.options = options;
        this.bufferBytes = bufferBytes;
        this.context = context;
        this.pieces = split.pieces().iterator();
    }

    /** Steps to the next line; returns false after the last one. */
    public boolean advance() throws IOException {
        LineReader reader = reader();
        while (reader != null) {
            if (objects == null ? reader.advance() : objects.advance()) {
                return true;
            }
            finish(reader);
            reader = reader();
        }
        return false;
    }

    /** Returns the line's text; called once per line. */
    public String line() {
        LineReader reader = current();
        if (objects != null) {
            count(reader, isCounted ? 0 : 1);
            isCounted = false;
            return objects.current().value();
        }
        String line = reader.line(decoder);
        count(reader, 1);
        return line;
    }

    /** Puts back a line of JSON that may be more or less than one object; returns whether it did. */
    public boolean rescan() {
        isCounted = objects != null && objects.rescan();
        return isCounted;
    }

    /** Returns whether {@link #ahead} may be used: no object or list of the earlier lines is pending. */
    public boolean isBetweenLines() {
        return objects == null || objects.isBetweenLines();
    }

    private void count(LineReader reader, int more) {
        lines += more;
        if (lines >= REPORT_EVERY) {
            report(reader);
            context.checkCancelled();
        }
    }

    /** Returns the piece's lines after the current one that leave {@code slack} bytes of the buffer after them. */
    public LinesAhead ahead(int slack) {
        return current().ahead(slack, decoder instanceof Utf8Decoder);
    }

    /** Returns whether a carriage return before the line feed of such a line belongs to its end. */
    boolean endsLinesAtCrLf() {
        return current().text().dialect().lineEnding() == LineEnding.LF_OR_CRLF;
    }

    /** Reads more bytes if there are too few for such a line, and returns whether it did. */
    public boolean refill(int slack) {
        return current().refill(slack);
    }

    /** Skips this many of those lines, which end at a buffer index; they count as read. */
    public void stepOver(int count, int stop) {
        current().stepOver(count, stop);
        count(current(), count);
    }

    /** Returns whether {@link #detach} is likely to find lines. */
    boolean canDetach() {
        return current != null && current.canDetach();
    }

    /**
     * Removes the next lines of the current file without decoding them, and returns a function that opens them in
     * another task; null if there are none. That task counts them.
     */
    @Nullable
    Function<TaskContext, LinesOfSplit> detach(long count, long maxBytes) {
        LineReader reader = current();
        report(reader);
        LineReader block = reader.detach(count, maxBytes);
        reportedPosition = reader.position();
        if (block == null) {
            return null;
        }
        return other -> {
            LinesOfSplit detached = new LinesOfSplit(new TextSplit(List.of()), options, bufferBytes, other);
            detached.begin(block);
            return detached;
        };
    }

    /** Returns the name of the line's file, for messages. */
    public String file() {
        return current().file();
    }

    /** Returns the line's piece. */
    public FilePiece piece() {
        return Objects.requireNonNull(currentPiece, "there is no line");
    }

    /** Returns the partition columns of the line's file; the same list for all of its lines. */
    public List<PathColumn> columns() {
        return columns;
    }

    /** Returns how many bytes of the split precede the end of the line, as {@link TextPiece#places} counts them. */
    public long place() {
        LineReader reader = current();
        return before + (objects == null ? reader.position() : objects.current().end()) - reader.start();
    }

    /** Returns the line's offset in the decompressed text of its file, for messages: {@code byte 4096}. */
    public String linePlace() {
        return objects == null
                ? current().linePlace()
                : current().place(objects.current().start());
    }

    private LineReader current() {
        if (current == null) {
            throw new IllegalStateException("there is no line");
        }
        return current;
    }

    /** Returns the reader of the current piece; null after the last one. */
    private @Nullable LineReader reader() {
        if (current == null && pieces.hasNext()) {
            TextPiece piece = pieces.next();
            context.checkCancelled();
            begin(LineReader.open(piece, options, bufferBytes));
        }
        return current;
    }

    private void begin(LineReader reader) {
        TextPiece piece = reader.text();
        current = reader;
        currentPiece = piece.piece();
        columns = piece.piece().file().columns();
        decoder = TextCharsets.decoder(piece.dialect(), options.malformed());
        reportedRepairs = 0;
        objects = readsJson ? new JsonTexts(reader, piece, decoder, true) : null;
        reportedPosition = reader.position();
    }

    private void finish(LineReader reader) throws IOException {
        report(reader);
        reader.finish();
        before += reader.places();
        current = null;
        reader.close();
    }

    private void report(LineReader reader) {
        context.counters().addRead(lines, reader.position() - reportedPosition);
        context.counters().addMalformedInputs(decoder.repairedLines() - reportedRepairs);
        lines = 0;
        reportedPosition = reader.position();
        reportedRepairs = decoder.repairedLines();
    }

    @Override
    public void close() throws IOException {
        LineReader reader = current;
        pieces = Collections.emptyIterator();
        current = null;
        if (reader != null) {
            report(reader);
            reader.close();
        }
    }
}
