package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowAssembler;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.codegen.WorkLoops;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.Row;
import java.lang.reflect.Field;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A batch on its way through the user's functions: vectors, the {@link RowForm} that creates a row object from them, and
 * the filter and map steps that are still to be applied to each row. The vectors belong to the source of the batch and
 * are valid until it is asked for more rows. Confined to the task's thread.
 */
public final class ColumnRows {

    /** Generated loops do not pay for fewer rows. */
    public static final int FEWEST_ROWS = 1 << 9;

    /**
     * A scan of text lines passes up to this many rows singly before it offers batches. A task of few, slow rows can
     * then be split at any of them, and a small job generates no code.
     */
    public static final int SINGLE_ROWS_FIRST = 1 << 12;

    /** The pages of this many rows stay in the TLB until the rows are created. */
    private static final int PREFETCHED_ROWS = 128;

    /** For fewer unread columns, reading their zeros costs less than code that leaves them out. */
    private static final int MIN_SKIPPED_COLUMNS = 24;

    /** Creates the rows as their source has them. */
    private final RecordLoops source;

    /** The columns that the source has read; null for all. The others are null or 0. */
    private final @Nullable BitSet known;

    private final Vector[] columns;
    private final int from;
    private final int end;
    private final List<RowWork.Step> steps;

    /** Creates the rows after the steps; null if they are what the last step returns. */
    private final @Nullable RecordLoops rows;

    /** Creates the rows after the steps with the components that the sink reads; null if they are mapped. */
    private final @Nullable RowAssembler assembler;

    private final PushListener listener;

    /**
     * Creates the rows of a source, without steps.
     *
     * @param known the columns that were read, or null for all
     */
    public ColumnRows(RecordLoops source, Vector[] columns, int size, @Nullable BitSet known) {
        this(source, known, columns, 0, size, List.of(), source, source.assembler(), PushListener.NONE);
    }

    private ColumnRows(
            RecordLoops source,
            @Nullable BitSet known,
            Vector[] columns,
            int from,
            int end,
            List<RowWork.Step> steps,
            @Nullable RecordLoops rows,
            @Nullable RowAssembler assembler,
            PushListener listener) {
        this.assembler = assembler;
        this.source = source;
        this.known = known;
        this.columns = columns;
        this.from = from;
        this.end = end;
        this.steps = steps;
        this.rows = rows;
        this.listener = listener;
    }

    /** Returns the steps that are still to be applied to each row. */
    public List<RowWork.Step> steps() {
        return steps;
    }

    /** Returns whether a step maps the rows to objects that are not stored in the columns. */
    public boolean isMapped() {
        return rows == null;
    }

    /** Returns what creates the rows after the steps; null if they are what the last step returns. */
    @Nullable
    RecordLoops rows() {
        return rows;
    }

    /** Returns what creates the rows after the steps, or those before them if the rows are mapped. */
    public RecordLoops records() {
        return rows == null ? source : rows;
    }

    /** Returns the same positions with other steps and another form. The columns begin with the present ones. */
    ColumnRows with(Vector[] extended, List<RowWork.Step> others, @Nullable RecordLoops given) {
        return new ColumnRows(
                source, known, extended, from, end, others, given, given == null ? null : given.assembler(), listener);
    }

    /** Returns the same rows for code that only reads them. Mutable values that no step has decoded stay encoded. */
    public ColumnRows readOnly() {
        Vector[] encoded = columns.clone();
        for (int column = 0; column < encoded.length; column++) {
            if (encoded[column].loader() instanceof MutableColumn pending) {
                encoded[column] = pending.encoded().unshared(pending.rows());
            }
        }
        return with(encoded, steps, rows);
    }

    /** Returns the same positions without steps, in another form over the same columns. */
    public ColumnRows as(RecordLoops form) {
        return with(columns, List.of(), form);
    }

