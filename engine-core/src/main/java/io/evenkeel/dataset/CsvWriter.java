package io.evenkeel.dataset;

import io.evenkeel.file.Compression;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.format.csv.CsvFormat;
import io.evenkeel.internal.format.csv.CsvWriteOptions;
import io.evenkeel.internal.format.text.TextSettings;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Row;
import io.evenkeel.text.Malformed;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Writes CSV files. Set options, then call {@link #saveRecords} or {@link #saveRows}. Immutable: each option returns a
 * new writer.
 *
 * <p>Each file starts with a header. Null is written as an empty field and the empty string as a quoted empty field;
 * other fields are quoted only if necessary. The directory is complete when it contains {@code _SUCCESS}. A failed job
 * leaves no output and does not change existing data.
 */
public final class CsvWriter<T> {

    private final FileSave<T> save;
    private final CsvWriteOptions look;

    CsvWriter(Dataset<T> rows, String directory) {
        this(
                new FileSave<>(rows, directory),
                CsvWriteOptions.of(
                                TextSettings.from(rows.session.configuration()).malformedFields())
                        .withTimes(TimeFormats.from(rows.session.configuration())));
    }

    private CsvWriter(FileSave<T> save, CsvWriteOptions look) {
        this.save = save;
        this.look = look;
    }

    /** Sets the save mode, which applies if the directory exists. The default is {@link SaveMode#ERROR_IF_EXISTS}. */
    public CsvWriter<T> mode(SaveMode mode) {
        return new CsvWriter<>(save.withMode(mode), look);
    }

    /**
     * Sets the {@link #mode} to {@link SaveMode#OVERWRITE} if true, and to {@link SaveMode#ERROR_IF_EXISTS} if false.
     */
    public CsvWriter<T> overwrite(boolean replace) {
        return new CsvWriter<>(save.withOverwrite(replace), look);
    }

    /**
     * Partitions the output by these columns, as Spark and Hive do: their values are stored in the paths instead of in
     * the files, as in {@code dt=2026-12-01/country=DE/part-00000}. Rows are sorted by these columns, so that there are
     * few files and a task has one file open at a time. The readers of {@link EngineSession} restore the columns from
     * the paths.
     */
    public CsvWriter<T> partitionBy(String... columns) {
        return new CsvWriter<>(save.withPartitionColumns(List.of(columns)), look);
    }

    /** Returns the plan that saving runs, with all its shuffles; see {@link Dataset#explain}. */
    public String explain() {
        return save.explain();
    }

    /** Sets the compression codec. By default files are not compressed. */
    public CsvWriter<T> compression(Compression compression) {
        return new CsvWriter<>(save.withCompression(compression), look);
    }

    /** Sets the field delimiter. The default is a comma. */
    public CsvWriter<T> separator(char separator) {
        return new CsvWriter<>(save, look.withSeparator(separator));
    }

    /**
     * Sets the pattern that dates are written in, as {@link java.time.format.DateTimeFormatter} defines it:
     * {@code dd.MM.yyyy}.
     */
    public CsvWriter<T> dateFormat(String pattern) {
        return new CsvWriter<>(save, look.withTimes(look.times().withDates(pattern)));
    }

    /**
     * Sets the pattern for formatting timestamps, such as {@code dd.MM.yyyy HH:mm}. If it has no offset, timestamps are
     * written in the configured {@link #timeZone}, or else in UTC.
     */
    public CsvWriter<T> timestampFormat(String pattern) {
        return new CsvWriter<>(save, look.withTimes(look.times().withTimestamps(pattern)));
    }

    /**
     * Writes timestamps as numbers that count {@code SECONDS}, {@code MILLIS}, {@code MICROS} or {@code NANOS} since
     * 1970.
     */
    public CsvWriter<T> epochUnit(ChronoUnit unit) {
        return new CsvWriter<>(save, look.withTimes(look.times().withEpochUnit(unit)));
    }

    /** Sets the time zone that instants are written in; the default is {@code evenkeel.session.timeZone}. */
    public CsvWriter<T> timeZone(ZoneId zone) {
        return new CsvWriter<>(save, look.withTimes(look.times().withZone(zone)));
    }

    /** Omits the header from each file. */
    public CsvWriter<T> withoutHeader() {
        return new CsvWriter<>(save, look.withHeader(false));
    }

    /**
     * Writes for the default options of Spark's CSV reader: a backslash escapes quotes and backslashes, and a line
     * break in a field fails the job. Evenkeel reads such files with {@link CsvReader#escape}.
     */
    public CsvWriter<T> sparkCompatible() {
        return new CsvWriter<>(save, look.sparkCompatible());
    }

    /**
     * Prevents formula injection in spreadsheets: a field or column name that starts with {@code =},
     * {@code +}, {@code -}, {@code @}, a tab or a carriage return gets a leading apostrophe, unless it is a negative
     * number. Other readers see the apostrophe as part of the value.
     */
    public CsvWriter<T> spreadsheetSafe() {
        return new CsvWriter<>(save, look.spreadsheetSafe());
    }

    /** Sets the charset. The default is UTF-8. */
    public CsvWriter<T> charset(Charset charset) {
        return new CsvWriter<>(save, look.withCharset(charset));
    }

    /**
     * Sets how characters that the charset cannot encode are handled. They fail the job by default, unless
     * {@code evenkeel.text.malformed} is set.
     */
    public CsvWriter<T> malformed(Malformed malformed) {
        return new CsvWriter<>(save, look.withMalformed(malformed));
    }

    /** Runs the job that writes instances of a record, a JavaBean or another row class, a column for each property. */
    public void saveRecords(Class<T> type) {
        CallSite site = CallSites.of("saveRecords");
        save.run(CsvFormat.ofRecords(type, save.partitionColumns(), look), site);
    }

    /** Runs the job that writes the columns of {@link Dataset#toRows()}. */
    public void saveRecords() {
        FileSave<Row> converted = save.withRows(save.rows().toRows());
        RowClass columns = RowClass.of(converted.rows().schema());
        converted.run(CsvFormat.ofRecords(columns, save.partitionColumns(), look), CallSites.of("saveRecords"));
    }

    /** Runs the job that writes lists or arrays, with one value per column, or maps, whose keys are column names. */
    public void saveRows(List<String> columns) {
        CallSite site = CallSites.of("saveRows");
        save.run(CsvFormat.ofRows(columns, save.partitionColumns(), look), columns, site);
    }
}
