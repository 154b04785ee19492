package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.exec.operator.RandomOperator;
import io.evenkeel.internal.exec.operator.RowOffsets;
import io.evenkeel.internal.exec.operator.RowOffsets.Measure;
import io.evenkeel.internal.exec.operator.RowOffsets.Origin;
import io.evenkeel.internal.exec.operator.RowRandom;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.SourceNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Assigns each sampling operator the offset of every partition within its dataset, so that a seed selects the same rows
 * for any number of partitions. Sources know their offsets, and unique keys need none. Sorted and cached rows are
 * counted by a job, whose shuffle output or cache the action reuses. Results depend on the rule, so it cannot be turned
 * off. Thread-safe.
 */
final class AssignSampleOffsets implements Rule {

    private final PlanContext context;

    AssignSampleOffsets(PlanContext context) {
        this.context = context;
    }

    static boolean isSample(PlanNode node) {
        return node instanceof PipeNode pipe && pipe.operator() instanceof RandomOperator;
    }

    @Override
    public String name() {
        return "AssignSampleOffsets";
    }

    @Override
    public boolean isEnabled(OptimizerSettings settings) {
        return true;
    }

    @Override
    public boolean produced(PlanNode node) {
        return isSample(node);
    }

    @Override
    public PlanNode apply(PlanNode plan, Request request) {
        if (request.isExplain()) {
            return plan; // offsets do not show in the plan
        }
        for (PlanNode node : PlanOrder.of(plan)) {
            if (node instanceof PipeNode pipe
                    && pipe.operator() instanceof RandomOperator<?, ?> sample
                    && !sample.offsets().areKnown()) {
                List<Origin> offsets = new ArrayList<>();
                int number = 0;
                for (PlanNode origin : SampleOrigins.of(pipe.input())) {
                    addOffsets(origin, RowRandom.origin(number++), pipe.callSite(), offsets);
                }
                sample.offsets().settle(offsets);
            }
        }
        return plan;
    }

    private void addOffsets(PlanNode origin, long first, CallSite site, List<Origin> offsets) {
        if (SampleOrigins.hasUniqueKeys(origin)) {
            offsets.addAll(Collections.nCopies(origin.partitions(), new Origin(first, Measure.KEY)));
            return;
        }
        Optional<long[]> lengths =
                origin instanceof SourceNode source ? source.source().places() : Optional.empty();
        Measure measure = lengths.isPresent() ? Measure.PLACE : Measure.ORDER;
        long offset = first;
        for (long length : lengths.orElseGet(() -> rowCounts(origin, site))) {
            offsets.add(new Origin(offset, measure));
            offset += length;
        }
    }

    private long[] rowCounts(PlanNode origin, CallSite site) {
        return origin.partitions() == 1
                ? new long[] {RowOffsets.PARTITION}
                : context.countRows(origin, new CallSite("count for " + site.operation(), site.place()));
    }
}
