package io.evenkeel.parquet;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.config.SparkResultSettings;
import io.evenkeel.internal.config.SparkResultSettings.Use;
import io.evenkeel.internal.file.InputListing;
import io.evenkeel.internal.text.ConditionRewrites;
import io.evenkeel.internal.text.TextSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Says how Parquet files are read; ends with {@link #records}, {@link #rows} or {@link #maps}. Immutable: each call gives a new one. */
public final class ParquetInput {

    private final EngineSession session;
    private final String path;
    private final int minPartitions;
    private final Optional<Condition> where;

    ParquetInput(EngineSession session, String path) {
        this(session, path, session.defaultPartitions(), Optional.empty());
    }

    private ParquetInput(EngineSession session, String path, int minPartitions, Optional<Condition> where) {
        this.session = session;
        this.path = path;
        this.minPartitions = minPartitions;
        this.where = where;
    }

    /** How many partitions are wanted at least; there are no more than row groups. */
    public ParquetInput minPartitions(int partitions) {
        return new ParquetInput(session, path, partitions, where);
    }

    /**
     * Gives only the rows for which a condition holds; called again, those for which all of them do. Row groups and pages of files
     * that have no such rows, as their statistics say, are not read, nor are files whose paths say it; {@code explain()} tells how
     * many. The columns of the condition need not be among those that are read otherwise.
     */
    public ParquetInput where(Condition condition) {
        return new ParquetInput(
                session,
                path,
                minPartitions,
                Optional.of(where.map(before -> before.and(condition)).orElse(condition)));
    }

    /**
     * The rows as instances of a row class: each component from the column of its name. Columns that no component names are not
     * read. The columns of all files are held against the class now.
     *
     * @throws io.evenkeel.error.EngineException if there is nothing to read, a file is damaged, or a component has no column,
     *     or one of another type; the message names file, column and type
     */
    public <R> Dataset<R> records(Class<R> type) {
        SparkResultSettings.check(session.configuration(), Use.READ_RECORDS);
        RowShape.OfRecords<R> shape = new RowShape.OfRecords<>(type);
        return read(
                files -> SchemaChecks.checked(shape, files),
                where.map(condition -> ConditionRewrites.forRecords(condition, type)));
    }

    /**
     * The rows as lists of values: {@code Integer}, {@code Long}, {@code String}, {@code BigDecimal}, {@code LocalDate} and so on
     * as the columns have them, {@code byte[]} for bytes without a meaning, lists and maps for what has parts, and null where
     * there is nothing.
     *
     * @param columns which, in the wanted order; those of all files if none are named
     * @throws io.evenkeel.error.EngineException if there is nothing to read, a file is damaged, or no file has a column
     */
    public Dataset<List<Object>> rows(String... columns) {
        List<String> names = List.of(columns);
        return read(files -> ChosenColumns.of(files, names, false), where);
    }

    /** The rows as maps from column to value, as {@link #rows} has them; with a say in which columns. */
    public Dataset<Map<String, Object>> maps(String... columns) {
        List<String> names = List.of(columns);
        return read(files -> ChosenColumns.of(files, names, true), where);
    }

    /** The names of the columns of all files, in the order in which they occur. */
    public List<String> columns() {
        return InputListing.list(path).stream()
                .flatMap(file -> Footer.read(file).names().stream())
                .distinct()
                .toList();
    }

    private <R> Dataset<R> read(Function<Footers, RowShape<R>> shape, Optional<Condition> selection) {
        TextSettings settings = TextSettings.from(session.configuration());
        try {
            return session.read(ParquetSource.of(
                    path,
                    shape,
                    selection,
                    minPartitions,
                    settings.minSplitSize().bytes(),
                    settings.maxSplitSize().bytes()));
        } catch (EngineException e) {
            throw SparkResultSettings.explain(session.configuration(), e);
        }
    }
}
