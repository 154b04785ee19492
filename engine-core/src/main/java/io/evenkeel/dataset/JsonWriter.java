package io.evenkeel.dataset;

import io.evenkeel.file.Compression;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.format.json.JsonFormat;
import io.evenkeel.internal.format.text.TextSettings;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Row;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes JSON Lines files in UTF-8. Set options, then call {@link #save} or {@link #saveRecords}. Immutable: each
 * option returns a new writer.
 *
 * <p>Rows may be row classes, maps, lists or arrays. These may contain strings, numbers, booleans, enums (written by
 * name), dates, times, UUIDs and null.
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

    /** Sets the save mode, which applies if the directory exists. The default is {@link SaveMode#ERROR_IF_EXISTS}. */
    public JsonWriter<T> mode(SaveMode mode) {
        return new JsonWriter<>(save.withMode(mode), times);
    }

    /**
     * Sets the {@link #mode} to {@link SaveMode#OVERWRITE} if true, and to {@link SaveMode#ERROR_IF_EXISTS} if false.
     */
    public JsonWriter<T> overwrite(boolean replace) {
        return new JsonWriter<>(save.withOverwrite(replace), times);
    }

    /**
     * Partitions the output by these columns, as Spark and Hive do: their values are stored in the paths instead of in
     * the files, as in {@code dt=2026-12-01/country=DE/part-00000}. Rows are sorted by these columns, so that there are
     * few files and a task has one file open at a time. The readers of {@link EngineSession} restore the columns from
     * the paths.
     */
    public JsonWriter<T> partitionBy(String... columns) {
        return new JsonWriter<>(save.withPartitionColumns(List.of(columns)), times);
    }

    /** Returns the plan that saving runs, with all its shuffles; see {@link Dataset#explain}. */
    public String explain() {
        return save.explain();
    }

    /** Sets the compression codec. By default files are not compressed. */
    public JsonWriter<T> compression(Compression compression) {
        return new JsonWriter<>(save.withCompression(compression), times);
    }

    /**
     * Sets the pattern that dates are written in, as {@link java.time.format.DateTimeFormatter} defines it:
     * {@code dd.MM.yyyy}.
     */
    public JsonWriter<T> dateFormat(String pattern) {
        return new JsonWriter<>(save, times.withDates(pattern));
    }

    /**
     * Sets the pattern for formatting timestamps, such as {@code dd.MM.yyyy HH:mm}. If it has no offset, timestamps are
     * written in the configured {@link #timeZone}, or else in UTC.
     */
    public JsonWriter<T> timestampFormat(String pattern) {
        return new JsonWriter<>(save, times.withTimestamps(pattern));
    }

    /**
     * Writes timestamps as numbers that count {@code SECONDS}, {@code MILLIS}, {@code MICROS} or {@code NANOS} since
     * 1970.
     */
    public JsonWriter<T> epochUnit(ChronoUnit unit) {
        return new JsonWriter<>(save, times.withEpochUnit(unit));
    }

    /** Sets the time zone that instants are written in; the default is {@code evenkeel.session.timeZone}. */
    public JsonWriter<T> timeZone(ZoneId zone) {
        return new JsonWriter<>(save, times.withZone(zone));
    }

    /**
     * Runs the job. The directory is complete when it contains {@code _SUCCESS}. A failed job leaves no output and does
     * not change existing data.
     */
    public void save() {
        run(null, CallSites.of("save"));
    }

    /**
     * Like {@link #save}, for instances of a row class. Rejects properties that JSON cannot hold before the job starts.
     */
    public void saveRecords(Class<T> type) {
        DataFormat.JSON.requireWritable(type, save.partitionColumns());
        run(type, CallSites.of("saveRecords"));
    }

    /** Works like {@link #saveRecords(Class)} with the columns of {@link Dataset#toRows()}. */
    public void saveRecords() {
        FileSave<Row> converted = save.withRows(save.rows().toRows());
        DataFormat.JSON.requireWritable(RowClass.of(converted.rows().schema()), save.partitionColumns());
        new JsonWriter<>(converted, times).run(null, CallSites.of("saveRecords"));
    }

    private void run(@Nullable Class<T> type, CallSite site) {
        TextSettings settings = TextSettings.from(save.rows().session.configuration());
        save.run(new JsonFormat<>(settings.malformedFields(), Set.copyOf(save.partitionColumns()), type, times), site);
    }
}
