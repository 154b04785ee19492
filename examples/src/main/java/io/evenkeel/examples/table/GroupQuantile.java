package io.evenkeel.examples.table;

import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Computes an exact quantile of a group's values (SQL's {@code percentile_disc}) in bounded memory. Each pass over the
 * group samples the remaining candidates and narrows the range of the answer at two sampled values, until the
 * candidates fit into the sample. Confined to one call.
 */
final class GroupQuantile {

    private static final int SAMPLE = 20_000;

    private final Iterable<Pair<String, Long>> values;
    private final int sampleSize;

    /** The answer is greater than {@code above} and at most {@code atMost}. */
    private @Nullable String above;

    private @Nullable String atMost;

    private GroupQuantile(Iterable<Pair<String, Long>> values, int sampleSize) {
        this.values = values;
        this.sampleSize = sampleSize;
    }

    /**
     * @param values distinct values with their counts; may be iterated more than once
     */
    static String of(Iterable<Pair<String, Long>> values, BigDecimal fraction) {
        return of(values, fraction, SAMPLE);
    }

    /** Returns the quantile, using the given sample size of at least 2. */
    static String of(Iterable<Pair<String, Long>> values, BigDecimal fraction, int sampleSize) {
        return new GroupQuantile(values, sampleSize).find(fraction);
    }

    private String find(BigDecimal fraction) {
        long rank = fraction.multiply(BigDecimal.valueOf(countAtMost(null)))
                .setScale(0, RoundingMode.CEILING)
                .longValueExact();
        for (int pass = 0; ; pass++) {
            long below = above == null ? 0 : countAtMost(above);
            List<Pair<String, Long>> sample = new ArrayList<>();
            long[] left = sample(sample, new SplittableRandom(pass));
            sample.sort((one, other) -> ValueOrder.compare(one.key(), other.key()));
            if (left[0] <= sampleSize) {
                return sample.get(place(sample, rank - below)).key();
            }
            narrow(sample, rank, (double) (rank - below) / left[1]);
        }
    }

    /** Returns the number of values up to the bound, or of all values if it is null. */
    private long countAtMost(@Nullable String bound) {
        long count = 0;
        for (Pair<String, Long> value : values) {
            if (bound == null || ValueOrder.compare(value.key(), bound) <= 0) {
                count += value.value();
            }
        }
        return count;
    }

    /** Samples the remaining candidates (Vitter 1985, algorithm R), and returns their distinct and total counts. */
    private long[] sample(List<Pair<String, Long>> sample, SplittableRandom random) {
        long[] left = {0, 0};
        for (Pair<String, Long> value : values) {
            if ((above != null && ValueOrder.compare(value.key(), above) <= 0)
                    || (atMost != null && ValueOrder.compare(value.key(), atMost) > 0)) {
                continue;
            }
            left[1] += value.value();
            if (left[0]++ < sampleSize) {
                sample.add(value);
            } else {
                long place = random.nextLong(left[0]);
                if (place < sampleSize) {
                    sample.set((int) place, value);
                }
            }
        }
        return left;
    }

    /**
     * Narrows the range at two sampled values near the expected answer. The first is never the sample's maximum, so
     * that the range always shrinks.
     */
    private void narrow(List<Pair<String, Long>> sample, long rank, double fraction) {
        long total = sample.stream().mapToLong(Pair::value).sum();
        int first = Math.min(sample.size() - 2, place(sample, (long) ((fraction - 0.02) * total)));
        int second = place(sample, (long) ((fraction + 0.02) * total));
        for (int place : new int[] {first, second}) {
            String cut = sample.get(place).key();
            if (countAtMost(cut) >= rank) {
                if (atMost == null || ValueOrder.compare(cut, atMost) < 0) {
                    atMost = cut;
                }
            } else if (above == null || ValueOrder.compare(cut, above) > 0) {
                above = cut;
            }
        }
    }

    /** Returns the index of the first value at which the cumulative count reaches {@code wanted}. */
    private static int place(List<Pair<String, Long>> sorted, long wanted) {
        long sum = 0;
        for (int i = 0; i < sorted.size(); i++) {
            sum += sorted.get(i).value();
            if (sum >= wanted) {
                return i;
            }
        }
        return sorted.size() - 1;
    }
}
