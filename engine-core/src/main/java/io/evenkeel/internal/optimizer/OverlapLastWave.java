package io.evenkeel.internal.optimizer;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.exec.operator.BuiltInAction;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PlanNode;

/**
 * Selects the stages whose last few tasks may start without a free slot. If they share the cores with the wave before
 * them, five equal tasks take two cores for two and a half times their duration instead of three times. Unlike {@link
 * FillLastWave}, this changes no partitions.
 *
 * <p>A program may rely on the number of slots to limit its use of a resource. So a stage must call only functions that
 * are {@linkplain io.evenkeel.internal.plan.Purity proven pure}, and exchange rows only with files, shuffles and caches,
 * not with a server. Thread-safe.
 */
public final class OverlapLastWave {
    public static final OverlapLastWave OFF = new OverlapLastWave(false);

    /** With less, the tasks would spill more, or run out of the heap that is not managed. */
    private static final long MIN_HEAP_PER_SLOT = 768 << 20;

    private final boolean isEnabled;
    private final Estimates estimates = new Estimates();

    private OverlapLastWave(boolean isEnabled) {
        this.isEnabled = isEnabled;
    }

    /**
     * Returns the rule for a single executor that has a machine to itself. With fewer slots than processors, a further
     * task would take a core that the user has not given. With more, the tasks already share the cores.
     */
    public static OverlapLastWave of(Configuration configuration, int slots, int processors, long heapBytes) {
        return new OverlapLastWave(slots == processors
                && heapBytes / slots >= MIN_HEAP_PER_SLOT
                && OptimizerSettings.from(configuration).isEnabled(RuleName.OVERLAP_LAST_WAVE));
    }

    /** Returns whether the rule applies to the stage that writes an exchange. */
    public boolean appliesTo(ExchangeNode exchange) {
        return readsLargeFiles(exchange) && ScannedBeans.hasPureMapStage(exchange);
    }

    /** Returns whether the rule applies to the stage that runs an action on the rows of a node. */
    public boolean appliesTo(PlanNode rows, PartitionAction<?, ?> action) {
        return (action instanceof BuiltInAction || action.sight() == PartitionVisibility.COUNT)
                && readsLargeFiles(rows)
                && ScannedBeans.hasPureStage(rows);
    }

    /** The size is known only if all rows come from files or from collections of the program. */
    private boolean readsLargeFiles(PlanNode node) {
        return isEnabled && estimates.of(node).fileBytes().orElse(0) >= FillLastWave.MIN_FILE_BYTES;
    }
}
