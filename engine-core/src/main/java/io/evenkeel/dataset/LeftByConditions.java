package io.evenkeel.dataset;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.column.ColumnRows;
import io.evenkeel.internal.column.ColumnSink;
import io.evenkeel.internal.column.ComponentReads;
import io.evenkeel.internal.operator.PartitionAction;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.task.FileConditions;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Estimates which share of a file's records the conditions behind it leave, by the first records of some partitions. Stateless. */
final class LeftByConditions {

    private static final int MOST_PARTITIONS = 8;
    private static final int ROWS = 2_000;

    /** A condition that none of these rows meets may be met by others. */
    private static final int MORE = 3;

    private LeftByConditions() {}

    /** The share that a node leaves of the records that it reads; 1 if that can't be told. */
    static double share(EngineSession session, PlanNode node, CallSite site) {
        return FileConditions.of(node)
                .map(conditions -> share(session, conditions, site))
                .orElse(1.0);
    }

    private static double share(EngineSession session, FileConditions conditions, CallSite site) {
        int all = conditions.source().partitions();
        int partitions = Math.min(MOST_PARTITIONS, all);
        List<PartitionIndex> some = IntStream.range(0, partitions)
                .mapToObj(i -> new PartitionIndex((int) ((long) i * all / partitions)))
                .toList();
        AtomicLong seen = new AtomicLong();
        AtomicLong left = new AtomicLong();
        session.run(
                conditions.source(),
                counting(conditions.conditions()),
                some,
                new CallSite("look at conditions for " + site.operation(), site.place()),
                (partition, counts) -> {
                    seen.addAndGet(counts.get(0));
                    left.addAndGet(counts.get(1));
                });
        return seen.get() == 0 ? 1 : Math.min(1, (double) (left.get() + MORE) / seen.get());
    }

    /** Gives how many rows were looked at, and how many of them are left. */
    private static PartitionAction<Object, List<Long>> counting(List<SerializablePredicate<Object>> conditions) {
        return (rows, context) -> {
            Counting counting = new Counting(conditions);
            rows.forEachRemaining(counting);
            return List.of(counting.seen, counting.left);
        };
    }

    /** Looks at the first rows, of which only what the conditions look at is read. Confined to the task's thread. */
    private static final class Counting implements ColumnSink {
        private final List<SerializablePredicate<Object>> conditions;
        private long seen;
        private long left;

        Counting(List<SerializablePredicate<Object>> conditions) {
            this.conditions = conditions;
        }

        @Override
        public boolean accept(Object row) {
            left += FileConditions.mayMeet(row, conditions) ? 1 : 0;
            return ++seen < ROWS;
        }

        @Override
        public int acceptAll(ColumnRows rows) {
            for (int at = 0; at < rows.size(); at++) {
                if (!accept(rows.row(at))) {
                    return ~(at + 1);
                }
            }
            return rows.size();
        }

        @Override
        public @Nullable BitSet componentsRead(ComponentReads reads) {
            BitSet all = new BitSet();
            for (Object condition : conditions) {
                all = ComponentReads.union(all, reads.components(condition));
            }
            return all;
        }
    }
}
