package io.evenkeel.perf;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.aggregate.GroupTable;
import io.evenkeel.internal.vector.Batch;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * The time per row of counting long keys in the aggregation's table and in a {@link HashMap} of boxes, for tables that fit the CPU
 * cache and for those that do not.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(
        value = 1,
        jvmArgs = {"-Xmx3g", "-XX:+UseParallelGC"})
public class AggregationBenchmark {

    private static final int ROWS = 1 << 20;

    /** How many distinct keys the rows have. */
    @Param({"1000", "1000000"})
    private int keys;

    private final CodecRegistry codecs =
            new CodecRegistry(AggregationBenchmark.class.getClassLoader(), CodecSettings.from(Configuration.empty()));

    private long[] rows = {};

    @Setup
    public void fill() {
        Random random = new Random(1);
        rows = random.longs(ROWS, 0, keys).toArray();
    }

    @Benchmark
    @OperationsPerInvocation(ROWS)
    public int table() throws Exception {
        Batch pairs = Batch.ofPairs(codecs.forValue(0L), codecs.forValue(0L));
        GroupTable table = new GroupTable(Combiners.untyped(Combiners.counting()), codecs);
        pairs.column(1).fill(1);
        pairs.size(Batch.MAX_ROWS);
        for (int from = 0; from < ROWS; from += pairs.size()) {
            System.arraycopy(rows, from, pairs.column(0).open(pairs.size()), 0, pairs.size());
            table.merge(pairs, Integer.MAX_VALUE);
        }
        return table.size();
    }

    @Benchmark
    @OperationsPerInvocation(ROWS)
    public int boxed() {
        Map<Long, Long> map = new HashMap<>();
        for (long row : rows) {
            map.merge(row, 1L, Long::sum);
        }
        return map.size();
    }
}
