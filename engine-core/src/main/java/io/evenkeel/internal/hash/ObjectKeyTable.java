package io.evenkeel.internal.hash;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.HashSlots;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The table for {@link KeyKind#OBJECT} keys. It stores the first key of each group encoded, and decodes it when another
 * key has the same hash. Most keys of a large table therefore have no object for the garbage collector to copy. There are two indexes:
 *
 * <ul>
 *   <li>By encoding. Most equal keys have equal bytes, so most rows are found without being decoded, however poor their
 *       {@code hashCode} is. Equal bytes prove equality only after one decoded row was equal to the stored key, because an
 *       {@code equals} that compares NaN with {@code ==} makes a key differ from its own copy.
 *   <li>By {@link StructuralHash}, for all other rows. Groups with one hash share a slot and form a chain, so that they do not
 *       slow down the lookup of other hashes.
 * </ul>
 *
 * Confined to one thread.
 */
final class ObjectKeyTable extends GroupByHash {
    /** The estimated ratio of the heap size of a key to the length of its encoding. */
    private static final int OBJECT_FACTOR = 4;

    /** The entries of a group in all arrays, and the header of its object. */
    private static final int GROUP_BYTES = 72;

    /** From this length on, a search of a chain is slower than a lookup in {@link #searched}. */
    private static final int LONG_CHAIN = 16;

    private static final int MAX_SEARCHED_BYTES = 1 << 21;

    /** The rows of a batch are looked up in chunks of this size, so that their cache misses overlap. */
    private static final int CHUNK_ROWS = 64;

    private final Codec<Object> codec;
    private final Groups stored;

    /** The encodings of the keys that are being looked up, with their offsets and hashes, and the index of the current one. */
    private final ByteWriter encoded = new ByteWriter(0);

    private final int[] offsets = new int[CHUNK_ROWS + 1];
    private final int[] encodingHashes = new int[CHUNK_ROWS];
    private int current;

    /** The keys of a chunk that their encodings did not find: their indexes, objects and hashes. */
    private final int[] missed = new int[CHUNK_ROWS];

    private final @Nullable Object[] missedKeys = new Object[CHUNK_ROWS];
    private final int[] missedHashes = new int[CHUNK_ROWS];

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private long prefetched;

    private final ByteReader reader = new ByteReader();

    /** The results of recent searches of long chains, by encoding, so that a missing key that repeats is searched once. */
    private final Map<ByteBuffer, Integer> searched = new HashMap<>();

    private int searchedBytes;

    /** The state that views share. */
    private static final class Groups {
        final ByteWriter encodings = new ByteWriter(0);

        /** The offset of each group's encoding, and the end of the last one. */
        int[] offsets = {0};

        /** The keys that have been decoded. */
        @Nullable
        Object[] objects = {};

        /** The next group in the chain of a hash. */
        int[] next = {};

        /** Whether a group's key equals its copies. Views set this without synchronisation: a lost write costs a comparison. */
        boolean[] equalsCopy = {};

        long[] byEncoding = HashSlots.withRoom(new long[0], 0);
        long[] byHash = HashSlots.withRoom(new long[0], 0);
        int size;
        int longest;

        /** The keys of the groups before this one are all decoded. */
        int decoded;

        void grow(int capacity) {
            offsets = Arrays.copyOf(offsets, capacity + 1);
            objects = Arrays.copyOf(objects, capacity);
            next = Arrays.copyOf(next, capacity);
            equalsCopy = Arrays.copyOf(equalsCopy, capacity);
            byEncoding = HashSlots.withRoom(byEncoding, capacity);
            byHash = HashSlots.withRoom(byHash, capacity);
        }
    }

    ObjectKeyTable(RowType type) {
        this(type, new Groups());
    }

    private ObjectKeyTable(RowType type, Groups stored) {
        super(type, SpareArrays.NONE);
        this.codec = type.ownCodec();
        this.stored = stored;
    }

    @Override
    public GroupByHash view() {
        synchronized (stored) { // views only read the objects
            for (; stored.decoded < stored.size; stored.decoded++) {
                storedKey(stored.decoded);
            }
        }
        return new ObjectKeyTable(type, stored);
    }

    @Override
    public int size() {
        return stored.size;
    }

    @Override
    public int capacity(int more) {
        return Math.max(stored.objects.length, HashSlots.roundedUp(stored.size + more));
    }

    @Override
    public long bytes(int more) {
        return (long) GROUP_BYTES * capacity(more) + valueBytes();
    }

    @Override
    public long valueBytes() {
        return stored.encodings.array().length + (long) OBJECT_FACTOR * stored.encodings.position();
    }

    @Override
    public int rowsAtATime() {
        return Batch.rowsAtATime(1L + stored.longest);
    }

    @Override
    public void add(Batch keys, int[] groups) {
        lookUp(keys, groups, true);
    }

    @Override
    public void find(Batch keys, int[] groups) {
        lookUp(keys, groups, false);
    }

    private void lookUp(Batch keys, int[] groups, boolean adds) {
        for (int first = 0; first < keys.size(); first += CHUNK_ROWS) {
            int count = Math.min(CHUNK_ROWS, keys.size() - first);
            encode(keys, first, count);
            prefetch(stored.byEncoding, encodingHashes, count);
            int misses = findEncodings(count, groups, first);
            for (int i = 0; i < misses; i++) {
                current = missed[i];
                missedKeys[i] = decode();
                missedHashes[i] = hash(missedKeys[i]);
            }
            prefetch(stored.byHash, missedHashes, misses);
            for (int i = 0; i < misses; i++) {
                current = missed[i];
                groups[first + current] = lookUpDecoded(missedKeys[i], missedHashes[i], adds);
                missedKeys[i] = null;
            }
        }
    }

    private void encode(Batch keys, int first, int count) {
        encoded.reset();
        for (int i = 0; i < count; i++) {
            keys.write(first + i, encoded);
            endEncoding(i);
        }
    }

    private void endEncoding(int index) {
        current = index;
        offsets[index + 1] = encoded.position();
        encodingHashes[index] = (int) StructuralHash.hashBytes(encoded.array(), offsets[index], length());
    }

    /** Returns the length of the current encoding. */
    private int length() {
        return offsets[current + 1] - offsets[current];
    }

    private void prefetch(long[] slots, int[] hashes, int count) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += slots[hashes[i] >>> HashSlots.shift(slots)];
        }
        prefetched = sum;
    }

    /** Stores the groups of the keys whose encodings prove them, and returns the number of the others. */
    private int findEncodings(int count, int[] groups, int first) {
        int misses = 0;
        for (current = 0; current < count; current++) {
            int group = group(stored.byEncoding[encodingSlot()]);
            groups[first + current] = group;
            if (group == NONE || !stored.equalsCopy[group]) {
                missed[misses++] = current;
            }
        }
        return misses;
    }

    /** @param key decoded from the current encoding */
    private int lookUpDecoded(@Nullable Object key, int hash, boolean adds) {
        int sameBytes = group(stored.byEncoding[encodingSlot()]);
        if (sameBytes != NONE) {
            if (stored.equalsCopy[sameBytes] || StructuralEquality.equals(decode(), key)) {
                stored.equalsCopy[sameBytes] = true;
                return sameBytes;
            }
            // A key that differs from its copy equals no key, since equality is symmetric and transitive.
            return adds ? ~append() : NONE;
        }
        int group = !adds && isLongChain(hash) ? findRemembering(key, hash) : find(key, hash);
        return group == NONE && adds ? ~insert(hash) : group;
    }

    private boolean isLongChain(int hash) {
        int group = group(stored.byHash[hashSlot(hash)]);
        for (int length = 1; length < LONG_CHAIN && group != NONE; length++) {
            group = stored.next[group];
        }
        return group != NONE;
    }

    private int findRemembering(@Nullable Object key, int hash) {
        if (searchedBytes > MAX_SEARCHED_BYTES) {
            forgetSearches();
        }
        return searched.computeIfAbsent(
                ByteBuffer.wrap(Arrays.copyOfRange(encoded.array(), offsets[current], offsets[current + 1])), bytes -> {
                    searchedBytes += bytes.capacity() + 2 * GROUP_BYTES;
                    return find(key, hash);
                });
    }

    private void forgetSearches() {
        searched.clear();
        searchedBytes = 0;
    }

    @Override
    @SuppressWarnings("NullAway") // a codec that accepts null writes null
    public int add(@Nullable Object key) {
        int hash = hash(key);
        int group = find(key, hash);
        if (group != NONE) {
            return group;
        }
        encoded.reset();
        codec.write(key, encoded);
        endEncoding(0);
        // The copy may equal a stored key although the original does not, for example if it has lost a transient field.
        return stored.byEncoding[encodingSlot()] == 0 ? ~insert(hash) : lookUpDecoded(decode(), hash, true);
    }

    @Override
    void addDistinct(Batch keys) {
        for (int row = 0; row < keys.size(); row++) {
            encode(keys, row, 1);
            insert(hash(decode()));
        }
    }

    @Override
    public int find(@Nullable Object key) {
        return find(key, hash(key));
    }

    private int find(@Nullable Object key, int hash) {
        int group = group(stored.byHash[hashSlot(hash)]);
        while (group != NONE && !StructuralEquality.equals(storedKey(group), key)) {
            group = stored.next[group];
        }
        return group;
    }

    private @Nullable Object storedKey(int group) {
        Object key = stored.objects[group];
        if (key == null) {
            key = codec.read(open(group));
            stored.objects[group] = key;
        }
        return key;
    }

    /** Stores the current encoding as a new group that lookups can find. */
    private int insert(int hash) {
        forgetSearches();
        int group = append();
        int slot = hashSlot(hash);
        stored.next[group] = group(stored.byHash[slot]);
        stored.byHash[slot] = HashSlots.slot(hash, group + 1);
        stored.byEncoding[encodingSlot()] = HashSlots.slot(encodingHashes[current], group + 1);
        return group;
    }

    /** Stores the current encoding as a new group. */
    private int append() {
        if (stored.size == stored.next.length) {
            stored.grow(capacity(1));
        }
        int group = stored.size++;
        stored.encodings.writeBytes(encoded.array(), offsets[current], length());
        stored.offsets[group + 1] = stored.encodings.position();
        stored.longest = Math.max(stored.longest, length());
        return group;
    }

    /** Returns the slot that has this hash, or the empty one where it belongs. */
    private int hashSlot(int hash) {
        long[] slots = stored.byHash;
        int at = hash >>> HashSlots.shift(slots);
        while (slots[at] != 0 && HashSlots.hash(slots[at]) != hash) {
            at = (at + 1) & (slots.length - 1);
        }
        return at;
    }

    /** Returns the slot that has the current encoding, or the empty one where it belongs. */
    private int encodingSlot() {
        int hash = encodingHashes[current];
        long[] slots = stored.byEncoding;
        int at = hash >>> HashSlots.shift(slots);
        while (slots[at] != 0 && !(HashSlots.hash(slots[at]) == hash && hasCurrentEncoding(group(slots[at])))) {
            at = (at + 1) & (slots.length - 1);
        }
        return at;
    }

    private boolean hasCurrentEncoding(int group) {
        return Arrays.equals(
                stored.encodings.array(),
                stored.offsets[group],
                stored.offsets[group + 1],
                encoded.array(),
                offsets[current],
                offsets[current + 1]);
    }

    private static int group(long slot) {
        return (int) slot - 1;
    }

    private static int hash(@Nullable Object key) {
        return (int) StructuralHash.hash(key);
    }

    /** Positions the reader at the key of a group. */
    private ByteReader open(int group) {
        reader.reset(
                stored.encodings.array(), stored.offsets[group], stored.offsets[group + 1] - stored.offsets[group]);
        return reader;
    }

    private @Nullable Object decode() {
        reader.reset(encoded.array(), offsets[current], length());
        return codec.read(reader);
    }

    @Override
    public void keys(int[] groups, int count, Batch into) {
        into.size(0);
        for (int row = 0; row < count; row++) {
            into.read(open(groups[row]));
        }
    }
}
