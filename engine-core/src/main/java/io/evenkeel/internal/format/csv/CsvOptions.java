package io.evenkeel.internal.format.csv;

import io.evenkeel.config.ByteSize;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.Shareable;
import io.evenkeel.internal.format.file.HeapLimit;
import io.evenkeel.internal.format.text.TextOptions;
import io.evenkeel.internal.format.text.TextSettings;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.format.text.ValueSpelling;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The explicit options of one CSV input; unset ones are detected for each file. Immutable. */
public final class CsvOptions implements Shareable {

    private static final long serialVersionUID = 1;

    private final Said said;

    private CsvOptions(Said said) {
        this.said = said;
    }

    /** The option values, null if unset. Written only before it is wrapped in options. */
    private static final class Said implements Shareable {

        private static final long serialVersionUID = 1;

        private TextOptions text;
        private @Nullable Character separator;
        private @Nullable Character quote;
        private @Nullable Character escape;
        private char comment = CsvMarks.NONE;
        private @Nullable Integer linesAbove;
        private @Nullable Integer linesBelow;
        private boolean hasHeader = true;
        private List<String> wantedColumns = List.of();
        private boolean hasSameColumns;
        private boolean fillsShortRows;
        private Set<String> nullWords = Set.of();
        private @Nullable Character decimalMark;
        private @Nullable Boolean hasDayFirst;
        private TimeFormats times = TimeFormats.NONE;
        private int maxRowBytes =
                (int) CsvSettings.MAX_ROW_LENGTH.defaultValue().bytes();

        Said(TextOptions text) {
            this.text = text;
        }

        Said(Said other) {
            this.text = other.text;
            this.separator = other.separator;
            this.quote = other.quote;
            this.escape = other.escape;
            this.comment = other.comment;
            this.linesAbove = other.linesAbove;
            this.linesBelow = other.linesBelow;
            this.hasHeader = other.hasHeader;
            this.wantedColumns = other.wantedColumns;
            this.hasSameColumns = other.hasSameColumns;
            this.fillsShortRows = other.fillsShortRows;
            this.nullWords = other.nullWords;
            this.decimalMark = other.decimalMark;
            this.hasDayFirst = other.hasDayFirst;
            this.times = other.times;
            this.maxRowBytes = other.maxRowBytes;
        }
    }

    /** Returns the defaults: double quotes, and a header. */
    public static CsvOptions of(TextOptions text) {
        return new CsvOptions(new Said(text));
    }

    private CsvOptions with(Consumer<Said> change) {
        Said changed = new Said(said);
        change.accept(changed);
        return new CsvOptions(changed);
    }

    static boolean isMark(char character) {
        return character < 0x80 && character != '\n' && character != '\r';
    }

