package io.evenkeel.avro;

import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.DriverSplits;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.format.file.FileSplit;
import io.evenkeel.internal.format.text.PrunedFiles;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A source of Avro files. A partition has the blocks that start in ranges of bytes. Immutable. */
final class AvroSource<R> implements FileSource<R> {

    private final String input;
    private final AvroRows rows;
    private final String findings;
    private final DriverSplits<FileSplit> splits;
    private final transient @Nullable PrunedFiles files;

    AvroSource(String input, AvroRows rows, PrunedFiles files, List<FileSplit> splits) {
        this.input = input;
        this.rows = rows;
        this.findings = "Avro" + files.findings("");
        this.splits = new DriverSplits<>(input, splits, files.listed());
        this.files = files;
    }

    @Override
    public String describe() {
        return "avro " + input;
    }

    @Override
    public String findings() {
        return findings;
    }

    @Override
    public Optional<io.evenkeel.record.Schema> schema() {
        return rows.form() == AvroRows.Form.RECORDS ? rows.rowClass().schema() : Optional.empty();
    }

    @Override
    public int partitions() {
        return splits.count();
    }

    @Override
    public List<StoredFile> files() {
        return splits.files();
    }

    @Override
    public List<StoredFile> protectedPaths() {
        return files == null ? List.of() : files.protectedPaths();
    }

    @Override
    public long[] boundaries() {
        return splits.sums(
                split -> split.pieces().stream().mapToLong(FilePiece::length).sum());
    }

    @Override
    public List<String> selectedParts() {
        return Objects.requireNonNull(files, "only available on the driver").selected();
    }

    @Override
    public Serializable split(int partition) {
        return splits.get(partition);
    }

    @Override
    public Records<R> open(Serializable split, TaskContext context) {
        return new IteratorRecords<>(new AvroRecords<R>(rows, ((FileSplit) split).pieces(), bytes -> {
            context.checkCancelled();
            context.counters().addRead(1, bytes);
        }));
    }
}
