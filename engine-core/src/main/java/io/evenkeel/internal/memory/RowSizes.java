package io.evenkeel.internal.memory;

import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap size of a stream of rows, by sampling: strings, byte arrays and boxes are measured one by one; of
 * other rows the first {@value #ALL_UP_TO} and then about one in {@value #ONE_IN}, at random distances, are measured by
 * {@link ObjectSizes}. Their mean, in which each is weighted by the number of rows that it represents, stands for the others.
 *
 * <p>Error: with s rows sampled whose sizes have the coefficient of variation c, the sum is off by less than 4c/√s of
 * itself, except one time in sixteen (Chebyshev's inequality; for sizes that are about normal, one in fifteen
 * thousand). Rows of one size are measured exactly. Objects that several rows share are counted with each.
 *
 * <p>Confined to one thread.
 */
public final class RowSizes {

    private static final int ALL_UP_TO = 64;
    private static final int ONE_IN = 32;

    private final ObjectSizes sizes;
    private final SplittableRandom random = new SplittableRandom(0x5EED);
    private long flatBytes;
    private long others;
    private long sampled;
    private long firstBytes;
    private long laterBytes;
    private long untilNext;

    public RowSizes(ObjectSizes sizes) {
        this.sizes = sizes;
    }

    /** Adds a row to the estimate. */
    public void add(@Nullable Object row) {
        long flat = ObjectSizes.flat(row);
        if (flat >= 0) {
            flatBytes += flat;
            return;
        }
        others++;
        if (untilNext-- <= 0) {
            if (++sampled <= ALL_UP_TO) {
                firstBytes += sizes.of(row);
            } else {
                laterBytes += sizes.of(row);
            }
            untilNext = sampled < ALL_UP_TO ? 0 : random.nextLong(2L * ONE_IN - 1);
        }
    }

    /** Returns the estimated size of the rows added. */
    public long bytes() {
        if (others <= ALL_UP_TO) {
            return flatBytes + firstBytes;
        }
        double mean = (firstBytes + (double) ONE_IN * laterBytes) / (ALL_UP_TO + ONE_IN * (sampled - ALL_UP_TO));
        return flatBytes + firstBytes + (long) (mean * (others - ALL_UP_TO));
    }

    /** Returns the number of sampled rows. */
    public long sampled() {
        return sampled;
    }
}
