package io.evenkeel.internal.exec.group;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The groups of pairs that were sorted by the hash of their keys. Neither all keys, nor the values of one key, nor the keys of one hash
 * need to fit into memory, and the order is that of {@link HashGroups}. Confined to the task's thread.
 */
final class SortedGroups implements GroupCursor {

    /*
     * The hashes whose pairs are entirely within the sorters' current batches are grouped by a HashGroups, which also
     * distinguishes keys with equal hashes.  The pairs of any other hash may be arbitrarily many. They nearly always
     * have one key, whose values are copied to spillable lists. Further keys with that hash are numbered in the order
     * of their first rows, and their pairs are sorted again, by that number instead of the hash. These are read in the
     * same way before the next hash. Keys that do not fit into the table of numbers all get the highest label, and so
     * come back in one more round. Every round emits its first key, whatever `equals` returns.
     */

    private static final long UNNUMBERED = Long.MAX_VALUE;

    private final SpillContext context;
    private final GroupSchema schema;
    private final long maxTableBytes;

    /** The pairs that are left. The first element has the keys that come next. */
    private final Deque<SortedSides> pending = new ArrayDeque<>();

    private @Nullable GroupCursor current;

    private final int[] groups = new int[Batch.MAX_ROWS];
    private final int[] firstKeyRows = new int[Batch.MAX_ROWS];
    private final int[] otherRows = new int[Batch.MAX_ROWS];
    private final long[] labels = new long[Batch.MAX_ROWS];

    /**
     * @param pairs finished; closed with this cursor
     * @param maxTableBytes the limit of a table of keys with one hash
     */
    SortedGroups(SpillContext context, GroupSchema schema, SortedSides pairs, long maxTableBytes) {
        this.context = context;
        this.schema = schema;
        this.maxTableBytes = maxTableBytes;
        pending.push(pairs);
    }

    @Override
    public boolean next() throws IOException {
        while (current == null || !current.next()) {
            closeCurrent();
            if (!dropExhausted()) {
                return false;
            }
            SortedSides pairs = pending.element();
            long first = pairs.firstLabel();
            long open = pairs.firstOpenLabel();
            if (first < open) {
                current = groupInMemory(pairs, open - 1);
            } else {
                groupOneLabel(pairs, first);
            }
        }
        return true;
    }

    /** Returns whether pairs are left. */
    private boolean dropExhausted() throws IOException {
        while (!pending.isEmpty() && !pending.element().hasNext()) {
            pending.pop().close();
        }
        return !pending.isEmpty();
    }

    private GroupCursor groupInMemory(SortedSides pairs, long lastLabel) throws IOException {
        HashGroups window = new HashGroups(context, schema);
        for (int side = 0; side < schema.sides(); side++) {
            Batch rows = pairs.next(side, lastLabel);
            if (rows != null) {
                window.add(side, rows);
            }
        }
        window.finish();
        return window;
    }

    /** Makes the first key of a label the current group, and leaves its other keys pending. */
    private void groupOneLabel(SortedSides pairs, long label) throws IOException {
        LargeGroup group = new LargeGroup(SpillableValues.forEachSide(context, schema));
        current = group;
        SortedSides others = new SortedSides(context, schema);
        pending.push(others);
        GroupByHash keys = GroupByHash.of(schema.keyType());
        boolean isFull = false;
        try (MemoryLease memory = context.memory().lease(new Unspillable("keys of one hash"))) {
            for (int side = 0; side < schema.sides(); side++) {
                for (Batch rows = pairs.next(side, label); rows != null; rows = pairs.next(side, label)) {
                    isFull = isFull || (keys.size() > 1 && !memory.growWithin(keys.bytes(rows.size()), maxTableBytes));
                    number(keys, rows.keys(), isFull);
                    split(side, rows, group.values.get(side), others);
                }
            }
        }
        Batch key = new Batch(schema.keyType());
        keys.keys(new int[] {0}, 1, key);
        group.key = key.value(0);
        group.hash = schema.hasher().of(key)[0];
        others.finish();
    }

    private void number(GroupByHash table, Batch keys, boolean isFull) {
        if (isFull) {
            table.find(keys, groups);
        } else {
            table.add(keys, groups);
        }
        for (int row = 0; row < keys.size(); row++) {
            labels[row] = groups[row] >= 0 ? groups[row] : isFull ? UNNUMBERED : ~groups[row];
        }
    }

    private void split(int side, Batch pairs, SpillableValues ofFirstKey, SortedSides others) throws IOException {
        int firstCount = 0;
        int otherCount = 0;
        for (int row = 0; row < pairs.size(); row++) {
            if (labels[row] == 0) {
                firstKeyRows[firstCount++] = row;
            } else {
                otherRows[otherCount++] = row;
            }
        }
        ofFirstKey.add(pairs.values(), firstKeyRows, firstCount);
        others.add(side, pairs, labels, otherRows, otherCount);
    }

    /** A cursor over one group. */
    private static final class LargeGroup implements GroupCursor {

        private final List<SpillableValues> values;
        private @Nullable Object key;
        private long hash;
        private boolean isVisited;

        LargeGroup(List<SpillableValues> values) {
            this.values = values;
        }

        @Override
        public boolean next() {
            boolean isFirst = !isVisited;
            isVisited = true;
            return isFirst;
        }

        @Override
        public long hash() {
            return hash;
        }

        @Override
        public @Nullable Object key() {
            return key;
        }

        @Override
        public ValueList values(int side) {
            return values.get(side);
        }

        @Override
        public void close() throws IOException {
            Cleanup.closeAll(values);
        }
    }

    @Override
    public long hash() {
        return Objects.requireNonNull(current).hash();
    }

    @Override
    public @Nullable Object key() {
        return Objects.requireNonNull(current).key();
    }

    @Override
    public ValueList values(int side) {
        return Objects.requireNonNull(current).values(side);
    }

    private void closeCurrent() throws IOException {
        GroupCursor last = current;
        current = null;
        if (last != null) {
            last.close();
        }
    }

    @Override
    public void close() throws IOException {
        List<Closeable> open = new ArrayList<>(pending);
        pending.clear();
        open.add(this::closeCurrent);
        Cleanup.closeAll(open);
    }
}