    /** Returns these rows, which come straight from a scan, cache or shuffle, as a sink gets them under other rules. */
    @SuppressWarnings("ReferenceEquality") // a shortcut, since it runs for every batch
    public ColumnRows under(ColumnRules rules, ColumnSink sink) {
        if (rules == ColumnRules.DEFAULT || rules.equals(ColumnRules.DEFAULT) || !steps.isEmpty() || rows == null) {
            return this;
        }
        RecordLoops loops = rows.on(rows.form(), rules);
        Vector[] ruled = columns.clone();
        BitSet read = rules.poisons() ? sink.componentsRead(loops.reads()) : null;
        if (read != null) {
            ColumnRules.poison(loops.form(), read, ruled);
        }
        return new ColumnRows(loops, known, ruled, from, end, steps, loops, loops.assembler(), listener);
    }

    /** Returns a copy of the rows of a source at some positions. The dictionaries are shared. */
    public ColumnRows only(int[] positions, int count) {
        return new ColumnRows(source, Vector.picked(columns, positions, count), count, known);
    }

    /** Returns whether other rows have the same form and steps, so that the same loops apply. */
    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    public boolean isLike(@Nullable ColumnRows others) {
        return others != null
                && others.steps == steps
                && others.rows == rows
                && others.records() == records()
                && others.columns.length == columns.length;
    }

    /** Returns the same rows, with a listener for how many of them fall back to being passed on one at a time. */
    public ColumnRows onPush(PushListener listener) {
        return new ColumnRows(source, known, columns, from, end, steps, rows, assembler, listener);
    }

    public PushListener pushListener() {
        return listener;
    }

    /** Returns the number of rows before the steps are applied. */
    public int size() {
        return end - from;
    }

    /**
     * Offers the rows of a source to a sink as a batch, starting at a position.
     *
     * @return the position after the rows that it took, or its complement if it wants no more
     */
    public int offer(int position, ColumnSink sink) throws Exception {
        int taken =
                sink.acceptAll(new ColumnRows(source, known, columns, position, end, steps, rows, assembler, listener));
        return taken < 0 ? ~(position + ~taken) : position + taken;
    }

    /** Passes the rows of a source to a sink one at a time. Takes and returns a position as {@link #offer} does. */
    public int pushEach(int position, Sink<? super Object> sink) throws Exception {
        RowAssembler pruned = known != null && columns.length - known.cardinality() >= MIN_SKIPPED_COLUMNS
                ? source.assembler(known)
                : null;
        int reached = position;
        while (reached >= 0 && reached < end) {
            reached = pruned == null
                    ? source.push(columns, reached, prefetch(reached), sink)
                    : pruned.push(columns, reached, prefetch(reached), sink);
        }
        return reached;
    }

    /**
     * Applies the steps to each row, and passes the remaining rows to a sink.
     *
     * @return as {@link ColumnSink#acceptAll}; 0 if there are no steps, or no loop can be generated for them
     */
    public int push(Sink<Object> sink) throws FailedRowException {
        Optional<WorkLoops> loops = steps instanceof PendingSteps pending
                ? pending.loops(source, assembler)
                : steps.isEmpty() ? Optional.empty() : source.steps(steps, assembler);
        return loops.isEmpty() ? 0 : pushRanges((start, to) -> loops.get().push(columns, start, to, sink));
    }

    /** Passes the rows between two positions to a sink. Returns the position after the last, or its complement if it wants no more. */
    @FunctionalInterface
    interface RangePusher {
        int push(int start, int to) throws FailedRowException;
    }

    /** Pushes the rows until the sink or the listener wants no more, and returns what {@link ColumnSink#acceptAll} does. */
    int pushRanges(RangePusher pusher) throws FailedRowException {
        for (int start = from, next; start < end; start = next) {
            int reached = pusher.push(start, start + Math.min(prefetch(start) - start, listener.rowsAtATime()));
            next = reached < 0 ? ~reached : reached;
            if (!listener.pushed(next - start, reached >= 0)) {
                return ~(next - from);
            }
        }
        return size();
    }

