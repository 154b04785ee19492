package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.file.HeapLimit;
import io.evenkeel.internal.format.scan.PlainNumbers;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.format.text.CharsetProblem;
import io.evenkeel.internal.format.text.LineDecoder;
import io.evenkeel.internal.format.text.MalformedLineException;
import io.evenkeel.internal.format.text.TextCharsets;
import io.evenkeel.internal.format.text.UnclearValueException;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.text.LineEnding;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses the rows of a file piece into fields, byte by byte, in the states of {@link CsvState}. A row belongs to the
 * piece that contains its first byte. Fields are decoded to strings on demand. Confined to the task's thread; closes
 * its bytes.
 *
 * <p>The class is long because the state machine and the accessors of its fields share one buffer.
 */
final class CsvParser implements AutoCloseable {

    private static final int END = CsvBuffer.END;

    /** The heap that the index of a field needs while its arrays grow. */
    private static final int BYTES_PER_FIELD = 16;

    private final String file;
    private final CsvBuffer input;
    private final CsvDialect dialect;
    private final CsvOptions options;
    private final byte separator;

    /** Outside the range of bytes if there is none; the same holds for the escape and comment characters. */
    private final int quote;

    private final int escape;
    private final boolean escapesPlain;
    private final boolean hasBlanks;
    private final int comment;
    private final int maxFields;

    /** The byte that is counted for line numbers. */
    private final byte lineByte;

    /** Rows that start here or later belong to the next piece. */
    private final long end;

    private final CsvFields fields;
    private final CsvFieldScanner scanner;
    private @Nullable LateDecimalCommas decimalCommas;
    private int rowLength;

    /** The line numbers of the current row and of the next one. */
    private long line;

    private long nextLine;

    /**
     * Creates a parser at the start of a row.
     *
     * @param file the name for messages
     * @param offset of the feed's first byte
     * @param end rows that start here or later are not read
     * @param line the line number of the first byte, from 1
     * @param options the handling of malformed bytes, and the maximum row length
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
        this.comment = marks.comment() == CsvMarks.NONE ? END : marks.comment();
        this.maxFields = HeapLimit.lineBytes() / BYTES_PER_FIELD;
        this.lineByte = lineByte(dialect);
        this.input = new CsvBuffer(bytes, offset, bufferBytes, options.maxRowBytes(), this::tooLong);
        this.scanner = new CsvFieldScanner(input, fields, marks, lineByte);
    }

    /** Returns the byte that ends lines: a carriage return only if the file has no other line ending. */
    static byte lineByte(CsvDialect dialect) {
        return dialect.text().lineEnding() == LineEnding.ANY ? (byte) '\r' : (byte) '\n';
    }

    /** Returns a parser positioned before the header, or the first row, of a file that is read from its start. */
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

    /** Skips past the next line end, ignoring quotes. */
    private void skipLine() throws IOException {
        int at = 0;
        int value = byteAt(at);
        while (value != END && value != '\n' && value != '\r') {
            value = byteAt(++at);
        }
        int skipped = at + lineEnd(at, value); // which may move the buffer's content
        input.consume(skipped);
    }

    /** Skips to the next row start, given the state at the current position. */
    void skipToRow(CsvState before) throws IOException {
        CsvState state = before;
        while (state != CsvState.ROW_START && position() < end) {
            int value = byteAt(0);
            if (value == END || (state == CsvState.AFTER_CARRIAGE_RETURN && value != '\n')) {
                return;
            }
            state = state.next(CsvState.ByteClass.of((byte) value, dialect.marks()));
            nextLine += value == lineByte ? 1 : 0;
            input.consume(1);
        }
    }

    /** Skips the given number of bytes and lines, which were read before. */
    void skip(long count, long lines) throws IOException {
        long left = count;
        while (left > 0 && byteAt(0) != END) {
            int step = (int) Math.min(left, input.limit() - input.start());
            input.consume(step);
            left -= step;
        }
        nextLine += lines;
    }

    /** Advances to the next row; returns false after the last one. */
    boolean advance() throws IOException {
        input.consume(rowLength);
        rowLength = 0;
        scanner.startRow();
        if (!skipComments()) {
            return false;
        }
        int at = 0;
        while (true) {
            at = scanner.field(at);
            int stop = byteAt(at);
            if (stop != separator) {
                nextLine += scanner.lineBreaks();
                rowLength = at + lineEnd(at, stop);
                return true;
            }
            if (fields.count() > maxFields) {
                throw malformed(CsvProblems.tooManyFields(maxFields));
            }
            at++;
            while (hasBlanks && byteAt(at) == ' ') {
                at++;
            }
        }
    }

    /** Skips comment lines; returns whether a row of this piece follows. */
    private boolean skipComments() throws IOException {
        while (true) {
            line = nextLine;
            int first = position() >= end ? END : byteAt(0);
            if (first == END || first != comment) {
                return first != END;
            }
            skipLine();
        }
    }

