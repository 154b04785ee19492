package io.evenkeel.internal.exec.group;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.memory.HeapGuard;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.vector.Batch;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Copies the values of a group into the list that {@code collectToList} returns. The list belongs to the program, like
 * that of {@code collect}. It takes no execution memory, because it cannot spill and an estimate of its size would
 * reject lists that fit. A {@link HeapGuard} ends the task before a large list exhausts the heap of other tasks.
 * Stateless.
 */
public final class CollectedValues {

    /**
     * One value in this many is measured, which only decides how often the heap is checked. Smaller groups are not
     * checked.
     */
    private static final int SAMPLING_INTERVAL = 64;

    /** One large sample must not count as more than a batch, or it would reject a list that fits. */
    private static final long MAX_COUNTED_BYTES = Batch.MAX_BYTES / SAMPLING_INTERVAL;

    /** The batches that are being fetched and decoded while the list grows. */
    private static final long HEADROOM_BYTES = 3L * Batch.MAX_BYTES;

    private static final ObjectSizes SIZES = new ObjectSizes();

    private CollectedValues() {}

    /** Returns a new list with a copy of each value. */
    public static List<@Nullable Object> of(Iterable<?> group) {
        List<@Nullable Object> list = new ArrayList<>(1);
        Iterator<?> values = group.iterator();
        if (copySome(values, list)) {
            HeapGuard guard = new HeapGuard(HEADROOM_BYTES);
            do {
                long valueBytes = ObjectSizes.ofField(Object.class) + SIZES.of(list.get(list.size() - 1));
                if (!guard.admits(SAMPLING_INTERVAL * Math.min(valueBytes, MAX_COUNTED_BYTES))) {
                    throw tooLarge(list.size());
                }
            } while (copySome(values, list));
        }
        return list;
    }

    /** Copies the values up to the next sample, and returns whether more follow. */
    private static boolean copySome(Iterator<?> values, List<@Nullable Object> list) {
        for (int i = 0; i < SAMPLING_INTERVAL && values.hasNext(); i++) {
            list.add(ValueCopier.copy(values.next()));
        }
        return values.hasNext();
    }

    private static EngineException tooLarge(int collected) {
        return new EngineException(
                ErrorCode.OUT_OF_MEMORY,
                "the list of one key's values does not fit into the heap of "
                        + (Runtime.getRuntime().maxMemory() >> 20) + " MB, which is full after " + collected
                        + " of them. Iterate over the values with groupByKey, run fewer tasks at a time, or give the"
                        + " process more memory (--executor-memory, or --driver-memory in local mode).");
    }
}
