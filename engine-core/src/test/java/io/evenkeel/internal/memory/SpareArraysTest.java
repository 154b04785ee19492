package io.evenkeel.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Large arrays go from ended tasks to the next ones, never to two at a time. */
final class SpareArraysTest {

    private static final int PAGE = 1 << 20;

    private final MemoryManager manager = new MemoryManager(64 << 20);
    private final Unspilled consumer = new Unspilled();

    private record Unspilled() implements MemoryConsumer {

        @Override
        public String name() {
            return "test";
        }

        @Override
        public void spill(long wantedBytes) {
            // it gives none
        }
    }

    private TaskMemory task(int number) {
        return manager.forTask(new TaskAttemptId(
                new StageId(1), new StageAttempt(0), new PartitionIndex(number), new AttemptNumber(0)));
    }

    private byte[] page(TaskMemory task) throws IOException {
        byte[] page = task.allocatePage(PAGE, PAGE, consumer);
        assertThat(page).isNotNull().hasSize(PAGE);
        return page;
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // it is about the reuse of an array
    void anArrayIsUsedAgainWhenItsTaskHasEnded() throws IOException {
        byte[] first;
        try (TaskMemory task = task(0)) {
            first = page(task);
            task.release(PAGE, consumer);
            assertThat(page(task)).as("somebody may still read in the first").isNotSameAs(first);
            try (TaskMemory other = task(1)) {
                assertThat(page(other)).isNotSameAs(first);
            }
        }
        try (TaskMemory task = task(2)) {
            List<byte[]> pages = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                pages.add(page(task));
            }
            assertThat(pages).filteredOn(page -> page == first).hasSize(1);
        }
    }

    @Test
    void arraysOfSimilarLengthsAreShared() {
        long[] first;
        try (TaskMemory task = task(0)) {
            first = task.newLongs(5_000);
            assertThat(first.length).isBetween(5_000, 5_000 + 5_000 / 16);
        }
        try (TaskMemory task = task(1)) {
            assertThat(task.newLongs(5_010)).isSameAs(first);
        }
    }

    @Test
    void smallArraysAreNotKept() {
        byte[] first;
        try (TaskMemory task = task(0)) {
            first = task.newBytes(SpareArrays.LEAST_BYTES - 1);
        }
        try (TaskMemory task = task(1)) {
            assertThat(task.newBytes(first.length)).isNotSameAs(first);
        }
    }

    @Test
    void aResizedArrayIsPaddedWithZerosAndLeavesTheOldOneToThePool() {
        SpareArrays pool = new SpareArrays();
        long[] longs = pool.newLongs(5_000);
        int[] ints = pool.newInts(5_000);
        Arrays.fill(longs, 7);
        Arrays.fill(ints, 7);
        assertThat(pool.resize(longs, 1)).containsExactly(7);
        assertThat(pool.resize(ints, 1)).containsExactly(7);
        assertThat(pool.resize(new long[] {1}, 5_000)).isSameAs(longs).isEqualTo(Arrays.copyOf(new long[] {1}, 5_000));
        assertThat(pool.resize(new int[] {1}, 5_000)).isSameAs(ints).isEqualTo(Arrays.copyOf(new int[] {1}, 5_000));
        assertThat(pool.newLongs(5_000)).isNotSameAs(longs);
    }

    @Test
    void aBorrowedPageIsReturnedOnce() {
        BorrowedPages pages = new BorrowedPages(new SpareArrays());
        byte[] first = pages.allocateAtLeast(PAGE + 1);
        pages.release();
        pages.release();
        assertThat(pages.allocateAtLeast(PAGE + 99)).isSameAs(first).hasSizeBetween(PAGE + 99, PAGE + PAGE / 8);
        assertThat(pages.allocateAtLeast(PAGE + 99)).isNotSameAs(first);
    }
}
