package io.evenkeel.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** A sum of many threads, of which any may be its owner. */
final class OwnedSumTest {

    private static final int THREADS = 4;
    private static final int AMOUNTS = 200_000;

    @Test
    void losesNothingThatThreadsAddAtATime() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            for (int round = 0; round < 20; round++) {
                OwnedSum sum = new OwnedSum(Long::sum);
                CyclicBarrier start = new CyclicBarrier(THREADS);
                List<Future<?>> running = new ArrayList<>();
                for (int thread = 0; thread < THREADS; thread++) {
                    running.add(threads.submit(() -> addAll(sum, start)));
                }
                for (Future<?> one : running) {
                    one.get();
                }
                assertThat(sum.get()).isEqualTo((long) THREADS * AMOUNTS * (AMOUNTS - 1) / 2);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static Void addAll(OwnedSum sum, CyclicBarrier start) throws Exception {
        start.await();
        long before = 0;
        for (int amount = 0; amount < AMOUNTS; amount++) {
            sum.add(amount);
            long now = sum.get();
            if (now < before + amount) {
                throw new AssertionError(now + " after " + before + " and " + amount);
            }
            before = now;
        }
        return null;
    }

    @Test
    void addsFractionsOfItsOwnerAndOfOthers() throws Exception {
        DoubleAccumulator sum = new DoubleAccumulator(1, "sum");
        sum.add(0.5);
        Thread other = new Thread(() -> sum.add(-2.25));
        other.start();
        other.join();
        sum.add(1);
        assertThat(sum.value()).isEqualTo(-0.75);
        assertThat(sum.gathered()).contains(-0.75);
        assertThat(sum.startAgain()).isTrue();
        assertThat(sum.gathered()).isEmpty();
    }
}
