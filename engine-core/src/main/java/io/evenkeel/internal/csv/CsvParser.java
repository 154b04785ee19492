package io.evenkeel.internal.csv;

import io.evenkeel.config.ByteSize;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.column.PlainNumbers;
import io.evenkeel.internal.column.Slices;
import io.evenkeel.internal.packing.ByteFeed;
import io.evenkeel.internal.text.CharsetProblem;
import io.evenkeel.internal.text.LineDecoder;
import io.evenkeel.internal.text.MalformedLineException;
import io.evenkeel.internal.text.TextCharsets;
import io.evenkeel.internal.text.UnclearValueException;
import io.evenkeel.text.LineEnding;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Takes the rows of a piece of a file apart into fields, byte by byte, in the states of {@link CsvState}. A row belongs to
 * the piece in which its first byte lies. Fields become text only when they are asked for. Confined to the task's thread;
 * closes its bytes.
 *
 * <p>Longer than most files, since all of it works on one buffer, which a row may move at any byte.
 */
final class CsvParser implements AutoCloseable {

    private static final String NOT_CLOSED =
            "a quote is not closed; where quotes are characters like any other, say withoutQuotes(), or on the command"
                    + " line --quote none";

    /** What stands behind the last byte: no byte has this value. */
    private static final int END = Integer.MIN_VALUE;

    private final String file;
    private final ByteFeed bytes;
    private final CsvDialect dialect;
    private final CsvOptions options;
    private final byte separator;

    /** A value that no byte has where there is none; the same goes for the escape character. */
    private final int quote;

    private final int escape;
    private final boolean escapesPlain;
    private final boolean hasBlanks;
    private final int maxRowBytes;

    /** The byte that is counted to tell on which line a row is. */
    private final byte lineByte;

    /** Rows that start here or later belong to the next piece. */
    private final long end;

    /** What is read and not yet given; {@code buffer[next]} is the first byte of the row, or of the next one. */
    private byte[] buffer;

    private final int bufferBytes;
    private int next;
    private int limit;

    /** The place of {@code buffer[0]} in the unpacked file. */
    private long offset;

    private final CsvFields fields;
    private int rowLength;
    private @Nullable String problem;

    /** Whether the field that is being taken is in quotes. */
    private boolean isQuoted;

    /** On which line the row at hand starts, and the one behind it. */
    private long line;

    private long nextLine;

    /**
     * Reads on from a place where a row starts.
     *
     * @param file what it is called in messages
     * @param offset of the first byte that the feed gives
     * @param end rows that start here or later are not read
     * @param line on which the first byte stands, from 1
     * @param options what happens to bytes that are no text, and how long a row may be
     */
    CsvParser(
            String file,
            ByteFeed bytes,
            long offset,
            long end,
            long line,
            CsvDialect dialect,
            CsvOptions options,
            int bufferBytes) {
        this.file = file;
        this.bytes = bytes;
        this.offset = offset;
        this.end = end;
        this.line = line;
        this.nextLine = line;
        this.dialect = dialect;
        this.options = options;
        CsvMarks marks = dialect.marks();
        this.separator = (byte) marks.separator();
        this.quote = marks.quote() == CsvMarks.NONE ? END : marks.quote();
        this.escapesPlain = marks.escapesPlain();
        this.hasBlanks = marks.hasBlanks();
        this.escape = marks.escape() == CsvMarks.NONE ? END : marks.escape();
        LineDecoder decoder =
                TextCharsets.decoder(dialect.text(), options.text().malformed());
        this.fields = new CsvFields(decoder, marks, dialect.nullWords());
        this.maxRowBytes = options.maxRowBytes();
        this.lineByte = lineByte(dialect);
        this.bufferBytes = bufferBytes;
        this.buffer = new byte[bufferBytes + FieldStops.BLOCK];
    }

    /** What ends lines in a file: carriage returns do where nothing else does. */
    static byte lineByte(CsvDialect dialect) {
        return dialect.text().lineEnding() == LineEnding.ANY ? (byte) '\r' : (byte) '\n';
    }

