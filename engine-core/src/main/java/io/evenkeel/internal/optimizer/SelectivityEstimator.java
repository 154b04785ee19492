package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.SourceNode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the fraction of a file's records that its filters leave, from the first records of a few partitions. The
 * sampled records are read and tested a second time by the real job, so neither may have side effects. Thread-safe.
 */
final class SelectivityEstimator {

    private static final int MAX_PARTITIONS = 8;
    private static final int ROWS_PER_PARTITION = 2_000;

    /** Added to the matches, since a predicate that no sampled row satisfies may still hold for others. */
    private static final int UNSEEN_MATCHES = 3;

    private final PlanContext context;
    private final Map<PlanNode, Double> known = Collections.synchronizedMap(new WeakHashMap<>());

    SelectivityEstimator(PlanContext context) {
        this.context = context;
    }

    /** Returns the selectivity of a node; 1 unless it is a file scan with pure filters, which maps may follow. */
    double of(PlanNode node, CallSite site) {
        Double selectivity = known.get(node);
        if (selectivity == null) {
            selectivity = estimate(node, site);
            known.put(node, selectivity);
        }
        return selectivity;
    }

    @SuppressWarnings("unchecked") // rows have the type that the predicate declares
    private double estimate(PlanNode node, CallSite site) {
        List<SerializablePredicate<Object>> predicates = new ArrayList<>();
        PlanNode at = node;
        for (; at instanceof PipeNode pipe; at = pipe.input()) {
            if (pipe.operator() instanceof FilterOperator<?> filter) {
                predicates.add((SerializablePredicate<Object>) filter.predicate());
            } else if (pipe.operator() instanceof MapOperator) {
                predicates.clear(); // those so far are on its results
            } else if (!(pipe.operator() instanceof NameOperator)) {
                return 1;
            }
        }
        Collections.reverse(predicates); // an earlier filter may guard a later one
        return !predicates.isEmpty() && at instanceof SourceNode source && isRepeatable(source.source(), predicates)
                ? sample(source, predicates, site)
                : 1;
    }

    private static boolean isRepeatable(RowSource<?> source, List<SerializablePredicate<Object>> predicates) {
        return !source.updatesAccumulators()
                && ScannedRows.of(source)
                        .map(ScannedRows::reads)
                        .filter(reads -> predicates.stream().allMatch(reads::isPure))
                        .isPresent();
    }

    private double sample(SourceNode source, List<SerializablePredicate<Object>> predicates, CallSite site) {
        int all = source.partitions();
        int count = Math.min(MAX_PARTITIONS, all);
        List<PartitionIndex> partitions = IntStream.range(0, count)
                .mapToObj(i -> new PartitionIndex((int) ((long) i * all / count)))
                .toList();
        long[] totals = new long[2];
        context.run(
                source,
                counting(predicates),
                partitions,
                new CallSite("estimate selectivity for " + site.operation(), site.place()),
                (partition, counts) -> {
                    totals[0] += counts[0];
                    totals[1] += counts[1];
                });
        return totals[0] == 0 ? 1 : Math.min(1, (double) (totals[1] + UNSEEN_MATCHES) / totals[0]);
    }

    /** Returns the action that answers with the number of rows tested and the number that matched. */
    private static PartitionAction<Object, long[]> counting(List<SerializablePredicate<Object>> predicates) {
        return (rows, context) -> {
            MatchCounter counter = new MatchCounter(predicates);
            rows.forEachRemaining(counter);
            return new long[] {counter.tested, counter.matched};
        };
    }

    /** Tests the first rows, reading only the columns that the predicates use. Confined to the task's thread. */
    private static final class MatchCounter implements ColumnSink {
        private final List<SerializablePredicate<Object>> predicates;
        private long tested;
        private long matched;

        MatchCounter(List<SerializablePredicate<Object>> predicates) {
            this.predicates = predicates;
        }

        @Override
        public boolean accept(Object row) {
            matched += mayMatch(row) ? 1 : 0;
            return ++tested < ROWS_PER_PARTITION;
        }

        private boolean mayMatch(Object row) {
            try {
                for (SerializablePredicate<Object> predicate : predicates) {
                    if (!predicate.test(row)) {
                        return false;
                    }
                }
                return true;
            } catch (Exception e) {
                return true; // the real job reports the failure, with the row
            }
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
            for (Object predicate : predicates) {
                all = ComponentReads.union(all, reads.components(predicate));
            }
            return all;
        }
    }
}
