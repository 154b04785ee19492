package io.evenkeel.dataset;

import io.evenkeel.file.BadRow;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.config.SparkResultSettings;
import io.evenkeel.internal.config.SparkResultSettings.Use;
import io.evenkeel.internal.event.LeftOutRows;
import io.evenkeel.internal.file.BadRows;
import io.evenkeel.internal.json.JsonFileSource;
import io.evenkeel.internal.text.TextOptions;
import io.evenkeel.internal.text.TextSettings;
import io.evenkeel.internal.text.TimeFormats;
import io.evenkeel.packing.Packing;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.text.Malformed;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/**
 * Says how JSON lines are read, an object on each line; ends with {@link #records} or {@link #maps}. Immutable: each call
 * gives a new one.
 */
public final class JsonReader {

    private final EngineSession session;
    private final String path;
    private final TimeFormats times;
    private final TextOptions options;
    private final BadRows badRows;
    private final Optional<Condition> where;

    JsonReader(EngineSession session, String path) {
        this(
                session,
                path,
                TimeFormats.from(session.configuration()),
                TextOptions.ofFields(TextSettings.from(session.configuration()), session.defaultPartitions()),
                new BadRows.Refuse(),
                Optional.empty());
    }

    private JsonReader(
            EngineSession session,
            String path,
            TimeFormats times,
            TextOptions options,
            BadRows badRows,
            Optional<Condition> where) {
        this.session = session;
        this.path = path;
        this.times = times;
        this.options = options;
        this.badRows = badRows;
        this.where = where;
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
        return new JsonReader(session, path, times, options.withPacking(packing), badRows, where);
    }

    /** What a file's byte order mark or zero bytes tell, else UTF-8, unless said. */
    public JsonReader charset(Charset charset) {
        return new JsonReader(session, path, times, options.withCharset(charset), badRows, where);
    }

    /** What happens to bytes that are no text; as {@code evenkeel.text.malformed} says unless said. */
    public JsonReader malformed(Malformed malformed) {
        return new JsonReader(session, path, times, options.withMalformed(malformed), badRows, where);
    }

    /** Sets the pattern that dates are read in, as {@link java.time.format.DateTimeFormatter} defines it: {@code dd.MM.yyyy}. */
    public JsonReader dateFormat(String pattern) {
        return withTimes(times.withDates(pattern));
    }

    /** Sets the pattern that timestamps are read in: {@code dd.MM.yyyy HH:mm}. Without an offset they are in the time zone, or UTC. */
    public JsonReader timestampFormat(String pattern) {
        return withTimes(times.withTimestamps(pattern));
    }

    /** Reads numbers as timestamps that count {@code SECONDS}, {@code MILLIS}, {@code MICROS} or {@code NANOS} since 1970. */
    public JsonReader epochUnit(ChronoUnit unit) {
        return withTimes(times.withEpochUnit(unit));
    }

    /** Sets the time zone of timestamps without an offset; the default is {@code evenkeel.session.timeZone}. */
    public JsonReader timeZone(ZoneId zone) {
        return withTimes(times.withZone(zone));
    }

    private JsonReader withTimes(TimeFormats changed) {
        return new JsonReader(session, path, changed.requireReadable(), options, badRows, where);
    }

    /** How many partitions are wanted at least; small inputs and packed files give fewer. */
    public JsonReader minPartitions(int partitions) {
        return new JsonReader(session, path, times, options.withMinPartitions(partitions), badRows, where);
    }

    /**
     * Leaves lines out that are no JSON, no object, or hold a value that is not of the wanted type. They are counted among
     * the malformed inputs of the job. Unless said, such a line fails the job.
     */
    public JsonReader skipBadRows() {
        return new JsonReader(session, path, times, options, counted(new BadRows.Skip()), where);
    }

    /** The same, and puts them into a list, with file, place, field, value and reason. */
    public JsonReader collectBadRows(CollectionAccumulator<BadRow> rows) {
        return new JsonReader(session, path, times, options, counted(new BadRows.Collect(rows)), where);
    }

    private BadRows counted(BadRows leftOut) {
        return new BadRows.Counted(leftOut, session.longAccumulator(LeftOutRows.NAME));
    }

    /**
     * Gives only the rows for which a condition holds; called again, those for which all of them do. Its columns are fields of the
     * objects, or stand in the paths of the files: those whose paths say that they have no such rows are not read.
     */
    public JsonReader where(Condition condition) {
        return new JsonReader(
                session,
                path,
                times,
                options,
                badRows,
                Optional.of(where.map(before -> before.and(condition)).orElse(condition)));
    }

    /**
     * The objects as instances of a record, a JavaBean or another row class: each property from the field of its name. Other
     * fields are ignored, and a missing one is null, or a bad row for a primitive property. Properties may be single values,
     * optionals, collections, maps, row classes, and {@code Object} for any value. Any single value may be a JSON string.
     *
     * @throws io.evenkeel.error.EngineException if there is nothing to read, it can't be read, or the class has other
     *     components
     */
    public <R> Dataset<R> records(Class<R> type) {
        SparkResultSettings.check(session.configuration(), Use.READ_RECORDS);
        return session.source(
                JsonFileSource.ofRecords(path, options, times, type, where, badRows), CallSites.of("records"));
    }

    /**
     * The objects as maps, in their order: texts, booleans, whole numbers as {@code Long} or where they are too large {@code
     * BigInteger}, other numbers as {@code Double}, lists, maps and null.
     */
    public Dataset<Map<String, Object>> maps() {
        return session.source(JsonFileSource.ofMaps(path, options, where, badRows), CallSites.of("maps"));
    }
}