    /** Prefetches the values of the next rows that are in large dictionaries, and returns the position after these rows. */
    private int prefetch(int position) {
        int limit = Math.min(end, position + PREFETCHED_ROWS);
        boolean hasLarge = false;
        for (Vector column : columns) {
            hasLarge |= column.prefetchValues(position, limit);
        }
        return hasLarge ? limit : end;
    }

    /** Returns the same rows for a sink that reads only some columns, or all if null. The others are null or 0. */
    public ColumnRows of(@Nullable BitSet read) {
        return read == null || rows == null
                ? this
                : new ColumnRows(source, known, columns, from, end, steps, rows, rows.assembler(read), listener);
    }

    /** Returns the analysis of functions on these rows. */
    public ComponentReads reads() {
        return records().reads();
    }

    /** Creates the row at an index. The rows must not be mapped. */
    public Object row(int index) {
        if (assembler == null) {
            throw new IllegalStateException("the steps have to be applied to the rows first");
        }
        assembler.preload(columns);
        return assembler.make(columns, from + index);
    }

    /**
     * Returns a function that creates the row at a position. It prefetches values as long as it is asked for the rows in their
     * order. The rows must not be mapped.
     */
    public IntFunction<@Nullable Object> byPosition() {
        RowAssembler rowAssembler = Objects.requireNonNull(assembler);
        rowAssembler.preload(columns);
        return new IntFunction<>() {
            private int prefetched = from;

            @Override
            public Object apply(int position) {
                if (position == prefetched) {
                    prefetched = prefetch(position);
                }
                return rowAssembler.make(columns, position);
            }
        };
    }

    /** Creates the row at an index and applies the steps, none of which may be a filter. */
    @SuppressWarnings("NullAway") // the first step takes its row from the columns
    public Object mapped(int index) throws Exception {
        if (steps.isEmpty()) {
            return row(index);
        }
        RecordLoops first = steps.get(0).of();
        first.assembler().preload(columns);
        Object row = first.row(columns, from + index);
        for (RowWork.Step step : steps) {
            row = step.apply(row);
        }
        return row;
    }

    /** Returns the source row at which a function failed, or the components of it that were read, for messages. */
    public Object row(FailedRowException failure) {
        Object row = source.row(columns, failure.at());
        if (known != null && source.form() instanceof RowForm.Elements form && row instanceof Row values) {
            return values.select(IntStream.range(0, form.parts().size())
                    .filter(i -> form.parts().get(i).columns().stream().allMatch(known::get))
                    .mapToObj(i -> values.schema().column(i).name())
                    .toArray(String[]::new));
        }
        return known != null && source.form() instanceof Struct record ? new PartialRow(record, row, known) : row;
    }

    private record PartialRow(Struct form, Object row, BitSet known) {

        @Override
        public String toString() {
            RecordShape shape = form.shape();
            List<Field> components = shape.fields();
            String text = IntStream.range(0, components.size())
                    .filter(i -> form.parts().get(i).columns().stream().allMatch(known::get))
                    .mapToObj(i -> components.get(i).getName() + "="
                            + shape.components().get(i).valueOf(row))
                    .collect(Collectors.joining(", "));
            return shape.type().getSimpleName() + "[" + text + ", …]";
        }
    }

    /** Returns the exception for a failure at a position of the vectors. */
    public FailedRowException failedAt(int place, Throwable cause) {
        return new FailedRowException(place, cause);
    }

    /** Returns the exception for a failure at the row with an index. */
    public FailedRowException failed(int index, Throwable cause) {
        return new FailedRowException(from + index, cause);
    }

    public Vector[] columns() {
        return columns;
    }

    /** Returns the number of positions in the vectors. */
    int end() {
        return end;
    }

    /** Returns the position in the vectors of the row with an index. */
    public int place(int index) {
        return from + index;
    }
}
