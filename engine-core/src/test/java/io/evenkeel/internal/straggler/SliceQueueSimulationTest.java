package io.evenkeel.internal.straggler;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.id.StageId;
import io.evenkeel.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Simulates a split task, its workers and its executor's slots in seeded orders, while slices fail and the driver fills and
 * frees slots. The task must see the outputs of an unsplit task up to the first failure, and must never be stuck.
 */
class SliceQueueSimulationTest {

    private static final int SLOTS = 4;

    private record Slice(int from, int to, int failsAt) {}

    private static final class Worker {
        final boolean isBorrowed;
        SliceQueue.@Nullable Entry<Slice> entry;
        int next;

        Worker(boolean isBorrowed) {
            this.isBorrowed = isBorrowed;
        }
    }

    @Test
    void outputsKeepTheirOrderWhateverFails() {
        AtomicInteger failed = new AtomicInteger();
        Seeds.each("SliceQueueSimulationTest", 2_000, seed -> failed.addAndGet(simulate(new Random(seed)) ? 0 : 1));
        assertThat(Seeds.isReplay() || (failed.get() > 200 && failed.get() < 1_800))
                .as("runs with a failure")
                .isTrue();
    }

    private static boolean simulate(Random random) {
        ExecutorLoad load = new ExecutorLoad(StragglerSettings.from(Configuration.empty()), SLOTS);
        load.start(new StageId(0));
        SliceQueue<Slice> queue = new SliceQueue<>(1 + random.nextInt(4), 1 + random.nextInt(30));
        List<Worker> workers = new ArrayList<>(List.of(new Worker(false)));
        int rows = 1 + random.nextInt(100);
        int firstFailure = rows;
        int detached = 0;
        int taken = 0;
        int otherTasks = 0;
        for (int step = 0; detached < rows || queue.size() > 0; step++) {
            assertThat(step).as("steps without an end").isLessThan(50_000);
            int action = random.nextInt(8);
            if (action == 0 && detached < rows) {
                int to = Math.min(rows, detached + random.nextInt(9));
                int failsAt = to > detached && random.nextInt(15) == 0 ? detached + random.nextInt(to - detached) : -1;
                firstFailure = failsAt < 0 ? firstFailure : Math.min(firstFailure, failsAt);
                queue.add(new Slice(detached, to, failsAt), random.nextInt(3));
                detached = to;
            } else if (action == 1 && load.tryBorrow()) {
                workers.add(new Worker(true));
                assertThat(workers.size() + otherTasks).isLessThanOrEqualTo(SLOTS);
            } else if (action == 2 && otherTasks < SLOTS - 1 && random.nextBoolean()) {
                load.start(new StageId(1));
                otherTasks++;
            } else if (action == 2 && otherTasks > 0) {
                load.release();
                otherTasks--;
            } else if (action == 3) {
                try {
                    Object output = queue.poll();
                    assertThat(output == null || output.equals(taken++))
                            .as("row %d", taken)
                            .isTrue();
                } catch (Exception e) {
                    assertThat(e).hasMessage("row " + firstFailure);
                    assertThat(taken).isEqualTo(firstFailure);
                    return false;
                }
            } else {
                Worker worker = workers.get(random.nextInt(workers.size()));
                if (worker.entry == null && worker.isBorrowed && load.tryYield()) {
                    workers.remove(worker);
                } else {
                    work(worker, queue);
                }
            }
        }
        assertThat(taken).isEqualTo(rows).isEqualTo(firstFailure);
        return true;
    }

    private static void work(Worker worker, SliceQueue<Slice> queue) {
        SliceQueue.Entry<Slice> entry = worker.entry;
        if (entry == null) {
            worker.entry = queue.claim();
            worker.next = worker.entry == null ? 0 : worker.entry.slice.from();
        } else if (worker.next == entry.slice.to() || worker.next == entry.slice.failsAt()) {
            queue.end(entry, worker.next == entry.slice.to() ? null : new IllegalStateException("row " + worker.next));
            worker.entry = null;
        } else if (queue.offer(entry, worker.next, 1)) {
            worker.next++;
        }
    }
}