    /** Rejects a separator and quote that are not single bytes, are equal, or end a line. */
    private CsvOptions checked() {
        boolean isWrong = said.separator != null && (!isMark(said.separator) || said.separator == quote());
        if (isWrong || !isMark(quote())) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "separator and quote must be two different ASCII characters other than line breaks, not '"
                            + (said.separator == null ? "" : said.separator) + "' and '" + quote() + "'");
        }
        return this;
    }

    public CsvOptions withText(TextOptions changed) {
        return with(options -> options.text = changed);
    }

    /** Sets the field separator. */
    public CsvOptions withSeparator(char changed) {
        return with(options -> options.separator = changed).checked();
    }

    /** Treats quotes as ordinary characters. */
    public CsvOptions withoutQuotes() {
        return withQuote(CsvMarks.NONE);
    }

    /** Sets the quote character. */
    public CsvOptions withQuote(char changed) {
        return with(options -> options.quote = changed).checked();
    }

    /** Sets the character that escapes a quote in a field; the quote itself means that quotes are only doubled. */
    public CsvOptions withEscape(char changed) {
        if (!isMark(changed) || (said.separator != null && changed == said.separator)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the escape character must be an ASCII character other than a delimiter, not '" + changed + "'");
        }
        return with(options -> options.escape = changed);
    }

    /** Skips lines that start with this character. */
    public CsvOptions withComment(char changed) {
        if (!isMark(changed) || changed <= ' ') {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the comment character must be a visible ASCII character, not '" + changed + "'");
        }
        return with(options -> options.comment = changed);
    }

    /** Sets the number of lines above the header. */
    public CsvOptions withLinesAbove(int changed) {
        if (changed < 0) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "the number of lines to skip must be 0 or more, not " + changed);
        }
        return with(options -> options.linesAbove = changed);
    }

    /** Sets the number of lines below the last row, such as a total. */
    public CsvOptions withLinesBelow(int changed) {
        if (changed < 0) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "the number of lines to skip must be 0 or more, not " + changed);
        }
        return with(options -> options.linesBelow = changed);
    }

    /** Sets whether each file begins with the names of its columns. */
    public CsvOptions withHeader(boolean changed) {
        return with(options -> options.hasHeader = changed);
    }

    /** Sets the columns that the program asks for by name. A first row that has them is a header. */
    public CsvOptions withWantedColumns(List<String> changed) {
        return with(options -> options.wantedColumns = List.copyOf(changed));
    }

    /** Sets whether files whose columns differ from the first file's are rejected. */
    public CsvOptions withSameColumns(boolean changed) {
        return with(options -> options.hasSameColumns = changed);
    }

    /** Sets whether rows may lack trailing fields, which are then null. */
    public CsvOptions withShortRows(boolean changed) {
        return with(options -> options.fillsShortRows = changed);
    }

    /** Adds a word that stands for null. */
    public CsvOptions withNullWord(String changed) {
        return with(options -> options.nullWords =
                Stream.concat(said.nullWords.stream(), Stream.of(changed)).collect(Collectors.toUnmodifiableSet()));
    }

    /** Sets the decimal mark: a point or a comma. */
    public CsvOptions withDecimalMark(char changed) {
        if (changed != '.' && changed != ',') {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "the decimal mark must be a point or a comma, not '" + changed + "'");
        }
        return with(options -> options.decimalMark = changed);
    }

    /** Sets whether the day precedes the month in dates such as 1/2/2026. */
    public CsvOptions withDayFirst(boolean changed) {
        return with(options -> options.hasDayFirst = changed);
    }

    /** Sets the formats of dates and timestamps. */
    public CsvOptions withTimes(TimeFormats changed) {
        return with(options -> options.times = changed.requireReadable());
    }

    public TimeFormats times() {
        return said.times;
    }

    /** Longer rows fail the job; 1 GB is the most. */
    public CsvOptions withMaxRowLength(ByteSize changed) {
        int bytes = Math.toIntExact(Math.min(changed.bytes(), 1 << 30));
        return with(options -> options.maxRowBytes = bytes);
    }

    /** Returns the options for the charset, malformed bytes and splitting. */
    public TextOptions text() {
        return said.text;
    }

    Optional<Character> separator() {
        return Optional.ofNullable(said.separator);
    }

    /** Returns the configured or default quote, which detection may override. */
    char quote() {
        return said.quote == null ? '"' : said.quote;
    }

    boolean saysQuote() {
        return said.quote != null;
    }

    Optional<Character> escape() {
        return Optional.ofNullable(said.escape);
    }

    /** Returns the comment character, or {@link CsvMarks#NONE}. */
    char comment() {
        return said.comment;
    }

    Optional<Integer> linesAbove() {
        return Optional.ofNullable(said.linesAbove);
    }

    Optional<Integer> linesBelow() {
        return Optional.ofNullable(said.linesBelow);
    }

    public boolean hasHeader() {
        return said.hasHeader;
    }

    List<String> wantedColumns() {
        return said.wantedColumns;
    }

    boolean hasSameColumns() {
        return said.hasSameColumns;
    }

    boolean fillsShortRows() {
        return said.fillsShortRows;
    }

    Set<String> nullWords() {
        return said.nullWords;
    }

    Optional<Character> decimalMark() {
        return Optional.ofNullable(said.decimalMark);
    }

    Optional<Boolean> hasDayFirst() {
        return Optional.ofNullable(said.hasDayFirst);
    }

    /** Returns the notation of partition values. */
    ValueSpelling pathSpelling() {
        return ValueSpelling.ofPaths(said.hasDayFirst);
    }

    /** Returns the maximum row length, which is also limited to a fraction of the heap. */
    int maxRowBytes() {
        return Math.min(HeapLimit.lineBytes(), Math.min(said.maxRowBytes, said.text.maxLineBytes()));
    }

    /** Returns the advice on how to raise the given row length limit. */
    String raisingRowLength(int limit) {
        if (limit == said.maxRowBytes) {
            return "raise " + CsvSettings.MAX_ROW_LENGTH.key();
        }
        return limit == said.text.maxLineBytes() ? "raise " + TextSettings.MAX_LINE_LENGTH.key() : HeapLimit.REMEDY;
    }
}