    /** Stands before the header, or the first row, of a file that is read from its start. */
    static CsvParser atStart(String file, ByteFeed bytes, CsvDialect dialect, CsvOptions options, int bufferBytes)
            throws IOException {
        CsvParser parser =
                new CsvParser(file, bytes, 0, Long.MAX_VALUE, 1, dialect, options, Math.max(16, bufferBytes));
        if (!dialect.text().isConverted()) {
            parser.skip(dialect.text().markBytes(), 0);
        }
        for (int i = 0; i < dialect.linesAbove(); i++) {
            parser.skipLine();
        }
        parser.line = parser.nextLine;
        return parser;
    }

    /** Goes behind the next line end, whatever stands before it. */
    private void skipLine() throws IOException {
        int at = 0;
        int value = byteAt(at);
        while (value != END && value != '\n' && value != '\r') {
            value = byteAt(++at);
        }
        int skipped = at + lineEnd(at, value); // which may move what is in the buffer
        next += skipped;
    }

    /** Goes to the first place at which a row starts, given the state at the place where it stands. */
    void skipToRow(CsvState before) throws IOException {
        CsvState state = before;
        while (state != CsvState.ROW_START && position() < end) {
            if (next == limit && !fill(0)) {
                return;
            }
            byte value = buffer[next];
            if (state == CsvState.AFTER_CARRIAGE_RETURN && value != '\n') {
                return;
            }
            state = state.next(CsvState.ByteClass.of(value, dialect.marks()));
            nextLine += value == lineByte ? 1 : 0;
            next++;
        }
    }

    /** Skips so many bytes and lines, which were read before. */
    void skip(long count, long lines) throws IOException {
        long left = count;
        while (left > 0 && (next < limit || fill(0))) {
            int step = (int) Math.min(left, limit - next);
            next += step;
            left -= step;
        }
        nextLine += lines;
    }

    /** Steps to the next row; false behind the last one. */
    boolean advance() throws IOException {
        next += rowLength;
        rowLength = 0;
        fields.clear();
        problem = null;
        line = nextLine;
        if (position() >= end || (next == limit && !fill(0))) {
            return false;
        }
        int at = 0;
        while (true) {
            int first = byteAt(at);
            at = first == quote && first != END ? quotedField(at) : plainField(at, at, CsvFields.PLAIN);
            int stop = byteAt(at);
            if (stop != separator) {
                rowLength = at + lineEnd(at, stop);
                return true;
            }
            at++;
            while (hasBlanks && byteAt(at) == ' ') {
                at++;
            }
        }
    }

    /** What finds plain rows of so many columns; none where lines or fields end in unusual ways. */
    Optional<PlainRows> plainRows(int columns) {
        return columns == 0 || hasBlanks || escapesPlain || lineByte != '\n'
                ? Optional.empty()
                : Optional.of(new PlainRows(columns, separator, quote, escape));
    }

    /** Finds the next rows, as far as they are plain and lie in the buffer. They are read when it {@link #leave}s them. */
    void find(PlainRows rows, int most) throws IOException {
        next += rowLength;
        rowLength = 0;
        findInBuffer(rows, most);
        if (rows.isCut() && position() < end) {
            fill(limit - next); // which moves the bytes, also where there are no more
            findInBuffer(rows, most);
        }
    }

    private void findInBuffer(PlainRows rows, int most) {
        rows.find(buffer, next, limit, (int) Math.min(limit, end - offset), most);
    }

    /** Stands at one field of one of the rows that were found; it knows no others then. */
    void standAt(PlainRows rows, int row, int field) {
        next = rows.start(row);
        rowLength = rows.start(row + 1) - next;
        line = nextLine + row;
        if (field >= 0 && field < rows.columns()) {
            int start = rows.start(field, row);
            int end = rows.end(field, row);
            int marks = rows.isQuoted(start, end) ? 1 : 0;
            fields.setOnly(
                    field,
                    start + marks - next,
                    end - start - 2 * marks,
                    marks == 0 ? CsvFields.PLAIN : rows.hasDoubled(start, end) ? CsvFields.DOUBLED : CsvFields.QUOTED);
        }
    }

