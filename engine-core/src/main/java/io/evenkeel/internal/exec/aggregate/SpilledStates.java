package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.spill.PartitionedSpill;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pairs of keys and states that an aggregation has spilled, by hash partition. Spills form a stack: a partition that overflows
 * while it is merged starts a deeper level, which is read before the next partition. The pairs of a key keep their order. Confined
 * to the task's thread.
 */
final class SpilledStates implements Closeable {

    private final SpillContext context;
    private final RowTypeMatcher matcher = new RowTypeMatcher();

    /** The deepest level is first. */
    private final Deque<Level> levels = new ArrayDeque<>();

    /** The level being written, which is not on the stack yet. */
    private Level open = new Level();

    /** The number of levels so far, which seeds the hash function of the next. */
    private int seed;

    /** One spill. It has a file for each run of batches of one row type, and all files are partitioned alike. */
    private static final class Level {
        final List<PartitionedSpill> files = new ArrayList<>();

        @Nullable
        RowType lastType;

        int maxGroups = Integer.MAX_VALUE;
    }

    SpilledStates(SpillContext context) {
        this.context = context;
    }

    /** Returns whether pairs were added since the last call of {@link #nextPartition}. */
    boolean isWriting() {
        return !open.files.isEmpty();
    }

    /** Returns true only if no partition is left to read. */
    boolean isEmpty() {
        return levels.isEmpty() && !isWriting();
    }

    void add(Batch pairs) throws IOException {
        if (open.lastType == null || !matcher.matches(open.lastType, pairs.rowType())) {
            finishFile();
            open.files.add(new PartitionedSpill(context, pairs.rowType(), seed));
            open.lastType = pairs.rowType();
        }
        lastFile().add(pairs);
    }

    /** Writes the buffered pairs, which counts as one spill in the task's metrics. */
    void flush() throws IOException {
        lastFile().flush();
    }

    /** Limits the number of keys that are merged at a time when the level being written is read. */
    void limitGroups(int maxGroups) {
        open.maxGroups = maxGroups;
    }

    /** Returns the limit for the partition that {@link #nextPartition} has returned. */
    int maxGroups() {
        return levels.element().maxGroups;
    }

    private PartitionedSpill lastFile() {
        return open.files.get(open.files.size() - 1);
    }

    private void finishFile() throws IOException {
        if (isWriting()) {
            lastFile().finish();
        }
    }

    /** Returns the pairs of the next partition, which may be empty, or null if all have been read. */
    @Nullable
    BatchSource nextPartition() throws IOException {
        finishFile();
        while (!levels.isEmpty() && !levels.element().files.get(0).hasNext()) {
            PartitionedSpill.closeAll(levels.pop().files);
        }
        if (isWriting()) {
            levels.push(open);
            open = new Level();
            seed++;
        }
        if (levels.isEmpty()) {
            return null;
        }
        Deque<BatchSource> parts = new ArrayDeque<>();
        for (PartitionedSpill file : levels.element().files) {
            parts.add(file.next());
        }
        return () -> {
            for (; !parts.isEmpty(); parts.remove()) {
                Batch pairs = parts.element().next();
                if (pairs != null) {
                    return pairs;
                }
            }
            return null;
        };
    }

    /** Deletes all files. Idempotent. */
    @Override
    public void close() throws IOException {
        List<PartitionedSpill> files = new ArrayList<>(open.files);
        levels.forEach(level -> files.addAll(level.files));
        levels.clear();
        open = new Level();
        PartitionedSpill.closeAll(files);
    }
}
