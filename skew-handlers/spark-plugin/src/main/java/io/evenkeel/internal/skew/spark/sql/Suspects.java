package io.evenkeel.internal.skew.spark.sql;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.spark.sql.execution.joins.BaseJoinExec;

/**
 * Finds the reducers that may be worth splitting from the sizes that Spark already has, without a job.
 *
 * <p>Compressed sizes understate hot keys: repeated values compress well, and a join can multiply a few rows. So a
 * reducer that is a statistical outlier is assumed to be as bad as its excess allows. A balanced shuffle has no
 * outlier. Immutable.
 */
final class Suspects {

    private static final int MAX_SUSPECTS = 32;

    /** Deviations from the median, in robust standard deviations, that hashing does not produce by chance. */
    private static final double CLEAR_OUTLIER = 6;

    /** Enough on one side of a join if the other side is a clear outlier, or if both together are. */
    private static final double WEAK_OUTLIER = 2.5;

    /** How much better than others the rows of a hot key may compress: in general, and if they are only the key. */
    private static final double HIDDEN = 2;

    private static final double HIDDEN_IN_KEYS = 100;

    private final Region region;
    private final ExtensionSettings settings;
    private final double[][] bytes;
    private final double[] work;
    private final List<Integer> reducers;
    private final int typicalReducer;

    Suspects(Region region, ExtensionSettings settings) {
        this.region = region;
        this.settings = settings;
        int inputs = region.inputs().size();
        int count = region.inputs().get(0).reducers();
        this.bytes = new double[inputs][count];
        this.work = new double[count];
        double plainTotal = estimate();
        List<Integer> bySize = IntStream.range(0, count)
                .boxed()
                .sorted(Comparator.comparingDouble(reducer -> -work[reducer]))
                .toList();
        this.typicalReducer = bySize.get(count / 2);
        double limit =
                Math.max(settings.minTaskBytes(), Math.max(plainTotal / settings.cores(), 1.5 * work[typicalReducer]));
        List<Integer> large = bySize.stream()
                .filter(reducer -> work[reducer] / region.plannedTasks().splits(reducer) > limit)
                .limit(MAX_SUSPECTS)
                .toList();
        this.reducers = !large.isEmpty() && mayPay(large) ? large : List.of();
    }

    /** Fills in the worst-case sizes, and returns the total size of the inputs. */
    private double estimate() {
        double[] multipliedRows = new double[work.length];
        Arrays.fill(multipliedRows, 1);
        int[] outliers = new int[work.length];
        boolean[] isClear = new boolean[work.length];
        double[] deviations = new double[work.length];
        double total = 0;
        double joinedWidth = 0;
        for (int i = 0; i < bytes.length; i++) {
            ShuffleInput input = region.inputs().get(i);
            double expansion = input.totalBytes() / input.totalCompressedBytes();
            double width = Math.max(1, input.totalBytes() / input.totalRows());
            double hidden = input.hasOnlyKeyColumns() ? HIDDEN_IN_KEYS : HIDDEN;
            double[] sizes = IntStream.range(0, work.length)
                    .mapToDouble(reducer -> input.compressedBytes(reducer) * expansion)
                    .toArray();
            double median = median(Arrays.stream(sizes).filter(size -> size > 0));
            double deviation = Math.max(
                    0.02 * median,
                    1.48 * median(Arrays.stream(sizes).filter(size -> size > 0).map(size -> Math.abs(size - median))));
            double inputBytes = input.totalBytes();
            for (int reducer = 0; reducer < work.length; reducer++) {
                double excess = sizes[reducer] - median;
                // Spark's own split of a reducer shows that its size was not hidden.
                boolean mayHide = excess > CLEAR_OUTLIER * deviation
                        && region.plannedTasks().splits(reducer) == 1;
                bytes[i][reducer] = Math.min(inputBytes, sizes[reducer] + (mayHide ? excess * (hidden - 1) : 0));
                work[reducer] += bytes[i][reducer];
                isClear[reducer] |= excess > CLEAR_OUTLIER * deviation;
                if (excess > WEAK_OUTLIER * deviation) {
                    outliers[reducer]++;
                    deviations[reducer] += excess / deviation;
                    multipliedRows[reducer] *= Math.max(1, HIDDEN * excess / width);
                }
            }
            total += inputBytes;
            joinedWidth += width;
        }
        boolean mayMultiply = region.operators(Operator.JOIN).stream()
                .anyMatch(join -> !new Join((BaseJoinExec) join).onlyTestsExistence());
        for (int reducer = 0; reducer < work.length; reducer++) {
            // The sum of n independent deviations has a standard deviation of the root of n (Stouffer's method).
            boolean isClearTogether = deviations[reducer] > CLEAR_OUTLIER * Math.sqrt(outliers[reducer]);
            if (mayMultiply && outliers[reducer] > 1 && (isClear[reducer] || isClearTogether)) {
                work[reducer] += multipliedRows[reducer] * joinedWidth;
            }
        }
        return total;
    }

    private boolean mayPay(List<Integer> large) {
        Load before = region.plannedTasks().load(work, Set.of());
        Load others = region.plannedTasks().load(work, Set.copyOf(large));
        Load ideal = new Load(before.total(), others.largest());
        return ideal.makespan(settings.cores()) <= Load.REQUIRED_RATIO * before.makespan(settings.cores());
    }

    private static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return sorted.length == 0 ? 0 : sorted[(sorted.length - 1) / 2];
    }

    /** Returns the suspects, largest first; none if splitting them cannot pay. */
    List<Integer> reducers() {
        return reducers;
    }

    /** Returns a reducer of median size, which is not a suspect. */
    int typicalReducer() {
        return typicalReducer;
    }

    /** Returns the worst-case uncompressed size of a reducer in an input. */
    double bytes(int input, int reducer) {
        return bytes[input][reducer];
    }

    /** Returns the input that contributes most to the largest suspect. */
    int largestInput() {
        return Collections.max(
                IntStream.range(0, bytes.length).boxed().toList(),
                Comparator.comparingDouble(input -> bytes[input][reducers.get(0)]));
    }
}