    /** Returns a scanner for plain rows with this many columns; empty if lines or fields end in unusual ways. */
    Optional<PlainRows> plainRows(int columns) {
        return columns == 0 || hasBlanks || escapesPlain || lineByte != '\n'
                ? Optional.empty()
                : Optional.of(new PlainRows(columns, separator, quote, escape, comment));
    }

    /** Finds the next rows, while they are plain and in the buffer. They are consumed when it {@link #leave}s them. */
    void find(PlainRows rows, int most) throws IOException {
        input.consume(rowLength);
        rowLength = 0;
        findInBuffer(rows, most);
        if (rows.isCut() && position() < end) {
            input.fill(input.limit() - input.start()); // moves the bytes, even at the end of the input
            findInBuffer(rows, most);
        }
    }

    private void findInBuffer(PlainRows rows, int most) {
        rows.find(input.bytes(), input.start(), input.limit(), input.indexOf(end), most);
    }

    /** Positions the parser at one field of a row that was found; the other fields are then unknown. */
    void standAt(PlainRows rows, int row, int field) {
        input.startAt(rows.start(row));
        rowLength = rows.start(row + 1) - input.start();
        line = nextLine + rows.linesBefore(row);
        if (field >= 0 && field < rows.columns()) {
            int start = rows.start(field, row);
            int end = rows.end(field, row);
            int marks = rows.isQuoted(start, end) ? 1 : 0;
            fields.setOnly(
                    field,
                    start + marks - input.start(),
                    end - start - 2 * marks,
                    marks == 0 ? CsvFields.PLAIN : rows.hasDoubled(start, end) ? CsvFields.DOUBLED : CsvFields.QUOTED);
        }
    }

    /** Positions the parser after this many of the rows that were found. */
    void leave(PlainRows rows, int count) {
        input.startAt(rows.start(count));
        rowLength = 0;
        nextLine += rows.linesBefore(count);
    }

    /**
     * Removes about {@code count} rows, and returns a parser of a copy of their bytes; null at the end, or before a
     * comment.
     *
     * @param plain finds the ends of most rows quickly; null if it cannot
     */
    @Nullable
    CsvParser detach(@Nullable PlainRows plain, long count, long maxBytes, int bufferBytes) throws IOException {
        ByteWriter block = new ByteWriter(0);
        long start = position();
        long firstLine = nextLine;
        for (long left = count; left > 0 && block.position() < maxBytes; ) {
            if (plain != null) {
                find(plain, (int) Math.min(left, Slices.MAX_ROWS));
            }
            if (plain != null && plain.count() > 0) {
                block.writeBytes(plain.bytes(), plain.start(0), plain.start(plain.count()) - plain.start(0));
                left -= plain.count();
                leave(plain, plain.count());
                continue;
            }
            input.consume(rowLength);
            rowLength = 0;
            if (position() >= end || byteAt(0) == comment || !advance()) {
                break;
            }
            block.writeBytes(input.bytes(), input.start(), rowLength);
            left--;
        }
        if (block.position() == 0) {
            return null;
        }
        return new CsvParser(
                file,
                ByteFeed.of(block.array(), block.position()),
                start,
                Long.MAX_VALUE,
                firstLine,
                dialect,
                options,
                Math.min(bufferBytes, Math.max(16, 2 * block.position())));
    }

    /** Returns the length of the line end at {@code at}. */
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

    /** Returns the signed byte at an offset in the row; a value outside the range of bytes after the end. */
    private int byteAt(int at) throws IOException {
        return input.byteAt(at);
    }

    int fields() {
        return fields.count();
    }

    /** Overrides some fields with constant values. */
    void fix(Map<Integer, Optional<String>> texts) {
        fields.fix(texts);
    }

    /** Returns whether the row has only blanks and tabs. */
    boolean isBlank() {
        for (int at = 0; at < rowLength; at++) {
            byte value = input.bytes()[input.start() + at];
            boolean isEndOfOldFiles = value == 0 || value == 0x1A;
            if (value != ' ' && value != '\t' && value != '\n' && value != '\r' && !isEndOfOldFiles) {
                return false;
            }
        }
        return true;
    }

    /** Returns the bytes of the current row as a header. */
    HeaderLine asHeader() {
        return HeaderLine.of(input.bytes(), input.start(), input.start() + rowLength);
    }

    /** Returns whether the current row is a copy of a header. */
    boolean repeats(HeaderLine header) {
        return header.matches(input.bytes(), input.start(), input.start() + rowLength);
    }

