package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.codegen.StepFusion;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Sink;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A filter or map in front of a sink. A single row is processed at once. For a batch the step is added to the pending
 * ones, and the operator at the end of the pipeline runs them all in one loop. Confined to the task's thread.
 */
public abstract sealed class StepSink implements ColumnSink {

    private final RowWork.Step step;
    final ColumnSink next;

    /** The previous batch, for whose form the fields below were computed. */
    private @Nullable ColumnRows last;

    private @Nullable ComputedStep computing;

    /** Takes the computed rows. It is not the next sink if further steps are computed with this one. */
    private ColumnSink afterComputing;

    /** The {@code flatMap} that has absorbed this step and those in between. */
    private @Nullable ColumnSink expanding;

    private @Nullable Prefilter prefilter;
    private @Nullable RowWiseFilter rowWiseFilter;

    /**
     * Whether the pending steps end before this one, which then gets single rows: it is a filter that may change a bean, so that
     * the next sink must get the same object, or their loop cannot hold it.
     */
    private boolean takesSingleRows;

    /** The pending steps including this one. */
    private List<RowWork.Step> after = List.of();

    private @Nullable RecordLoops given;

    private StepSink(RowWork.Step step, ColumnSink next) {
        this.step = step;
        this.next = next;
        this.afterComputing = next;
    }

    /** Returns the sink with another row type. */
    @SuppressWarnings("unchecked") // rows have the user's declared types
    public static <T> Sink<T> typed(StepSink sink) {
        return (Sink<T>) (Sink<?>) sink;
    }

    @Override
    public final int acceptAll(ColumnRows columns) throws Exception {
        if (!columns.isLike(last)) {
            last = columns;
            add(columns);
        }
        if (expanding != null) {
            return expanding.acceptAll(columns);
        }
        ComputedStep evaluator = computing;
        ColumnRows computed = evaluator == null ? null : evaluator.apply(columns);
        if (evaluator != null && computed != null) {
            int taken = afterComputing.acceptAll(computed);
            evaluator.commit(computed, taken < 0 ? ~taken : taken);
            // The source passes declined rows on singly, so the function would run twice for all others too.
            computing = taken == 0 ? null : evaluator;
            return taken;
        }
        computing = null;
        if (takesSingleRows) {
            return columns.push(this);
        } else if (rowWiseFilter != null && rowWiseFilter.isSelective()) {
            return rowWiseFilter.push(columns, next);
        }
        return next.acceptAll(
                prefilter == null ? columns.with(columns.columns(), after, given) : prefilter.apply(columns));
    }

    /** Plans the step. A function that only rearranges columns is not called, but changes the form of the rows. */
    private void add(ColumnRows columns) {
        RecordLoops rows = columns.rows();
        SerializableFunction<Object, Object> function = step.function();
        takesSingleRows = function == null
                && rows != null
                && rows.form().beans().findAny().isPresent()
                && !step.on(rows).isPure();
        Optional<RecordLoops> projected = function == null || rows == null ? Optional.empty() : rows.after(function);
        computing = null;
        expanding = null;
        if (function != null && rows != null && projected.isEmpty()) {
            planMap(columns, function);
        }
        if (projected.isPresent()) {
            after = columns.steps();
            given = projected.get();
            return;
        }
        List<RowWork.Step> all = new ArrayList<>(columns.steps());
        SerializablePredicate<Object> condition = step.condition();
        prefilter = condition == null ? null : Prefilter.of(columns, condition).orElse(null);
        all.add(step.on(rows));
        after = new PendingSteps(StepFusion.fitting(all));
        given = function == null ? rows : null;
        boolean hasLoop = RowWork.ofSteps(after).identity().isPresent();
        if (!hasLoop && condition != null) {
            computing = ComputedStep.of(columns, CollapsedSteps.of(List.of(step)), false, () -> false)
                    .orElse(null);
        }
        takesSingleRows |= !hasLoop && !columns.steps().isEmpty();
        rowWiseFilter = hasLoop || takesSingleRows || condition == null
                ? null
                : RowWiseFilter.of(columns, condition).orElse(null);
    }

