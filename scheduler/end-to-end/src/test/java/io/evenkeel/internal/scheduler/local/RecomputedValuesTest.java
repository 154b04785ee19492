package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.dataset.SkewStep;
import io.evenkeel.record.Pair;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sums that are rounded differently after the loss of an executor are neither lost nor duplicated (SPARK-51756). */
class RecomputedValuesTest {
    private static final int KEYS = 400;
    private static final AtomicLong ROUNDING = new AtomicLong();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rowsThatAreDistributedByTheirValuesStayComplete(boolean isSalted, @TempDir Path directory) {
        try (TestCluster cluster = TestCluster.of(2, 1, directory, "evenkeel.default.parallelism", "4")) {
            Dataset<Pair<Double, Long>> sums = cluster.session()
                    .range(0, KEYS)
                    .mapToPair(key -> Pair.of(key, 0.1 + Math.ulp(0.1) * (key * ROUNDING.get() % 5)))
                    .reduceByKey(Double::sum)
                    .map(sum -> Pair.of(sum.value(), sum.key()));
            Dataset<Pair<Double, Long>> moved = isSalted
                    ? sums.keyBy(sum -> 0L)
                            .withSkew(Skew.saltAndReplicate(SkewStep.Side.LEFT, 8))
                            .join(cluster.session().range(0, 1).keyBy(key -> key))
                            .values()
                            .map(match -> match.left())
                    : sums.repartition(4);
            Dataset<Long> keys =
                    moved.map(Pair::value).keyBy(key -> key).partitionByHash().values();
            for (int loss = 0; loss < 3; loss++) {
                assertThat(keys.collect().stream().sorted().toList())
                        .isEqualTo(LongStream.range(0, KEYS).boxed().toList());
                ROUNDING.incrementAndGet();
                cluster.kill(cluster.executors().get(0));
                cluster.addExecutor();
            }
        }
    }
}