    /** Stands behind so many of the rows that were found. */
    void leave(PlainRows rows, int count) {
        next = rows.start(count);
        rowLength = 0;
        nextLine += count;
    }

    /** How many bytes the line end at {@code at} has. */
    private int lineEnd(int at, int stop) throws IOException {
        if (stop == END) {
            return 0;
        }
        if (stop == '\r' && byteAt(at + 1) != '\n') {
            nextLine += lineByte == '\r' ? 1 : 0;
            return 1;
        }
        nextLine++;
        return stop == '\r' ? 2 : 1;
    }

    /** Takes a field to its separator or line end, from {@code at} on; gives where that is. */
    private int plainField(int start, int at, byte kind) throws IOException {
        if (escapesPlain) {
            return plainFieldWithEscapes(start, at);
        }
        int i = next + at;
        while (true) {
            i = endOfPlain(i);
            int reached = i - next;
            if (i < limit) {
                fields.add(start, reached - start, kind);
                return reached;
            }
            if (!fill(reached)) {
                fields.add(start, reached - start, kind);
                return reached;
            }
            i = next + reached;
        }
    }

    /** Where in the buffer the next separator or line end stands, or its end. */
    private int endOfPlain(int from) {
        byte[] read = buffer;
        int end = limit;
        byte between = separator;
        int i = from;
        while (i < end) {
            byte value = read[i];
            if (value == between || value == '\n' || value == '\r') {
                break;
            }
            i++;
        }
        return i;
    }

    private int plainFieldWithEscapes(int start, int from) throws IOException {
        byte kind = CsvFields.PLAIN;
        int at = from;
        int value = byteAt(at);
        while (value != END && value != separator && value != '\n' && value != '\r') {
            if (value == escape) {
                kind = CsvFields.ESCAPED_PLAIN;
                at++;
                nextLine += byteAt(at) == lineByte ? 1 : 0;
            }
            at += byteAt(at) == END ? 0 : 1;
            value = byteAt(at);
        }
        fields.add(start, at - start, kind);
        return at;
    }

    /** Takes a field whose quote stands at {@code start}; gives where its separator or line end is. */
    private int quotedField(int start) throws IOException {
        byte kind = CsvFields.QUOTED;
        isQuoted = true;
        int i = next + start + 1;
        while (true) {
            i = endOfQuoted(i);
            int at = i - next;
            if (at + next == limit && !fill(at)) {
                isQuoted = false;
                problem = NOT_CLOSED;
                fields.add(start, at - start, CsvFields.PLAIN);
                return at;
            }
            if (buffer[next + at] == escape) {
                kind = CsvFields.ESCAPED;
                int escaped = byteAt(at + 1);
                nextLine += escaped == lineByte ? 1 : 0;
                at += escaped == END ? 1 : 2;
            } else if (buffer[next + at] == quote) {
                int following = byteAt(at + 1);
                if (following != quote) {
                    return close(start, at, kind, following);
                }
                kind = kind == CsvFields.ESCAPED ? CsvFields.ESCAPED : CsvFields.DOUBLED;
                at += 2;
            }
            i = next + at;
        }
    }

    /** Where in the buffer the next quote or escape character stands, or its end. */
    private int endOfQuoted(int from) {
        byte[] read = buffer;
        int end = limit;
        int closing = quote;
        int escaping = escape;
        byte ending = lineByte;
        int lines = 0;
        int i = from;
        while (i < end) {
            byte value = read[i];
            if (value == closing || value == escaping) {
                break;
            }
            lines += value == ending ? 1 : 0;
            i++;
        }
        nextLine += lines;
        return i;
    }

