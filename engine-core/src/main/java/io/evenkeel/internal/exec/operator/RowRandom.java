package io.evenkeel.internal.exec.operator;

import java.util.SplittableRandom;

/**
 * The random numbers of rows. Each row has its own stream, seeded by its position in the dataset: a row gets the same
 * numbers however the rows are partitioned, and no two rows share any. Confined to the task's thread.
 *
 * <p>Positions, seeds and numbers are mixed by the output function of SplitMix64 (Steele, Lea, Flood 2014). Seeds a
 * fixed distance apart would give {@link SplittableRandom} one stream, started at several points.
 */
public final class RowRandom {

    private static final long GAMMA = 0x9E3779B97F4A7C15L;

    /** The ordinal of this operator's first number in a row's stream; upstream operators use the earlier ones. */
    private final long first;

    private long place;
    private long next;

    /**
     * @param below the number of upstream operators that use random numbers for the same rows
     */
    public RowRandom(int below) {
        this.first = (long) below << 32;
    }

    /** Selects the stream of the row at this position, which also serves the rows derived from it. */
    void at(long rowPlace) {
        place = rowPlace;
        next = first;
    }

    /** Returns the row's next number, in [0, 1). */
    public double next(long seed) {
        return (scattered(start(seed, place), next++) >>> 11) * 0x1.0p-53;
    }

    /** Returns the first position for rows of the origin with this index; far from those of other origins. */
    public static long origin(int number) {
        return number == 0 ? 0 : scattered(0, number);
    }

    /** Returns a separate stream for each pair of a seed and a number, such as a partition index. */
    public static SplittableRandom stream(long seed, long number) {
        return new SplittableRandom(start(seed, number));
    }

    private static long start(long seed, long number) {
        return scattered(scattered(seed, 0), number);
    }

    /** Returns the number with this ordinal in the stream that starts at a state. */
    private static long scattered(long state, long ordinal) {
        long mixed = state + (ordinal + 1) * GAMMA;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
