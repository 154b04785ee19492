package io.evenkeel.dataset;

import io.evenkeel.file.BadRow;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.event.SkippedRowCounters;
import io.evenkeel.internal.format.csv.CsvFileSource;
import io.evenkeel.internal.format.csv.CsvInput;
import io.evenkeel.internal.format.csv.CsvListMapper;
import io.evenkeel.internal.format.csv.CsvMapMapper;
import io.evenkeel.internal.format.csv.CsvOptions;
import io.evenkeel.internal.format.csv.CsvRecordMapper;
import io.evenkeel.internal.format.csv.CsvRowMapper;
import io.evenkeel.internal.format.csv.CsvSchema;
import io.evenkeel.internal.format.csv.CsvSettings;
import io.evenkeel.internal.format.csv.FilteredRowMapper;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.TextOptions;
import io.evenkeel.internal.format.text.TextSettings;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.format.text.TypeInference;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.packing.Packing;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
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
 * Reads CSV files. Set options, then call {@link #records}, {@link #rows} or {@link #maps}. Immutable: each option
 * returns a new reader.
 *
 * <p>An unquoted empty field is null, and a quoted one is the empty string. Empty lines are skipped, except in
 * single-column files, where they are rows. Files are split like text files, even if quoted fields contain line breaks.
 * To find the row boundaries, the engine reads a file twice if it is larger than one split.
 */
public final class CsvReader {

    private final EngineSession session;
    private final String path;
    private final CsvOptions options;
    private final BadRows badRows;
    private final Set<String> numbers;
    private final Optional<ConditionNode> where;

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
            Optional<ConditionNode> where) {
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

    /**
     * Sets the field delimiter. By default it is detected from the first rows of each file, among comma, semicolon,
     * tab, {@code |} and Hive's character 1.
     */
    public CsvReader separator(char separator) {
        return with(options.withSeparator(separator));
    }

    /** Sets the quote character, which is doubled inside a quoted field. The default is the double quote. */
    public CsvReader quote(char quote) {
        return with(options.withQuote(quote));
    }

    /** Disables quoting, so that quotes are ordinary characters. */
    public CsvReader withoutQuotes() {
        return with(options.withoutQuotes());
    }

    /**
     * Sets the character, such as a backslash, that escapes a quote inside a field. In files without quoting it escapes
     * delimiters and line breaks. Pass the quote character to accept only doubled quotes.
     */
    public CsvReader escape(char escape) {
        return with(options.withEscape(escape));
    }

    /**
     * Skips every line that starts with this character, such as {@code '#'}, above the header and between rows. The
     * character has no special meaning later in a line, nor at the start of a line inside a quoted field.
     */
    public CsvReader comment(char comment) {
        return with(options.withComment(comment));
    }

    /** Sets the number of lines to skip before the header, or before the first row if there is no header. */
    public CsvReader skipLines(int lines) {
        return with(options.withLinesAbove(lines));
    }

    /** Sets the number of lines to skip after the last row, such as a line of totals. */
    public CsvReader skipLastLines(int lines) {
        return with(options.withLinesBelow(lines));
    }

    /**
     * Sets the decimal separator, {@code '.'} or {@code ','}; the other character may group digits. By default it is
     * detected for each column.
     */
    public CsvReader decimalMark(char mark) {
        return with(options.withDecimalMark(mark));
    }

    /**
     * Sets whether the day precedes the month in dates such as 1/2/2026. By default this is detected for each column.
     * With {@code false}, dates with dots have the month first too, unless values such as 25.12.2026 show otherwise.
     */
    public CsvReader dayFirst(boolean dayFirst) {
        return with(options.withDayFirst(dayFirst));
    }

    /**
     * Sets the pattern that dates are read in, as {@link java.time.format.DateTimeFormatter} defines it:
     * {@code dd.MM.yyyy}.
     */
    public CsvReader dateFormat(String pattern) {
        return with(options.withTimes(options.times().withDates(pattern)));
    }

    /**
     * Sets the pattern for parsing timestamps, such as {@code dd.MM.yyyy HH:mm}. A timestamp without an offset is in
     * the configured {@link #timeZone}, or else in UTC.
     */
    public CsvReader timestampFormat(String pattern) {
        return with(options.withTimes(options.times().withTimestamps(pattern)));
    }

    /**
     * Reads numbers as timestamps that count {@code SECONDS}, {@code MILLIS}, {@code MICROS} or {@code NANOS} since
     * 1970.
     */
    public CsvReader epochUnit(ChronoUnit unit) {
        return with(options.withTimes(options.times().withEpochUnit(unit)));
    }

    /** Sets the time zone of timestamps without an offset; the default is {@code evenkeel.session.timeZone}. */
    public CsvReader timeZone(ZoneId zone) {
        return with(options.withTimes(options.times().withZone(zone)));
    }

    /**
     * Rejects files whose columns differ from those of the first file. By default a column that a file lacks is null in
     * its rows.
     */
    public CsvReader sameColumns() {
        return with(options.withSameColumns(true));
    }

    /**
     * Pads rows that have too few fields with nulls, because spreadsheets omit empty cells at the end of a row. By
     * default such rows are bad rows.
     */
    public CsvReader fillShortRows() {
        return with(options.withShortRows(true));
    }

    /**
     * Normalizes the numbers in these columns to Java and JSON notation in {@link #rows} and {@link #maps}, so that
     * {@code 1.234,5} becomes {@code 1234.5}. A string that is not a number is unchanged.
     */
    public CsvReader plainNumbers(String... columns) {
        return new CsvReader(session, path, options, badRows, Set.copyOf(List.of(columns)), where);
    }

    /** Reads files that have no header. The columns are named {@code column1}, {@code column2} and so on. */
    public CsvReader withoutHeader() {
        return with(options.withHeader(false));
    }

    /**
     * Adds a string that represents null, such as {@code NA}. When quoted, it is null only for properties whose type
     * cannot parse it as a value.
     */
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

    /**
     * Sets the charset. By default it is detected from a file's byte order mark or zero bytes, and is otherwise UTF-8.
     */
    public CsvReader charset(Charset charset) {
        return with(options.withText(options.text().withCharset(charset)));
    }

    /** Sets how bytes that are invalid in the charset are handled. The default is {@code evenkeel.text.malformed}. */
    public CsvReader malformed(Malformed malformed) {
        return with(options.withText(options.text().withMalformed(malformed)));
    }

    /** Sets the minimum number of partitions. Small inputs and compressed files can yield fewer. */
    public CsvReader minPartitions(int partitions) {
        return with(options.withText(options.text().withMinPartitions(partitions)));
    }

    /**
     * Skips bad rows: those with too few or too many fields, a misplaced quote, or a value of the wrong type. Skipped
     * rows count as malformed inputs of the job. By default a bad row fails the job.
     */
    public CsvReader skipBadRows() {
        return new CsvReader(session, path, options, counted(new BadRows.Skip()), numbers, where);
    }

    /**
     * Skips bad rows like {@link #skipBadRows}, and adds each to an accumulator with its file, line, column, value and
     * reason.
     */
    public CsvReader collectBadRows(CollectionAccumulator<BadRow> rows) {
        return new CsvReader(session, path, options, counted(new BadRows.Collect(rows)), numbers, where);
    }

    private BadRows counted(BadRows leftOut) {
        return new BadRows.Counted(leftOut, session.longAccumulator(SkippedRowCounters.NAME));
    }

    /**
     * Filters rows by a predicate on data columns or partition columns. Repeated calls are combined with AND. Files
     * whose paths rule out a match are not read (partition pruning). A row is a bad row if a field is compared with a
     * number or date and cannot be parsed as one.
     */
    public CsvReader where(Condition condition) {
        return new CsvReader(
                session,
                path,
                options,
                badRows,
                numbers,
                Optional.of(ConditionNode.narrow(where, ConditionNode.of(condition))));
    }

    /**
     * Returns the column names of all files, starting with those of the first file. Reads the beginning of each file.
     *
     * @throws io.evenkeel.error.EngineException if the input is missing or unreadable
     */
    public List<String> columns() {
        return CsvInput.of(path, options).columns();
    }

    /**
     * Returns the rows as instances of a record, a JavaBean or another row class. Properties are matched to columns by
     * name, or by position if there is no header, and must be scalars or optionals. An empty field is null, which makes
     * a bad row for a primitive property. A row that the constructor or a setter rejects is also a bad row.
     *
     * @throws io.evenkeel.error.EngineException if the input is missing or unreadable, or a file lacks a column
     */
    public <R> Dataset<R> records(Class<R> type) {
        return read(RowClass.of(type), CallSites.of("records"));
    }

    /**
     * Returns the rows with the {@linkplain #schema() inferred schema}. A value that contradicts it fails the job, even
     * with {@link #skipBadRows}.
     */
    public Dataset<Row> records() {
        return new CsvReader(session, path, options, new BadRows.OfInferredSchema(badRows), numbers, where)
                .read(RowClass.of(schema(), true), CallSites.of("records"));
    }

    /** Returns the rows with a given schema, whose columns are read like the properties of a row class. */
    public Dataset<Row> records(Schema schema) {
        return read(RowClass.of(schema), CallSites.of("records"));
    }

    /** Returns the columns of all files, with types that are inferred from 20,000 rows at the beginning of the files. */
    public Schema schema() {
        return schema(TypeInference.SAMPLED_ROWS);
    }

    /** Works like {@link #schema()} with another sample size. The driver reads the sample. */
    public Schema schema(long sampledRows) {
        return CsvSchema.infer(CsvInput.of(path, options), sampledRows);
    }

    private <R> Dataset<R> read(RowClass type, CallSite site) {
        CsvRecordMapper<R> mapper = new CsvRecordMapper<>(type, options.hasHeader());
        Optional<ConditionNode> typed = where.map(condition -> mapper.typed(condition, options.times()));
        CsvOptions named = options.withWantedColumns(RecordColumns.of(type).names());
        return rows(mapper, CsvInput.of(path, named, typed), typed, site);
    }

    /**
     * Returns the rows as lists of strings, with null for missing values.
     *
     * @param columns the columns to read, in order; if empty, all columns of all files
     */
    public Dataset<List<String>> rows(String... columns) {
        CallSite site = CallSites.of("rows");
        CsvInput input = input(columns);
        return rows(
                new CsvListMapper(columns.length == 0 ? input.columns() : List.of(columns), numbers),
                input,
                where,
                site);
    }

    /**
     * Returns the rows as maps from column name to string, with null for missing values. Selects columns like
     * {@link #rows}.
     */
    public Dataset<Map<String, String>> maps(String... columns) {
        CallSite site = CallSites.of("maps");
        CsvInput input = input(columns);
        return rows(
                new CsvMapMapper(columns.length == 0 ? input.columns() : List.of(columns), numbers),
                input,
                where,
                site);
    }

    /** Returns the input, with the columns of all files if none are named. */
    private CsvInput input(String... columns) {
        CsvInput input = CsvInput.of(path, options.withWantedColumns(List.of(columns)), where);
        return columns.length == 0 ? input.withAllColumns() : input;
    }

    private <R> Dataset<R> rows(
            CsvRowMapper<R> mapper, CsvInput input, Optional<ConditionNode> selection, CallSite site) {
        CsvRowMapper<R> wanted = selection
                .<CsvRowMapper<R>>map(condition -> new FilteredRowMapper<>(mapper, condition))
                .orElse(mapper);
        return session.source(CsvFileSource.of(input, wanted, badRows), site);
    }
}
