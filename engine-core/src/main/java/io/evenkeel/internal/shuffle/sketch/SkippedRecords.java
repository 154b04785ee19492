package io.evenkeel.internal.shuffle.sketch;

/**
 * The batches that a {@link KeySketcher} does not count by key. One record in eight is counted for its set, and the first batch
 * in which a set of this sample stands out ends the skipping. The sample decides only that: no bound depends on it. Confined to
 * one thread.
 */
final class SkippedRecords {

    private static final int STRIDE_BITS = 3;

    /** Its multiples choose the record within each stride, so that no period of the data hides a key. */
    private static final int GOLDEN_RATIO = 0x9E3779B9;

    /** A false alarm costs exact counting for the rest of the task, and every set is tested in every batch. */
    private static final double DEVIATIONS = 5;

    /** Small counts have a longer tail than a normal distribution. */
    private static final int MARGIN = 4;

    private final int k;
    private final long[] sampledBySet;
    private int position;
    private long sampled;
    private boolean hasEnded;
    private long records;
    private long bytes;
    private int maxRecordBytes;

    SkippedRecords(int k, int sets) {
        this.k = k;
        this.sampledBySet = new long[sets];
    }

    /** Adds a batch of records of one size, and returns true, unless a set stands out now or did so before. */
    boolean tryAdd(long[] hashes, boolean areOfSample, int recordBytes, int size) {
        hasEnded = hasEnded || standsOut(hashes, areOfSample, size >>> STRIDE_BITS);
        if (hasEnded) {
            return false;
        }
        records += size;
        bytes += (long) size * recordBytes;
        maxRecordBytes = Math.max(maxRecordBytes, recordBytes);
        return true;
    }

    private boolean standsOut(long[] hashes, boolean areOfSample, int strides) {
        long[] counts = sampledBySet;
        int lastSet = counts.length - 1;
        sampled += strides;
        double mean = (double) sampled / counts.length;
        long limit = (long) (mean + Math.max(sampled / 4.0 / k, DEVIATIONS * Math.sqrt(mean) + MARGIN));
        int next = position;
        for (int stride = 0; stride < strides; stride++) {
            next += GOLDEN_RATIO;
            long hash = hashes[areOfSample ? stride : sampledIn(stride, next)];
            if (++counts[KeySketcher.setOf(hash, lastSet)] > limit) {
                return true;
            }
        }
        position = next;
        return false;
    }

    /** Stores the positions that the next {@link #tryAdd} reads, and returns their number. */
    int nextSample(int size, int[] positions) {
        int strides = hasEnded ? 0 : size >>> STRIDE_BITS;
        for (int stride = 0; stride < strides; stride++) {
            positions[stride] = sampledIn(stride, position + (stride + 1) * GOLDEN_RATIO);
        }
        return strides;
    }

    private static int sampledIn(int stride, int multiple) {
        return (stride << STRIDE_BITS) + (multiple >>> (Integer.SIZE - STRIDE_BITS));
    }

    long records() {
        return records;
    }

    long bytes() {
        return bytes;
    }

    /** Returns the most bytes that this many of the records can have. */
    long maxBytesOf(long some) {
        return Math.min(bytes, some * maxRecordBytes);
    }
}
