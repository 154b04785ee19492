package io.evenkeel.internal.checkpoint;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.InputListing;
import io.evenkeel.internal.format.file.OutputDirectory;
import io.evenkeel.internal.format.file.PartCount;
import io.evenkeel.internal.format.file.WrittenPart;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.RangedFile;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Schema;
import java.io.IOException;
import java.io.Serializable;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rows of a checkpoint, partition by partition as they were written. Immutable. */
public final class CheckpointSource implements RowSource<Object> {

    private final URI directory;
    private final int partitions;
    private final boolean bucketed;
    private final long rows;
    private final @Nullable Schema schema;

    /** Stays at the driver: a part travels as the split of its task. */
    private final transient List<WrittenPart> parts;

    /**
     * Creates the source of a complete checkpoint.
     *
     * @param parts one for each partition
     * @param schema that of the rows; null if it is unknown
     */
    public CheckpointSource(FilePath directory, Collection<WrittenPart> parts, @Nullable Schema schema) {
        this(directory, parts, schema, false);
    }

    private CheckpointSource(
            FilePath directory, Collection<WrittenPart> parts, @Nullable Schema schema, boolean bucketed) {
        this.schema = schema;
        this.bucketed = bucketed;
        this.directory = directory.uri();
        this.partitions = parts.size();
        this.rows = parts.stream().mapToLong(WrittenPart::records).sum();
        this.parts = parts.stream()
                .map(WrittenPart::published)
                .sorted(Comparator.comparingInt(part -> part.partition().value()))
                .toList();
    }

    /**
     * Returns the complete checkpoint that an earlier program wrote to a directory.
     *
     * @throws EngineException if it is missing or incomplete
     */
    public static CheckpointSource ofDirectory(String path) {
        List<WrittenPart> parts = new ArrayList<>();
        FilePath directory = null;
        List<FilePiece> files = InputListing.list(path).stream()
                .sorted(Comparator.comparingInt(
                                (FilePiece file) -> file.path().toString().length())
                        .thenComparing(FilePiece::path))
                .toList();
        for (FilePiece file : files) {
            FilePath parent = file.path().parent().orElseThrow();
            if (directory != null && !directory.equals(parent)) {
                throw new EngineException(
                        ErrorCode.INPUT_UNREADABLE,
                        path + " has files in several directories; read each output on its own, and call union");
            }
            directory = parent;
            parts.add(CheckpointFormat.part(file, parts.size()));
        }
        if (directory == null || successMarker(directory).isEmpty()) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE,
                    path + " is not a complete output of saveAsObjectFile or checkpoint: it has no "
                            + OutputDirectory.SUCCESS);
        }
        PartCount.requireAll(directory, parts.size());
        return new CheckpointSource(directory, parts, null);
    }

    private static Optional<FileStatus> successMarker(FilePath directory) {
        FilePath mark = directory.resolve(OutputDirectory.SUCCESS);
        try {
            return mark.store().look(mark);
        } catch (IOException e) {
            throw new EngineException(ErrorCode.INPUT_UNREADABLE, mark + " cannot be accessed: " + e, e);
        }
    }

    /** Returns the same rows as pairs that are hash-partitioned by key, which is verified as they are read. */
    public CheckpointSource asBuckets() {
        return new CheckpointSource(FilePath.of(directory), parts, null, true);
    }

    /** Returns whether the rows are pairs that are hash-partitioned by key. */
    public boolean isBucketed() {
        return bucketed;
    }

    @Override
    public String describe() {
        return (bucketed ? "buckets " : "checkpoint ") + FilePath.of(directory);
    }

    /** Returns the commit time: a directory that is saved again may have other rows in files of the same sizes. */
    @Override
    public long[] boundaries() {
        return successMarker(FilePath.of(directory)).stream()
                .mapToLong(marker -> Math.floorDiv(marker.modifiedMicros(), 1000))
                .toArray();
    }

    @Override
    public String findings() {
        return "object files (detected from magic bytes), " + rows + " rows";
    }

    @Override
    public Optional<Schema> schema() {
        return Optional.ofNullable(schema);
    }

    @Override
    public int partitions() {
        return partitions;
    }

    @Override
    public Optional<long[]> places() {
        return Optional.of(parts.stream().mapToLong(WrittenPart::records).toArray());
    }

    @Override
    public Serializable split(int partition) {
        return parts.get(partition);
    }

    @Override
    public Records<Object> open(Serializable split, TaskContext context) throws IOException {
        WrittenPart part = (WrittenPart) split;
        FilePath file = FilePath.of(directory).resolve(part.fileName());
        context.counters().addRead(part.records(), part.bytes());
        RangedFile opened;
        try {
            opened = file.store().open(new FileStatus(file, FileStatus.Kind.FILE, part.bytes(), 0));
        } catch (IOException e) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE,
                    "the checkpoint file " + file + " can't be read: " + e
                            + ". Rerun the program that wrote it from the beginning.",
                    e);
        }
        CheckpointRows rows = new CheckpointRows(
                new CheckpointChunks(file, opened, part), context.codecs().forFiles());
        return bucketed ? new BucketRows(rows, file, part.partition().value(), partitions) : rows;
    }
}
