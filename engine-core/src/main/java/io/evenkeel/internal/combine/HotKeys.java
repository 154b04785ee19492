package io.evenkeel.internal.combine;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.sort.SpillableRecords;
import io.evenkeel.internal.spill.SpillContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of hot keys, each in a list of its own as they come, while all other records go on to be grouped by sorting. Of a
 * skewed partition this is the greater part; it is neither sorted then nor copied for its group, and takes no memory for a key
 * with each value. Keys must be equal if their bytes are, so their codec must be canonical.
 *
 * <p>A key is hot when it is an eighth of a sample of the last records. A sample shows one key at most, and each is drawn from
 * twice as many records as the one before: so hot keys stay few, also where records come sorted by key. What came of a key before
 * it was known is grouped with the others: every key is there, and the values here {@link #completing complete} its group.
 *
 * <p>Confined to the task's thread.
 */
public final class HotKeys implements AutoCloseable {

    private static final int SAMPLE = 256;
    private static final int FEWEST_IN_SAMPLE = SAMPLE / 8;

    /** The first sample has every sixteenth record. */
    private static final int FIRST_DISTANCE = 16;

    private final SpillContext context;
    private final int sides;

    /** How many keys there may be: the lists take some memory even when they are spilled. */
    private final long mostKeys;

    private final List<HotKey> keys = new ArrayList<>();

    /** The hash of each key. */
    private long[] hashes = new long[4];

    private final long[] sample = new long[SAMPLE];
    private int sampled;
    private int distance = FIRST_DISTANCE;
    private int untilSampled = FIRST_DISTANCE;

    /**
     * Makes one that knows no key yet.
     *
     * @param sides how many sides there are; 1 to group, 2 to join
     * @param mostBytes how much memory may be taken at most that can't be given back by spilling; with 0 no key is hot
     */
    public HotKeys(SpillContext context, int sides, long mostBytes) {
        this.context = context;
        this.sides = sides;
        this.mostKeys = mostBytes / (sides * SpillableRecords.fewestBytes(context.settings()));
    }

    /**
     * Takes the value of a record if its key is hot; the bytes are copied.
     *
     * @param side which side it belongs to, from 0
     * @param hash the structural hash of the key
     * @param record the array that holds the key and, right behind it, the value
     * @param offset where the key begins
     * @param keyLength how long the key is
     * @param length how long key and value are together
     * @return false if it was not taken: it has to be grouped with the others
     */
    public boolean take(int side, long hash, byte[] record, int offset, int keyLength, int length) throws IOException {
        for (int i = 0; i < keys.size(); i++) {
            if (hashes[i] == hash) {
                return keys.get(i).take(side, record, offset, keyLength, length);
            }
        }
        if (--untilSampled == 0) {
            sample(hash);
            untilSampled = distance;
        }
        return false;
    }

    private void sample(long hash) {
        sample[sampled] = hash;
        sampled++;
        if (sampled < SAMPLE) {
            return;
        }
        Arrays.sort(sample);
        int most = 0;
        long mostFrequent = 0;
        int start = 0;
        for (int i = 1; i <= SAMPLE; i++) {
            if (i == SAMPLE || sample[i] != sample[start]) {
                if (i - start > most) {
                    most = i - start;
                    mostFrequent = sample[start];
                }
                start = i;
            }
        }
        if (most >= FEWEST_IN_SAMPLE && keys.size() < mostKeys) {
            add(mostFrequent);
        }
        sampled = 0;
        distance = Math.min(2 * distance, 1 << 30);
    }

    private void add(long hash) {
        if (keys.size() == hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * hashes.length);
        }
        hashes[keys.size()] = hash;
        keys.add(new HotKey(new GroupSides(context, sides)));
    }

    /**
     * Groups that go on with the values taken here; no more are taken then. Closing them closes this.
     *
     * @param groups of all records that were not taken
     * @param keyCodec the codec of the keys
     */
    public <K> KeyGroups<K> completing(KeyGroups<K> groups, Codec<K> keyCodec) {
        return keys.isEmpty() ? groups : new GroupsWithHotKeys<>(groups, keyCodec, this);
    }

    /** The values taken of the key that groups stand at; null if it is not hot. */
    @Nullable
    <K> GroupSides valuesOf(KeyGroups<K> groups, Codec<K> keyCodec) {
        for (int i = 0; i < keys.size(); i++) {
            if (hashes[i] == groups.hash()) {
                ByteWriter key = new ByteWriter(64);
                keyCodec.write(groups.key(), key);
                return keys.get(i).is(key.array(), 0, key.position()) ? keys.get(i).values : null;
            }
        }
        return null;
    }

    /** Frees the memory and deletes the files. Idempotent. */
    @Override
    public void close() throws IOException {
        Cleanup cleanup = new Cleanup();
        for (HotKey key : keys) {
            cleanup.run(key.values::close);
        }
        cleanup.throwFailure();
    }

    /** A key with its values, or until its next record comes, only with its hash. */
    private static final class HotKey {

        private final GroupSides values;
        private byte @Nullable [] key;

        HotKey(GroupSides values) {
            this.values = values;
        }

        /** Whether the key has these bytes. */
        boolean is(byte[] bytes, int start, int end) {
            return key != null && Arrays.equals(bytes, start, end, key, 0, key.length);
        }

        boolean take(int side, byte[] record, int offset, int keyLength, int length) throws IOException {
            if (key == null) {
                key = Arrays.copyOfRange(record, offset, offset + keyLength); // this one makes sure of a group
                return false;
            }
            if (!is(record, offset, offset + keyLength)) {
                return false;
            }
            values.append(side, record, offset + keyLength, length - keyLength);
            return true;
        }
    }
}
