package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.memory.MemoryConsumer;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.sort.RecordCursor;
import io.evenkeel.internal.sort.SpillableRecords;
import io.evenkeel.internal.spill.SpillContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one hash, each with what is combined for it. As many keys as memory holds are collected at a time; entries of
 * the others are put aside in a list that can spill, out of which the next keys are collected. So memory does not grow with the number of keys that share a hash, only with the largest result.
 *
 * <p>How much the results take is reckoned from their encodings, as in {@link ObjectAggregationMap}: what was combined is
 * taken for the sum of its parts, until it is too much; then it is encoded to see.
 *
 * <p>Confined to the task's thread.
 */
final class EqualHashes<K, C> implements AutoCloseable {

    /** What is kept from one hash to the next. */
    private static final long KEPT_BYTES = 1 << 14;

    private final SpillContext context;
    private final Combiner<?, C> combiner;
    private final Codec<K> keyCodec;
    private final Codec<C> combinedCodec;
    private final ByteReader reader = new ByteReader();
    private final ByteWriter scratch = new ByteWriter(64);
    private final List<Key<K, C>> keys = new ArrayList<>();
    private int shown = -1;
    private long encodedBytes;
    private long longest;

    /** Whether nothing was combined since it was measured. */
    private boolean isExact = true;

    private final MemoryLease held;

    /** What was acquired before the first entry was added: it may not be had again. */
    private long reservedBytes;

    /** Entries of keys that are not collected; null until there are such. */
    private @Nullable SpillableRecords aside;

    private @Nullable SpillableRecords spare;

    EqualHashes(
            SpillContext context,
            MemoryConsumer owner,
            Combiner<?, C> combiner,
            Codec<K> keyCodec,
            Codec<C> combinedCodec) {
        this.context = context;
        this.held = context.memory().lease(owner);
        this.combiner = combiner;
        this.keyCodec = keyCodec;
        this.combinedCodec = combinedCodec;
    }

    private static final class Key<K, C> {

        private final K key;
        private C combined;

        Key(K key, C combined) {
            this.key = key;
            this.combined = combined;
        }
    }

    /** Moves to the next key; false if there is none any more, so that those of another hash can be added. */
    boolean next() throws Exception {
        if (shown + 1 >= keys.size() && shown >= 0) {
            clear();
            collectFromAside();
        }
        if (keys.isEmpty()) {
            return false;
        }
        shown++;
        return true;
    }

    K key() {
        return keys.get(shown).key;
    }

    C combined() {
        return keys.get(shown).combined;
    }

    private void clear() {
        keys.clear();
        shown = -1;
        encodedBytes = 0;
        isExact = true;
        long kept = Math.max(KEPT_BYTES, reservedBytes);
        if (held.bytes() > 2 * kept) {
            held.shrinkTo(kept);
        }
    }

    /** Adds an encoded entry. */
    void add(byte[] bytes, int offset, int length) throws Exception {
        reader.reset(bytes, offset, length);
        K key = keyCodec.read(reader);
        add(key, combinedCodec.read(reader), length);
    }

    /** Adds an entry; the user's function may change what is combined. */
    void add(K key, C combined) throws Exception {
        add(key, combined, encode(key, combined));
    }

    private int encode(K key, C combined) {
        scratch.reset();
        keyCodec.write(key, scratch);
        combinedCodec.write(combined, scratch);
        return scratch.position();
    }

    private void add(K key, C combined, int length) throws Exception {
        longest = Math.max(longest, length);
        for (Key<K, C> known : keys) {
            if (StructuralEquality.equals(known.key, key)) {
                known.combined = combiner.merge(known.combined, combined);
                encodedBytes += length;
                isExact = false;
                hold();
                return;
            }
        }
        if (keys.isEmpty() || (isEmpty(aside) && hasRoom(length))) {
            keys.add(new Key<>(key, combined));
            encodedBytes += length;
            hold();
        } else {
            putAside(key, combined);
        }
    }

    private static boolean isEmpty(@Nullable SpillableRecords list) {
        return list == null || list.count() == 0;
    }

