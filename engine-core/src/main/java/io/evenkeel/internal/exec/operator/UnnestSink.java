package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.ElementPairs;
import io.evenkeel.internal.exec.project.ExpandingSink;
import io.evenkeel.internal.exec.project.ForwardingSink;
import io.evenkeel.internal.exec.project.PushListener;
import io.evenkeel.internal.exec.project.RowFilter;
import io.evenkeel.internal.exec.project.UnnestedRows;
import io.evenkeel.internal.vector.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The input of a {@code flatMap} or {@code mapMulti}. If its function only maps and filters the elements of a list that
 * a scan has read into child vectors, or the parts of a string, or returns a few rows, the results are passed on
 * in batches: see {@link UnnestedRows}. It goes on row by row once that fails, or the next sink takes the results one
 * at a time. Confined to the task's thread.
 */
final class UnnestSink extends ForwardingSink implements ExpandingSink {
    /** A slow task can be split after this many input rows. */
    private static final int MIN_PACED_ROWS = 128;

    /** The operator, which calls the function for single rows. */
    interface RowByRow {
        /** Returns a result that the function has returned; null before the first. */
        @Nullable
        Object example();

        /** Takes the results that are left when the next sink wants no more. They come before those of further rows. */
        void keep(List<?> results);
    }

    private final SerializableFunction<?, ?> function;
    private final RowByRow operator;
    private final RowPacer pacer;
    private final ColumnSink next;
    private int[] positions = {};
    private boolean isOff;

    /** How rows like the last ones are unnested; the filter is null if they are not. */
    private @Nullable ColumnRows planned;

    private @Nullable ElementPairs source;
    private @Nullable RowFilter filter;
    private @Nullable UnnestedRows unnested;

    /** @param calling calls the function for a row, and passes its results on */
    UnnestSink(
            SerializableFunction<?, ?> function,
            ColumnSink calling,
            RowByRow operator,
            RowPacer pacer,
            ColumnSink next) {
        super(calling);
        this.function = function;
        this.operator = operator;
        this.pacer = pacer;
        this.next = next;
    }

    @Override
    @SuppressWarnings("unchecked") // rows have the user's declared types
    public SerializableFunction<Object, Object> expansion() {
        return (SerializableFunction<Object, Object>) function;
    }

    @Override
    public ColumnSink calling() {
        return calling;
    }

    @Override
    public ColumnSink with(SerializableFunction<Object, Object> expansion, ColumnSink calling) {
        return new UnnestSink(expansion, calling, operator, pacer, next);
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        if (!rows.isLike(planned)) {
            plan(rows);
        }
        RowFilter steps = filter;
        ElementPairs elements = source;
        if (isOff || steps == null || elements == null || rows.size() > positions.length || !elements.mayOpen(rows)) {
            return calling.acceptAll(rows);
        }
        int count = steps.find(rows, 0, rows.size(), positions);
        if (!elements.open(rows, positions, count)
                && !(elements.hasGivenUp() && tryAlternative(elements, rows, count))) {
            return calling.acceptAll(rows);
        }
        return unnest(rows, count);
    }

    /** Opens the next alternative for a batch. Returns false if there is none, so that the function has to be called from now on. */
    private boolean tryAlternative(ElementPairs failed, ColumnRows rows, int count) {
        source = failed.alternative().orElse(null);
        while (source != null && !source.open(rows, positions, count)) {
            source = source.alternative().orElse(null);
        }
        unnested = null;
        isOff = source == null;
        return !isOff;
    }

    private void plan(ColumnRows rows) {
        planned = rows;
        unnested = null;
        source = isOff || rows.isMapped() || !rows.reads().rules().eliminatesCalls()
                ? null
                : ElementPairs.of(rows, function, componentsRead(rows.reads()));
        filter = source == null ? null : RowFilter.of(rows).orElse(null);
        positions = new int[filter == null ? 0 : Batch.MAX_ROWS];
    }

    private int unnest(ColumnRows rows, int count) throws Exception {
        PushListener listener = rows.pushListener();
        for (int from = 0, to; from < count; from = to) {
            ElementPairs elements = Objects.requireNonNull(source);
            UnnestedRows pairs = prepare(rows, elements);
            int wanted = Math.min(count - from, Math.max(MIN_PACED_ROWS, listener.rowsAtATime()));
            to = pairs == null ? from : elements.pair(positions, from, from + wanted);
            ColumnRows results = (pairs == null || to == from) ? null : pairs.evaluate(rows);
            boolean wantsMore;
            if (pairs != null && results != null) {
                wantsMore = emit(results, pairs) && listener.passedInColumns(to - from);
            } else if (to > from && tryAlternative(elements, rows, count)) {
                to = from; // the function has given up, rather than one list
                continue;
            } else {
                to = from + 1;
                wantsMore = call(rows, positions[from] - rows.place(0));
            }
            int last = positions[to - 1] - rows.place(0);
            if (!wantsMore) {
                return ~(last + 1);
            } else if (isOff) {
                return last + 1;
            }
        }
        return rows.size();
    }

    /** Returns null until a result has shown its class. */
    private @Nullable UnnestedRows prepare(ColumnRows rows, ElementPairs elements) {
        Object example = operator.example();
        if (example != null && (unnested == null || !unnested.takesElements())) {
            unnested = UnnestedRows.of(rows, elements, expansion(), example).orElse(null);
            isOff = unnested == null;
        }
        return unnested;
    }

    private boolean call(ColumnRows rows, int index) throws FailedRowException {
        try {
            return rows.pushListener().pushed(1, calling.accept(rows.row(index)));
        } catch (Exception e) {
            throw rows.failed(index, e);
        }
    }

    /** Attributes a failure to the input row, and returns whether the next sink wants more. */
    private boolean emit(ColumnRows results, UnnestedRows pairs) throws Exception {
        int taken;
        try {
            taken = pacer.offer(
                    results.onPush((pushed, wantsMore) -> {
                        isOff = true;
                        return wantsMore;
                    }),
                    next);
        } catch (FailedRowException e) {
            throw new FailedRowException(pairs.parent(e.at()), e.reason());
        }
        boolean wantsMore = taken >= 0;
        List<Object> rest = new ArrayList<>();
        for (int pair = wantsMore ? taken : ~taken; pair < results.size(); pair++) {
            isOff = true;
            if (UnnestedRows.hasResult(results, pair) && wantsMore) {
                try {
                    wantsMore = next.accept(results.row(pair)) && pacer.tick();
                } catch (Exception e) {
                    throw new FailedRowException(pairs.parent(pair), e);
                }
            } else if (UnnestedRows.hasResult(results, pair)) {
                rest.add(results.row(pair));
            }
        }
        operator.keep(rest);
        return wantsMore;
    }
}
