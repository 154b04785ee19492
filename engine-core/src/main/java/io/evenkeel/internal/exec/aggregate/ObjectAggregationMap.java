package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.combine.HashOrder;
import io.evenkeel.internal.memory.MemoryConsumer;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.TaskMemory;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A map from key objects to what their values are combined to. Keys are equal by {@link StructuralEquality}. A key's entry is a
 * group with a number, from 0: its hash, its key and what it is combined to lie in columns, so that a row touches little memory.
 *
 * <p>It grows while memory is granted; then {@link #add} and {@link #merge} say no, and the caller empties it. What it
 * acquires is acquired for the owner, which may be asked to spill meanwhile and then clears it.
 *
 * <p>Confined to the task's thread.
 *
 * <p><b>How much it holds</b> is known of the columns, and an estimate of the objects, which are taken for {@value
 * #OBJECT_FACTOR} times their encoding. Of new keys, one of {@value #SAMPLED_KEYS} is encoded to know the average. Where values
 * are combined to objects, such a group, and every one that was combined {@value #HEAVY_UPDATES} times, is encoded again
 * whenever its values have doubled in number. So a group that grows evenly with its values is at most twice as large as it was
 * measured, and measuring costs no more than a fixed share of combining.
 */
final class ObjectAggregationMap<K, V, C> {
    /** One key with what its values are combined to. */
    record Entry<K, C>(long hash, K key, C combined) {}

    static final int OBJECT_FACTOR = 4;

    /** What a key takes in maps and lists of objects, without the key. */
    static final int ENTRY_BYTES = 128;

    static final int SAMPLED_KEYS = 16;
    static final int HEAVY_UPDATES = 64;
    private static final long SMALLEST_RESERVE = 16 * 1024;
    private static final int FIRST_GROUPS = 16;

    /** So many are near the processor anyway. */
    private static final int NEAR_GROUPS = 1 << 13;

    private static final int MOST_GROUPS = 1 << 27;

    /** Two slots, the hash, the key's reference and its object's header, and its place when they are put in order. */
    private static final int GROUP_BYTES = 2 * Long.BYTES + Long.BYTES + Integer.BYTES + 16 + Integer.BYTES;

    private static final long HASH_OF_SLOT = -1L << Integer.SIZE;

    private final Combiner<V, C> combiner;
    private final Codec<K> keyCodec;
    private final Codec<C> combinedCodec;
    private final MemoryLease held;
    private final ByteWriter scratch = new ByteWriter(64);

    /** The high half of a hash and the number of its group, counted from 1; 0 where there is none. */
    private long[] slots = {};

    private long[] hashes = {};
    private @Nullable Object[] keys = {};
    private GroupedAccumulator<V, C> combined;
    private final boolean hasObjects;
    private final long groupBytes;
    private int size;

    /** The class of all keys, if its values have a hash each; else null. */
    private @Nullable Class<?> numbers;

    /** How many values each group has, and its encoded length when it was measured; only where there are objects. */
    private int[] updates = {};

    private long[] measured = {};

    private long sampledGroups;
    private long sampledBytes;
    private long heavyGroups;
    private long heavyBytes;
    private boolean full;

    /** The groups that some rows are likely to have. */
    private final int[] fetched = new int[1 << 7];

    @SuppressWarnings("UnusedVariable") // it is written so that reads for the processor are not left out
    private long touched;

    /** How often it was emptied. */
    private int generation;

    /** Makes an empty map that holds nothing yet. */
    ObjectAggregationMap(
            Combiner<V, C> combiner,
            Codec<K> keyCodec,
            Codec<C> combinedCodec,
            TaskMemory memory,
            MemoryConsumer owner) {
        this.combiner = combiner;
        this.keyCodec = keyCodec;
        this.combinedCodec = combinedCodec;
        this.held = memory.lease(owner);
        this.combined = combiner.column();
        this.hasObjects = combined.hasObjects();
        this.groupBytes = GROUP_BYTES + combined.groupBytes() + (hasObjects ? Integer.BYTES + Long.BYTES : 0);
        resize(FIRST_GROUPS);
    }

    /**
     * Adds a value to a key.
     *
     * @param hash the structural hash of the key
     * @return false if there is no room; nothing was taken then
     */
    boolean add(K key, long hash, V value) throws Exception {
        int group = groupFor(key, hash);
        if (group < 0) {
            return false;
        }
        if (group < size) {
            combined.add(group, value);
            updated(group);
        } else {
            combined.create(group, value);
            insert(ValueCopier.copy(key), hash); // the key function may reuse the object
        }
        return true;
    }

    /** Adds what was combined elsewhere; otherwise as {@link #add}. */
    boolean merge(K key, long hash, C more) throws Exception {
        int group = groupFor(key, hash);
        if (group < 0) {
            return false;
        }
        if (group < size) {
            combined.merge(group, more);
            updated(group);
        } else {
            combined.put(group, more);
            insert(key, hash);
        }
        return true;
    }

    /**
     * Makes room for so many keys more; the owner may be asked to spill on the way.
     *
     * @return false if there is none: the next keys come one by one
     */
    boolean hasRoomFor(int more) throws IOException {
        while (!full && size + more > hashes.length) {
            int larger = 2 * hashes.length;
            if (larger > MOST_GROUPS || !reserve(larger) || held.bytes() < estimate(larger)) {
                return false; // also where the owner has spilled, and less was granted than the larger map takes
            }
            resize(larger);
        }
        return !full;
    }

    /** Combines what was taken from some rows, for whose keys {@link #hasRoomFor} has made room. */
    void addAll(RowValues rows, RowKeys keys) throws Exception {
        int[] groups = new int[rows.size()];
        if (rows.numbering() != null) {
            keys.begin(rows, generation);
            findNumbered(rows, keys, groups);
        } else {
            findKeys(rows, keys.hashes(rows), groups);
        }
        combined.addAll(groups, rows, 0);
        if (hasObjects) {
            updated(groups);
        }
        full = !reserve(hashes.length);
    }

    /** Measures what has grown or begun. The owner may be asked to spill on the way; then nothing is left to measure. */
    private void updated(int[] groups) throws IOException {
        int before = generation;
        boolean mayGrow = combined.mayGrow();
        for (int group : groups) {
            if (group >= 0 && mayGrow) {
                updated(group);
            } else if (group < 0 && isSampled(~group)) {
                sampledGroups++;
                measure(~group);
            }
            if (generation != before) {
                return;
            }
        }
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // only keys are put there
    private void findKeys(RowValues rows, long[] hashesOfRows, int[] groups) {
        Class<?> type = rows.numberKeys();
        for (int row = 0; row < groups.length; row++) {
            if (size > NEAR_GROUPS && row % fetched.length == 0) {
                fetch(hashesOfRows, row, Math.min(fetched.length, groups.length - row));
            }
            long hash = hashesOfRows[row];
            int group = type != null && type == numbers ? findNumber(hash) : find((K) rows.key(row), hash);
            groups[row] = group >= 0 ? group : ~beginOfMany((K) rows.key(row), hash);
        }
    }

    /**
     * Looks at what the keys of some rows are compared with first, for the processor's sake, which waits long for what lies far away,
     * but not one after the other.
     */
    private void fetch(long[] hashesOfRows, int from, int count) {
        int mask = slots.length - 1;
        for (int i = 0; i < count; i++) {
            long hash = hashesOfRows[from + i];
            int slot = StructuralHash.slot(hash, mask);
            int differing = (int) ((slots[slot] ^ hash) >>> Integer.SIZE);
            fetched[i] =
                    Math.max(0, (int) slots[(slot + ((differing | -differing) >>> (Integer.SIZE - 1))) & mask] - 1);
        }
        long all = 0;
        for (int i = 0; i < count; i++) {
            all += hashes[fetched[i]];
        }
        for (int i = 0; numbers == null && i < count; i++) {
            all += keys[fetched[i]] instanceof String text ? text.length() : 0;
        }
        touched = all;
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // only keys are put there
    private void findNumbered(RowValues rows, RowKeys known, int[] groups) {
        long[] numbersOfKeys = rows.keyNumbers();
        for (int row = 0; row < groups.length; row++) {
            int group = known.group(numbersOfKeys[row]) - 1;
            if (group < 0) {
                K key = (K) rows.key(row);
                long hash = StructuralHash.hash(key);
                group = find(key, hash);
                if (group < 0) {
                    group = beginOfMany(key, hash);
                    groups[row] = ~group;
                } else {
                    groups[row] = group;
                }
                known.put(numbersOfKeys[row], group + 1);
            } else {
                groups[row] = group;
            }
        }
    }

    /** The key's group; the next one, for which there is room, if it has none; below 0 if the map is full. */
    private int groupFor(K key, long hash) throws IOException {
        if (full) {
            return -1;
        }
        int group = find(key, hash);
        if (group >= 0) {
            return group;
        }
        full = !hasRoom();
        return full ? -1 : size;
    }

    /** The group of a number of the class that all keys have: its hash tells it from all others. */
    private int findNumber(long hash) {
        int mask = slots.length - 1;
        int slot = StructuralHash.slot(hash, mask);
        for (long known = slots[slot]; known != 0; known = slots[slot]) {
            if (((known ^ hash) & HASH_OF_SLOT) == 0 && hashes[(int) known - 1] == hash) {
                return (int) known - 1;
            }
            slot = slot + 1 & mask;
        }
        return -1;
    }

    private int find(K key, long hash) {
        int mask = slots.length - 1;
        int slot = StructuralHash.slot(hash, mask);
        for (long known = slots[slot]; known != 0; known = slots[slot]) {
            if (((known ^ hash) & HASH_OF_SLOT) == 0) {
                int group = (int) known - 1;
                if (hashes[group] == hash && (isNumber(key) || isKey(keys[group], key))) {
                    return group;
                }
            }
            slot = slot + 1 & mask;
        }
        return -1;
    }

    /** Whether its hash tells it from all keys that there are, so that these need not be fetched. */
    private boolean isNumber(K key) {
        return numbers != null && key != null && key.getClass() == numbers;
    }

    private static boolean isKey(@Nullable Object known, @Nullable Object key) {
        return known == key || StructuralEquality.equals(known, key);
    }

    /** Makes room for one group more. The owner may be asked to spill on the way, which makes the map small. */
    private boolean hasRoom() throws IOException {
        if (size == hashes.length) {
            int larger = 2 * size;
            if (larger > MOST_GROUPS || !reserve(larger)) {
                return false;
            }
            if (size > 0) {
                resize(larger);
            }
            return true;
        }
        return reserve(hashes.length);
    }

    private void resize(int groups) {
        hashes = Arrays.copyOf(hashes, groups);
        keys = Arrays.copyOf(keys, groups);
        combined.resize(groups);
        if (hasObjects) {
            updates = Arrays.copyOf(updates, groups);
            measured = Arrays.copyOf(measured, groups);
        }
        slots = new long[2 * groups];
        for (int group = 0; group < size; group++) {
            place(group);
        }
    }

    private void place(int group) {
        int mask = slots.length - 1;
        int slot = StructuralHash.slot(hashes[group], mask);
        while (slots[slot] != 0) {
            slot = slot + 1 & mask;
        }
        slots[slot] = (hashes[group] & HASH_OF_SLOT) | (group + 1);
    }

    private void insert(K key, long hash) throws IOException {
        int group = begin(key, hash);
        if (isSampled(group)) {
            sampledGroups++;
            measure(group);
            full = !reserve(hashes.length);
        }
    }

    /** Begins a group whose values come later. */
    private int beginOfMany(K key, long hash) {
        int group = begin(key, hash);
        if (!hasObjects && isSampled(group)) {
            sampledGroups++;
            measure(group);
        }
        return group;
    }

    /** Begins a group, for which there is room. */
    private int begin(K key, long hash) {
        int group = size++;
        if (group == 0) {
            numbers = key instanceof Integer || key instanceof Long ? key.getClass() : null;
        } else if (!isNumber(key)) {
            numbers = null;
        }
        hashes[group] = hash;
        keys[group] = key;
        place(group);
        if (hasObjects) {
            updates[group] = 1;
            measured[group] = 0;
        }
        return group;
    }

    private static boolean isSampled(int group) {
        return group % SAMPLED_KEYS == 0;
    }

    private void updated(int group) throws IOException {
        if (!hasObjects) {
            return;
        }
        if (!combined.mayGrow()) {
            full = combined.grownBytes() > 0 ? !reserve(hashes.length) : full;
            return;
        }
        int count = ++updates[group];
        if (Integer.bitCount(count) != 1) {
            return;
        }
        if (count == HEAVY_UPDATES) {
            heavyGroups++;
            if (isSampled(group)) {
                sampledGroups--;
                sampledBytes -= measured[group];
                measured[group] = 0;
            }
        }
        if (count >= HEAVY_UPDATES || isSampled(group)) {
            measure(group);
            full = !reserve(hashes.length);
        }
    }

    @SuppressWarnings("NullAway") // what is combined may be null
    private void measure(int group) {
        scratch.reset();
        keyCodec.write(key(group), scratch);
        if (!hasObjects) {
            sampledBytes += scratch.position();
            return;
        }
        combinedCodec.write(combined.get(group), scratch);
        long grown = scratch.position() - measured[group];
        measured[group] = scratch.position();
        if (updates[group] >= HEAVY_UPDATES) {
            heavyBytes += grown;
        } else {
            sampledBytes += grown;
        }
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // only keys are put there
    private K key(int group) {
        return (K) keys[group];
    }

    /** What it takes with columns for so many groups, one of them new. */
    private long estimate(int groups) {
        long average = sampledGroups == 0 ? 0 : sampledBytes / sampledGroups + 1;
        return groupBytes * groups
                + combined.grownBytes()
                + OBJECT_FACTOR * (heavyBytes + average * (size + 1 - heavyGroups));
    }

    /** The owner may be asked to spill on the way, which makes the map small and what is held enough. */
    private boolean reserve(int groups) throws IOException {
        long bytes = estimate(groups);
        if (bytes <= held.bytes()) {
            return true;
        }
        held.growUpTo(Math.max(bytes - held.bytes(), Math.max(SMALLEST_RESERVE, held.bytes() / 4)));
        return held.bytes() >= Math.min(bytes, estimate(size == 0 ? hashes.length : groups));
    }

    /** Fails, for lack of memory, as an empty map does that can't take even one key. */
    void requireRoom() throws IOException {
        held.requireRoom(SMALLEST_RESERVE);
        full = false;
    }

    /** How many keys there are. */
    int size() {
        return size;
    }

    /** The entries in the order of their hashes (unsigned), those of equal hash in the order they came. */
    List<Entry<K, C>> sortedEntries() {
        return entries(HashOrder.of(hashes, size));
    }

    /** The entries as they came, which is how they lie in memory. */
    List<Entry<K, C>> entries() {
        return entries(IntStream.range(0, size).toArray());
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // only keys are put there
    private List<Entry<K, C>> entries(int[] order) {
        long[] hashesOfGroups = hashes;
        @Nullable Object[] keysOfGroups = keys;
        GroupedAccumulator<V, C> combinedOfGroups = combined;
        return new GroupEntries<>(
                order,
                group -> new Entry<>(hashesOfGroups[group], (K) keysOfGroups[group], combinedOfGroups.get(group)));
    }

    /** Forgets all entries, and leaves their memory to the caller. */
    MemoryLease handOver() {
        generation++;
        size = 0;
        hashes = new long[0];
        keys = new Object[0];
        combined = combiner.column();
        resize(FIRST_GROUPS);
        sampledGroups = 0;
        sampledBytes = 0;
        heavyGroups = 0;
        heavyBytes = 0;
        full = false;
        return held.split(held.bytes());
    }

    /** Forgets all entries and gives the memory back. */
    void clear() {
        handOver().close();
    }
}
