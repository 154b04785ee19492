package io.evenkeel.dataset;

import io.evenkeel.file.BadRow;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.config.SparkResultSettings;
import io.evenkeel.internal.config.SparkResultSettings.Use;
import io.evenkeel.internal.event.SkippedRowCounters;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.json.FieldCase;
import io.evenkeel.internal.format.json.JsonFileSource;
import io.evenkeel.internal.format.json.JsonSchema;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.TextOptions;
import io.evenkeel.internal.format.text.TextSettings;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.format.text.TypeInference;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.packing.Packing;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.text.Malformed;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/**
 * Reads JSON files, in which each top-level object is a row. Objects may be one per line (JSON Lines), concatenated,
 * pretty-printed or in an array. Set options, then call {@link #records} or {@link #maps}. Immutable: each option
 * returns a new reader.
 */
public final class JsonReader {

    private final EngineSession session;
    private final String path;
    private final TimeFormats times;
    private final TextOptions options;
    private final BadRows badRows;
    private final Optional<ConditionNode> where;
    private final boolean checksNesting;

    JsonReader(EngineSession session, String path) {
        this(
                session,
                path,
                TimeFormats.from(session.configuration()),
                TextOptions.ofFields(TextSettings.from(session.configuration()), session.defaultPartitions()),
                new BadRows.Refuse(),
                Optional.empty(),
                true);
    }

    private JsonReader(
            EngineSession session,
            String path,
            TimeFormats times,
            TextOptions options,
            BadRows badRows,
            Optional<ConditionNode> where,
            boolean checksNesting) {
        this.session = session;
        this.path = path;
        this.times = times;
        this.options = options;
        this.badRows = badRows;
        this.where = where;
        this.checksNesting = checksNesting;
    }

    /**
     * Sets the compression of the files.
     *
     * @deprecated use {@link #compression(Packing)}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public JsonReader packing(Packing packing) {
        return compression(packing);
    }

    /** Sets the compression of the files. By default it is detected from their first bytes. */
    public JsonReader compression(Packing packing) {
        return new JsonReader(session, path, times, options.withPacking(packing), badRows, where, checksNesting);
    }

    /**
     * Sets the charset. By default it is detected from a file's byte order mark or zero bytes, and is otherwise UTF-8.
     */
    public JsonReader charset(Charset charset) {
        return new JsonReader(session, path, times, options.withCharset(charset), badRows, where, checksNesting);
    }

    /** Sets how bytes that are invalid in the charset are handled. The default is {@code evenkeel.text.malformed}. */
    public JsonReader malformed(Malformed malformed) {
        return new JsonReader(session, path, times, options.withMalformed(malformed), badRows, where, checksNesting);
    }

    /**
     * Sets the pattern that dates are read in, as {@link java.time.format.DateTimeFormatter} defines it:
     * {@code dd.MM.yyyy}.
     */
    public JsonReader dateFormat(String pattern) {
        return withTimes(times.withDates(pattern));
    }

    /**
     * Sets the pattern for parsing timestamps, such as {@code dd.MM.yyyy HH:mm}. A timestamp without an offset is in
     * the configured {@link #timeZone}, or else in UTC.
     */
    public JsonReader timestampFormat(String pattern) {
        return withTimes(times.withTimestamps(pattern));
    }

    /**
     * Reads numbers as timestamps that count {@code SECONDS}, {@code MILLIS}, {@code MICROS} or {@code NANOS} since
     * 1970.
     */
    public JsonReader epochUnit(ChronoUnit unit) {
        return withTimes(times.withEpochUnit(unit));
    }

    /** Sets the time zone of timestamps without an offset; the default is {@code evenkeel.session.timeZone}. */
    public JsonReader timeZone(ZoneId zone) {
        return withTimes(times.withZone(zone));
    }

    private JsonReader withTimes(TimeFormats changed) {
        return new JsonReader(session, path, changed.requireReadable(), options, badRows, where, checksNesting);
    }

