package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.DriverSplits;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The rows of a table's snapshot. Immutable; the splits stay on the driver. */
final class TableSource<R> implements FileSource<R> {

    private final String name;
    private final String location;
    private final long commitMillis;
    private final long version;
    private final TableRows rows;
    private final DecimalTypes decimals;
    private final String findings;
    private final DriverSplits<Split> splits;

    /** The input of one partition. */
    private record Split(List<TableFile> files) implements Serializable {}

    TableSource(
            TableSnapshot table, TableRows rows, DecimalTypes decimals, String findings, List<List<TableFile>> splits) {
        this.name = table.describe();
        this.location = table.location();
        this.commitMillis = table.commitMillis();
        this.version = table.version();
        this.rows = rows;
        this.decimals = decimals;
        this.findings = findings;
        this.splits = new DriverSplits<>(name, splits.stream().map(Split::new).toList(), List.of());
    }

    @Override
    public String describe() {
        return name;
    }

    @Override
    public String findings() {
        return findings;
    }

    @Override
    public Optional<Class<?>> batchedClass() {
        return Optional.ofNullable(rows.rowClass()).map(RowClass::type);
    }

    @Override
    public Optional<Class<?>> recordClass() {
        return Optional.ofNullable(rows.rowClass())
                .filter(RowClass::isPlainRecord)
                .map(RowClass::type);
    }

    @Override
    public Optional<RowClass> rowClass() {
        return Optional.ofNullable(rows.rowClass());
    }

    @Override
    public DecimalTypes decimalTypes() {
        return decimals;
    }

    @Override
    public int partitions() {
        return splits.count();
    }

    /**
     * Returns the table's directory as one file, with the size of the scan and the time of the snapshot. The optimizer
     * estimates by the size, and a resumed write detects by the time that the input has changed.
     */
    @Override
    public List<StoredFile> files() {
        return List.of(new StoredFile(
                TableStorage.path(location).uri(),
                Arrays.stream(boundaries()).sum(),
                TimeUnit.MILLISECONDS.toMicros(commitMillis)));
    }

    @Override
    public long[] boundaries() {
        return splits.sums(split -> split.files().stream()
                .mapToLong(file -> file.end() - file.start())
                .sum());
    }

    /**
     * Two versions may have the same commit time, and even the same files if they differ in deleted rows. Iceberg
     * changes a schema without a new snapshot, so a name may refer to another column in the same version.
     */
    @Override
    public List<String> selectedParts() {
        Stream<String> parts = splits.all().stream()
                .flatMap(split -> split.files().stream())
                .map(file -> file.location() + " " + file.start());
        Stream<String> columns = rows.usedColumns().stream().map(this::identity);
        return Stream.concat(Stream.concat(Stream.of("version " + version), columns), parts)
                .toList();
    }

    /**
     * Returns the name, id and type of a field and of those nested in it. Promoting a type changes the class of the values,
     * and the text of a float. Only an int that is read into a record stays the same.
     */
    private String identity(TableField field) {
        if (field.type() instanceof TableType.Scalar scalar) {
            boolean isLikeLong =
                    scalar.kind() == TableType.Kind.INT && recordClass().isPresent();
            return field.name() + " " + field.id() + " " + (isLikeLong ? TableType.Kind.LONG : scalar.kind());
        }
        List<TableField> nested = List.of();
        if (field.type() instanceof TableType.Struct struct) {
            nested = struct.fields();
        } else if (field.type() instanceof TableType.ListOf list) {
            nested = List.of(list.element());
        } else if (field.type() instanceof TableType.MapOf map) {
            nested = List.of(map.key(), map.value());
        }
        return field.name() + " " + field.id() + " "
                + nested.stream().map(this::identity).toList();
    }

    @Override
    public Serializable split(int partition) {
        return splits.get(partition);
    }

    @Override
    public Records<R> open(Serializable split, TaskContext context) {
        return TableFiles.open(rows, ((Split) split).files(), context);
    }
}
