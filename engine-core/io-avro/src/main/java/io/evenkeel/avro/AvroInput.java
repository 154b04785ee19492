package io.evenkeel.avro;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.format.file.FileSplit;
import io.evenkeel.internal.format.file.SplitPlan;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.PrunedFiles;
import io.evenkeel.internal.format.text.TextSettings;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads Avro container files. Set options, then call {@link #records}, {@link #rows} or {@link #maps}, which read the
 * headers of the files. Immutable: each option returns a new reader.
 */
public final class AvroInput {

    private final EngineSession session;
    private final String path;
    private final int minPartitions;
    private final Optional<ConditionNode> where;
    private final @Nullable String readerSchema;

    AvroInput(
            EngineSession session,
            String path,
            int minPartitions,
            Optional<ConditionNode> where,
            @Nullable String readerSchema) {
        if (minPartitions < 1) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "at least 1 partition is required, not " + minPartitions);
        }
        this.session = session;
        this.path = path;
        this.minPartitions = minPartitions;
        this.where = where;
        this.readerSchema = readerSchema;
    }

    /** Sets the minimum number of partitions. Files are split between their blocks. */
    public AvroInput minPartitions(int partitions) {
        return new AvroInput(session, path, partitions, where, readerSchema);
    }

    /** Filters rows by a predicate, and skips files whose paths rule out a match. Repeated calls are combined with AND. */
    public AvroInput where(Condition condition) {
        return new AvroInput(
                session,
                path,
                minPartitions,
                Optional.of(ConditionNode.narrow(where, ConditionNode.of(condition))),
                readerSchema);
    }

    /** Resolves each file against a schema in JSON by Avro's rules, so that its aliases and default values apply. */
    public AvroInput readerSchema(String json) {
        Container.parse(json);
        return new AvroInput(session, path, minPartitions, where, json);
    }

    /**
     * Returns the rows as instances of a row class, whose properties are matched to fields by name.
     *
     * @throws EngineException if the input is missing, a file is corrupt, or a property has no field or one of an
     *     incompatible type
     */
    public <R> Dataset<R> records(Class<R> type) {
        return records(headers(), RowClass.of(type));
    }

    /** Returns the rows with the columns of {@link #schema}. */
    public Dataset<Row> records() {
        Headers headers = headers();
        return records(headers, RowClass.of(headers.schema(List.of())));
    }

    /** Returns the rows with the columns of a schema, which are matched to fields by name. */
    public Dataset<Row> records(Schema schema) {
        return records(headers(), RowClass.of(schema));
    }

    /** Returns the merged fields of all files, and the partition columns. */
    public Schema schema() {
        return headers().schema(List.of());
    }

    /**
     * Returns the rows as lists of values with the Java types of their fields, and null where a file lacks one.
     *
     * @param columns the columns to read, in order; if empty, those of all files
     */
    public Dataset<List<Object>> rows(String... columns) {
        return values(AvroRows.Form.LISTS, columns);
    }

    /** Returns the rows as maps from column name to value, with the same types and columns as {@link #rows}. */
    public Dataset<Map<String, Object>> maps(String... columns) {
        return values(AvroRows.Form.MAPS, columns);
    }

    /** Returns the column names of all files, in order of first occurrence. */
    public List<String> columns() {
        return headers().names();
    }

    private Headers headers() {
        return new Headers(PrunedFiles.of(path, Optional.empty()).listed(), readerSchema);
    }

    private <R> Dataset<R> records(Headers headers, RowClass rows) {
        return read(headers, DataFormat.JSON.requireReadable(rows, "Avro"), AvroRows.Form.RECORDS);
    }

    private <R> Dataset<R> values(AvroRows.Form form, String... columns) {
        Headers headers = headers();
        return read(headers, RowClass.of(headers.scalarSchema(List.of(columns))), form);
    }

    private <R> Dataset<R> read(Headers headers, RowClass rowClass, AvroRows.Form form) {
        Optional<ConditionNode> typed = where.map(
                condition -> headers.typed(condition, rowClass, form, TimeFormats.from(session.configuration())));
        AvroRows rows =
                new AvroRows(rowClass, form, typed.orElse(null), readerSchema, headers.commonTypes(rowClass, form));
        PrunedFiles files = headers.wanted(rows);
        headers.check(rows, files.read());
        TextSettings settings = TextSettings.from(session.configuration());
        List<FileSplit> splits = SplitPlan.of(
                files.read(),
                minPartitions,
                settings.minSplitSize().bytes(),
                settings.maxSplitSize().bytes());
        return session.read(new AvroSource<R>(path, rows, files, splits));
    }
}
