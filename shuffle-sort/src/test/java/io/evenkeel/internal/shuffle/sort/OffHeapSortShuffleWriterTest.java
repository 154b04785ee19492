package io.evenkeel.internal.shuffle.sort;

import io.evenkeel.internal.memory.MemoryManager;
import io.evenkeel.internal.memory.PoolLayout;
import io.evenkeel.internal.shuffle.ShuffleWriterContract;
import io.evenkeel.internal.shuffle.ShuffleWriterFactory;
import org.junit.jupiter.api.Tag;

/** The sort writer with pages outside the heap. */
@Tag("large")
final class OffHeapSortShuffleWriterTest extends ShuffleWriterContract {

    @Override
    protected ShuffleWriterFactory factory() {
        return new SortShuffleWriterFactory();
    }

    @Override
    protected MemoryManager memory(long bytes) {
        return new MemoryManager(PoolLayout.ofExecution(bytes), PoolLayout.ofExecution(bytes));
    }
}