    private int close(int start, int at, byte kind, int following) throws IOException {
        isQuoted = false;
        if (following == END || following == separator || following == '\n' || following == '\r') {
            fields.add(start + 1, at - start - 1, kind);
            return at + 1;
        }
        problem = escape == END && at > start + 1 && buffer[next + at - 1] == '\\'
                ? "a quote stands behind a backslash and text behind it; where backslashes mean that quotes are part"
                        + " of the field, say escape('\\\\'), or on the command line --escape '\\'"
                : "text stands behind a closing quote; where quotes are characters like any other, say"
                        + " withoutQuotes(), or on the command line --quote none";
        return plainField(start, at + 1, CsvFields.PLAIN);
    }

    /** The byte at a place in the row, as its value from -128 to 127; a value that no byte has behind the end. */
    private int byteAt(int at) throws IOException {
        return next + at < limit || fill(at) ? buffer[next + at] : END;
    }

    int fields() {
        return fields.count();
    }

    /** Gives all rows the same text in some fields, whatever stands there. */
    void fix(Map<Integer, Optional<String>> texts) {
        fields.fix(texts);
    }

    /** Whether the row is a line without anything but blanks and tabs. */
    boolean isBlank() {
        for (int i = next; i < next + rowLength; i++) {
            boolean isEndOfOldFiles = buffer[i] == 0 || buffer[i] == 0x1A;
            if (buffer[i] != ' ' && buffer[i] != '\t' && buffer[i] != '\n' && buffer[i] != '\r' && !isEndOfOldFiles) {
                return false;
            }
        }
        return true;
    }

    /** How many bytes the row at hand takes, with what ends it. */
    int rowLength() {
        return rowLength;
    }

    /** Whether all fields are empty. */
    boolean isEmpty() {
        for (int i = next; i < next + rowLength; i++) {
            if (buffer[i] != separator && (buffer[i] > ' ' || buffer[i] < 0)) {
                return false;
            }
        }
        return true;
    }

    /** Whether a string is one of the words for null. */
    boolean isNullWord(String text) {
        return fields.isNullWord(text);
    }

    /** Whether a field stands in quotes. */
    boolean isQuoted(int field) {
        return fields.isQuoted(field);
    }

    /** What is wrong with the row at hand, empty if nothing is. */
    Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** The same for a row that must have so many fields. */
    Optional<String> problem(int columns) {
        int count = fields.count();
        if (problem != null || count == columns || (count < columns && options.fillsShortRows())) {
            return problem();
        }
        return Optional.of("it has " + count + (count == 1 ? " field" : " fields") + " and not " + columns
                + (buffer[next] == '#' ? "; if it is a comment, skipBadRows() leaves it out" : "")
                + (count < columns
                        ? "; where empty fields may be missing at the end of a row, say fillShortRows(), or on the"
                                + " command line --short-rows fill"
                        : ""));
    }

    /** On which line the row at hand starts. */
    long line() {
        return line;
    }

    /** On which line the row behind the one at hand starts. */
    long nextLine() {
        return nextLine;
    }

    /** Where the row behind the one at hand starts. */
    long position() {
        return offset + next + rowLength;
    }

    /** In how many fields bytes were replaced or kept so far. */
    long repaired() {
        return fields.repaired();
    }

    /** A field's text; null for one that is empty without quotes, or says the word for "nothing" without quotes. */
    @Nullable
    String text(int field) throws MalformedLineException {
        return fields.text(field, buffer, next);
    }

    /** Whether all rows have the same text in a field, whatever stands there. */
    boolean isFixed(int field) {
        return fields.isFixed(field);
    }

    /** Whether a number may be the word for "nothing". */
    boolean hasNumberForNothing() {
        return fields.hasNumberForNothing();
    }

    /** Makes those of some fields absent that may say "nothing". */
    void markNothing(Slices texts, int count) {
        fields.markNothing(texts, count);
    }

    /** Whether a field's bytes are its text, and there are some; only then the three methods below may be asked. */
    boolean isPlain(int field) {
        return fields.isPlain(field);
    }

