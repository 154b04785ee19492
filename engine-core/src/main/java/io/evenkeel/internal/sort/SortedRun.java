package io.evenkeel.internal.sort;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.spill.BatchList;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.spill.Spiller;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.Closeable;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * Sorted pairs that have left a {@link Sorter}'s buffer. If writing a run fails, nothing is left of it. Confined to the task's thread.
 *
 * @param readerBytes the most memory that a reader holds
 */
record SortedRun(Supplier<BatchSource> readers, long readerBytes, Closeable storage) implements Closeable {

    /** Writes a run to off-heap memory, from where it spills when that is needed. */
    static SortedRun offHeap(SpillContext context, RowType pairType, BatchSource pairs) throws IOException {
        BatchList list = new BatchList(context, pairType);
        try {
            for (Batch batch = pairs.next(); batch != null; batch = pairs.next()) {
                list.add(batch);
            }
            list.finish();
            return new SortedRun(list::read, list.readerBytes(), list);
        } catch (Throwable e) {
            Closing.after(e, list);
            throw e;
        }
    }

    /** Writes a run to disk, and counts it as a spill. */
    static SortedRun spilled(SpillContext context, RowType pairType, BatchSource pairs) throws IOException {
        Spiller file = write(context, pairType, pairs);
        file.recordSpill();
        return of(file);
    }

    /** Writes the result of an intermediate merge to disk. Its rows were counted before. */
    static SortedRun merged(SpillContext context, RowType pairType, BatchSource pairs) throws IOException {
        return of(write(context, pairType, pairs));
    }

    private static SortedRun of(Spiller file) {
        return new SortedRun(() -> file.read(0), file.readerBytes(), file);
    }

    private static Spiller write(SpillContext context, RowType pairType, BatchSource pairs) throws IOException {
        Spiller file = new Spiller(context, pairType, 1);
        try {
            file.write(0, pairs);
            file.finish();
            return file;
        } catch (Throwable e) {
            Closing.after(e, file);
            throw e;
        }
    }

    BatchSource read() {
        return readers.get();
    }

    @Override
    public void close() throws IOException {
        storage.close();
    }
}
