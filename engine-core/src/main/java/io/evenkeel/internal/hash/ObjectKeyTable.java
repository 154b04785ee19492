package io.evenkeel.internal.hash;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.HashSlots;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The table for {@link KeyKind#OBJECT} keys. It stores the first key of each group encoded and as a private copy, and has two
 * indexes:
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

    private final Codec<Object> codec;
    private final Groups stored;
    private final ByteWriter encoded = new ByteWriter(0);
    private final ByteReader reader = new ByteReader();

    /** The results of recent searches of long chains, by encoding, so that a missing key that repeats is searched once. */
    private final Map<ByteBuffer, Integer> searched = new HashMap<>();

    private int searchedBytes;

    /** The state that views share. */
    private static final class Groups {
        final ByteWriter encodings = new ByteWriter(0);

        /** The offset of each group's encoding, and the end of the last one. */
        int[] offsets = {0};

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
        super(type);
        this.codec = type.ownCodec();
        this.stored = stored;
    }

    @Override
    public GroupByHash view() {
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
        for (int row = 0; row < keys.size(); row++) {
            encoded.reset();
            keys.write(row, encoded);
            int group = group(stored.byEncoding[encodingSlot(encodingHash())]);
            groups[row] = group != NONE && stored.equalsCopy[group] ? group : lookUpDecoded(group, adds);
        }
    }

    /** @param sameBytes the group whose key has the current encoding, or {@code NONE} */
    private int lookUpDecoded(int sameBytes, boolean adds) {
        Object key = decode();
        if (sameBytes != NONE) {
            if (StructuralEquality.equals(stored.objects[sameBytes], key)) {
                stored.equalsCopy[sameBytes] = true;
                return sameBytes;
            }
            // A key that differs from its copy equals no key, since equality is symmetric and transitive.
            return adds ? ~append(key) : NONE;
        }
        int hash = hash(key);
        int group = !adds && isLongChain(hash) ? findRemembering(key, hash) : find(key, hash);
        return group == NONE && adds ? ~insert(key, hash) : group;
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
        return searched.computeIfAbsent(ByteBuffer.wrap(encoded.toByteArray()), bytes -> {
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
        // The copy may equal a stored key although the original does not, for example if it has lost a transient field.
        int sameBytes = group(stored.byEncoding[encodingSlot(encodingHash())]);
        return sameBytes == NONE ? ~insert(decode(), hash) : lookUpDecoded(sameBytes, true);
    }

    @Override
    void addDistinct(Batch keys) {
        for (int row = 0; row < keys.size(); row++) {
            encoded.reset();
            keys.write(row, encoded);
            Object key = decode();
            insert(key, hash(key));
        }
    }

    @Override
    public int find(@Nullable Object key) {
        return find(key, hash(key));
    }

    private int find(@Nullable Object key, int hash) {
        int group = group(stored.byHash[hashSlot(hash)]);
        while (group != NONE && !StructuralEquality.equals(stored.objects[group], key)) {
            group = stored.next[group];
        }
        return group;
    }

    /** Stores the current encoding as a new group that lookups can find. */
    private int insert(@Nullable Object key, int hash) {
        forgetSearches();
        int group = append(key);
        int slot = hashSlot(hash);
        stored.next[group] = group(stored.byHash[slot]);
        stored.byHash[slot] = HashSlots.slot(hash, group + 1);
        int encodingHash = encodingHash();
        stored.byEncoding[encodingSlot(encodingHash)] = HashSlots.slot(encodingHash, group + 1);
        return group;
    }

    /** Stores the current encoding as a new group. */
    private int append(@Nullable Object key) {
        if (stored.size == stored.objects.length) {
            stored.grow(capacity(1));
        }
        int group = stored.size++;
        stored.objects[group] = key;
        stored.encodings.writeBytes(encoded.array(), 0, encoded.position());
        stored.offsets[group + 1] = stored.encodings.position();
        stored.longest = Math.max(stored.longest, encoded.position());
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
    private int encodingSlot(int hash) {
        long[] slots = stored.byEncoding;
        int at = hash >>> HashSlots.shift(slots);
        while (slots[at] != 0 && !(HashSlots.hash(slots[at]) == hash && hasCurrentEncoding(group(slots[at])))) {
            at = (at + 1) & (slots.length - 1);
        }
        return at;
    }

    private boolean hasCurrentEncoding(int group) {
        int[] offsets = stored.offsets;
        return Arrays.equals(
                stored.encodings.array(), offsets[group], offsets[group + 1], encoded.array(), 0, encoded.position());
    }

    private static int group(long slot) {
        return (int) slot - 1;
    }

    private static int hash(@Nullable Object key) {
        return (int) StructuralHash.hash(key);
    }

    private int encodingHash() {
        return (int) StructuralHash.hashBytes(encoded.array(), 0, encoded.position());
    }

    private @Nullable Object decode() {
        reader.reset(encoded.array(), 0, encoded.position());
        return codec.read(reader);
    }

    @Override
    public void keys(int[] groups, int count, Batch into) {
        into.size(0);
        for (int row = 0; row < count; row++) {
            int offset = stored.offsets[groups[row]];
            reader.reset(stored.encodings.array(), offset, stored.offsets[groups[row] + 1] - offset);
            into.read(reader);
        }
    }
}
