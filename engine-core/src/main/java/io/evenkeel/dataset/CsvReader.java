package io.evenkeel.dataset;

import io.evenkeel.file.BadRow;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.csv.CsvFileSource;
import io.evenkeel.internal.csv.CsvInput;
import io.evenkeel.internal.csv.CsvOptions;
import io.evenkeel.internal.csv.CsvSettings;
import io.evenkeel.internal.csv.FilteredMaker;
import io.evenkeel.internal.csv.ListMaker;
import io.evenkeel.internal.csv.MapMaker;
import io.evenkeel.internal.csv.RecordMaker;
import io.evenkeel.internal.csv.RowMaker;
import io.evenkeel.internal.event.LeftOutRows;
import io.evenkeel.internal.file.BadRows;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.text.TextOptions;
import io.evenkeel.internal.text.TextSettings;
import io.evenkeel.internal.text.TimeFormats;
import io.evenkeel.packing.Packing;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.text.Malformed;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Says how CSV is read; ends with {@link #records}, {@link #rows} or {@link #maps}. Immutable: each call gives a new one.
 *
 * <p>An empty field without quotes is nothing (null), one with quotes is an empty text. Empty lines are left out, except in
 * files of one column, where they are rows. Files are cut like text files, wherever quotes and newlines stand; for that they
 * are read twice when they are larger than one partition reads.
 */
public final class CsvReader {

    private final EngineSession session;
    private final String path;
    private final CsvOptions options;
    private final BadRows badRows;
    private final Set<String> numbers;
    private final Optional<Condition> where;

    CsvReader(EngineSession session, String path) {
        this(
                session,
                path,
                CsvOptions.of(TextOptions.ofFields(
                                TextSettings.from(session.configuration()), session.defaultPartitions()))
                        .withTimes(TimeFormats.from(session.configuration()))
                        .withMaxRowLength(session.configuration().get(CsvSettings.MAX_ROW_LENGTH)),
                new BadRows.Refuse(),
                Set.of(),
                Optional.empty());
    }

    private CsvReader(
            EngineSession session,
            String path,
            CsvOptions options,
            BadRows badRows,
            Set<String> numbers,
            Optional<Condition> where) {
        this.session = session;
        this.path = path;
        this.options = options;
        this.badRows = badRows;
        this.numbers = numbers;
        this.where = where;
    }

    private CsvReader with(CsvOptions changed) {
        return new CsvReader(session, path, changed, badRows, numbers, where);
    }

    /** What stands between fields; of comma, semicolon, tab and {@code |} that which fits each file's first rows, unless said. */
    public CsvReader separator(char separator) {
        return with(options.withSeparator(separator));
    }

    /** What stands around fields, doubled inside; a double quote unless said. */
    public CsvReader quote(char quote) {
        return with(options.withQuote(quote));
    }

    /** Quotes are characters like any other. */
    public CsvReader withoutQuotes() {
        return with(options.withoutQuotes());
    }

    /**
     * What stands before a quote that is part of a field, such as a backslash, and in files without quotes before separators and
     * line ends. A quote says that only doubled quotes are part of fields.
     */
    public CsvReader escape(char escape) {
        return with(options.withEscape(escape));
    }

    /**
     * Skips every line that starts with this character, such as {@code '#'}, above the header and between rows. The character has
     * no special meaning later in a line, nor at the start of a line inside a quoted field.
     */
    public CsvReader comment(char comment) {
        return with(options.withComment(comment));
    }

    /** How many lines stand above the names of the columns, or above the first row. */
    public CsvReader skipLines(int lines) {
        return with(options.withLinesAbove(lines));
    }

    /** How many lines stand below the last row, such as a total. */
    public CsvReader skipLastLines(int lines) {
        return with(options.withLinesBelow(lines));
    }

    /**
     * What stands before the decimals of numbers, {@code '.'} or {@code ','}; by default it is detected for each column.
     * The other one may group digits.
     */
    public CsvReader decimalMark(char mark) {
        return with(options.withDecimalMark(mark));
    }

    /** Whether the day stands before the month in dates such as 1/2/2026; by default it is detected for each column. */
    public CsvReader dayFirst(boolean dayFirst) {
        return with(options.withDayFirst(dayFirst));
    }

    /** Sets the pattern that dates are read in, as {@link java.time.format.DateTimeFormatter} defines it: {@code dd.MM.yyyy}. */
    public CsvReader dateFormat(String pattern) {
        return with(options.withTimes(options.times().withDates(pattern)));
    }

    /** Sets the pattern that timestamps are read in: {@code dd.MM.yyyy HH:mm}. Without an offset they are in the time zone, or UTC. */
    public CsvReader timestampFormat(String pattern) {
        return with(options.withTimes(options.times().withTimestamps(pattern)));
    }

    /** Reads numbers as timestamps that count {@code SECONDS}, {@code MILLIS}, {@code MICROS} or {@code NANOS} since 1970. */
    public CsvReader epochUnit(ChronoUnit unit) {
        return with(options.withTimes(options.times().withEpochUnit(unit)));
    }

    /** Sets the time zone of timestamps without an offset; the default is {@code evenkeel.session.timeZone}. */
    public CsvReader timeZone(ZoneId zone) {
        return with(options.withTimes(options.times().withZone(zone)));
    }

    /** Refuses files whose columns are not those of the first one; else a row has null where its file has no such column. */
    public CsvReader sameColumns() {
        return with(options.withSameColumns(true));
    }

    /**
     * Rows may have fewer fields than there are columns, as spreadsheets leave out empty cells at the end of a row: the last ones
     * are null then. Else such rows are bad ones.
     */
    public CsvReader fillShortRows() {
        return with(options.withShortRows(true));
    }

    /**
     * Gives the numbers of these columns in {@link #rows} and {@link #maps} as Java and JSON write them, {@code 1234.5} for
     * {@code 1.234,5}; a text that is no number stays as it is.
     */
    public CsvReader plainNumbers(String... columns) {
        return new CsvReader(session, path, options, badRows, Set.copyOf(List.of(columns)), where);
    }

    /** The files don't begin with the names of their columns, which are then {@code column1}, {@code column2} and so on. */
    public CsvReader withoutHeader() {
        return with(options.withHeader(false));
    }

    /** Adds a word for null, such as {@code NA}. In quotes it is null only for components that it is no value of. */
    public CsvReader nullWord(String word) {
        return with(options.withNullWord(word));
    }

    /**
     * Sets the compression of the files.
     *
     * @deprecated use {@link #compression(Packing)}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public CsvReader packing(Packing packing) {
        return compression(packing);
    }

    /** Sets the compression of the files. By default it is detected from their first bytes. */
    public CsvReader compression(Packing packing) {
        return with(options.withText(options.text().withPacking(packing)));
    }

    /** What a file's byte order mark or zero bytes tell, else UTF-8, unless said. */
    public CsvReader charset(Charset charset) {
        return with(options.withText(options.text().withCharset(charset)));
    }

    /** What happens to bytes that are no text; as {@code evenkeel.text.malformed} says unless said. */
    public CsvReader malformed(Malformed malformed) {
        return with(options.withText(options.text().withMalformed(malformed)));
    }

    /** How many partitions are wanted at least; small inputs and packed files give fewer. */
    public CsvReader minPartitions(int partitions) {
        return with(options.withText(options.text().withMinPartitions(partitions)));
    }

    /**
     * Leaves rows out that can't be read: with too few or too many fields, with a wrong quote, with a value that is not of
     * the wanted type. They are counted among the malformed inputs of the job. Unless said, such a row fails the job.
     */
    public CsvReader skipBadRows() {
        return new CsvReader(session, path, options, counted(new BadRows.Skip()), numbers, where);
    }

    /** The same, and puts them into a list, with file, line, column, value and reason. */
    public CsvReader collectBadRows(CollectionAccumulator<BadRow> rows) {
        return new CsvReader(session, path, options, counted(new BadRows.Collect(rows)), numbers, where);
    }

    private BadRows counted(BadRows leftOut) {
        return new BadRows.Counted(leftOut, session.longAccumulator(LeftOutRows.NAME));
    }

    /**
     * Gives only the rows for which a condition holds; called again, those for which all of them do. Its columns stand in the files
     * or in their paths: files whose paths say that they have no such rows are not read. A text that is compared with a number or a
     * date, and is none, makes a bad row.
     */
    public CsvReader where(Condition condition) {
        return new CsvReader(
                session,
                path,
                options,
                badRows,
                numbers,
                Optional.of(where.map(before -> before.and(condition)).orElse(condition)));
    }

    /**
     * The names of the columns of all files, those of the first one first. Reads the beginning of each file.
     *
     * @throws io.evenkeel.error.EngineException if there is nothing to read, or it can't be read
     */
    public List<String> columns() {
        return CsvInput.of(path, options).columns();
    }

    /**
     * The rows as instances of a record, a JavaBean or another row class: each property from the column of its name, or without
     * a header from the column in its place. Properties are single values or optionals. An empty field is null, and a bad row
     * for a primitive property. A row that the constructor or a setter rejects is a bad row.
     *
     * @throws io.evenkeel.error.EngineException if there is nothing to read, it can't be read, or a file lacks a column
     */
    public <R> Dataset<R> records(Class<R> type) {
        CallSite site = CallSites.of("records");
        RecordMaker<R> maker = new RecordMaker<>(type, options.hasHeader());
        Optional<Condition> typed = where.map(maker::typed);
        return rows(maker, CsvInput.of(path, options, typed), typed, site);
    }

    /**
     * The rows as lists of texts, null where there is nothing.
     *
     * @param columns which, in the wanted order; all that the files have, if none are named
     */
    public Dataset<List<String>> rows(String... columns) {
        CallSite site = CallSites.of("rows");
        CsvInput input = input(columns);
        return rows(
                new ListMaker(columns.length == 0 ? input.columns() : List.of(columns), numbers), input, where, site);
    }

    /** The rows as maps from column to text, null where there is nothing; with a say in which columns. */
    public Dataset<Map<String, String>> maps(String... columns) {
        CallSite site = CallSites.of("maps");
        CsvInput input = input(columns);
        return rows(
                new MapMaker(columns.length == 0 ? input.columns() : List.of(columns), numbers), input, where, site);
    }

    /** Where no columns are named, the rows have those of all files. */
    private CsvInput input(String... columns) {
        CsvInput input = CsvInput.of(path, options, where);
        return columns.length == 0 ? input.withAllColumns() : input;
    }

    private <R> Dataset<R> rows(RowMaker<R> maker, CsvInput input, Optional<Condition> selection, CallSite site) {
        RowMaker<R> wanted = selection
                .<RowMaker<R>>map(condition -> new FilteredMaker<>(maker, condition))
                .orElse(maker);
        return session.source(CsvFileSource.of(input, wanted, badRows), site);
    }
}
