package io.evenkeel.internal.optimizer;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.ApplicationSettings;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.SourceNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Divides the scan of a map stage evenly among fewer tasks than it has partitions, so that they fill whole waves of the
 * task slots. It acts when the stage is planned, and changes the partitions of no dataset. Immutable.
 *
 * <p>An aggregation gets half as many waves, because each task builds a hash table and shuffles its groups. Fewer waves
 * balance less well, however, so no operator may then drop or multiply rows.
 *
 * @param slots returns the number of task slots, or 0 if the rule is off
 */
public record CoalesceScans(IntSupplier slots) {
    public static final CoalesceScans OFF = new CoalesceScans(() -> 0);

    /** More cores are likely to differ in speed, which takes a second wave of tasks to balance. */
    private static final int MAX_SLOTS_FOR_ONE_WAVE = 4;

    /** Returns the rule as the settings enable it. A parallelism that the user has set turns it off. */
    public static CoalesceScans of(Configuration configuration, IntSupplier slots) {
        return OptimizerSettings.from(configuration).isEnabled(RuleName.COALESCE_SCANS)
                        && ApplicationSettings.from(configuration).defaultParallelism() <= 0
                ? new CoalesceScans(slots)
                : OFF;
    }

    /**
     * Returns the rule for one job. It is off if stages run concurrently and so share the waves, and for a JDBC ledger,
     * which expects the sums and the orders of earlier releases.
     */
    public CoalesceScans forJob(List<PlanNode> nodes, PartitionVisibility sight) {
        return sight != PartitionVisibility.NUMBERS
                        && nodes.stream().allMatch(node -> node.inputs().size() <= 1)
                ? this
                : OFF;
    }

    /**
     * Returns the input of an exchange with one partition for each map task. A row's reducer must not depend on its
     * task.
     */
    public PlanNode inputOf(ExchangeNode exchange) {
        Deque<PipeNode> pipes = new ArrayDeque<>();
        PlanNode rows = exchange.input();
        while (rows instanceof PipeNode pipe && ObservedPartitions.isIndifferent(pipe)) {
            pipes.push(pipe);
            rows = pipe.input();
        }
        boolean halves = exchange.combiner().isPresent()
                && pipes.stream()
                        .allMatch(pipe ->
                                pipe.operator() instanceof MapOperator || pipe.operator() instanceof NameOperator);
        RowSource<?> source = rows instanceof SourceNode scan ? coalesced(scan.source(), halves) : null;
        // An impure function could observe its task.
        if (source == null || !ScannedBeans.hasPureRowFunctions(exchange)) {
            return exchange.input();
        }
        rows = new SourceNode(rows.id(), rows.callSite(), source);
        for (PipeNode pipe : pipes) {
            rows = new PipeNode(pipe.id(), pipe.callSite(), rows, pipe.operator(), pipe.promise());
        }
        return rows;
    }

    private @Nullable RowSource<?> coalesced(RowSource<?> source, boolean halves) {
        int count = slots.getAsInt();
        int waves = count == 0 ? 0 : source.partitions() / count / (halves ? 2 : 1);
        int tasks = count * Math.max(waves, halves && count <= MAX_SLOTS_FOR_ONE_WAVE ? 1 : 2);
        return tasks > 0 && tasks < source.partitions()
                ? source.coalesced(tasks).orElse(null)
                : null;
    }
}
