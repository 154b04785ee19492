package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.ColumnCode;
import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.PickedRows;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.codegen.StepLoops;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.ValueColumn;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Records that lie in columns, those of a batch from a place on, and steps that are still to be done with each. Immutable; any
 * thread may read it.
 */
public final class ColumnRows {

    private static final int LOOKED_AT = 64;

    private final ColumnBatch batch;
    private final int from;
    private final List<RowWork.Step> steps;

    /** How the rows are made of the columns; null if they are what the last step gives. */
    private final @Nullable RecordLoops rows;

    /** The columns of which rows are made; null for all. */
    private final @Nullable BitSet made;

    private final @Nullable ColumnCode maker;

    /** Is told how many rows {@link #push} passed on one at a time. */
    private final IntConsumer pushed;

    ColumnRows(ColumnBatch batch, int from) {
        this(batch, from, List.of(), batch.loops(), null);
    }

    ColumnRows(
            ColumnBatch batch, int from, List<RowWork.Step> steps, @Nullable RecordLoops rows, @Nullable BitSet made) {
        this(batch, from, steps, rows, made, count -> {});
    }

    private ColumnRows(
            ColumnBatch batch,
            int from,
            List<RowWork.Step> steps,
            @Nullable RecordLoops rows,
            @Nullable BitSet made,
            IntConsumer pushed) {
        this.pushed = pushed;
        this.batch = batch;
        this.from = from;
        this.steps = steps;
        this.rows = rows;
        this.made = made;
        this.maker = rows == null ? null : made == null ? rows.maker() : rows.maker(made);
    }

    /** What has to be done with each of them first. */
    public List<RowWork.Step> steps() {
        return steps;
    }

    /** Whether a step makes other rows of them, which then do not lie in columns. */
    public boolean isMapped() {
        return rows == null;
    }

    /** How rows are made of the columns; null if they are what the last step gives. */
    @Nullable
    RecordLoops rows() {
        return rows;
    }

    /** The same columns with other steps, and rows that are made otherwise. */
    ColumnRows with(List<RowWork.Step> others, @Nullable RecordLoops given) {
        return new ColumnRows(batch.withBytes(0, batch.known()), from, others, given, null, pushed);
    }

    /** Returns these rows, which come straight from a scan, cache or shuffle, as a sink gets them under other rules. */
    public ColumnRows under(ColumnRules rules, ColumnSink sink) {
        if (rules.equals(ColumnRules.DEFAULT) || !steps.isEmpty() || rows == null) {
            return this;
        }
        RecordLoops loops = rows.on(rows.form(), rules);
        Object[] columns = batch.columns().clone();
        BitSet read = rules.poisons() ? sink.componentsRead(loops.reads()) : null;
        if (read != null) {
            Class<?>[] types = new Class<?>[columns.length];
            loops.form().addTypes(types);
            for (int i = 0; i < columns.length; i++) {
                if (types[i] != null && !read.get(i)) {
                    columns[i] = PickedRows.poison(types[i], batch.size());
                }
            }
        }
        ColumnBatch ruled = new ColumnBatch(loops, columns, batch.size(), batch.bytes(), batch.known());
        return new ColumnRows(ruled, from, steps, loops, made);
    }

    /** The batch that they are, if they are all of one that was made to be kept: behind a step nobody knew that it would be. */
    Optional<ColumnBatch> whole() {
        return from == 0 && batch.bytes() > 0 ? Optional.of(batch) : Optional.empty();
    }

    /** Whether others are made of their columns as these are, and have the same steps. */
    public boolean isLike(@Nullable ColumnRows others) {
        return others != null
                && others.steps == steps
                && others.rows == rows
                && others.records() == records()
                && others.columns().length == columns().length;
    }

    /** The same rows, with a listener for how many of them fall back to being passed on one at a time. */
    public ColumnRows onPush(IntConsumer listener) {
        return new ColumnRows(batch, from, steps, rows, made, listener);
    }

    /** How many they are. */
    public int size() {
        return batch.size() - from;
    }

    /**
     * Does the steps with each row, and gives a sink what is left.
     *
     * @return as {@link ColumnSink#acceptAll}; 0 if there are no steps, or none that can be done so
     */
    public int push(Sink<Object> sink) throws FailedRowException {
        Optional<StepLoops> loops =
                steps.isEmpty() ? Optional.empty() : batch.loops().steps(steps, maker);
        if (loops.isEmpty()) {
            return 0;
        }
        int reached = loops.get().push(batch.columns(), from, batch.size(), sink);
        pushed.accept((reached < 0 ? ~reached : reached) - from);
        return reached < 0 ? ~(~reached - from) : reached - from;
    }

    /** The same rows for who looks at nothing but some components, null for all: the others are empty, or 0. */
    public ColumnRows of(@Nullable BitSet components) {
        return components == null ? this : new ColumnRows(batch, from, steps, rows, components, pushed);
    }

    /** What functions read of the records. */
    public ComponentReads reads() {
        return records().reads();
    }

    /** Makes the record at a place. */
    public Object row(int at) {
        if (maker == null) {
            throw new IllegalStateException("steps have to be done with the rows first");
        }
        return maker.make(batch.columns(), from + at);
    }

    /** Makes the row at a place, and does the steps with it, of which none is a condition. */
    @SuppressWarnings("NullAway") // the first step takes its row from the columns
    public Object mapped(int at) throws Exception {
        Object row = steps.isEmpty() ? row(at) : steps.get(0).of().row(batch.columns(), from + at);
        for (RowWork.Step step : steps) {
            row = step.apply(row);
        }
        return row;
    }

    /**
     * Reads the values of some rows for the processor's sake, which waits long for those that lie far away, but not one after the
     * other. Worth while before something that looks into all of them.
     */
    public void fetch(int start, int count) {
        Object[] columns = batch.columns();
        for (int component = 0; component < columns.length; component++) {
            if (columns[component] instanceof ValueColumn values && (made == null || made.get(component))) {
                values.fetch(from + start, from + start + count);
            }
        }
    }

    /** The record at which a function failed, for messages. */
    public Object row(FailedRowException failure) {
        return batch.shown(failure.at());
    }

    /** What to throw where the row at a place of the columns can't be taken. */
    public FailedRowException failedAt(int place, Throwable cause) {
        return new FailedRowException(place, cause);
    }

    /** What to throw where one of them can't be taken. */
    public FailedRowException failed(int at, Throwable cause) {
        return new FailedRowException(from + at, cause);
    }

    /** How rows are made of the columns, or those that the first step takes. */
    RecordLoops records() {
        return rows == null ? batch.loops() : rows;
    }

    ColumnBatch batch() {
        return batch;
    }

    Object[] columns() {
        return batch.columns();
    }

    /** The place of a row in its batch. */
    public int place(int at) {
        return from + at;
    }

    /** The component whose value an object is in one of the first rows, if that has a number; below 0 if there is none. */
    public int componentOf(Object value) {
        for (int component = 0; component < batch.columns().length; component++) {
            if (batch.columns()[component] instanceof ValueColumn values) {
                for (int at = from; at < Math.min(batch.size(), from + LOOKED_AT); at++) {
                    if (values.code(at) >= 0 && values.get(at) == value) {
                        return component;
                    }
                }
            }
        }
        return -1;
    }
}
