package io.evenkeel.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EarlyFullGcTest {

    private static final long MB = 1 << 20;

    /** An old generation that grows on demand and never shrinks. */
    private static final class ModelHeap implements EarlyFullGc.Heap {
        long committed;
        long used;
        long live;
        long pauseNanos;
        long now = Long.MAX_VALUE - 1_000; // the JVM's clock may overflow
        int collections;

        /** Promotes 16 MB in each of some milliseconds. */
        void promote(EarlyFullGc collector, int millis, boolean staysLive) {
            for (int i = 0; i < millis; i++) {
                now += 1_000_000;
                used += 16 * MB;
                live += staysLive ? 16 * MB : 0;
                committed = Math.max(committed, used);
                collector.check();
            }
        }

        @Override
        public long committedBytes() {
            return committed;
        }

        @Override
        public long oldBytes() {
            return used;
        }

        @Override
        public void collect() {
            collections++;
            used = live;
            now += pauseNanos;
        }

        @Override
        public long nanoTime() {
            return now;
        }
    }

    private final ModelHeap heap = new ModelHeap();

    @Test
    void garbageHardlyGrowsTheHeap() {
        heap.promote(new EarlyFullGc(heap), 1_000, false);

        assertThat(heap.committed).isBetween(EarlyFullGc.MIN_GROWTH_BYTES, 4 * EarlyFullGc.MIN_GROWTH_BYTES);
    }

    @Test
    void liveDataIsCollectedOnceForEachDoubling() {
        heap.promote(new EarlyFullGc(heap), 1_024, true);

        assertThat(heap.collections).as("from 256 MB to 16 GB").isEqualTo(7);
    }

    @Test
    void slowCollectionsTakeABoundedShareOfTheTime() {
        heap.pauseNanos = 10_000_000;

        heap.promote(new EarlyFullGc(heap), 2_000, false);

        assertThat(heap.collections).isBetween(2, 1 + 2_000 / (10 * EarlyFullGc.PAUSE_FACTOR));
    }

    @Test
    void theOldGenerationOfTheParallelCollectorIsMeasuredAndCollected() {
        EarlyFullGc.Heap real = new EarlyFullGc.JvmHeap();
        List<byte[]> tables = new ArrayList<>(List.of(new byte[64 << 20]));
        real.collect();
        long withTable = real.oldBytes();
        assertThat(withTable).isGreaterThan(tables.get(0).length);

        tables.clear();
        real.collect();

        assertThat(real.oldBytes()).isLessThan(withTable - 32 * MB);
    }

    @Test
    void aHeapThatDoesNotGrowIsLeftAlone() {
        heap.committed = 8_192 * MB;

        heap.promote(new EarlyFullGc(heap), 500, false);

        assertThat(heap.collections).isZero();
    }
}
