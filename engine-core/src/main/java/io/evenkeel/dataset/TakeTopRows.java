package io.evenkeel.dataset;

import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.RangeSource;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.optimizer.CacheRegistry;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.SourceNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Answers {@code take} on a sort that has not run yet, and on maps of it, by a top-n. Stateless. */
final class TakeTopRows {
    private TakeTopRows() {}

    /** Returns a plan that begins with the same rows, which is the given one if the rule does not apply. */
    static PlanNode apply(EngineSession session, PlanNode plan, CallSite site, int rows) {
        CacheRegistry caches = session.optimizer().caches();
        Deque<PipeNode> maps = new ArrayDeque<>();
        PlanNode sort = plan;
        while (sort instanceof PipeNode pipe && pipe.operator() instanceof MapOperator && !caches.isPersisted(pipe)) {
            maps.push(pipe);
            sort = pipe.input();
        }
        if (rows > Sorts.MAX_TOP_ROWS
                || caches.isPersisted(sort)
                || Sorts.unsampledExchange(sort)
                        .filter(TakeTopRows::isRepeatable)
                        .isEmpty()
                || !OptimizerSettings.from(session.configuration()).isEnabled(RuleName.TAKE_TOP_ROWS)) {
            return plan;
        }
        PlanNode top = Sorts.limit(new Dataset<>(session, sort), site, rows);
        for (PipeNode map : maps) {
            top = new PipeNode(session.newNode(), map.callSite(), top, map.operator(), map.promise());
        }
        return top;
    }

    /**
     * A later action runs the map stage of the sort again. If that is impure, it ends in a temporary cache for the
     * sampling job.
     */
    private static boolean isRepeatable(ExchangeNode exchange) {
        return exchange.input().determinism() != Determinism.INDETERMINATE
                && PlanOrder.of(exchange.input(), node -> node instanceof ExchangeNode ? List.of() : node.inputs())
                        .stream()
                        .allMatch(TakeTopRows::isUnchanging);
    }

    private static boolean isUnchanging(PlanNode node) {
        if (node instanceof SourceNode source) {
            return source.source() instanceof FileSource || source.source() instanceof RangeSource;
        }
        return !(node instanceof CacheNode cache && cache.isReplaceable());
    }
}
