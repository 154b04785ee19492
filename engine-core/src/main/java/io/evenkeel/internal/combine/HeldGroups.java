package io.evenkeel.internal.combine;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.project.FlatObjects;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.hash.RowsByKey;
import io.evenkeel.internal.sort.RecordCursor;
import io.evenkeel.internal.sort.RecordList;
import io.evenkeel.internal.vector.Batch;
import java.io.Closeable;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The groups of flat pairs that are all in memory, in the order that a {@link RecordGrouper} gives. Confined to the task's thread. */
public final class HeldGroups implements KeyGroups<Object> {
    /** So many groups are looked for at a time, side by side. */
    private static final int MOST_FETCHED = 1 << 7;

    private final RowsByKey held;
    private final Closeable memory;
    private final long[] hashes;
    private final int[] order;
    private final ByteWriter key = new ByteWriter(0);

    /** The groups that were looked for last: their keys, and where their rows begin and end. */
    private final Batch keys;

    private final int[] groups = new int[MOST_FETCHED];
    private final int[] starts = new int[MOST_FETCHED];
    private final int[] ends = new int[MOST_FETCHED];
    private final @Nullable GroupWindows windows;
    private int ordinal;

    /** How many values the groups have up to the one at hand, and with it. */
    private int before;

    private int behind;

    private HeldGroups(RowsByKey held, Closeable memory) {
        this.held = held;
        this.memory = memory;
        this.keys = new Batch(held.rowType()).keys();
        this.hashes = new long[held.keys().size()];
        for (int first = 0; first < hashes.length; first += MOST_FETCHED) {
            hashKeys(first, Math.min(MOST_FETCHED, hashes.length - first));
        }
        this.order = HashOrder.of(hashes, hashes.length);
        this.windows = FlatObjects.of(held.values().rowType(), held.values().size())
                .map(objects -> new GroupWindows(held, order, objects))
                .orElse(null);
    }

    /**
     * The groups, unless two keys have one hash, which does not tell their order.
     *
     * @param memory is closed with them
     */
    public static Optional<HeldGroups> of(RowsByKey held, Closeable memory) {
        HeldGroups made = new HeldGroups(held, memory);
        for (int i = 1; i < made.order.length; i++) {
            if (made.hashes[made.order[i - 1]] == made.hashes[made.order[i]]) {
                return Optional.empty();
            }
        }
        return Optional.of(made);
    }

    private void hashKeys(int first, int count) {
        GroupByHash.ascend(first, count, groups);
        held.keys().keys(groups, count, keys);
        for (int row = 0; row < count; row++) {
            key.reset();
            keys.write(row, key);
            hashes[first + row] = StructuralHash.hashBytes(key.array(), 0, key.position());
        }
    }

    @Override
    public boolean next() {
        if (ordinal < order.length && ordinal % MOST_FETCHED == 0) {
            fetch(Math.min(MOST_FETCHED, order.length - ordinal));
        }
        if (ordinal++ >= order.length) {
            return false;
        }
        before = behind;
        behind += ends[row()] - starts[row()];
        return true;
    }

    private void fetch(int count) {
        System.arraycopy(order, ordinal, groups, 0, count);
        held.keys().keys(groups, count, keys);
        for (int i = 0; i < count; i++) {
            starts[i] = held.start(groups[i]);
            ends[i] = held.start(groups[i] + 1);
        }
    }

    private int row() {
        return (ordinal - 1) % MOST_FETCHED;
    }

    @Override
    public long hash() {
        return hashes[groups[row()]];
    }

    @Override
    public Object key() {
        return keys.value(row());
    }

    @Override
    public RecordList records(int side) {
        return new Values(held.values(), starts[row()], ends[row()]);
    }

    @Override
    @SuppressWarnings("unchecked") // the columns are those of the codec
    public <V> GroupValues<V> values(int side, Codec<V> codec) {
        GroupWindows made = windows;
        int group = ordinal - 1;
        int first = before;
        return new GroupValues<>(
                this, records(side), codec, made == null ? null : () -> (Iterator<V>) made.values(group, first));
    }

    @Override
    public long ordinal() {
        return ordinal;
    }

    @Override
    public void close() throws IOException {
        ordinal = order.length + 1;
        memory.close();
    }

    private record Values(Batch rows, int start, int end) implements RecordList {
        @Override
        public long count() {
            return (long) end - start;
        }

        @Override
        public RecordCursor open() {
            return new RecordCursor() {
                private final ByteWriter value = new ByteWriter(0);
                private int next = start;

                @Override
                public boolean next() {
                    if (next == end) {
                        return false;
                    }
                    value.reset();
                    rows.write(next++, value);
                    return true;
                }

                @Override
                public byte[] array() {
                    return value.array();
                }

                @Override
                public int offset() {
                    return 0;
                }

                @Override
                public int length() {
                    return value.position();
                }

                @Override
                public void close() {}
            };
        }
    }
}
