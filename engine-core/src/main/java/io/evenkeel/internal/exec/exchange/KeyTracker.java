package io.evenkeel.internal.exec.exchange;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import io.evenkeel.internal.shuffle.sketch.KeySample;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import io.evenkeel.internal.shuffle.sketch.KeySketcher;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import io.evenkeel.internal.vector.RowLengths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Feeds the keys that a map task writes to its hot-key sketch and its checksum. Confined to the task's thread. */
public final class KeyTracker {

    private static final long[] NO_HASHES = {};

    /** The driver keeps the sketch of every map, so longer keys stay whole only within {@link #LONG_KEYS_BYTES}. */
    private static final int SHORT_KEY_BYTES = 256;

    private static final int LONG_KEYS_BYTES = 2 * KeySample.MAX_KEY_BYTES;

    /** Null if keys are not tracked, or turned out to have no hash. */
    private @Nullable KeySketcher sketcher;

    private final @Nullable KeyChecksum checksum;
    private final boolean maySkip;
    private final ByteWriter encoded = new ByteWriter(0);
    private final Map<String, Codec<Object>> codecsOfLongKeys = new HashMap<>();
    private int[] rowBytes = {};

    /** The length of all rows of the batch, or -1 if {@link #rowBytes} has them. */
    private int commonBytes;

    private int[] selected = {};

    /** Creates a tracker whose sketch has a given resolution; 0 tracks nothing. */
    public KeyTracker(int keys) {
        this(keys, null, false);
    }

    /**
     * Creates a tracker that also adds the rows to a checksum, unless that is null.
     *
     * @param maySkip whether batches without a frequent key may stay uncounted, which suits {@link #sketch(long[])}
     */
    public KeyTracker(int keys, @Nullable KeyChecksum checksum, boolean maySkip) {
        this.maySkip = maySkip;
        this.checksum = checksum;
        this.sketcher = keys == 0 ? null : new KeySketcher(keys);
    }

    public static KeyTracker none() {
        return new KeyTracker(0);
    }

    /**
     * Counts the pairs that are not dropped.
     *
     * @param areKeysTogether as {@link PartitionFunction#hasKeptKeysTogether} returns it
     */
    void add(Batch pairs, long[] hashes, int[] partitions, boolean areKeysTogether) {
        if (checksum != null) {
            checksum.add(pairs, hashes, partitions);
        }
        KeySketcher counting = sketcher;
        if (counting == null) {
            return;
        }
        if (selected.length < pairs.size()) {
            selected = new int[pairs.size()];
        }
        int count = select(counting, pairs, hashes, partitions, areKeysTogether);
        if (count == 0) {
            return;
        }
        Batch keys = pairs.keys();
        for (int next = compete(counting, hashes, 0, count);
                next < count;
                next = compete(counting, hashes, next + 1, count)) {
            encoded.reset();
            keys.write(selected[next], encoded);
            counting.sample(sample(keys.codec(), encoded.array(), encoded.position()));
        }
    }

    /** Returns the number of selected rows. */
    private int select(KeySketcher counting, Batch pairs, long[] hashes, int[] partitions, boolean areKeysTogether) {
        commonBytes = areKeysTogether ? RowLengths.common(pairs) : -1;
        if (commonBytes < 0) {
            rowBytes = rowBytes.length < pairs.size() ? new int[pairs.size()] : rowBytes;
            RowLengths.of(pairs, rowBytes);
            return counting.select(hashes, rowBytes, partitions, pairs.size(), selected);
        }
        return maySkip && counting.skips(hashes, commonBytes, pairs.size())
                ? 0
                : counting.select(hashes, commonBytes, pairs.size(), selected);
    }

    /** Counts selected rows up to and including the first whose key the sketch wants, and returns its index, or {@code to}. */
    private int compete(KeySketcher counting, long[] hashes, int from, int to) {
        for (int next = from; next < to; next++) {
            if (counting.compete(hashes[selected[next]], commonBytes < 0 ? rowBytes[selected[next]] : commonBytes)) {
                return next;
            }
        }
        return to;
    }

