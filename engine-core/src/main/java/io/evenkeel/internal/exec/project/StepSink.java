package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.JoinedSteps;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Sink;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Does a step with rows on their way to a sink, or lets the sink do it where they come in columns. Confined to the task's thread. */
public abstract sealed class StepSink implements ColumnSink {

    private final RowWork.Step step;
    final ColumnSink next;

    /** The rows that came last, and how the step is done for all of such at once, if it can be. */
    private @Nullable ColumnRows last;

    private @Nullable ComputedStep computing;

    /** What their steps are with this step. */
    private List<RowWork.Step> after = List.of();

    private @Nullable RecordLoops given;

    private StepSink(RowWork.Step step, ColumnSink next) {
        this.step = step;
        this.next = next;
    }

    /** The same sink for rows of another type. */
    @SuppressWarnings("unchecked") // what flows is what the user's types say
    public static <T> Sink<T> typed(StepSink sink) {
        return (Sink<T>) (Sink<?>) sink;
    }

    @Override
    public final int acceptAll(ColumnRows columns) throws Exception {
        if (!columns.isLike(last)) {
            last = columns;
            add(columns);
        }
        ColumnRows computed = computing == null ? null : computing.apply(columns);
        computing = computed == null ? null : computing;
        return next.acceptAll(computed != null ? computed : columns.with(columns.columns(), after, given));
    }

    /** A function that only takes rows apart needs not be called: the rows are made otherwise from then on. */
    private void add(ColumnRows columns) {
        RecordLoops rows = columns.rows();
        SerializableFunction<Object, Object> function = step.function();
        Optional<RecordLoops> projected = function == null || rows == null ? Optional.empty() : rows.after(function);
        computing = function != null && projected.isEmpty() && !endsInSingleRows()
                ? ComputedStep.of(columns, function).orElse(null)
                : null;
        if (projected.isPresent()) {
            after = columns.steps();
            given = projected.get();
            return;
        }
        List<RowWork.Step> all = new ArrayList<>(columns.steps());
        all.add(step.on(rows));
        after = JoinedSteps.fitting(all);
        given = function == null ? rows : null;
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

    private boolean endsInSingleRows() {
        return next instanceof PlainSink || (next instanceof StepSink further && further.endsInSingleRows());
    }

    /** Hands on what a function makes of each row. */
    public static final class Mapping extends StepSink {

        private final SerializableFunction<Object, Object> function;

        @SuppressWarnings("unchecked") // what flows is what the user's types say
        public Mapping(SerializableFunction<?, ?> function, ColumnSink next) {
            super(new RowWork.Step((SerializableFunction<Object, Object>) function, null), next);
            this.function = (SerializableFunction<Object, Object>) function;
        }

        @Override
        public boolean accept(Object row) throws Exception {
            return next.accept(function.apply(row));
        }
    }

    /** Hands on the rows that meet a condition. */
    public static final class Filtering extends StepSink {

        private final SerializablePredicate<Object> condition;

        @SuppressWarnings("unchecked") // what flows is what the user's types say
        public Filtering(SerializablePredicate<?> condition, ColumnSink next) {
            super(new RowWork.Step(null, (SerializablePredicate<Object>) condition), next);
            this.condition = (SerializablePredicate<Object>) condition;
        }

        @Override
        public boolean accept(Object row) throws Exception {
            return !condition.test(row) || next.accept(row);
        }
    }
}