    /** Finds the fewest steps from this one on whose results fit into vectors. */
    private void planMap(ColumnRows columns, SerializableFunction<Object, Object> function) {
        boolean storesResults = !endsInSingleRows();
        List<RowWork.Step> steps = new ArrayList<>(List.of(step));
        afterComputing = next;
        computing = storesResults
                ? ComputedStep.of(columns, function, encodesStrings(), () -> rejectsNull(next))
                        .orElse(null)
                : null;
        while (computing == null
                && steps.size() < CollapsedSteps.MAX_STEPS
                && afterComputing instanceof StepSink later) {
            steps.add(later.step);
            afterComputing = later.next;
            if (storesResults && later instanceof Mapping) {
                computing = ComputedStep.of(columns, CollapsedSteps.of(steps), encodesStrings(), () -> false)
                        .orElse(null);
            }
        }
        if (afterComputing instanceof ExpandingSink flatMap) {
            expanding =
                    flatMap.with(CollapsedSteps.before(steps, flatMap.expansion()), chain(steps, flatMap.calling()));
        }
    }

    /** Returns whether a sink begins with a pure filter such as {@code Objects::nonNull}. */
    @SuppressWarnings("NullAway") // rows may be null
    private static boolean rejectsNull(ColumnSink sink) {
        if (!(sink instanceof Filtering filter)
                || !FunctionReads.of(filter.condition).isPure()) {
            return false;
        }
        try {
            return !filter.condition.test(null);
        } catch (Exception | Error e) {
            return false; // it fails again if a row is null
        }
    }

    private static ColumnSink chain(List<RowWork.Step> steps, ColumnSink last) {
        ColumnSink sink = last;
        for (int i = steps.size() - 1; i >= 0; i--) {
            SerializableFunction<Object, Object> function = steps.get(i).function();
            sink = function != null
                    ? new Mapping(function, sink)
                    : new Filtering(Objects.requireNonNull(steps.get(i).condition()), sink);
        }
        return sink;
    }

    @Override
    public final @Nullable BitSet componentsRead(ComponentReads reads) {
        BitSet own = reads.components(step.code());
        return step.function() == null
                ? ComponentReads.union(own, next.componentsRead(reads))
                : reads.both(own, partsRead());
    }

    @Override
    public final PartsRead partsRead() {
        PartsRead ofNext = next.partsRead();
        return step.function() == null
                ? FunctionReads.of(step.code()).read(PartsRead.ALL).and(ofNext)
                : FunctionReads.of(step.code()).read(ofNext);
    }

    @Override
    public final List<SerializablePredicate<Object>> leadingFilters() {
        SerializablePredicate<Object> condition = step.condition();
        return condition == null
                ? List.of()
                : Stream.concat(Stream.of(condition), next.leadingFilters().stream())
                        .toList();
    }

    @Override
    public final boolean encodesStrings() {
        return next.encodesStrings();
    }

    @Override
    public final boolean endsInSingleRows() {
        return next.endsInSingleRows();
    }

    /** Passes on the result of a function for each row. */
    public static final class Mapping extends StepSink {

        private final SerializableFunction<Object, Object> function;

        @SuppressWarnings("unchecked") // rows have the user's declared types
        public Mapping(SerializableFunction<?, ?> function, ColumnSink next) {
            super(new RowWork.Step((SerializableFunction<Object, Object>) function, null), next);
            this.function = (SerializableFunction<Object, Object>) function;
        }

        @Override
        public boolean accept(Object row) throws Exception {
            return next.accept(function.apply(row));
        }

        @Override
        public @Nullable DynamicFilter dynamicFilter() {
            DynamicFilter filter = next.leadingFilters().isEmpty() ? next.dynamicFilter() : null;
            return filter == null ? null : filter.before(function);
        }
    }

    /** Passes on the rows that satisfy a predicate. */
    public static final class Filtering extends StepSink {

        private final SerializablePredicate<Object> condition;

        @SuppressWarnings("unchecked") // rows have the user's declared types
        public Filtering(SerializablePredicate<?> condition, ColumnSink next) {
            super(new RowWork.Step(null, (SerializablePredicate<Object>) condition), next);
            this.condition = (SerializablePredicate<Object>) condition;
        }

        @Override
        public boolean accept(Object row) throws Exception {
            return !condition.test(row) || next.accept(row);
        }

        @Override
        public @Nullable DynamicFilter dynamicFilter() {
            return next.dynamicFilter();
        }
    }
}