    /**
     * Works like {@link #add} for sort keys, which are hashed only as far as the sketch reads them. They need no equality;
     * tracking ends at the first that has none.
     */
    void addUnhashed(Batch pairs, BatchHasher hasher, int[] partitions, boolean areKeysTogether) {
        long[] hashes = NO_HASHES;
        try {
            if (sketcher != null && maySkip && areKeysTogether && checksum == null && skips(sketcher, pairs, hasher)) {
                return;
            }
            hashes = sketcher == null ? hashes : hasher.of(pairs.keys());
        } catch (EngineException e) {
            sketcher = null;
        }
        add(pairs, hashes, partitions, areKeysTogether);
    }

    private boolean skips(KeySketcher counting, Batch pairs, BatchHasher hasher) {
        int length = RowLengths.common(pairs);
        int count = length < 0 || selected.length < pairs.size() ? 0 : counting.nextSample(pairs.size(), selected);
        if (count == 0) {
            return false;
        }
        long[] hashes = hasher.of(pairs.keys().picked(selected, count));
        return counting.skipsBySample(hashes, length, pairs.size());
    }

    /** Hashes one sort key, if keys are tracked. */
    long hash(@Nullable Object key) {
        try {
            return sketcher == null ? 0 : StructuralHash.hash(key);
        } catch (EngineException e) {
            sketcher = null;
            return 0;
        }
    }

    private KeySample sample(Codec<Object> codec, byte[] key, int length) {
        if (length > KeySample.MAX_KEY_BYTES) {
            return shortened(codec, key);
        }
        String descriptor = codec.descriptor();
        if (length > SHORT_KEY_BYTES) {
            codecsOfLongKeys.put(descriptor, codec);
        }
        return new KeySample.Whole(descriptor, Arrays.copyOf(key, length));
    }

    private static KeySample shortened(Codec<Object> codec, byte[] key) {
        return new KeySample.Shortened(KeySample.textOf(codec.read(new ByteReader(key))));
    }

    /** Returns the sketch, which is empty if keys were not tracked. */
    public KeySketch sketch() {
        return sketcher == null ? KeySketch.none() : withFewLongKeys(sketcher.finish());
    }

    /**
     * Returns the sketch, given how many rows each reducer got. Rows are skipped only while equal keys go to one reducer, so no
     * key has more of them than the largest reducer has rows.
     */
    public KeySketch sketch(long[] reducerRecords) {
        long largest = 0;
        for (long records : reducerRecords) {
            largest = Math.max(largest, records);
        }
        return sketcher == null ? KeySketch.none() : withFewLongKeys(sketcher.finish(largest));
    }

    /** Keeps the most frequent of the long keys whole, and shortens the others. */
    private KeySketch withFewLongKeys(KeySketch sketch) {
        if (codecsOfLongKeys.isEmpty()) {
            return sketch;
        }
        List<KeyEntry> entries = new ArrayList<>();
        int bytes = 0;
        for (KeyEntry entry : sketch.entries()) {
            KeySample sample = entry.sample();
            if (sample instanceof KeySample.Whole whole && whole.key().length > SHORT_KEY_BYTES) {
                bytes += whole.key().length;
                if (bytes > LONG_KEYS_BYTES) {
                    sample = shortened(Objects.requireNonNull(codecsOfLongKeys.get(whole.codec())), whole.key());
                }
            }
            entries.add(new KeyEntry(
                    entry.hash(),
                    entry.recordsAtLeast(),
                    entry.recordsAtMost(),
                    entry.bytesAtLeast(),
                    entry.bytesAtMost(),
                    sample));
        }
        return new KeySketch(
                sketch.records(), sketch.bytes(), sketch.untrackedRecords(), sketch.untrackedBytes(), entries);
    }
}
