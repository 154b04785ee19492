package io.evenkeel.internal.skew.strategy;

import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import io.evenkeel.internal.operator.PartitionAction;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Fetches a side of a join to the driver, if it is small. Stateless. */
final class SmallSide {

    /** The tasks of a JVM together may fill this fraction of its heap with rows, which they then also encode. */
    private static final int HEAP_PER_GATHERED_BYTE = 6;

    private SmallSide() {}

    /**
     * What a partition's task returns: its rows, or none if they are too large.
     *
     * @param limit the most that the whole side may take on the task's executor
     */
    record Gathered(boolean isTooLarge, long bytes, long limit, List<Object> keys, List<Object> values) {}

    /**
     * The rows of a side, in the order of partitions. Gives up, and keeps nothing, as soon as they take more than a limit as
     * objects; so at no time a task holds more than the limit, and the driver no more than it and what tasks that still run
     * hold. Whatever the limit, it also gives up before the rows crowd the heap of the driver or of an executor.
     *
     * @param withNulls whether rows with a null key are wanted
     * @param withValues whether the values are wanted
     */
    static <K, V> Optional<HashedRows> fetch(
            SkewRewriting rewriting, KeyedDataset<K, V> side, long limit, boolean withNulls, boolean withValues) {
        Map<Integer, Gathered> parts = new TreeMap<>();
        AtomicLong bytes = new AtomicLong();
        AtomicBoolean isOver = new AtomicBoolean();
        int tasks = Math.max(1, Math.min(side.numPartitions(), rewriting.slots()));
        PartitionAction<Pair<K, V>, Gathered> gathering = gathering(limit, heapLimit(), tasks, withNulls, withValues);
        try {
            rewriting.run(side, gathering, "fetch a side to broadcast", (partition, gathered) -> {
                if (isOver.get() || gathered.isTooLarge() || bytes.addAndGet(gathered.bytes()) > gathered.limit()) {
                    isOver.set(true);
                    parts.clear();
                } else {
                    parts.put(partition.value(), gathered);
                }
            });
        } catch (EngineException e) {
            if (e.code() != ErrorCode.RESULT_TOO_LARGE) {
                throw e;
            }
            return Optional.empty();
        }
        if (isOver.get()) {
            return Optional.empty();
        }
        List<Object> keys = new ArrayList<>();
        List<Object> values = new ArrayList<>();
        parts.values().forEach(part -> {
            keys.addAll(part.keys());
            values.addAll(part.values());
        });
        return Optional.of(HashedRows.of(keys, values));
    }

    private static <K, V> PartitionAction<Pair<K, V>, Gathered> gathering(
            long limit, long driverLimit, int tasks, boolean withNulls, boolean withValues) {
        return (rows, context) -> {
            long heapLimit = Math.min(driverLimit, heapLimit());
            long taskLimit = Math.min(limit, heapLimit / tasks);
            RowSizes sizes = new RowSizes(new ObjectSizes());
            List<Object> keys = new ArrayList<>();
            List<Object> values = new ArrayList<>();
            boolean[] tooLarge = {false};
            rows.forEachRemaining(row -> {
                if (row.key() != null || withNulls) {
                    @Nullable Object value = withValues ? Detachable.detach(row.value()) : null;
                    keys.add(row.key());
                    values.add(value);
                    sizes.add(row.key());
                    sizes.add(value);
                    tooLarge[0] = bytes(sizes, keys.size()) > taskLimit;
                }
                return !tooLarge[0];
            });
            return tooLarge[0]
                    ? new Gathered(true, 0, 0, List.of(), List.of())
                    : new Gathered(false, bytes(sizes, keys.size()), Math.min(limit, heapLimit), keys, values);
        };
    }

    private static long heapLimit() {
        return Runtime.getRuntime().maxMemory() / HEAP_PER_GATHERED_BYTE;
    }

    /** With what {@link HashedRows} takes for each row: two references, a hash and a directory entry. */
    private static long bytes(RowSizes sizes, int rows) {
        return sizes.bytes() + 20L * rows;
    }
}
