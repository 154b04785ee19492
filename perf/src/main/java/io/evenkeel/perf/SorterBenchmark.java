package io.evenkeel.perf;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.MemoryManager;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.sort.SortOrder;
import io.evenkeel.internal.sort.Sorter;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.spill.SpillSettings;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.TaskCounters;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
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
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures sorting 100-byte records, from the first insert to the last read, both in memory and with spilled runs to
 * merge, which shows the slowdown from spilling. Times are per record.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@Fork(
        value = 1,
        jvmArgs = {"-Xmx1g", "-XX:+UseParallelGC"})
public class SorterBenchmark {

    private static final int RECORDS = 500_000;
    private static final int BATCH_ROWS = 2000;
    private static final int BODY_BYTES = 92;
    private static final TaskAttemptId ATTEMPT =
            new TaskAttemptId(new StageId(0), new StageAttempt(0), new PartitionIndex(0), new AttemptNumber(0));

    /** Execution memory of the task. The rows take about 70 MB. */
    @Param({"256m", "16m", "4m"})
    private String memory = "";

    private final RowType arrays =
            RowType.of(new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()))
                    .forValue(new byte[0]));
    private final List<Batch> input = new ArrayList<>();
    private @Nullable LocalDirectories directories;

    @Setup
    public void makeDirectories() throws IOException {
        directories = new LocalDirectories(LocalDirectories.roots(Configuration.empty()), "benchmark");
    }

    @Setup
    public void makeInput() {
        SplittableRandom random = new SplittableRandom(1);
        ByteWriter scratch = new ByteWriter(0);
        byte[] body = new byte[BODY_BYTES];
        for (int row = 0; row < RECORDS; row++) {
            if (row % BATCH_ROWS == 0) {
                input.add(new Batch(RowType.pair(RowType.LONG, arrays)));
            }
            random.nextBytes(body);
            input.get(input.size() - 1).add(new Pair<>(random.nextLong(), body), scratch);
        }
    }

    @Benchmark
    @OperationsPerInvocation(RECORDS)
    public long sort() throws IOException {
        MemoryManager manager = new MemoryManager(ByteSize.parse(memory, "m").bytes());
        try (TaskMemory task = manager.forTask(ATTEMPT)) {
            SpillContext context = new SpillContext(
                    ATTEMPT,
                    task,
                    Objects.requireNonNull(directories),
                    new LocalBlockFiles(),
                    new TaskCounters(),
                    SpillSettings.from(Configuration.empty()));
            long count = 0;
            try (Sorter sorter = new Sorter(context, SortOrder.natural(RowType.LONG, false), arrays)) {
                for (Batch pairs : input) {
                    sorter.add(pairs.keys(), pairs.values());
                }
                BatchSource sorted = sorter.sortedValues();
                for (Batch values = sorted.next(); values != null; values = sorted.next()) {
                    count += values.size();
                }
            }
            if (count != RECORDS) {
                throw new IllegalStateException(count + " of " + RECORDS + " records came back");
            }
            return count;
        }
    }

    @TearDown
    public void removeDirectories() {
        Objects.requireNonNull(directories).close();
    }
}
