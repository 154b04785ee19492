package io.evenkeel.dataset;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.PlanRunner.ResultHandler;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The jobs of one action that computes a few partitions at a time. They share one optimized plan, and must all read the same
 * version of a shuffle that is indeterminate or places rows by their values, because another one may have its rows in other
 * partitions. Thread-safe: a lock for the plan, and a concurrent map.
 */
final class SuccessiveJobs {

    private final EngineSession session;
    private final PlanNode plan;
    private final CallSite site;
    private final Map<ShuffleId, Long> versions = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private @Nullable PlanNode shared;

    SuccessiveJobs(EngineSession session, PlanNode plan, CallSite site) {
        this.session = session;
        this.plan = plan;
        this.site = site;
    }

    /**
     * Makes the jobs run the plan of {@code collect}, and returns its number of partitions, which a broadcast join may have
     * changed. Must be called before the first job.
     */
    int planAsCollect() {
        PartitionAction<?, ?> action = Actions.collect();
        session.prepare(plan, action, site);
        return optimized(action, false).partitions();
    }

    /** Runs the next job. Its action must read the same columns as the first. Its results must be discarded if this fails. */
    <T, R> void run(PartitionAction<T, R> action, List<PartitionIndex> partitions, ResultHandler<R> results) {
        session.prepare(plan, action, site);
        PlanNode optimized = optimized(action, true);
        session.execute(plan, optimized, action, partitions, site, results);
        for (PlanNode node : PlanOrder.of(optimized)) {
            if (node instanceof ExchangeNode exchange && exchange.determinism() != Determinism.DETERMINATE) {
                requireSameVersion(exchange.shuffle());
            }
        }
    }

    private synchronized PlanNode optimized(PartitionAction<?, ?> action, boolean selectsPartitions) {
        if (shared == null) {
            shared = session.optimizer().optimize(plan, action, selectsPartitions);
        }
        return shared;
    }

    private void requireSameVersion(ShuffleId shuffle) {
        long version = session.versionOf(shuffle);
        Long earlier = version == 0 ? null : versions.putIfAbsent(shuffle, version);
        if (earlier != null && earlier != version) {
            throw new EngineException(
                    ErrorCode.JOB_FAILED,
                    site + " failed: shuffle output was lost after some partitions were returned, and it cannot be"
                            + " recomputed consistently because its input is indeterminate, as the rows of a query"
                            + " and the last digits of a sum of doubles are. Start again, or call checkpoint() on that input.");
        }
    }
}
