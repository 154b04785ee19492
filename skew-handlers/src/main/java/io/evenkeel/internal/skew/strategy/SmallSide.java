package io.evenkeel.internal.skew.strategy;

import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.exec.join.BroadcastCollector;
import io.evenkeel.internal.exec.join.BroadcastSide;
import io.evenkeel.internal.exec.join.StoredColumns;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.result.ResultBudget;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.record.Pair;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Fetches a side of a join to the driver, if it is small. Stateless. */
final class SmallSide {

    /** The build sides that one stage probes may together fill this fraction of a JVM's heap as objects. */
    private static final int HEAP_PER_GATHERED_BYTE = 6;

    private SmallSide() {}

    /**
     * The result of a partition's task: its rows, or none if they are too large.
     *
     * @param limit the most that the whole side may take on the task's executor
     */
    record Gathered(
            boolean isTooLarge, long bytes, long limit, List<BroadcastSide.Block> blocks, StoredColumns columns) {}

    /** The rows of a side, and their estimated size. */
    record Fetched(BroadcastSide side, long bytes) {}

    /**
     * Returns the rows of a side in partition order. Gives up and retains nothing as soon as their size as objects or as columns
     * exceeds the limit, so a task never holds more than the limit, and the driver no more than the limit plus the rows
     * of running tasks. Regardless of the limit, it also gives up before the rows crowd the heap of the driver or of an
     * executor.
     *
     * @param otherBytes the size of the other build sides that the tasks of the join hold
     */
    static <K, V> Optional<Fetched> fetch(
            SkewRewriting rewriting, JoinType type, KeyedDataset<K, V> side, long limit, long otherBytes) {
        Map<Integer, Gathered> parts = new TreeMap<>();
        AtomicLong bytes = new AtomicLong();
        StoredColumns[] columns = {StoredColumns.NONE};
        AtomicBoolean isOver = new AtomicBoolean();
        int tasks = Math.max(1, Math.min(side.numPartitions(), rewriting.slots()));
        PartitionAction<Pair<K, V>, Gathered> gathering = gathering(type, limit, heapLimit(), otherBytes, tasks);
        boolean fits = ResultBudget.tryRun(() ->
                rewriting.run(side, gathering, "fetch a side to broadcast", (partition, gathered) -> {
                    columns[0] = columns[0].plus(gathered.columns());
                    if (isOver.get()
                            || gathered.isTooLarge()
                            || bytes.addAndGet(gathered.bytes()) > gathered.limit()
                            || columns[0].bytes() > gathered.limit()) {
                        isOver.set(true);
                        parts.clear();
                    } else {
                        parts.put(partition.value(), gathered);
                    }
                }));
        if (!fits || isOver.get()) {
            return Optional.empty();
        }
        List<BroadcastSide.Block> blocks =
                parts.values().stream().flatMap(part -> part.blocks().stream()).toList();
        return Optional.of(new Fetched(new BroadcastSide(type, blocks), Math.max(bytes.get(), columns[0].bytes())));
    }

    private static <K, V> PartitionAction<Pair<K, V>, Gathered> gathering(
            JoinType type, long limit, long driverLimit, long otherBytes, int tasks) {
        return (rows, context) -> {
            long heapLimit = Math.max(0, Math.min(driverLimit, heapLimit()) - otherBytes);
            long taskLimit = Math.min(limit, heapLimit / tasks);
            BroadcastCollector side = new BroadcastCollector(type, context.codecs(), taskLimit);
            rows.forEachRemaining(side);
            return side.bytes() <= taskLimit
                    ? new Gathered(false, side.bytes(), Math.min(limit, heapLimit), side.finish(), side.columns())
                    : new Gathered(true, 0, 0, List.of(), StoredColumns.NONE);
        };
    }

    private static long heapLimit() {
        return Runtime.getRuntime().maxMemory() / HEAP_PER_GATHERED_BYTE;
    }
}
