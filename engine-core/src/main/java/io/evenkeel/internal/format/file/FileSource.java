package io.evenkeel.internal.format.file;

import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.format.compression.StoredFile;
import java.util.List;
import java.util.Optional;

/** A source that reads files, so that an output knows which files it must not replace. */
public interface FileSource<T> extends RowSource<T> {

    /** Returns the files it reads, in order; empty ones may be left out. Called at the driver. */
    List<StoredFile> files();

    /**
     * Estimates the size of files that hold only what a scan returns. Called at the driver. Without statistics, columns
     * are assumed to be equally large, and to leave at least a quarter.
     *
     * @param columns the names of the columns in the rows; empty if they cannot be pruned
     * @param pruned those that are not read
     */
    default long scannedBytes(List<String> columns, List<String> pruned) {
        double share = Math.max(0.25, 1 - (double) pruned.size() / Math.max(1, columns.size()));
        return (long) (share * files().stream().mapToLong(StoredFile::size).sum());
    }

    /** Returns the paths that the output directory of an overwrite must not be or contain. Called at the driver. */
    default List<StoredFile> protectedPaths() {
        return files();
    }

    /** Returns empty by default, so that rows are counted: how files are split depends on the number of task slots. */
    @Override
    default Optional<long[]> places() {
        return Optional.empty();
    }

    /** Files are packed into partitions in order, so the sizes of the partitions determine their boundaries. */
    @Override
    long[] boundaries();
}
