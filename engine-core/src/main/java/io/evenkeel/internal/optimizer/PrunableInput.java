package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.lambda.SelectedParts;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.Purity;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.internal.plan.UnionNode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The input of an exchange or a top-n whose values are file records, or are computed from these by pure functions. Immutable.
 *
 * @param steps the maps and filters between the records and the input, the last one first
 */
record PrunableInput(KeyedInput input, List<PipeNode> steps, ScannedRows records) {

    /** Returns the input of such a node; empty for any other, and if it has been pruned already. */
    static Optional<PrunableInput> of(PlanNode node) {
        KeyedInput input = KeyedInput.of(node).orElse(null);
        if (input == null
                || input.rows().determinism() == Determinism.INDETERMINATE
                || PruneColumns.selectionOf(input.value()).isPresent()) {
            return Optional.empty();
        }
        List<PipeNode> steps = new ArrayList<>();
        PlanNode first = input.rows();
        int untilLastMap = 0;
        for (PlanNode at = first; at instanceof PipeNode pipe && isStep(pipe.operator()); at = pipe.input()) {
            steps.add(pipe);
            if (pipe.operator() instanceof MapOperator) {
                untilLastMap = steps.size();
                first = pipe.input();
            }
        }
        List<PipeNode> afterRecords = List.copyOf(steps.subList(0, untilLastMap));
        return records(first)
                .map(records -> new PrunableInput(input, afterRecords, records))
                .filter(PrunableInput::isPure);
    }

    private static boolean isStep(Operator<?, ?> operator) {
        return operator instanceof MapOperator
                || operator instanceof FilterOperator
                || operator instanceof NameOperator;
    }

    /**
     * Returns the rows of the sources if a node returns file records of one type, at most limited, united, or filtered by pure
     * predicates.
     */
    private static Optional<ScannedRows> records(PlanNode node) {
        List<Object> predicates = new ArrayList<>();
        List<RowSource<?>> sources = new ArrayList<>();
        for (PlanNode at : PlanOrder.of(node, next -> forwardsRows(next) ? next.inputs() : List.of())) {
            if (at instanceof SourceNode source) {
                sources.add(source.source());
            } else if (!forwardsRows(at)) {
                return Optional.empty();
            } else if (at instanceof PipeNode pipe) {
                pipe.operator().rowFunction().ifPresent(predicates::add);
            }
        }
        return ScannedRows.ofAll(sources).filter(rows -> predicates.stream().allMatch(rows.reads()::isPure));
    }

    private static boolean forwardsRows(PlanNode node) {
        return node instanceof PipeNode pipe
                ? pipe.operator().forwardsRows()
                : node instanceof CacheNode || node instanceof UnionNode;
    }

    private boolean hasWholeRecords() {
        return steps.isEmpty() && input.value() instanceof SameValue;
    }

    /** A later action that needs other columns computes the values again. */
    private boolean isPure() {
        if (hasWholeRecords()) {
            return records.kind() != ScannedRows.Kind.BEANS || records.reads().isPure(input.key());
        }
        ScannedBeans beans = new ScannedBeans(PlanOrder.of(input.rows()), node -> false);
        return steps.stream().allMatch(beans::hasPureFunctions)
                && Purity.isPure(input.key(), beans.formOf(input.rows()))
                && Purity.isPure(input.value(), beans.formOf(input.rows()));
    }

    /** Returns the function that selects some parts of the values; empty unless that is known to drop a column. */
    Optional<SerializableFunction<Object, Object>> selection(PartsRead ofValues) {
        if (hasWholeRecords()) {
            return records.selection(ofValues);
        }
        return dropsColumnsOfValues(ofValues) || !Objects.equals(columns(ofValues), columns(PartsRead.ALL))
                ? Optional.of(new SelectedParts(ofValues))
                : Optional.empty();
    }

    /** Returns whether the values have unread columns, which a key or a filter may still need from the scan. */
    private boolean dropsColumnsOfValues(PartsRead ofValues) {
        Optional<RowForm> form = Optional.of(records.reads().form());
        for (int i = steps.size() - 1; i >= 0; i--) {
            if (steps.get(i).operator() instanceof MapOperator<?, ?> map) {
                form = form.flatMap(rows -> ComputedColumns.formOf(map.function(), rows));
            }
        }
        return form.flatMap(rows -> ComputedColumns.formOf(input.value(), rows))
                .filter(values -> !values.only(ofValues).columns().equals(values.columns()))
                .isPresent();
    }

    /** Returns the columns of the records that are needed for some parts of the values; null for all. */
    private @Nullable BitSet columns(PartsRead ofValues) {
        PartsRead read = FunctionReads.of(input.key())
                .read(PartsRead.ALL)
                .and(FunctionReads.of(input.value()).read(ofValues));
        for (PipeNode step : steps) {
            read = step.operator().partsRead(read);
        }
        return records.reads().both(null, read);
    }
}
