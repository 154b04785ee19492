package io.evenkeel.parquet;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.config.SparkResultSettings;
import io.evenkeel.internal.format.file.InputListing;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.ConditionRewrites;
import io.evenkeel.internal.format.text.TextSettings;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.parquet.ChosenColumns;
import io.evenkeel.internal.parquet.Footer;
import io.evenkeel.internal.parquet.Footers;
import io.evenkeel.internal.parquet.ParquetSource;
import io.evenkeel.internal.parquet.RowShape;
import io.evenkeel.internal.parquet.SchemaChecks;
import io.evenkeel.internal.parquet.SparkSettingChecks;
import io.evenkeel.internal.parquet.StoredSchema;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * Reads Parquet files. Set options, then call {@link #records}, {@link #rows} or {@link #maps}. Immutable: each option
 * returns a new reader.
 */
public final class ParquetInput {

    private final EngineSession session;
    private final String path;
    private final OptionalInt minPartitions;
    private final Optional<ConditionNode> where;

    ParquetInput(EngineSession session, String path) {
        this(session, path, OptionalInt.empty(), Optional.empty());
    }

    private ParquetInput(EngineSession session, String path, OptionalInt minPartitions, Optional<ConditionNode> where) {
        this.session = session;
        this.path = path;
        this.minPartitions = minPartitions;
        this.where = where;
    }

    /** Sets the minimum number of partitions. There are never more partitions than row groups. */
    public ParquetInput minPartitions(int partitions) {
        return new ParquetInput(session, path, OptionalInt.of(partitions), where);
    }

    /**
     * Filters rows by a predicate, which is pushed down to the reader. Repeated calls are combined with AND. Row groups
     * and pages whose statistics rule out a match are skipped, as are files whose paths do; {@code explain()} reports
     * how many. The predicate may use columns that are not otherwise read.
     */
    public ParquetInput where(Condition condition) {
        return new ParquetInput(
                session, path, minPartitions, Optional.of(ConditionNode.narrow(where, ConditionNode.of(condition))));
    }

    /**
     * Returns the rows as instances of a row class. Properties are matched to columns by name, and other columns are
     * not read (column pruning). This call validates the schemas of all files against the class.
     *
     * @throws io.evenkeel.error.EngineException if the input is missing, a file is corrupt, or a property has no column
     *     or one of an incompatible type; the message names the file, column and type
     */
    public <R> Dataset<R> records(Class<R> type) {
        RowShape.OfRecords<R> shape = new RowShape.OfRecords<>(type);
        return read(
                files -> {
                    new SparkSettingChecks(session.configuration(), files).checkNames(type);
                    return SchemaChecks.checked(shape, files);
                },
                where.map(condition -> ConditionRewrites.forRecords(
                        condition, RowClass.of(type), TimeFormats.from(session.configuration()))));
    }

    /** Returns the rows with the {@linkplain #schema() schema of the files}. */
    public Dataset<Row> records() {
        return records(schema());
    }

    /** Returns the rows with a given schema, whose columns are read like the properties of a row class. */
    public Dataset<Row> records(Schema schema) {
        RowShape.OfRecords<Row> shape = new RowShape.OfRecords<>(RowClass.of(schema));
        return read(
                files -> SchemaChecks.checked(shape, files),
                where.map(condition -> ConditionRewrites.forRecords(
                        condition, shape.rows(), TimeFormats.from(session.configuration()))));
    }

    /**
     * Returns the columns of all files, from their footers. Numbers that are narrower in one file than in another are
     * widened, and the types of partition columns are inferred from their values.
     *
     * @throws io.evenkeel.error.EngineException if a column has incompatible types in two files
     */
    public Schema schema() {
        return StoredSchema.of(InputListing.list(path));
    }

    /**
     * Returns the rows as lists of values. A value has the Java type of its column, such as {@code Integer},
     * {@code Long}, {@code String}, {@code BigDecimal} or {@code LocalDate}. Binary columns without a logical type are
     * {@code byte[]}, nested types are lists and maps, and missing values are null.
     *
     * @param columns the columns to read, in order; if empty, all columns of all files
     * @throws io.evenkeel.error.EngineException if the input is missing, a file is corrupt, or a requested column is in
     *     no file
     */
    public Dataset<List<Object>> rows(String... columns) {
        List<String> names = List.of(columns);
        return read(files -> ChosenColumns.of(files, names, false), where);
    }

    /**
     * Returns the rows as maps from column name to value, with the same value types and column selection as
     * {@link #rows}.
     */
    public Dataset<Map<String, Object>> maps(String... columns) {
        List<String> names = List.of(columns);
        return read(files -> ChosenColumns.of(files, names, true), where);
    }

    /** Returns the column names of all files, in order of first occurrence. */
    public List<String> columns() {
        return InputListing.list(path).stream()
                .flatMap(file -> Footer.read(file).names().stream())
                .distinct()
                .toList();
    }

    private <R> Dataset<R> read(Function<Footers, RowShape<R>> shape, Optional<ConditionNode> selection) {
        TextSettings settings = TextSettings.from(session.configuration());
        try {
            return session.read(ParquetSource.<R>of(
                            path,
                            files -> {
                                new SparkSettingChecks(session.configuration(), files).checkTypes();
                                return shape.apply(files);
                            },
                            selection,
                            minPartitions.orElseGet(session::defaultPartitions),
                            settings.minSplitSize().bytes(),
                            settings.maxSplitSize().bytes())
                    .withMinTasks(minPartitions.orElse(1)));
        } catch (EngineException e) {
            throw SparkResultSettings.explain(session.configuration(), e);
        }
    }
}
