package io.evenkeel.internal.spill;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.MemoryManager;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.stats.TaskCounters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two tasks of an executor whose structures spill each other while they are read: SPARK-26265 (the lock of an iterator
 * and that of the memory manager, taken in both orders) and FLINK-28785.
 */
final class NeighboursTest {

    private static final int ROUNDS = 500;
    private static final int FEW = 12;
    private static final RowType STRINGS = TestBatches.typeOf("");

    @Test
    @Timeout(value = 60, unit = TimeUnit.SECONDS)
    void oneIsReadWhileTheOtherGrowsAndNobodyWaitsForEver(@TempDir Path temp) throws Exception {
        MemoryManager manager = new MemoryManager(24_000);
        try (LocalDirectories directories = new LocalDirectories(List.of(temp), "test")) {
            CyclicBarrier both = new CyclicBarrier(2);
            CompletableFuture<Long> first = started(() -> run(manager, directories, 0, both));
            CompletableFuture<Long> second = started(() -> run(manager, directories, 1, both));
            assertThat(first.get()).isGreaterThan(1);
            assertThat(second.get()).isGreaterThan(1);
        }
        assertThat(manager.heldBytes()).isZero();
    }

    /** On a thread of its own: the common pool may have one thread only. */
    private static <T> CompletableFuture<T> started(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, run -> new Thread(run).start());
    }

    /** A list is read to the end while another one grows, then they change places; gives the number of spills. */
    private static long run(MemoryManager manager, LocalDirectories directories, int task, CyclicBarrier both) {
        TaskAttemptId attempt =
                new TaskAttemptId(new StageId(1), new StageAttempt(0), new PartitionIndex(task), new AttemptNumber(0));
        try (TaskMemory memory = manager.forTask(attempt)) {
            both.await();
            TaskCounters counters = new TaskCounters();
            SpillContext context = new SpillContext(
                    attempt, memory, directories, new LocalBlockFiles(), counters, SpillScene.small(4));
            BatchList read = new BatchList(context, STRINGS);
            for (int i = 0; i < FEW; i++) {
                read.add(TestBatches.batch(STRINGS, List.of(row(i))));
            }
            for (int round = 0; round < ROUNDS; round++) {
                BatchList grown = new BatchList(context, STRINGS);
                BatchSource reader = read.read();
                for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
                    assertThat(batch.value(0)).isEqualTo(row((int) grown.rows()));
                    grown.add(batch);
                }
                assertThat(grown.rows()).isEqualTo(FEW);
                read.close();
                read = grown;
            }
            read.close();
            assertThat(memory.holders()).isEmpty();
            return counters.snapshot(0).spills();
        } catch (IOException | InterruptedException | BrokenBarrierException e) {
            throw new AssertionError(e);
        }
    }

    private static String row(int number) {
        return number + "x".repeat(1000);
    }
}
