package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.PlanRunner;
import java.util.List;

/**
 * Rewrites the plan of every job of a session by applying the rules in order. Thread-safe.
 *
 * <p>Rules may start jobs, whose plans come back here, so each rule leaves its own output unchanged.
 */
public final class Optimizer {

    private final OptimizerSettings settings;
    private final CacheRegistry caches = new CacheRegistry();
    private final JoinDecisions joins = new JoinDecisions();
    private final FixedNodes fixed = new FixedNodes(caches);
    private final RemoveRedundantExchange removeRedundantExchange;
    private final ReuseExchange reuseExchange;
    private final Rule useCachedData;
    private final Rule pruneColumns;
    private final BroadcastSmallSide broadcastSmallSide;
    private final FillLastWave fillLastWave;
    private final Rule assignSampleOffsets;
    private final List<Rule> rules;

    public Optimizer(OptimizerSettings settings, PlanContext context) {
        this.settings = settings;
        this.removeRedundantExchange = new RemoveRedundantExchange(settings);
        this.reuseExchange = new ReuseExchange(settings);
        this.useCachedData = new UseCachedData(caches, new NodeCopies(context, joins), context, this::pruneCacheInput);
        this.pruneColumns = new PruneColumns(context, new NodeCopies(context, joins), fixed);
        this.assignSampleOffsets = new AssignSampleOffsets(context);
        Estimates estimates = new Estimates();
        this.broadcastSmallSide = new BroadcastSmallSide(context, estimates, joins, fixed, caches);
        this.fillLastWave = new FillLastWave(context, estimates, new NodeCopies(context, joins), fixed);
        this.rules = List.of(
                useCachedData,
                new PushFilterThroughJoin(context, new NodeCopies(context, joins), fixed, caches),
                pruneColumns,
                new PushWindowLimit(context, new NodeCopies(context, joins), fixed),
                broadcastSmallSide,
                fillLastWave,
                new AddRuntimeFilter(context, estimates, joins, fixed),
                assignSampleOffsets);
    }

    /**
     * Returns the plan that runs for an action.
     *
     * @param selectsPartitions whether the job names the partitions that it computes
     */
    public PlanNode optimize(PlanNode plan, PartitionAction<?, ?> action, boolean selectsPartitions) {
        PartitionVisibility sight = selectsPartitions ? PartitionVisibility.NUMBERS : action.sight();
        return execute(rules, plan, new Request(action.readers(), sight, false));
    }

    /** Prepares a part of an optimized plan for a job of its own, without replacing any of its nodes. */
    public PlanNode prepareOptimized(PlanNode plan) {
        return execute(List.of(assignSampleOffsets), plan, new Request(null, PartitionVisibility.NUMBERS, false));
    }

    /** Returns a plan that reads the datasets that are cached now, for an operator that fixes its input when it is built. */
    public PlanNode withCachedData(PlanNode plan) {
        return apply(List.of(useCachedData), plan, new Request(null, PartitionVisibility.NUMBERS, false));
    }

    /**
     * Works like the previous method, for rows on which several jobs must agree. From then on all read the same
     * shuffles, whatever is cached later.
     */
    PlanNode fix(PlanNode plan) {
        PlanNode rows = execute(List.of(useCachedData), plan, new Request(null, PartitionVisibility.NUMBERS, false));
        fixed.add(rows);
        return rows;
    }

    /** Prunes the plan below a cache. Later rules leave that plan alone, since all jobs must cache the same partitions. */
    public PlanNode pruneCacheInput(PlanNode input) {
        return broadcastSmallSide.withFetchedSides(
                execute(List.of(pruneColumns), input, new Request(null, PartitionVisibility.NUMBERS, false)));
    }

    /**
     * Returns the text of {@code explain()} for an action that reads whole rows. Runs the jobs on which a join strategy
     * depends; the action reuses their results.
     */
    public String explain(PlanNode plan, PartitionVisibility sight, PlanRunner runner) {
        Request request = new Request(null, sight, true);
        PlanNode optimized = apply(rules, plan, request);
        if (PlanOrder.of(optimized).stream().anyMatch(node -> joins.of(node).isPresent())) {
            request.commit(optimized);
        }
        return new Explanation(settings, rules, joins, runner)
                .of(
                        optimized,
                        buildSide -> apply(rules, buildSide, new Request(null, PartitionVisibility.NUMBERS, true)));
    }

    public CacheRegistry caches() {
        return caches;
    }

    public RemoveRedundantExchange removeRedundantExchange() {
        return removeRedundantExchange;
    }

    public ReuseExchange reuseExchange() {
        return reuseExchange;
    }

    private PlanNode execute(List<Rule> selected, PlanNode plan, Request request) {
        PlanNode optimized = apply(selected, plan, request);
        request.commit(optimized);
        fillLastWave.markExecuted(optimized);
        return optimized;
    }

    private PlanNode apply(List<Rule> selected, PlanNode plan, Request request) {
        PlanNode optimized = plan;
        for (Rule rule : selected) {
            if (rule.isEnabled(settings)) {
                optimized = rule.apply(optimized, request);
            }
        }
        return optimized;
    }
}
