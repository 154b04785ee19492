package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.SourceNode;
import java.util.ArrayDeque;
import java.util.Deque;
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

    /** Returns the rule as the settings enable it. */
    public static CoalesceScans of(OptimizerSettings settings, IntSupplier slots) {
        return settings.isEnabled(RuleName.COALESCE_SCANS) ? new CoalesceScans(slots) : OFF;
    }

    /**
     * Returns the input of an exchange with one partition for each map task. A row's reducer must not depend on its
     * task.
     */
    public PlanNode inputOf(ExchangeNode exchange) {
        Deque<PipeNode> pipes = new ArrayDeque<>();
        PlanNode rows = exchange.input();
        while (rows instanceof PipeNode pipe
                && !pipe.operator().seesPartitions()
                && !AssignSampleOffsets.isSample(pipe)) {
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
