package io.evenkeel.dataset;

import io.evenkeel.file.Compression;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.csv.CsvFormat;
import io.evenkeel.internal.csv.CsvLook;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.text.TextSettings;
import io.evenkeel.internal.text.TimeFormats;
import io.evenkeel.text.Malformed;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Says how rows are written as CSV; ends with {@link #saveRecords} or {@link #saveRows}. Immutable: each call gives a new
 * one.
 *
 * <p>Each file begins with the names of the columns. Null is an empty field, an empty text is one in quotes; other fields
 * have quotes only where they could not be read without. The directory is complete when it holds {@code _SUCCESS}; a job
 * that fails leaves nothing, and what it would have replaced stays as it was.
 */
public final class CsvWriter<T> {

    private final FileSave<T> save;
    private final CsvLook look;

    CsvWriter(Dataset<T> rows, String directory) {
        this(
                new FileSave<>(rows, directory),
                CsvLook.of(TextSettings.from(rows.session.configuration()).malformed())
                        .withTimes(TimeFormats.from(rows.session.configuration())));
    }

    private CsvWriter(FileSave<T> save, CsvLook look) {
        this.save = save;
        this.look = look;
    }

    /** What happens to a directory that exists; by default it is an error. */
    public CsvWriter<T> mode(SaveMode mode) {
        return new CsvWriter<>(save.withMode(mode), look);
    }

    /** Short for {@link #mode} with {@link SaveMode#OVERWRITE}, or with {@link SaveMode#ERROR_IF_EXISTS} if false. */
    public CsvWriter<T> overwrite(boolean replace) {
        return new CsvWriter<>(save.withOverwrite(replace), look);
    }

    /**
     * Writes the values of these columns into the paths of the files and not into these, as Spark and Hive do: {@code
     * dt=2026-12-01/country=DE/part-00000}. Rows are sorted by them, so that there are few files, and one at a time is open in a
     * task. {@link EngineSession} reads the columns again from the directory.
     */
    public CsvWriter<T> partitionBy(String... columns) {
        return new CsvWriter<>(save.withPartitionColumns(List.of(columns)), look);
    }

    /** Returns the plan that saving runs, with all its shuffles; see {@link Dataset#explain}. */
    public String explain() {
        return save.explain();
    }

    /** How the files are packed; not at all unless said. */
    public CsvWriter<T> compression(Compression compression) {
        return new CsvWriter<>(save.withCompression(compression), look);
    }

    /** What stands between fields; a comma unless said. */
    public CsvWriter<T> separator(char separator) {
        return new CsvWriter<>(save, look.withSeparator(separator));
    }

    /** Sets the pattern that dates are written in, as {@link java.time.format.DateTimeFormatter} defines it: {@code dd.MM.yyyy}. */
    public CsvWriter<T> dateFormat(String pattern) {
        return new CsvWriter<>(save, look.withTimes(look.times().withDates(pattern)));
    }

    /** Sets the pattern that timestamps are written in: {@code dd.MM.yyyy HH:mm}. Without an offset they are in the time zone, or UTC. */
    public CsvWriter<T> timestampFormat(String pattern) {
        return new CsvWriter<>(save, look.withTimes(look.times().withTimestamps(pattern)));
    }

    /** Writes timestamps as numbers that count {@code SECONDS}, {@code MILLIS}, {@code MICROS} or {@code NANOS} since 1970. */
    public CsvWriter<T> epochUnit(ChronoUnit unit) {
        return new CsvWriter<>(save, look.withTimes(look.times().withEpochUnit(unit)));
    }

    /** Sets the time zone that instants are written in; the default is {@code evenkeel.session.timeZone}. */
    public CsvWriter<T> timeZone(ZoneId zone) {
        return new CsvWriter<>(save, look.withTimes(look.times().withZone(zone)));
    }

    /** Files don't begin with the names of the columns. */
    public CsvWriter<T> withoutHeader() {
        return new CsvWriter<>(save, look.withHeader(false));
    }

    /**
     * Writes for the default options of Spark's CSV reader: a backslash escapes quotes and backslashes, and a line break in a field
     * fails the job. Evenkeel reads such files with {@link CsvReader#escape}.
     */
    public CsvWriter<T> sparkCompatible() {
        return new CsvWriter<>(save, look.sparkCompatible());
    }

    /**
     * Keeps spreadsheets from evaluating fields as formulas: a field or column name that starts with {@code =}, {@code +},
     * {@code -}, {@code @}, a tab or a carriage return gets a leading apostrophe, unless it is a negative number. Other readers
     * see the apostrophe as part of the value.
     */
    public CsvWriter<T> spreadsheetSafe() {
        return new CsvWriter<>(save, look.spreadsheetSafe());
    }

    /** UTF-8 unless said. */
    public CsvWriter<T> charset(Charset charset) {
        return new CsvWriter<>(save, look.withCharset(charset));
    }

    /** What happens to characters that the charset has no bytes for; as {@code evenkeel.text.malformed} says unless said. */
    public CsvWriter<T> malformed(Malformed malformed) {
        return new CsvWriter<>(save, look.withMalformed(malformed));
    }

    /** Runs the job that writes instances of a record, a JavaBean or another row class, a column for each property. */
    public void saveRecords(Class<T> type) {
        CallSite site = CallSites.of("saveRecords");
        save.run(CsvFormat.ofRecords(type, save.partitionColumns(), look), site);
    }

    /** Runs the job that writes rows that are lists or arrays, with a value for each column, or maps, by name. */
    public void saveRows(List<String> columns) {
        CallSite site = CallSites.of("saveRows");
        save.run(CsvFormat.ofRows(columns, save.partitionColumns(), look), columns, site);
    }
}
