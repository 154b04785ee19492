package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.codegen.StepFusion;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Sink;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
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
    private @Nullable Prefilter prefilter;
    private @Nullable RowWiseFilter rowWiseFilter;

    /**
     * Whether the pending steps end before this one, which then gets single rows: it is a filter that may change a bean, so that
     * the next sink must get the same object, or their loop cannot hold it.
     */
    private boolean takesSingleRows;

    /** Whether this is a filter that no loop can hold, and whose prefilter has replaced it so far. */
    private boolean triesSelection;

    /** The pending steps including this one. */
    private List<RowWork.Step> after = List.of();

    private @Nullable RecordLoops given;

    private StepSink(RowWork.Step step, ColumnSink next) {
        this.step = step;
        this.next = next;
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
        ColumnRows selected = triesSelection && prefilter != null ? prefilter.apply(columns) : null;
        if (selected != null && selected.steps().get(0).isSelection()) {
            int taken = next.acceptAll(selected);
            triesSelection = taken != 0;
            return taken;
        }
        triesSelection = false;
        if (takesSingleRows) {
            return columns.push(this);
        } else if (rowWiseFilter != null && rowWiseFilter.isSelective()) {
            return rowWiseFilter.push(columns, next);
        }
        ColumnRows computed = computing == null ? null : computing.apply(columns);
        if (computed != null) {
            int taken = next.acceptAll(computed);
            // The source passes on singly the rows that were declined, so the function would run twice for all others
            // too.
            computing = taken == 0 ? null : computing;
            return taken;
        }
        computing = null;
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
        // No generated loop can hold a function without a key, so its alternative is single rows.
        boolean allowsStrings =
                next.encodesStrings() || FunctionKey.of(step.code()).isEmpty();
        computing = function != null && projected.isEmpty() && !endsInSingleRows()
                ? ComputedStep.of(columns, function, allowsStrings).orElse(null)
                : null;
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
        triesSelection = !hasLoop && !takesSingleRows;
        takesSingleRows |= !hasLoop && computing == null && !columns.steps().isEmpty();
        rowWiseFilter = hasLoop || takesSingleRows || condition == null
                ? null
                : RowWiseFilter.of(columns, condition).orElse(null);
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
