package io.evenkeel.internal.exec.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the median of {@link AllNumbers} in parallel, by regular sampling (Munro and Paterson, "Selection and sorting with
 * limited storage", 1980). Each task sorts its numbers and publishes every s-th one. From all samples, every task derives the same
 * range that must contain the middle numbers, counts its numbers below that range, and passes on only those within it. Immutable.
 *
 * <pre>
 * summary:  count | s | the numbers of rank s - 1, 2s - 1, …
 * result:   count of all tasks | count below the range | (number, occurrences) …
 * </pre>
 */
public record MedianSplitter() implements StateSplitter {

    private static final int HEADER = 2;

    private record Weighted(double number, long weight) {}

    @Override
    public @Nullable Object[] scatter(@Nullable Object state, int part, int parts) {
        double[] all = (double[]) Objects.requireNonNull(state);
        double[] sorted = Arrays.copyOfRange(all, 1, AllNumbers.end(all));
        Arrays.sort(sorted);
        int step = Math.max(1, (int) Math.sqrt(sorted.length / 2.0));
        double[] summary = new double[HEADER + sorted.length / step];
        summary[0] = sorted.length;
        summary[1] = step;
        for (int sample = HEADER; sample < summary.length; sample++) {
            summary[sample] = sorted[(sample - HEADER + 1) * step - 1];
        }
        @Nullable Object[] pieces = new Object[parts + 1];
        pieces[part] = sorted;
        pieces[parts] = summary;
        return pieces;
    }

    @Override
    public Object reduce(List<Object> pieces, List<Object> summaries) {
        long count = 0;
        long unsampled = 0; // bounds the numbers below a sample that no smaller sample stands for
        List<Weighted> samples = new ArrayList<>();
        for (Object each : summaries) {
            double[] summary = (double[]) each;
            long step = (long) summary[1];
            count += (long) summary[0];
            unsampled += step - 1;
            Arrays.stream(summary, HEADER, summary.length).forEach(number -> samples.add(new Weighted(number, step)));
        }
        samples.sort(Comparator.comparingDouble(Weighted::number));
        long lowRank = (count - 1) / 2 - unsampled;
        double low = lowRank < 0 ? Double.NEGATIVE_INFINITY : at(samples, lowRank);
        return within((double[]) pieces.get(0), low, at(samples, count / 2), count);
    }

    /** Returns the number with a rank, or NaN, the largest of all, if the rank is out of range. */
    private static double at(List<Weighted> sorted, long rank) {
        long seen = 0;
        for (Weighted each : sorted) {
            seen += each.weight();
            if (seen > rank) {
                return each.number();
            }
        }
        return Double.NaN;
    }

    private static double[] within(double[] sorted, double low, double high, long count) {
        int next = 0;
        while (next < sorted.length && Double.compare(sorted[next], low) < 0) {
            next++;
        }
        DoubleStream.Builder result = DoubleStream.builder().add((double) count).add(next);
        while (next < sorted.length && Double.compare(sorted[next], high) <= 0) {
            int first = next;
            while (next < sorted.length && Double.compare(sorted[next], sorted[first]) == 0) {
                next++;
            }
            result.add(sorted[first]).add(next - first);
        }
        return result.build().toArray();
    }

    @Override
    public Object gather(List<Object> results) {
        long count = (long) ((double[]) results.get(0))[0];
        long below = 0;
        List<Weighted> candidates = new ArrayList<>();
        for (Object each : results) {
            double[] result = (double[]) each;
            below += (long) result[1];
            for (int run = HEADER; run < result.length; run += 2) {
                candidates.add(new Weighted(result[run], (long) result[run + 1]));
            }
        }
        candidates.sort(Comparator.comparingDouble(Weighted::number));
        double[] middle = AllNumbers.with(new double[1], at(candidates, count / 2 - below));
        return count % 2 == 1 ? middle : AllNumbers.with(middle, at(candidates, count / 2 - 1 - below));
    }
}
