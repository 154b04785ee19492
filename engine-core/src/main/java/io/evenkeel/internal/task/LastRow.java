package io.evenkeel.internal.task;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.exec.operator.RowPacer;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.DynamicFilter;
import io.evenkeel.internal.exec.project.PushListener;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.RowText;
import io.evenkeel.internal.record.Sink;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Watches the input rows of a task: counts them, and remembers the one at which the task failed, for the message. One wrapper
 * does both, so that a row passes through one call. Confined to the task's thread.
 */
final class LastRow {

    /**
     * Whether a failure has occurred. It is tested although it is always false at the first failure: the JIT omits the
     * code after a test that never ran, so a row that only a failure would retain need not be allocated.
     */
    private boolean isKnown;

    private @Nullable Object row;
    private boolean isPartial;
    private final Counter input = new Counter();
    private final Counter cached = new Counter();

    private final ColumnRules rules;
    private boolean passesObjects;

    /** @param rules apply to the batches of every watched stream, since all of a task's input passes here */
    LastRow(ColumnRules rules) {
        this.rules = rules;
    }

    /** Passes rows on singly if the program compares their identity. Scans still prune columns and row groups. */
    void prepareFor(OpenedProgram program) {
        passesObjects = program.comparesIdentity();
    }

    /** Watches a stream of rows. */
    Records<Object> watch(Records<Object> rows) {
        return new Watched(rows, false, input);
    }

    /** Watches the rows of a partition that was found in the cache. */
    Records<Object> watchCached(Records<Object> rows) {
        return new Watched(rows, false, cached);
    }

    /** Watches rows that were counted when they entered the task. */
    Records<Object> watchIntermediate(Records<Object> rows) {
        return new Watched(rows, false, new Counter());
    }

    /** Watches rows in which unused columns may have been pruned. */
    Records<Object> watchPartial(Records<Object> rows) {
        return new Watched(rows, true, input);
    }

    /** Returns how the input rows were processed so far. */
    RowCounts counts() {
        return new RowCounts(
                input.vectorized + cached.vectorized,
                input.rowWise + cached.rowWise,
                cached.vectorized + cached.rowWise);
    }

    /** Returns the row as a string, truncated if long; null if there was none. */
    @Nullable
    String text() {
        Object last = row;
        return last == null ? null : RowText.of(last) + (isPartial ? " (pruned columns are empty here)" : "");
    }

    private boolean accept(Object next, Sink<? super Object> sink, boolean isOfPartial, Counter counter)
            throws Exception {
        counter.rowWise++;
        try {
            return sink.accept(next);
        } catch (Throwable e) {
            keep(next, isOfPartial);
            throw e;
        }
    }

    /** Takes over the row at which a subtask has failed, if it has. */
    void adopt(LastRow subtask) {
        if (subtask.isKnown && !isKnown) {
            isKnown = true;
            row = subtask.row;
            isPartial = subtask.isPartial;
        }
    }

    /** Records the row of a failure, unless one is known. */
    void keep(Object failed, boolean isOfPartial) {
        if (!isKnown) {
            isKnown = true;
            row = failed;
            isPartial = isOfPartial;
        }
    }

    private static final class Counter implements PushListener {
        long vectorized;
        long rowWise;

        @Override
        public boolean pushed(int rows, boolean wantsMore) {
            rowWise += rows;
            return wantsMore;
        }
    }

    /** Watched rows. They tick a pacer when they are pushed, which spares a split point a wrapper of its own. */
    final class Watched implements Records<Object> {

        private final RowPacer pacer = new RowPacer();

        private final Records<Object> rows;
        private boolean arePartial;
        private final Counter counter;

        private Watched(Records<Object> rows, boolean arePartial, Counter counter) {
            this.rows = rows;
            this.arePartial = arePartial;
            this.counter = counter;
        }

        Records<Object> origin() {
            return rows;
        }

        RowPacer pacer() {
            return pacer;
        }

        @Override
        public boolean declareReader(Sink<? super Object> reader) {
            boolean prunes = rules.vectorizes()
                    && reader instanceof ColumnSink columns
                    && rows.declareReader(new WatchedColumns(columns, arePartial, counter, pacer));
            arePartial |= prunes;
            return prunes;
        }

        @Override
        public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
            return rows.tryAdvance(next -> LastRow.this.accept(next, sink, arePartial, counter));
        }

        @Override
        public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
            return (rules.vectorizes() && sink instanceof ColumnSink columns)
                    ? rows.forEachRemaining(new WatchedColumns(columns, arePartial, counter, pacer))
                    : rows.forEachRemaining(
                            next -> LastRow.this.accept(next, sink, arePartial, counter) && pacer.tick());
        }

        @Override
        public long skip(long most) throws Exception {
            return rows.skip(most);
        }

        @Override
        public long place() {
            return rows.place();
        }

        @Override
        public void close() throws IOException {
            rows.close();
        }
    }

    /** The watching sink for rows that may arrive in column batches. */
    private final class WatchedColumns implements ColumnSink {

        private final ColumnSink sink;
        private final boolean arePartial;
        private final Counter counter;

        private final RowPacer pacer;

        WatchedColumns(ColumnSink sink, boolean arePartial, Counter counter, RowPacer pacer) {
            this.pacer = pacer;
            this.sink = sink;
            this.arePartial = arePartial;
            this.counter = counter;
        }

        @Override
        public boolean accept(Object next) throws Exception {
            return LastRow.this.accept(next, sink, arePartial, counter) && pacer.tick();
        }

        @Override
        public int acceptAll(ColumnRows next) throws Exception {
            if (passesObjects) {
                return 0;
            }
            try {
                long before = counter.rowWise;
                int taken = pacer.offer(next.under(rules, sink).onPush(counter), sink);
                counter.vectorized += (taken < 0 ? ~taken : taken) - (counter.rowWise - before);
                return taken;
            } catch (FailedRowException e) {
                keep(next.row(e), arePartial);
                throw e.reason();
            }
        }

        @Override
        public @Nullable BitSet componentsRead(ComponentReads reads) {
            return rules.prunes() ? sink.componentsRead(reads) : null;
        }

        @Override
        public PartsRead partsRead() {
            return rules.prunes() ? sink.partsRead() : PartsRead.ALL;
        }

        @Override
        public List<SerializablePredicate<Object>> leadingFilters() {
            return rules.eliminatesCalls() ? sink.leadingFilters() : List.of();
        }

        @Override
        public @Nullable DynamicFilter dynamicFilter() {
            return rules.eliminatesCalls() ? sink.dynamicFilter() : null;
        }
    }
}
