package io.evenkeel.perf;

import io.evenkeel.config.Configuration;
import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.aggregate.ByteAggregationMap;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.aggregate.GroupTable;
import io.evenkeel.internal.exec.aggregate.LongCombiner;
import io.evenkeel.internal.memory.MemoryManager;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.spill.SortSettings;
import io.evenkeel.internal.vector.Batch;
import java.io.IOException;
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
 * What combining a long by its key costs in the map of bytes, and in the table of flat keys,
 * beside a {@link HashMap} of boxed values: whether these paths are worth having, for maps that fit the cache
 * and for those that don't. Time is for one row.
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
    private static final TaskAttemptId ATTEMPT =
            new TaskAttemptId(new StageId(0), new StageAttempt(0), new PartitionIndex(0), new AttemptNumber(0));

    /** How many distinct keys the rows have. */
    @Param({"1000", "1000000"})
    private int keys;

    private final Codec<Object> longs = new CodecRegistry(
                    AggregationBenchmark.class.getClassLoader(), CodecSettings.from(Configuration.empty()))
            .forValue(0L);

    private long[] rows = {};

    @Setup
    public void fill() {
        Random random = new Random(1);
        rows = random.longs(ROWS, 0, keys).toArray();
    }

    @Benchmark
    @OperationsPerInvocation(ROWS)
    public int bytes() throws IOException {
        ByteWriter key = new ByteWriter(16);
        try (TaskMemory memory = new MemoryManager(1L << 30).forTask(ATTEMPT);
                ByteAggregationMap map = ByteAggregationMap.emptiedByCaller(
                        LongCombiner.Kind.SUM, memory, SortSettings.from(Configuration.empty()), 1L << 30)) {
            for (long row : rows) {
                key.reset();
                key.writeLong(row);
                if (!map.update(key.array(), 0, key.position(), StructuralHash.hash(row), 1)) {
                    throw new IllegalStateException("the map is full at " + map.size() + " keys");
                }
            }
            return map.size();
        }
    }

    @Benchmark
    @OperationsPerInvocation(ROWS)
    public int flat() {
        Batch pairs = Batch.ofPairs(longs, longs);
        GroupTable table = new GroupTable(Combiners.untyped(Combiners.counting()), pairs.keys());
        pairs.column(1).fill(1);
        pairs.size(Batch.MOST_ROWS);
        for (int from = 0; from < ROWS; from += pairs.size()) {
            System.arraycopy(rows, from, pairs.column(0).open(pairs.size()), 0, pairs.size());
            table.merge(pairs);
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