    /** Returns whether all fields are empty. */
    boolean isEmpty() {
        for (int i = input.start(); i < input.start() + rowLength; i++) {
            if (input.bytes()[i] != separator && (input.bytes()[i] > ' ' || input.bytes()[i] < 0)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a string is one of the words for null. */
    boolean isNullWord(String text) {
        return fields.isNullWord(text);
    }

    /** See {@link CsvFields#isPaddedNullWord}. */
    boolean isPaddedNullWord(int field, String text) {
        return fields.isPaddedNullWord(field, text);
    }

    /** Returns whether a field is quoted. */
    boolean isQuoted(int field) {
        return fields.isQuoted(field);
    }

    /** Returns the syntax error of the current row, if any. */
    Optional<String> problem() {
        return Optional.ofNullable(scanner.problem());
    }

    /** Returns the syntax error of the current row, which must have this many fields. */
    Optional<String> problem(int columns) {
        int count = fields.count();
        if (scanner.problem() != null || count == columns || (count < columns && options.fillsShortRows())) {
            return problem();
        }
        return Optional.of(CsvProblems.fieldCount(count, columns, input.bytes()[input.start()] == '#'));
    }

    /** Returns the line on which the current row starts. */
    long line() {
        return line;
    }

    /** Returns the line on which the next row starts. */
    long nextLine() {
        return nextLine;
    }

    /** Returns the offset of the next row. */
    long position() {
        return input.position() + rowLength;
    }

    /** Returns the number of fields so far whose malformed bytes were replaced or preserved. */
    long repaired() {
        return fields.repaired();
    }

    /** Returns a field's string; null if it is unquoted and empty or a null word. */
    @Nullable
    String text(int field) throws MalformedLineException {
        return fields.text(field, input.bytes(), input.start());
    }

    /** Returns whether a field is overridden with a constant. */
    boolean isFixed(int field) {
        return fields.isFixed(field);
    }

    /** Returns whether a null word may be a number. */
    boolean hasNumberForNothing() {
        return fields.hasNumberForNothing();
    }

    /** Marks those fields as absent that may be null. */
    void markNothing(Slices texts, int count) {
        fields.markNothing(texts, count);
    }

    /**
     * Returns whether a field is not empty and its bytes are its literal text, which the next three methods require.
     */
    boolean isPlain(int field) {
        return fields.isPlain(field);
    }

    /** Returns a field as an integer, or {@link PlainNumbers#NO_WHOLE}. */
    long whole(int field) {
        return fields.whole(field, input.bytes(), input.start());
    }

    /** Returns a field as a number, or NaN. */
    double decimal(int field, boolean mayHavePoint) {
        return fields.decimal(field, input.bytes(), input.start(), mayHavePoint);
    }

    /** Returns the cached value for a field's bytes, or null. */
    @Nullable
    Object seen(int field, ValueCache cache) {
        return fields.seen(field, input.bytes(), input.start(), cache);
    }

    /** Turns {@link #checkDecimalMark} on. */
    void checkDecimalMarksWith(LateDecimalCommas check) {
        decimalCommas = check;
    }

    /** Rejects a number whose decimal mark contradicts other values of its column. */
    void checkDecimalMark(int field, ValueSpelling spelling, String text) {
        if (decimalCommas != null && !isFixed(field)) {
            decimalCommas.check(field, spelling, text, line);
        }
    }

    /** Returns whether the order of day and month is detected or assumed, instead of set by an option. */
    boolean detectsDateOrder() {
        return options.hasDayFirst().isEmpty();
    }

    /** Returns the exception for an ambiguous field. */
    EngineException unclear(String column, String value, UnclearValueException e) {
        return new EngineException(
                ErrorCode.MALFORMED_INPUT,
                file + ": line " + line + ", column '" + column + "': '" + value + "': " + e.getMessage());
    }

    /** Returns the raw row without its line end, truncated for a message. */
    String excerpt() {
        int length = Math.min(200, rowLength);
        Charset charset = dialect.text().isConverted()
                ? StandardCharsets.UTF_8
                : dialect.text().charset();
        String text = new String(input.bytes(), input.start(), length, charset).stripTrailing();
        return length < rowLength ? text + "…" : text;
    }

    /** Returns the exception for a field with malformed bytes. */
    BadFieldException noText(int field, String column, MalformedLineException e) {
        byte[] bytes = input.bytes();
        int from = input.start();
        int to = from + rowLength;
        boolean isSaid = options.text().charsetName() != null;
        if (CharsetProblem.isOfOtherCharset(dialect.text(), isSaid, bytes, from, to)) {
            throw CharsetProblem.of(
                    file,
                    "line " + line,
                    dialect.text(),
                    isSaid,
                    bytes,
                    from,
                    to,
                    from + fields.start(field) + e.index());
        }
        return new BadFieldException(
                column,
                excerpt(),
                "it has bytes that are not valid " + dialect.text().charsetName()
                        + ", which malformed(Malformed.REPLACE) reads as \uFFFD; if the file has another"
                        + " charset, set it with charset(…), or on the command line --charset");
    }

    private EngineException tooLong() {
        return malformed(CsvProblems.tooLong(scanner.isQuoted(), options));
    }

    private EngineException malformed(String reason) {
        return new EngineException(ErrorCode.MALFORMED_INPUT, file + ": line " + line + ": " + reason);
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
