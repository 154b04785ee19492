package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.Shareable;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.PrunedFiles;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * A source of Parquet files. A partition is one or more row groups, sized by the columns that are read. The files are
 * listed and their schemas checked when the source is created. Immutable; the splits stay on the driver.
 */
public final class ParquetSource<R> implements FileSource<R>, Shareable {

    /** Fewer rows are read before dividing them pays. */
    private static final long MIN_DIVIDED_ROWS = 1 << 18;

    /** A coalesced partition has at least this many rows, and at most this multiple of the mean. */
    private static final long MIN_COALESCED_ROWS = 1 << 20;

    private static final double MAX_IMBALANCE = 1.1;

    /** A row takes memory in a hash table, however well its columns compress. */
    private static final long MIN_ROW_BYTES = 12;

    private final String input;
    private final RowShape<R> shape;
    private final int partitions;
    private final long totalRows;
    private final String findings;
    private final transient @Nullable List<Split> splits;
    private final transient @Nullable PrunedFiles files;
    private final transient @Nullable Map<String, Long> columnBytes;
    private final transient @Nullable Set<String> withoutNulls;
    private final int minTasks;

    /** The input of one partition. */
    record Split(List<RowGroups> parts) implements Serializable {

        /** Copies the list. */
        Split {
            parts = List.copyOf(parts);
        }

        long rows() {
            return parts.stream().mapToLong(RowGroups::rows).sum();
        }
    }

    private ParquetSource(String input, InputRows<R> rows, int minTasks) {
        this.minTasks = minTasks;
        this.input = input;
        this.shape = rows.shape();
        this.findings = rows.findings();
        this.partitions = rows.splits().size();
        this.splits = rows.splits();
        this.totalRows = rows.splits().stream().mapToLong(Split::rows).sum();
        this.files = rows.files();
        this.columnBytes = rows.columnBytes();
        this.withoutNulls = rows.withoutNulls();
    }

    /** Returns a source that reads an input as records. */
    public static <R> ParquetSource<R> of(
            String input, Class<R> type, int minPartitions, long minSplitBytes, long maxSplitBytes) {
        RowShape.OfRecords<R> shape = new RowShape.OfRecords<>(type);
        return of(
                input,
                files -> SchemaChecks.checked(shape, files),
                Optional.empty(),
                minPartitions,
                minSplitBytes,
                maxSplitBytes);
    }

