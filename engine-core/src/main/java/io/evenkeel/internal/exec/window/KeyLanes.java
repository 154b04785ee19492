package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.exchange.HotPart;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.group.GroupHasher;
import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import io.evenkeel.internal.shuffle.sketch.KeySample;
import io.evenkeel.internal.vector.Batch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the keys of a hot partition to lanes, in the order of their hashes. That is the order of groups, so the lanes
 * together return the same sequence as one task. The hashes of the partition are divided into equal ranges, and each hot key
 * gets a lane of its own, which divides its range in two.
 *
 * <p>Confined to the task's thread.
 */
final class KeyLanes {

    private final HotPart part;

    /** In the order of their unsigned hashes. */
    private final List<@Nullable Object> hotKeys = new ArrayList<>();

    private final long[] hashes;
    private final int ranges;
    private final GroupHasher hasher;

    /** For each hot key, the encoding of a row that equalled it. All batches have one type. */
    private final byte[][] encodings;

    private final ByteWriter encoded = new ByteWriter(0);
    private final int[] runStarts = new int[Batch.MAX_ROWS + 1];

    KeyLanes(HotPart part, ReduceInputs inputs) {
        this.hasher = hasher(part, inputs);
        for (KeyEntry entry : part.keys()) {
            if (entry.sample() instanceof KeySample.Whole key && hotKeys.size() < (part.count() - 1) / 2) {
                hotKeys.add(key.decode(inputs.codecs()));
            }
        }
        hotKeys.sort((one, other) -> Long.compareUnsigned(hasher.ofKey(one), hasher.ofKey(other)));
        this.part = part;
        this.hashes = hotKeys.stream().mapToLong(hasher::ofKey).toArray();
        this.ranges = part.count() - 2 * hashes.length;
        this.encodings = new byte[hashes.length][];
    }

    /**
     * Returns the hashes by which all rounds order the keys of a partition. Those of groups depend on the key type, which the
     * lanes keep. Input without a deterministic order may get another type when it is recomputed, and has no order to keep.
     */
    static GroupHasher hasher(HotPart part, ReduceInputs inputs) {
        return part.isOrdered() ? GroupHasher.of(inputs) : GroupHasher.structural();
    }

    /** Returns whether a lane has a single key. */
    boolean isOfHotKey(int lane) {
        return IntStream.range(0, hashes.length).anyMatch(hot -> lane(hashes[hot], hot, true) == lane);
    }

    int of(@Nullable Object key) {
        long hash = hasher.ofKey(key);
        int before = hotKeysBefore(hash);
        return lane(hash, before, isHotHash(hash, before) && StructuralEquality.equals(hotKeys.get(before), key));
    }

    /** Stores the lane of each key. Most rows of a hot partition repeat the key before them, so only one key per run is hashed. */
    void of(Batch keys, int[] into) {
        int runs = findRuns(keys, into);
        Batch firsts = keys.picked(runStarts, runs);
        long[] ofRuns = hasher.of(firsts);
        runStarts[runs] = keys.size();
        for (int run = 0; run < runs; run++) {
            int before = hotKeysBefore(ofRuns[run]);
            int lane = lane(ofRuns[run], before, isHotHash(ofRuns[run], before) && isHotKey(before, firsts, run));
            Arrays.fill(into, runStarts[run], runStarts[run + 1], lane);
        }
    }

    /** Stores where the runs of equal words start, and returns their number. */
    private int findRuns(Batch keys, int[] differs) {
        int size = keys.size();
        Arrays.fill(differs, 0, size, 0);
        differs[0] = 1;
        for (int column = 0; column < keys.columns(); column++) {
            long[] words = keys.column(column).words(size);
            for (int row = 1; row < size; row++) {
                differs[row] |= words[row] == words[row - 1] ? 0 : 1;
            }
        }
        int runs = 0;
        for (int row = 0; row < size; row++) {
            runStarts[runs] = row;
            runs += differs[row];
        }
        return runs;
    }

    private int hotKeysBefore(long hash) {
        int before = 0;
        while (before < hashes.length && Long.compareUnsigned(hashes[before], hash) < 0) {
            before++;
        }
        return before;
    }

    private boolean isHotHash(long hash, int hotKeysBefore) {
        return hotKeysBefore < hashes.length && hashes[hotKeysBefore] == hash;
    }

    private boolean isHotKey(int hot, Batch keys, int row) {
        encoded.reset();
        keys.write(row, encoded);
        byte[] known = encodings[hot];
        if (known == null || !Arrays.equals(known, 0, known.length, encoded.array(), 0, encoded.position())) {
            if (!StructuralEquality.equals(hotKeys.get(hot), keys.value(row))) {
                return false;
            }
            encodings[hot] = encoded.toByteArray();
        }
        return true;
    }

    private int lane(long hash, int hotKeysBefore, boolean isHot) {
        return range(hash) + 2 * hotKeysBefore + (isHot ? 1 : 0);
    }

    /** The high bits of a structural hash choose the partition, and the next ones the range. Other partitioners may send any hash. */
    private int range(long hash) {
        if (!hasher.isStructural()) {
            return StructuralHash.reducer(hash, ranges);
        }
        int partition = StructuralHash.reducer(hash, part.partitions());
        if (partition != part.partition()) {
            return partition < part.partition() ? 0 : ranges - 1;
        }
        return StructuralHash.reducer(hash * part.partitions(), ranges);
    }
}
