package io.evenkeel.internal.shuffle;

import java.io.Serializable;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * The compressed sizes of one map output, per reducer: exact for empty reducers and for outliers, so that a hot reducer
 * still shows, and an average for all others. Immutable.
 */
public final class ReducerSizes implements Serializable {

    /** Bounds the memory that outliers take; the largest are retained. */
    static final int MAX_OUTLIERS = 128;

    private final int reducers;

    /** The empty reducers are in the smaller of these two sets; the other is null. */
    private final @Nullable RoaringBitmap compressedEmpty;

    private final @Nullable BitSet plainEmpty;
    private final long total;
    private final long averageBytes;
    private final int[] largeReducers;
    private final long[] largeBytes;

    private ReducerSizes(long[] bytes, long exactFromBytes) {
        RoaringBitmap empty = new RoaringBitmap();
        long sum = 0;
        for (int reducer = 0; reducer < bytes.length; reducer++) {
            if (bytes[reducer] == 0) {
                empty.add(reducer);
            }
            sum += bytes[reducer];
        }
        empty.runOptimize();
        empty.trim();
        boolean isCompressed = empty.getLongSizeInBytes() < bytes.length / Byte.SIZE;
        this.reducers = bytes.length;
        this.total = sum;
        this.compressedEmpty = isCompressed ? empty : null;
        this.plainEmpty = isCompressed ? null : plain(empty, bytes.length);

        int filled = bytes.length - empty.getCardinality();
        long threshold = filled == 0 ? Long.MAX_VALUE : Math.min(exactFromBytes, outlierThreshold(bytes, sum / filled));
        int large = countFrom(bytes, threshold);
        this.largeReducers = new int[large];
        this.largeBytes = new long[large];
        long rest = sum;
        int next = 0;
        for (int reducer = 0; next < large; reducer++) {
            if (bytes[reducer] >= threshold) {
                largeReducers[next] = reducer;
                largeBytes[next++] = bytes[reducer];
                rest -= bytes[reducer];
            }
        }
        this.averageBytes = filled == large ? 0 : Math.max(1, rest / (filled - large));
    }

    /**
     * Compresses sizes. Those of at least {@code exactFromBytes} stay exact, as do the largest of those that reach five
     * times the mean of the non-empty ones.
     */
    public static ReducerSizes of(long[] bytes, long exactFromBytes) {
        return new ReducerSizes(bytes, exactFromBytes);
    }

    private static BitSet plain(RoaringBitmap set, int size) {
        BitSet bits = new BitSet(size);
        for (int member : set.toArray()) {
            bits.set(member);
        }
        return bits;
    }

    private static long outlierThreshold(long[] bytes, long mean) {
        long threshold = 5 * Math.max(1, mean);
        if (countFrom(bytes, threshold) <= MAX_OUTLIERS) {
            return threshold;
        }
        long[] outliers =
                Arrays.stream(bytes).filter(size -> size >= threshold).sorted().toArray();
        return outliers[outliers.length - MAX_OUTLIERS - 1] + 1;
    }

    private static int countFrom(long[] bytes, long threshold) {
        int count = 0;
        for (long size : bytes) {
            count += size >= threshold ? 1 : 0;
        }
        return count;
    }

    public int reducers() {
        return reducers;
    }

    public boolean isEmpty(int reducer) {
        return plainEmpty != null
                ? plainEmpty.get(reducer)
                : Objects.requireNonNull(compressedEmpty).contains(reducer);
    }

    /** Returns the size: exact for empty and large reducers, otherwise the average of the others. */
    public long bytes(int reducer) {
        if (isEmpty(reducer)) {
            return 0;
        }
        int at = Arrays.binarySearch(largeReducers, reducer);
        return at >= 0 ? largeBytes[at] : averageBytes;
    }

    /** Returns the size of the reducers in {@code [first, end)}. */
    public long bytes(int first, int end) {
        if (first == 0 && end == reducers) {
            return total;
        }
        long sum = 0;
        for (int reducer = first; reducer < end; reducer++) {
            sum += bytes(reducer);
        }
        return sum;
    }
}