    /** Sets the minimum number of partitions. Small inputs and compressed files can yield fewer. */
    public JsonReader minPartitions(int partitions) {
        return new JsonReader(
                session, path, times, options.withMinPartitions(partitions), badRows, where, checksNesting);
    }

    /**
     * Skips bad rows: those that are not valid JSON, are not an object, or contain a value of the wrong type. Skipped
     * rows count as malformed inputs of the job. By default a bad row fails the job.
     */
    public JsonReader skipBadRows() {
        return new JsonReader(session, path, times, options, counted(new BadRows.Skip()), where, checksNesting);
    }

    /**
     * Skips bad rows like {@link #skipBadRows}, and adds each to an accumulator with its file, position, field, value
     * and reason.
     */
    public JsonReader collectBadRows(CollectionAccumulator<BadRow> rows) {
        return new JsonReader(session, path, times, options, counted(new BadRows.Collect(rows)), where, checksNesting);
    }

    private BadRows counted(BadRows leftOut) {
        return new BadRows.Counted(leftOut, session.longAccumulator(SkippedRowCounters.NAME));
    }

    /**
     * Filters rows by a predicate on fields of the objects or on partition columns. Repeated calls are combined with
     * AND. Files whose paths rule out a match are not read (partition pruning).
     */
    public JsonReader where(Condition condition) {
        return new JsonReader(
                session,
                path,
                times,
                options,
                badRows,
                Optional.of(ConditionNode.narrow(where, ConditionNode.of(condition))),
                checksNesting);
    }

    /**
     * Reads each top-level object as a row, even if the objects nested in it match the row class better. By default
     * {@link #records} rejects such an input, because {@code {"results": [...]}} would become one row of nulls.
     */
    public JsonReader topLevelRows() {
        return new JsonReader(session, path, times, options, badRows, where, false);
    }

    /**
     * Returns the objects as instances of a record, a JavaBean or another row class. Properties are matched to fields
     * by name, and other fields are ignored. A missing field is null, which makes a bad row for a primitive property.
     * Properties may be scalars, optionals, collections, maps, row classes, or {@code Object} for any value. Any scalar
     * may be given as a JSON string.
     *
     * @throws io.evenkeel.error.EngineException if the input is missing or unreadable, or a property has an unsupported
     *     type
     */
    public <R> Dataset<R> records(Class<R> type) {
        JsonFileSource<R> source =
                JsonFileSource.ofRecords(path, options, times, RowClass.of(type), where, badRows, checksNesting);
        SparkResultSettings.check(
                session.configuration(), Use.READ_OTHER_CASE, () -> FieldCase.differs(path, options, type));
        return session.source(source, CallSites.of("records"));
    }

    /**
     * Returns the objects as rows with the {@linkplain #schema() inferred schema}. A value or a field that contradicts it
     * fails the job, even with {@link #skipBadRows}.
     */
    public Dataset<Row> records() {
        return read(RowClass.of(schema(), true), new BadRows.OfInferredSchema(badRows));
    }

    /** Returns the objects as rows with a given schema, whose columns are read like the properties of a row class. */
    public Dataset<Row> records(Schema schema) {
        return read(RowClass.of(schema), badRows);
    }

    private Dataset<Row> read(RowClass rows, BadRows handler) {
        return session.source(
                JsonFileSource.ofRecords(path, options, times, rows, where, handler, false), CallSites.of("records"));
    }

    /** Returns the fields and their types, inferred from 20,000 objects at the beginning of the files. */
    public Schema schema() {
        return schema(TypeInference.SAMPLED_ROWS);
    }

    /** Works like {@link #schema()} with another sample size. The driver reads the sample. */
    public Schema schema(long sampledRows) {
        return JsonSchema.infer(path, options, times, sampledRows);
    }

    /**
     * Returns the objects as maps that preserve the order of fields. Values are strings, booleans, lists, maps, null,
     * {@code Long} for integers ({@code BigInteger} if they are too large) and {@code Double} for other numbers.
     */
    public Dataset<Map<String, Object>> maps() {
        return session.source(JsonFileSource.ofMaps(path, options, where, badRows), CallSites.of("maps"));
    }
}
