package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.MemoryConsumer;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.spill.PartitionedSpill;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Merges pairs of a key and the numbers that were combined for it, however many keys there are, and gives each key once. Groups
 * that memory does not hold are spilled by partition, and each of these is merged by itself; nothing is sorted. It can be asked
 * to spill at any time, also while it is read. Keys are equal if their bytes are. Confined to the task's thread.
 */
public final class MergedGroups implements BatchSource, MemoryConsumer {
    /** So few groups are never spilled, unless their keys are long: partitions must get smaller. */
    private static final int FEWEST_SPILLED = 16;

    private static final int FEWEST_SPILLED_BYTES = 1 << 15;

    /** Keys that are still together on this level have one hash. */
    private static final int MOST_LEVELS = 12;

    private final SpillContext context;
    private final Combiner<Object, Object> combiner;
    private final MemoryLease held;
    private final Batch given;
    private final Runnable checkCancelled;
    private GroupTable table;

    /** The group that is given next. */
    private int next;

    /** Gets the table when memory is short. */
    private @Nullable PartitionedSpill overflow;

    /** Spills with partitions that are still due, the deepest first. */
    private final Deque<PartitionedSpill> due = new ArrayDeque<>();

    public MergedGroups(
            SpillContext context, Combiner<Object, Object> combiner, RowType pairs, Runnable checkCancelled) {
        this.context = context;
        this.combiner = combiner;
        this.checkCancelled = checkCancelled;
        this.held = context.memory().lease(this);
        this.given = new Batch(pairs);
        this.table = new GroupTable(combiner, given.keys());
    }

    @Override
    public String name() {
        return "aggregation of numbers";
    }

    /** Takes all that an input has; before any group is asked for. */
    public void merge(BatchSource input) throws IOException {
        for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
            checkCancelled.run();
            reserve(pairs.size());
            table.merge(pairs);
        }
    }

    /** A table that is not worth spilling takes the rows at hand in any case. */
    private void reserve(int rows) throws IOException {
        long missing = table.bytes(rows) - held.bytes();
        if (missing > 0 && due.size() == MOST_LEVELS) {
            held.require(missing);
        } else if (missing > 0 && (table.bytes(rows) > GroupTable.MOST_BYTES || !held.grow(missing))) {
            spill(missing);
        }
        held.shrinkTo(table.bytes(rows));
    }

    @Override
    public void spill(long wantedBytes) throws IOException {
        int left = table.size() - next;
        if (due.size() < MOST_LEVELS
                && (left >= FEWEST_SPILLED || (left > 1 && table.keyBytes() > FEWEST_SPILLED_BYTES))) {
            spillTable();
        } else if (left == 0) {
            clear();
        }
    }

    private PartitionedSpill spillTable() throws IOException {
        PartitionedSpill spill =
                overflow == null ? new PartitionedSpill(context, given.rowType(), due.size()) : overflow;
        overflow = spill;
        for (Batch pairs = new Batch(given.rowType()); next < table.size(); next += pairs.size()) {
            table.store(next, pairs);
            spill.add(pairs);
        }
        spill.flush();
        clear();
        return spill;
    }

    private void clear() {
        table = new GroupTable(combiner, given.keys());
        next = 0;
        held.close();
    }

    @Override
    public @Nullable Batch next() throws IOException {
        while (overflow != null || next == table.size()) {
            if (overflow != null) {
                due.push(spillTable());
                overflow = null;
                due.element().finish();
            }
            clear();
            while (!due.isEmpty() && !due.element().hasNext()) {
                due.pop().close();
            }
            if (due.isEmpty()) {
                return null;
            }
            merge(due.element().next());
        }
        table.store(next, given);
        next += given.size();
        return given;
    }

    @Override
    public void close() throws IOException {
        clear();
        if (overflow != null) {
            due.push(overflow);
            overflow = null;
        }
        PartitionedSpill.closeAll(due);
    }
}