    /** The whole number that a field is, or {@link PlainNumbers#NO_WHOLE}. */
    long whole(int field) {
        return fields.whole(field, buffer, next);
    }

    /** The number that a field is, or NaN. */
    double decimal(int field, boolean mayHavePoint) {
        return fields.decimal(field, buffer, next, mayHavePoint);
    }

    /** What a field's bytes were read as before, null if that is not known. */
    @Nullable
    Object seen(int field, ValueCache cache) {
        return fields.seen(field, buffer, next, cache);
    }

    /** What to throw where a field can be read in two ways. */
    EngineException unclear(String column, String value, UnclearValueException e) {
        return new EngineException(
                ErrorCode.MALFORMED_INPUT,
                file + ": line " + line + ", column '" + column + "': '" + value + "': " + e.getMessage());
    }

    /** The row as it stands in the file, without its line end, cut to what a message can hold. */
    String excerpt() {
        int length = Math.min(200, rowLength);
        Charset charset = dialect.text().isConverted()
                ? StandardCharsets.UTF_8
                : dialect.text().charset();
        String text = new String(buffer, next, length, charset).stripTrailing();
        return length < rowLength ? text + "…" : text;
    }

    /** What to throw, or to say of the row, where a field has bytes that are no text. */
    BadFieldException noText(int field, String column, MalformedLineException e) {
        int start = next + fields.start(field);
        boolean isSaid = options.text().charsetName() != null;
        if (CharsetProblem.isOfOtherCharset(dialect.text(), isSaid, buffer, next, next + rowLength)) {
            throw CharsetProblem.of(
                    file, "line " + line, dialect.text(), isSaid, buffer, next, next + rowLength, start + e.index());
        }
        return new BadFieldException(
                column,
                excerpt(),
                "it has bytes that are no " + dialect.text().charsetName()
                        + ", which malformed(Malformed.REPLACE) reads as \uFFFD; if the file has another charset, say"
                        + " it by charset(…), or on the command line --charset");
    }

    /** Reads more, so that there is a byte at this place behind {@code next}; false at the end. */
    private boolean fill(int at) throws IOException {
        if (limit - next > maxRowBytes) {
            throw tooLong();
        }
        if (next > 0 || limit == capacity()) {
            int kept = limit - next;
            byte[] target = roomFor(kept);
            System.arraycopy(buffer, next, target, 0, kept);
            buffer = target;
            offset += next;
            next = 0;
            limit = kept;
        }
        while (limit <= at) {
            int read = bytes.read(buffer, limit, capacity() - limit);
            if (read < 0) {
                return false;
            }
            limit += read;
        }
        return true;
    }

    /** How many bytes the buffer takes: the rest of it is there to be looked at with the last ones. */
    private int capacity() {
        return buffer.length - FieldStops.BLOCK;
    }

    /** The buffer itself, or a larger one where a row fills more than half of it. */
    private byte[] roomFor(int kept) {
        if (kept < capacity() / 2) {
            return buffer;
        }
        long wanted = Math.min(2L * Math.max(kept, bufferBytes), Math.max(bufferBytes, maxRowBytes + 2L));
        try {
            return wanted > capacity()
                    ? new byte[(int) Math.min(Integer.MAX_VALUE, Math.max(wanted, kept + 1L) + FieldStops.BLOCK)]
                    : buffer;
        } catch (OutOfMemoryError e) {
            EngineException failure = tooLong();
            failure.initCause(e);
            throw failure;
        }
    }

    private EngineException tooLong() {
        String length = new ByteSize(maxRowBytes).toString();
        return new EngineException(
                ErrorCode.MALFORMED_INPUT,
                file + ": line " + line + ": "
                        + (isQuoted
                                ? "a quote is not closed, nor does anything close it in the " + length
                                        + " behind it; mend it, or where quotes are characters like any other say"
                                        + " withoutQuotes(), or on the command line --quote none; where rows are that"
                                        + " long "
                                : "the row is longer than " + length + "; if rows are meant to be that long ")
                        + options.raisingRowLength(maxRowBytes));
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
