package io.evenkeel.dataset;

import io.evenkeel.file.Compression;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.json.JsonFormat;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.text.TextSettings;
import io.evenkeel.internal.text.TimeFormats;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Says how rows are written as JSON lines, in UTF-8; ends with {@link #save}. Immutable: each call gives a new one.
 *
 * <p>Rows may be row classes, maps, lists, arrays, and in them texts, numbers, booleans, enums (by name), dates, times, UUIDs and
 * null.
 */
public final class JsonWriter<T> {

    private final FileSave<T> save;
    private final TimeFormats times;

    JsonWriter(FileSave<T> save) {
        this(save, TimeFormats.from(save.rows().session.configuration()));
    }

    private JsonWriter(FileSave<T> save, TimeFormats times) {
        this.save = save;
        this.times = times;
    }

    /** What happens to a directory that exists; by default it is an error. */
    public JsonWriter<T> mode(SaveMode mode) {
        return new JsonWriter<>(save.withMode(mode), times);
    }

    /** Short for {@link #mode} with {@link SaveMode#OVERWRITE}, or with {@link SaveMode#ERROR_IF_EXISTS} if false. */
    public JsonWriter<T> overwrite(boolean replace) {
        return new JsonWriter<>(save.withOverwrite(replace), times);
    }

    /**
     * Writes the values of these columns into the paths of the files and not into these, as Spark and Hive do: {@code
     * dt=2026-12-01/country=DE/part-00000}. Rows are sorted by them, so that there are few files, and one at a time is open in a
     * task. {@link EngineSession} reads the columns again from the directory.
     */
    public JsonWriter<T> partitionBy(String... columns) {
        return new JsonWriter<>(save.withPartitionColumns(List.of(columns)), times);
    }

    /** Returns the plan that saving runs, with all its shuffles; see {@link Dataset#explain}. */
    public String explain() {
        return save.explain();
    }

    /** How the files are packed; not at all unless said. */
    public JsonWriter<T> compression(Compression compression) {
        return new JsonWriter<>(save.withCompression(compression), times);
    }

    /** Sets the pattern that dates are written in, as {@link java.time.format.DateTimeFormatter} defines it: {@code dd.MM.yyyy}. */
    public JsonWriter<T> dateFormat(String pattern) {
        return new JsonWriter<>(save, times.withDates(pattern));
    }

    /** Sets the pattern that timestamps are written in: {@code dd.MM.yyyy HH:mm}. Without an offset they are in the time zone, or UTC. */
    public JsonWriter<T> timestampFormat(String pattern) {
        return new JsonWriter<>(save, times.withTimestamps(pattern));
    }

    /** Writes timestamps as numbers that count {@code SECONDS}, {@code MILLIS}, {@code MICROS} or {@code NANOS} since 1970. */
    public JsonWriter<T> epochUnit(ChronoUnit unit) {
        return new JsonWriter<>(save, times.withEpochUnit(unit));
    }

    /** Sets the time zone that instants are written in; the default is {@code evenkeel.session.timeZone}. */
    public JsonWriter<T> timeZone(ZoneId zone) {
        return new JsonWriter<>(save, times.withZone(zone));
    }

    /**
     * Runs the job. The directory is complete when it holds {@code _SUCCESS}; a job that fails leaves nothing, and what
     * it would have replaced stays as it was.
     */
    public void save() {
        run(null, CallSites.of("save"));
    }

    /** Like {@link #save}, for instances of a row class. Rejects properties that JSON cannot hold before the job starts. */
    public void saveRecords(Class<T> type) {
        DataFormat.JSON.requireWritable(type, save.partitionColumns());
        run(type, CallSites.of("saveRecords"));
    }

    private void run(@Nullable Class<T> type, CallSite site) {
        TextSettings settings = TextSettings.from(save.rows().session.configuration());
        save.run(new JsonFormat<>(settings.malformed(), Set.copyOf(save.partitionColumns()), type, times), site);
    }
}
