package io.evenkeel.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.file.FilePiece;
import io.evenkeel.internal.file.FileSource;
import io.evenkeel.internal.packing.StoredFile;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.text.WantedFiles;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * The rows of Parquet files. A partition is one or more row groups, by the bytes of the columns that are read.
 * What is read is fixed when the source is made, and the columns of all files are looked at then. Immutable; the
 * row groups stay at the driver.
 */
final class ParquetSource<R> implements FileSource<R> {

    private final String input;
    private final RowShape<R> shape;
    private final int partitions;
    private final String findings;
    private final transient @Nullable List<Split> splits;
    private final transient @Nullable WantedFiles files;

    /** What one partition reads. */
    record Split(List<RowGroups> parts) implements Serializable {

        /** Copies the list. */
        Split {
            parts = List.copyOf(parts);
        }
    }

    private ParquetSource(String input, InputRows<R> rows) {
        this.input = input;
        this.shape = rows.shape();
        this.findings = rows.findings();
        this.partitions = rows.splits().size();
        this.splits = rows.splits();
        this.files = rows.files();
    }

    /** The rows of an input as records. */
    static <R> ParquetSource<R> of(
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
     * The rows of an input.
     *
     * @param shape says what becomes of the rows of the files
     * @param where which rows are wanted
     * @param minPartitions how many partitions are wanted at least
     * @param minSplitBytes a partition reads at least so much, where there is so much
     * @param maxSplitBytes a partition reads at most so much, or one row group
     */
    static <R> ParquetSource<R> of(
            String input,
            Function<Footers, RowShape<R>> shape,
            Optional<Condition> where,
            int minPartitions,
            long minSplitBytes,
            long maxSplitBytes) {
        if (minPartitions < 1) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "there is at least 1 partition, not " + minPartitions);
        }
        return new ParquetSource<>(
                input, InputRows.of(input, shape, where, minPartitions, minSplitBytes, maxSplitBytes));
    }

    /** How the rows of a file are read. */
    static GroupReading reading(FilePiece file, MessageType columns, FileMetadata metadata, RowShape<?> shape) {
        try {
            GroupReading reading = shape.reading(columns, file.file().columns());
            SchemaChecks.requireUniqueNames(reading.projection(), columns, "");
            return metadata.applyTo(reading);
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
    public Optional<Class<?>> recordClass() {
        return shape instanceof RowShape.OfRecords<R> records
                        && RowClass.of(records.type()).isPlainRecord()
                ? Optional.of(records.type())
                : Optional.empty();
    }

    @Override
    public DecimalTypes decimalTypes() {
        return shape.decimalTypes();
    }

    @Override
    public int partitions() {
        return partitions;
    }

    private List<Split> splits() {
        if (splits == null) {
            throw new IllegalStateException("the splits of " + describe() + " are known at the driver only");
        }
        return splits;
    }

    /** Also those that have no wanted rows: an output that replaces them would lose them. */
    @Override
    public List<StoredFile> protectedPaths() {
        return files == null ? List.of() : files.protectedPaths();
    }

    @Override
    public List<StoredFile> files() {
        return files == null ? List.of() : files.stored();
    }

    @Override
    public Optional<long[]> places() {
        return Optional.of(splits().stream()
                .mapToLong(split ->
                        split.parts().stream().mapToLong(RowGroups::rows).sum())
                .toArray());
    }

    @Override
    public Serializable split(int partition) {
        return splits().get(partition);
    }

    @Override
    public Records<R> open(Serializable split, TaskContext context) {
        return new ParquetRecords<>(shape, ((Split) split).parts(), context);
    }
}
