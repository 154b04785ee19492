package io.evenkeel.internal.format.file;

import io.evenkeel.internal.codec.Shareable;
import io.evenkeel.internal.format.compression.StoredFile;
import java.io.Serializable;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The splits of a source. They stay at the driver, and travel one by one with the tasks: only their number travels with
 * the source. Immutable.
 */
public final class DriverSplits<S extends Serializable> implements Shareable {

    private final String source;
    private final int count;
    private final long bytes;
    private final transient @Nullable List<S> splits;
    private final transient @Nullable List<StoredFile> files;

    /**
     * @param source the source's name in the error for an access outside the driver
     * @param files that are read
     */
    public DriverSplits(String source, List<S> splits, List<FilePiece> files) {
        this.source = source;
        this.splits = List.copyOf(splits);
        this.files =
                files.stream().map(piece -> piece.file().stored()).distinct().toList();
        this.count = splits.size();
        this.bytes = files.stream().mapToLong(FilePiece::length).sum();
    }

    /** Returns their number; known everywhere. */
    public int count() {
        return count;
    }

    /** Returns the share of the input that some pieces hold, as {@code RowSource.shareOf} does; known everywhere. */
    public double shareOf(List<FilePiece> pieces) {
        return new FileSplit(pieces).compressedShareOf(bytes);
    }

    public S get(int partition) {
        return all().get(partition);
    }

    public List<S> all() {
        return known(splits);
    }

    /** Returns an amount for each split. */
    public long[] sums(ToLongFunction<S> amount) {
        return all().stream().mapToLong(amount).toArray();
    }

    /** Returns the files that are read, in order, each once. */
    public List<StoredFile> files() {
        return known(files);
    }

    private <T> T known(@Nullable T atDriver) {
        if (atDriver == null) {
            throw new IllegalStateException("the splits of " + source + " are only available on the driver");
        }
        return atDriver;
    }
}
