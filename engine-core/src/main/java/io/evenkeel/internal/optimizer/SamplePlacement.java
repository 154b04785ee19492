package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.operator.ContentOperator;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.NumberOperator;
import io.evenkeel.internal.exec.operator.RandomOperator;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.record.Pair;
import io.evenkeel.storage.StorageLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;

/**
 * Places sampling operators where rows have a stable identity, so that a seed selects the same rows for any number of
 * partitions and no function runs twice. The optimizer then assigns their offsets. Confined to one thread.
 *
 * <ul>
 *   <li>A coalesce is moved after the sampling.
 *   <li>Rows without a deterministic order, such as the output of a join, are identified by content: a shuffle groups
 *       equal rows.
 *   <li>The output of functions on whole partitions is cached, because it must be counted first.
 * </ul>
 */
public final class SamplePlacement {

    private final NodeFactory factory;
    private final CallSite site;
    private final PlanNode input;
    private final List<MergeNode> coalesced = new ArrayList<>();

    public SamplePlacement(NodeFactory factory, CallSite site, PlanNode rows) {
        this(factory, site, factory.optimizer().withCachedData(rows), false);
    }

    private SamplePlacement(NodeFactory factory, CallSite site, PlanNode rows, boolean isSplit) {
        this.factory = factory;
        this.site = site;
        PlanNode spread = rows;
        while (lowest(spread) instanceof MergeNode merge && merge.operator() instanceof MergeOperator.Coalesce) {
            coalesced.add(merge);
            spread = without(merge, spread);
        }
        if (isSplit && !coalesced.isEmpty()) {
            spread = factory.optimizer().fix(spread);
        }
        this.input = switch (SampleOrigins.identity(spread, factory::isPersisted)) {
            case KNOWN -> spread;
            case UNCOUNTED -> factory.cache(site, spread, StorageLevel.MEMORY_AND_DISK_SER);
            case LOST -> broughtTogether(spread);
        };
    }

    /** Returns the placement for several operators that divide the rows among them. */
    public static SamplePlacement ofSplit(NodeFactory factory, CallSite site, PlanNode rows) {
        return new SamplePlacement(factory, site, factory.optimizer().fix(rows), true);
    }

    /** Returns the plan with a sampling operator appended. Repeated calls sample the same rows. */
    public PlanNode draw(RandomOperator<?, ?> operator) {
        Determinism promise =
                input.determinism() == Determinism.DETERMINATE ? Determinism.DETERMINATE : Determinism.INDETERMINATE;
        PlanNode drawn = new PipeNode(factory.newNode(), site, input, operator, promise);
        for (int next = coalesced.size() - 1; next >= 0; next--) {
            MergeNode merge = coalesced.get(next);
            drawn = new MergeNode(factory.newNode(), merge.callSite(), List.of(drawn), merge.operator());
        }
        return drawn;
    }

    /** Returns the input of the topmost chain of row-wise operators, which do not depend on partitioning. */
    private static PlanNode lowest(PlanNode rows) {
        PlanNode node = rows;
        while (node instanceof PipeNode pipe
                && pipe.operator().isRowByRow()
                && !(pipe.operator() instanceof NumberOperator)) {
            node = pipe.input();
        }
        return node;
    }

    /** Returns the plan with the given coalesce removed. */
    private PlanNode without(MergeNode merge, PlanNode rows) {
        List<PipeNode> pipes = new ArrayList<>();
        for (PlanNode node = rows;
                node != merge;
                node = pipes.get(pipes.size() - 1).input()) {
            pipes.add((PipeNode) node);
        }
        PlanNode made = merge.inputs().get(0);
        for (int next = pipes.size() - 1; next >= 0; next--) {
            PipeNode pipe = pipes.get(next);
            made = new PipeNode(factory.newNode(), pipe.callSite(), made, pipe.operator(), pipe.promise());
        }
        return made;
    }

    private PlanNode broughtTogether(PlanNode rows) {
        PlanNode groups =
                byContent(factory, site, rows, new Partitioning.Hash(rows.partitions()), new ReduceOperator.Group());
        return new PipeNode(
                factory.newNode(),
                site,
                groups,
                new FlatMapOperator<Pair<Long, Iterable<Object>>, Object>(new Projections.PairValue<>()),
                Determinism.DETERMINATE);
    }

    /** Returns the rows in a deterministic order, sorting them by content hash if they have none. */
    public static PlanNode inOrder(NodeFactory factory, CallSite site, PlanNode rows) {
        if (SampleOrigins.keepsOrder(rows)) {
            return rows;
        }
        int partitions = rows.partitions();
        long width = Long.divideUnsigned(-1, partitions);
        List<Object> bounds = LongStream.range(1, partitions)
                .<Object>mapToObj(number -> Long.MIN_VALUE + number * width)
                .toList();
        Partitioning ranges =
                new Partitioning.Range(partitions, false, KeyOrder.ASCENDING, new AtomicReference<>(bounds));
        return byContent(factory, site, rows, ranges, new ReduceOperator.Sort());
    }

    private static PlanNode byContent(
            NodeFactory factory, CallSite site, PlanNode rows, Partitioning partitioning, ReduceOperator operator) {
        PlanNode hashed = new PipeNode(factory.newNode(), site, rows, new ContentOperator<>(), Determinism.DETERMINATE);
        ExchangeNode exchange = factory.exchange(
                site,
                hashed,
                new Projections.PairKey<Long, Object>(),
                new Projections.PairValue<Long, Object>(),
                partitioning);
        return new ReduceNode(factory.newNode(), site, List.of(exchange), operator);
    }
}
