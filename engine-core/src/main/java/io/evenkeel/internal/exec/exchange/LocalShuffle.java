package io.evenkeel.internal.exec.exchange;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.shuffle.ShuffleRecords;
import io.evenkeel.internal.spill.BatchList;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A shuffle for one reducer that a task writes and then reads itself, so that operators treat co-partitioned input like
 * any other. It stays in memory until it has to spill. Confined to the task's thread.
 */
final class LocalShuffle implements ShuffleRecords, Closeable {

    private final SpillContext spills;
    private final CodecRegistry codecs;
    private final int first;
    private final List<Subpartition> subpartitions = new ArrayList<>();
    private final Set<RecordLayout> layouts = new LinkedHashSet<>();
    private final ByteWriter serialized = new ByteWriter(0);
    private @Nullable RowType rowType;

    private static final class Subpartition {
        /** One list for each change of the row type; lists that have been read are removed. */
        final Deque<BatchList> lists = new ArrayDeque<>();

        boolean takesCurrentType;
        long bytes;
    }

    /** Creates a shuffle for the subpartitions from {@code first} up to {@code end}. */
    LocalShuffle(SpillContext spills, CodecRegistry codecs, int first, int end) {
        this.spills = spills;
        this.codecs = codecs;
        this.first = first;
        for (int i = first; i < end; i++) {
            subpartitions.add(new Subpartition());
        }
    }

    @Override
    public void layout(RecordLayout layout) {
        layouts.add(layout);
        rowType = layout.rowType(codecs);
        subpartitions.forEach(subpartition -> subpartition.takesCurrentType = false);
    }

    /** A key of another reducer matches nothing in the shuffled side, so any subpartition will do for it. */
    @Override
    public void write(int reducer, byte[] batch, int offset, int length, int rows) throws IOException {
        Subpartition target = subpartitions.get(Math.max(0, Math.min(subpartitions.size() - 1, reducer - first)));
        if (!target.takesCurrentType) {
            target.lists.add(new BatchList(spills, Objects.requireNonNull(rowType)));
            target.takesCurrentType = true;
        }
        serialized.reset();
        serialized.writeBytes(batch, offset, length);
        target.lists.getLast().addSerialized(serialized, rows);
        target.bytes += length;
    }

    Set<RecordLayout> layouts() {
        return layouts;
    }

    long bytes(int from, int end) {
        return range(from, end).stream()
                .mapToLong(subpartition -> subpartition.bytes)
                .sum();
    }

    private List<Subpartition> range(int from, int end) {
        return subpartitions.subList(from - first, end - first);
    }

    /** Returns the rows of some subpartitions, which can be read once. Closing the result frees them. */
    BatchSource read(int from, int end) {
        List<Subpartition> range = range(from, end);
        return new BatchSource() {
            private int next;
            private @Nullable BatchSource reader;

            @Override
            public @Nullable Batch next() throws IOException {
                for (; next < range.size(); next++) {
                    for (Deque<BatchList> lists = range.get(next).lists;
                            !lists.isEmpty();
                            lists.removeFirst().close()) {
                        reader = reader == null ? lists.getFirst().read() : reader;
                        Batch pairs = reader.next();
                        if (pairs != null) {
                            return pairs;
                        }
                        reader = null;
                    }
                }
                return null;
            }

            @Override
            public void close() throws IOException {
                free(range);
            }
        };
    }

    private static void free(List<Subpartition> range) throws IOException {
        Cleanup cleanup = new Cleanup();
        for (Subpartition subpartition : range) {
            subpartition.lists.forEach(list -> cleanup.run(list::close));
            subpartition.lists.clear();
        }
        cleanup.throwFailure();
    }

    @Override
    public void close() throws IOException {
        free(subpartitions);
    }
}
