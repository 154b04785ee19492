package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.vector.HashSlots;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap size of states that are objects, as {@value #OBJECT_FACTOR} times the length of their encoding. Confined to the
 * task's thread.
 *
 * <p>Each group has a weight: the number of its updates, plus the size of the partial states that were merged into it. A group is
 * measured whenever its weight has doubled, so a state that grows evenly is at most twice as large as measured, and measuring costs
 * a fixed share of aggregating. Heavy groups and the first few are all measured. Of the others, one in {@value #SAMPLING_INTERVAL}
 * is measured and represents the rest.
 */
final class StateSizes {

    /** The memory that this class takes per group, and the header of the state object. */
    static final int GROUP_BYTES = 2 * Integer.BYTES + 16;

    static final int OBJECT_FACTOR = 4;
    private static final int SAMPLING_INTERVAL = 16;
    private static final int HEAVY_WEIGHT = 64;
    private static final int MAX_WEIGHT = 1 << 30;
    private static final int BYTES_PER_WEIGHT = 64;
    private static final int MAX_RETAINED_BUFFER_BYTES = 1 << 16;

    private final GroupedAccumulator<Object, Object> states;
    private final CodecRegistry codecs;
    private @Nullable Codec<Object> ofBeans;
    private ByteWriter encoded = new ByteWriter(0);
    private int[] weights = {};

    /** The encoded length of each group at its last measurement; 0 if there was none. */
    private int[] lengths = {};

    private final Total exact = new Total();
    private final Total sample = new Total();

    /** The encoded lengths of the measured groups when they were new, and what they have gained since. */
    private long initialBytes;

    private long grownBytes;

    /** Collections are expected to grow, which takes long to show if there are many groups. */
    private boolean hasCollections;

    private static final class Total {
        long groups;
        long bytes;

        void add(int count, int length) {
            groups += count;
            bytes += (long) count * length;
        }
    }

    StateSizes(GroupedAccumulator<Object, Object> states, CodecRegistry codecs) {
        this.states = states;
        this.codecs = codecs;
    }

    /**
     * Records an update of a group, and returns whether the group was measured.
     *
     * @param mergedBytes the encoded length of the partial state that was merged; 0 for a single value
     */
    boolean update(int group, int mergedBytes) {
        if (group >= weights.length) {
            weights = Arrays.copyOf(weights, HashSlots.roundedUp(group + 1));
            lengths = Arrays.copyOf(lengths, weights.length);
        }
        int before = weights[group];
        int after = Math.min(MAX_WEIGHT, before + 1 + mergedBytes / BYTES_PER_WEIGHT);
        weights[group] = after;
        boolean hasDoubled = (before ^ after) > before;
        if (!hasDoubled || (!isExact(group, after) && !isSampled(group))) {
            return false;
        }
        measure(group, before, after);
        return true;
    }

    /** Picks by a hash, since groups are numbered in the order of the input, whose sizes may be periodic. */
    private static boolean isSampled(int group) {
        return StructuralHash.finish(group) % SAMPLING_INTERVAL == 0;
    }

    private static boolean isExact(int group, int weight) {
        return weight >= HEAVY_WEIGHT || group < SAMPLING_INTERVAL;
    }

    @SuppressWarnings("NullAway") // the codec accepts null
    private void measure(int group, int weightBefore, int weight) {
        if (lengths[group] > 0) {
            (isExact(group, weightBefore) ? exact : sample).add(-1, lengths[group]);
        }
        encoded.reset();
        Object state = states.heldObjects(group);
        codecOf(state).write(state, encoded);
        hasCollections |= state instanceof Collection<?> || state instanceof Map<?, ?>;
        if (lengths[group] > 0) {
            grownBytes += (long) encoded.position() - lengths[group];
        } else {
            initialBytes += encoded.position();
        }
        lengths[group] = Math.max(1, encoded.position());
        (isExact(group, weight) ? exact : sample).add(1, lengths[group]);
        if (encoded.array().length > MAX_RETAINED_BUFFER_BYTES) {
            encoded = new ByteWriter(0);
        }
    }

    /** The tagged codec would start Kryo for a bean, which the shuffle does not need. */
    private Codec<Object> codecOf(@Nullable Object state) {
        if (state == null || !RecordShape.isPlainBean(state.getClass())) {
            return codecs.tagged();
        }
        ofBeans = codecs.widened(ofBeans, state);
        return ofBeans;
    }

    /** Returns whether states grow with their rows, as collections do. Counters and sums gain only a few bytes. */
    boolean areGrowing() {
        return hasCollections || grownBytes > initialBytes / 2;
    }

    /** Returns the estimate for a table with this many groups. */
    long bytes(int groups) {
        long average = sample.bytes / Math.max(1, sample.groups);
        return OBJECT_FACTOR * (exact.bytes + average * (groups - exact.groups));
    }
}
