package io.evenkeel.internal.exec.group;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.Positions;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Diverts the values of hot keys into lists of their own, while all other pairs are sorted. In a skewed partition these are most rows,
 * and they are then neither sorted nor merged nor copied again.
 *
 * <p>A key is hot if it makes up an eighth of a sample of recent rows. A sample yields at most one key, and each is drawn from twice as
 * many rows as the one before, so hot keys stay few even if the input is ordered by key. The rows of a key that came before it was found
 * are sorted with the others. So every hot key has a group there, which {@link #completing} extends. Keys are compared by their
 * encodings, so only those of a canonical codec can be hot.
 *
 * <p>Confined to the task's thread.
 */
final class HotKeyLists implements Closeable {

    private static final int SAMPLE_SIZE = 256;
    private static final int MIN_FREQUENCY = SAMPLE_SIZE / 8;

    /** The first sample has every sixteenth row. */
    private static final int FIRST_STRIDE = 16;

    @SuppressWarnings("ArrayRecordComponent") // never modified
    private record HotKey(long hash, byte[] encoding, List<SpillableValues> values) {}

    private final SpillContext context;
    private final GroupSchema schema;
    private final List<HotKey> hotKeys = new ArrayList<>();
    private final ByteWriter encoded = new ByteWriter(0);
    private final int[] hotRows = new int[Batch.MAX_ROWS];

    private final long[] sample = new long[SAMPLE_SIZE];
    private int sampled;
    private long stride = FIRST_STRIDE;
    private long skipped;

    /** The hash that the last sample found, until a row with it is seen again. */
    private long candidate;

    private boolean hasCandidate;

    HotKeyLists(SpillContext context, GroupSchema schema) {
        this.context = context;
        this.schema = schema;
    }

    /** Takes the values of hot keys. Stores the positions of all other rows in {@code rest}, and returns their number. */
    int divert(int side, Batch pairs, long[] hashes, int[] rest) throws IOException {
        Batch keys = pairs.keys();
        int count = pairs.size();
        Positions.ascend(0, count, rest);
        for (HotKey hot : hotKeys) {
            int hotCount = 0;
            int restCount = 0;
            for (int i = 0; i < count; i++) {
                int row = rest[i];
                if (hashes[row] == hot.hash && hasKey(keys, row, hot)) {
                    hotRows[hotCount++] = row;
                } else {
                    rest[restCount++] = row;
                }
            }
            hot.values.get(side).add(pairs.values(), hotRows, hotCount);
            count = restCount;
        }
        if (schema.keyType().ownCodec().canonical()) {
            sample(hashes, rest, count);
            adoptCandidate(keys, hashes, rest, count);
        }
        return count;
    }

    private boolean hasKey(Batch keys, int row, HotKey hot) {
        if (keys.codec().isOneWord()) { // the hash of one word is a permutation of it
            return true;
        }
        encoded.reset();
        keys.write(row, encoded);
        return isEncoded(hot);
    }

    private boolean isEncoded(HotKey hot) {
        return Arrays.equals(encoded.array(), 0, encoded.position(), hot.encoding, 0, hot.encoding.length);
    }

    private void sample(long[] hashes, int[] rows, int count) {
        for (; skipped < count; skipped += stride) {
            sample[sampled++] = hashes[rows[(int) skipped]];
            if (sampled == SAMPLE_SIZE) {
                findCandidate();
                sampled = 0;
                stride *= 2;
            }
        }
        skipped -= count;
    }

    private void findCandidate() {
        Arrays.sort(sample);
        int maxFrequency = MIN_FREQUENCY - 1;
        for (int start = 0, end = 0; start < SAMPLE_SIZE; start = end) {
            while (end < SAMPLE_SIZE && sample[end] == sample[start]) {
                end++;
            }
            if (end - start > maxFrequency) {
                maxFrequency = end - start;
                candidate = sample[start];
                hasCandidate = true;
            }
        }
    }

    /** Makes the key of a row with the candidate's hash hot. That row is sorted, which guarantees a group for the key. */
    private void adoptCandidate(Batch keys, long[] hashes, int[] rows, int count) {
        for (int i = 0; hasCandidate && i < count; i++) {
            if (hashes[rows[i]] == candidate) {
                encoded.reset();
                keys.write(rows[i], encoded);
                hotKeys.add(new HotKey(candidate, encoded.toByteArray(), SpillableValues.forEachSide(context, schema)));
                hasCandidate = false;
            }
        }
    }

    /** Returns the sorted groups, extended by the diverted values. Closing the result closes them and these lists. */
    GroupCursor completing(GroupCursor groups) {
        return hotKeys.isEmpty() ? groups : new Completed(groups);
    }

    private final class Completed implements GroupCursor {

        private final GroupCursor groups;
        private @Nullable HotKey current;

        Completed(GroupCursor groups) {
            this.groups = groups;
        }

        @Override
        public boolean next() throws IOException {
            if (current != null) {
                Cleanup.closeAll(current.values);
                current = null;
            }
            if (!groups.next()) {
                return false;
            }
            for (HotKey hot : hotKeys) {
                current = hot.hash == groups.hash() && isCurrentKey(hot) ? hot : current;
            }
            return true;
        }

        @SuppressWarnings("NullAway") // a codec that accepts null writes null
        private boolean isCurrentKey(HotKey hot) {
            encoded.reset();
            schema.keyType().ownCodec().write(groups.key(), encoded);
            return isEncoded(hot);
        }

        @Override
        public long hash() {
            return groups.hash();
        }

        @Override
        public @Nullable Object key() {
            return groups.key();
        }

        @Override
        public ValueList values(int side) {
            ValueList first = groups.values(side);
            return current == null
                    ? first
                    : new Concatenation(
                            first, current.values.get(side), schema.values().get(side));
        }

        @Override
        public void close() throws IOException {
            Cleanup.closeAll(List.of(groups, HotKeyLists.this));
        }
    }

    private record Concatenation(ValueList first, ValueList second, RowDecoder decoder) implements ValueList {

        @Override
        public long count() {
            return first.count() + second.count();
        }

        @Override
        public int rowsAtATime() {
            return Math.min(first.rowsAtATime(), second.rowsAtATime());
        }

        @Override
        public BatchSource batches() {
            BatchSource head = first.batches();
            BatchSource tail = second.batches();
            return () -> {
                Batch next = head.next();
                return next != null ? next : tail.next();
            };
        }

        @Override
        public Iterator<@Nullable Object> iterator() {
            return decoder.iterator(batches(), count());
        }
    }

    @Override
    public void close() throws IOException {
        Cleanup.closeAll(hotKeys.stream().flatMap(hot -> hot.values.stream()).toList());
    }
}