    /**
     * Returns a source for an input.
     *
     * @param shape chooses the row representation from the footers
     * @param where the pushed-down predicate
     * @param minPartitions the minimum number of partitions
     * @param minSplitBytes the minimum size of a partition, if the input is large enough
     * @param maxSplitBytes the maximum size of a partition, unless a single row group is larger
     */
    public static <R> ParquetSource<R> of(
            String input,
            Function<Footers, RowShape<R>> shape,
            Optional<ConditionNode> where,
            int minPartitions,
            long minSplitBytes,
            long maxSplitBytes) {
        if (minPartitions < 1) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "at least 1 partition is required, not " + minPartitions);
        }
        return new ParquetSource<>(
                input, InputRows.of(input, shape, where, minPartitions, minSplitBytes, maxSplitBytes), 1);
    }

    /** Returns a source that is not {@link #coalesced} to fewer tasks than this. */
    public ParquetSource<R> withMinTasks(int tasks) {
        return with(splits(), tasks);
    }

    private ParquetSource<R> with(List<Split> others, int tasks) {
        return new ParquetSource<>(
                input,
                new InputRows<>(
                        shape,
                        Objects.requireNonNull(files),
                        others,
                        findings,
                        Objects.requireNonNull(columnBytes),
                        columnsWithoutNulls()),
                tasks);
    }

    /** Returns how the rows of a file are read. */
    static GroupReading reading(FilePiece file, MessageType columns, FileMetadata metadata, RowShape<?> shape) {
        try {
            GroupReading reading = shape.reading(columns, file.file().columns(), metadata);
            SchemaChecks.requireUniqueNames(reading.projection(), columns, "");
            return reading;
        } catch (BadValueException e) {
            throw new EngineException(ErrorCode.MALFORMED_INPUT, file.path() + ": " + e.reason(), e);
        }
    }

    @Override
    public String describe() {
        return "parquet " + input;
    }

    @Override
    public String findings() {
        return findings;
    }

    @Override
    public Optional<Class<?>> batchedClass() {
        return shape.unfiltered() instanceof RowShape.OfRecords<R> records
                ? Optional.of(records.type())
                : Optional.empty();
    }

    @Override
    public Optional<Class<?>> recordClass() {
        return shape.unfiltered() instanceof RowShape.OfRecords<R> records
                        && records.type().isRecord()
                ? Optional.of(records.type())
                : Optional.empty();
    }

    @Override
    public Set<String> columnsWithoutNulls() {
        return Objects.requireNonNull(withoutNulls);
    }

    @Override
    public DecimalTypes decimalTypes() {
        return shape.decimalTypes();
    }

    @Override
    public Optional<RowClass> rowClass() {
        return shape.unfiltered() instanceof RowShape.OfRecords<R> records
                ? Optional.of(records.rows())
                : Optional.empty();
    }

    @Override
    public int partitions() {
        return partitions;
    }

    private List<Split> splits() {
        if (splits == null) {
            throw new IllegalStateException("the splits of " + describe() + " are only available on the driver");
        }
        return splits;
    }

    /** Returns all input paths, including pruned files, whose rows an overwrite would lose. */
    @Override
    public List<StoredFile> protectedPaths() {
        return files == null ? List.of() : files.protectedPaths();
    }

    @Override
    public List<StoredFile> files() {
        return files == null ? List.of() : files.stored();
    }

    @Override
    public long scannedBytes(List<String> columns, List<String> pruned) {
        Predicate<String> isPruned =
                rowClass().map(rows -> holdsAnyOf(rows, Set.copyOf(pruned))).orElse(column -> false);
        long read = Objects.requireNonNull(columnBytes).entrySet().stream()
                .filter(column -> !isPruned.test(column.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
        return Math.max(MIN_ROW_BYTES * totalRows, read);
    }

    /** Returns the test whether a stored column is read into one of some properties. */
    private static Predicate<String> holdsAnyOf(RowClass rows, Set<String> properties) {
        RecordColumns mapping = RecordColumns.of(rows);
        return column -> mapping.componentOf(column).stream()
                .anyMatch(index ->
                        properties.contains(rows.properties().get(index).name()));
    }

    @Override
    public Optional<long[]> places() {
        return Optional.of(splits().stream().mapToLong(Split::rows).toArray());
    }

    @Override
    public long[] boundaries() {
        return places().orElseThrow();
    }

    @Override
    public List<String> selectedParts() {
        if (!(shape instanceof FilteredShape)) {
            return List.of();
        }
        return splits().stream()
                .flatMap(split -> split.parts().stream())
                .map(part -> part.file().name() + " " + part.first() + " " + part.end())
                .toList();
    }

    /** Releases differ in which row groups they prune. */
    @Override
    public boolean hasStableSplits() {
        return !(shape instanceof FilteredShape);
    }

    @Override
    public Serializable split(int partition) {
        return splits().get(partition);
    }

    @Override
    public Optional<RowSource<R>> coalesced(int count) {
        double mean = (double) totalRows / count;
        if (count < minTasks || mean < MIN_COALESCED_ROWS || shape instanceof FilteredShape) {
            return Optional.empty();
        }
        List<List<RowGroups>> parts =
                Stream.<List<RowGroups>>generate(ArrayList::new).limit(count).toList();
        long before = 0;
        for (Split split : splits()) {
            for (RowGroups part : split.parts()) {
                parts.get(Math.min(count - 1, (int) ((before + part.rows() / 2.0) / mean)))
                        .add(part);
                before += part.rows();
            }
        }
        List<Split> fewer = parts.stream().map(Split::new).toList();
        return fewer.stream().allMatch(split -> split.rows() <= MAX_IMBALANCE * mean)
                ? Optional.of(with(fewer, minTasks))
                : Optional.empty();
    }

    @Override
    public double shareOf(Serializable split) {
        long rows = ((Split) split).rows();
        return rows < MIN_DIVIDED_ROWS ? 0 : rows / (double) totalRows;
    }

    @Override
    public Records<R> open(Serializable split, TaskContext context) {
        return new ParquetRecords<>(shape, ((Split) split).parts(), context);
    }
}