    private void putAside(K key, C combined) throws IOException {
        if (aside == null) {
            aside = new SpillableRecords(context);
        }
        encode(key, combined);
        aside.append(scratch.array(), 0, scratch.position());
    }

    private void collectFromAside() throws Exception {
        SpillableRecords from = aside;
        if (from == null || isEmpty(from)) {
            return;
        }
        aside = spare;
        spare = from;
        try (RecordCursor cursor = from.open()) {
            while (cursor.next()) {
                add(cursor.array(), cursor.offset(), cursor.length());
            }
        }
        from.clear();
    }

    /** Whether one key more is within what is held, or can be had. */
    private boolean hasRoom(int length) throws IOException {
        return fits(length, 1) || grow(missing(length, 1));
    }

    /** Acquires what the present keys take; as long as that can't be had, the later half of them is put aside. */
    private void hold() throws IOException {
        while (!fits(0, 0) && !grow(missing(0, 0))) {
            if (keys.size() == 1) {
                requireBytes(missing(0, 0));
            } else {
                putLaterHalfAside();
            }
        }
    }

    /** Acquires so much, or half of what is held if that is more, if so much is left over that entries can be put aside. */
    private boolean grow(long missing) throws IOException {
        long left = asideBytes();
        if (held.grow(Math.max(missing, held.bytes() / 2) + left) || held.grow(missing + left)) {
            held.shrink(left);
            return true;
        }
        return false;
    }

    /** What two lists take that spill: one is read while the other is written. */
    private long asideBytes() {
        return 2 * SpillableRecords.fewestBytes(context.settings()) + 4 * longest;
    }

    /**
     * Acquires what a result takes that is merged of so many encoded bytes, up to a limit, if entries can still be put aside then.
     */
    boolean reserveForMerging(long encoded, long mostBytes) throws IOException {
        long left = asideBytes();
        long wanted = Math.min(ObjectAggregationMap.OBJECT_FACTOR * encoded, mostBytes);
        boolean isGranted = held.grow(Math.max(0, wanted - held.bytes()) + left);
        if (isGranted) {
            held.shrink(left);
            reservedBytes = held.bytes();
        }
        return isGranted;
    }

    private void putLaterHalfAside() throws IOException {
        List<Key<K, C>> later = keys.subList(keys.size() / 2, keys.size());
        List<Key<K, C>> moved = List.copyOf(later);
        later.clear();
        measure();
        held.shrink(Math.max(0, Math.min(-missing(0, 0), held.bytes() - reservedBytes)));
        for (Key<K, C> key : moved) {
            putAside(key.key, key.combined);
        }
    }

    /** Whether what is collected, with so many more encoded bytes and keys, is within what is held. */
    private boolean fits(int moreBytes, int moreKeys) {
        if (missing(moreBytes, moreKeys) > 0 && !isExact) {
            measure();
        }
        return missing(moreBytes, moreKeys) <= 0;
    }

    private void measure() {
        encodedBytes = 0;
        for (Key<K, C> known : keys) {
            encodedBytes += encode(known.key, known.combined);
        }
        isExact = true;
    }

    private long missing(int moreBytes, int moreKeys) {
        return ObjectAggregationMap.OBJECT_FACTOR * (encodedBytes + moreBytes)
                + (long) ObjectAggregationMap.ENTRY_BYTES * (keys.size() + moreKeys)
                - held.bytes();
    }

    /** Acquires what one entry of this length takes as an object, before any is added; false if it can't be had. */
    boolean reserve(int length) throws IOException {
        long missing = missing(length, 1);
        boolean isGranted = missing <= 0 || held.growUpTo(missing) == missing;
        reservedBytes = held.bytes();
        return isGranted;
    }

    /** As {@link #reserve}, but fails if it can't be had. */
    void require(int length) throws IOException {
        requireBytes(missing(length, 1));
        reservedBytes = held.bytes();
    }

    private void requireBytes(long missing) throws IOException {
        if (missing > 0) {
            held.require(missing);
        }
    }

    @Override
    public void close() throws IOException {
        keys.clear();
        held.close();
        SpillableRecords first = aside;
        SpillableRecords second = spare;
        try (first) {
            if (second != null) {
                second.close();
            }
        }
    }
}
