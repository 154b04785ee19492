package io.evenkeel.dataset;

import io.evenkeel.file.BadRow;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.event.LeftOutRows;
import io.evenkeel.internal.file.BadRows;
import io.evenkeel.internal.json.JsonFileSource;
import io.evenkeel.internal.text.TextOptions;
import io.evenkeel.internal.text.TextSettings;
import io.evenkeel.packing.Packing;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.text.Malformed;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Optional;

/**
 * Says how JSON lines are read, an object on each line; ends with {@link #records} or {@link #maps}. Immutable: each call
 * gives a new one.
 */
public final class JsonReader {

    private final EngineSession session;
    private final String path;
    private final TextOptions options;
    private final BadRows badRows;
    private final Optional<Condition> where;

    JsonReader(EngineSession session, String path) {
        this(
                session,
                path,
                TextOptions.ofFields(TextSettings.from(session.configuration()), session.defaultPartitions()),
                new BadRows.Refuse(),
                Optional.empty());
    }

    private JsonReader(
            EngineSession session, String path, TextOptions options, BadRows badRows, Optional<Condition> where) {
        this.session = session;
        this.path = path;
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
        return new JsonReader(session, path, options.withPacking(packing), badRows, where);
    }

    /** What a file's byte order mark or zero bytes tell, else UTF-8, unless said. */
    public JsonReader charset(Charset charset) {
        return new JsonReader(session, path, options.withCharset(charset), badRows, where);
    }

    /** What happens to bytes that are no text; as {@code evenkeel.text.malformed} says unless said. */
    public JsonReader malformed(Malformed malformed) {
        return new JsonReader(session, path, options.withMalformed(malformed), badRows, where);
    }

    /** How many partitions are wanted at least; small inputs and packed files give fewer. */
    public JsonReader minPartitions(int partitions) {
        return new JsonReader(session, path, options.withMinPartitions(partitions), badRows, where);
    }

    /**
     * Leaves lines out that are no JSON, no object, or hold a value that is not of the wanted type. They are counted among
     * the malformed inputs of the job. Unless said, such a line fails the job.
     */
    public JsonReader skipBadRows() {
        return new JsonReader(session, path, options, counted(new BadRows.Skip()), where);
    }

    /** The same, and puts them into a list, with file, place, field, value and reason. */
    public JsonReader collectBadRows(CollectionAccumulator<BadRow> rows) {
        return new JsonReader(session, path, options, counted(new BadRows.Collect(rows)), where);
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
                options,
                badRows,
                Optional.of(where.map(before -> before.and(condition)).orElse(condition)));
    }

    /**
     * The objects as records of a class: each component from the field of its name; other fields are left alone, and a field
     * that is not there is null, or for a primitive component a bad row. Components may be what CSV knows, records, lists,
     * maps with texts as keys, and {@code Object} for any value. Texts must be strings; other values may be strings, too.
     *
     * @throws io.evenkeel.error.EngineException if there is nothing to read, it can't be read, or the class has other
     *     components
     */
    public <R> Dataset<R> records(Class<R> type) {
        return session.source(JsonFileSource.ofRecords(path, options, type, where, badRows), CallSites.of("records"));
    }

    /**
     * The objects as maps, in their order: texts, booleans, whole numbers as {@code Long} or where they are too large {@code
     * BigInteger}, other numbers as {@code Double}, lists, maps and null.
     */
    public Dataset<Map<String, Object>> maps() {
        return session.source(JsonFileSource.ofMaps(path, options, where, badRows), CallSites.of("maps"));
    }
}
