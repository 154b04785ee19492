package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Vector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Filters rows by a condition that learns from each of them. The condition sees the key of a row exactly once and in
 * order, whether rows come in batches or singly, unless a scan leaves out the row because it is not admitted. Confined
 * to the task's thread.
 */
public final class StatefulFilter implements Records<Object> {

    /** A condition on the keys of rows. */
    public interface Condition {
        /** Returns false if {@link #add} would reject a key without learning from it, now or at any later time. */
        boolean admits(Object key);

        /** Returns whether the next row passes. */
        boolean add(Object key);

        /** Returns whether all further rows pass. */
        boolean hasGivenUp();
    }

    private final Records<Object> input;
    private final SerializableFunction<Object, Object> key;
    private final Condition condition;

    /** The rows of a batch that have passed, and that the sink has not taken. */
    private Iterator<Object> pending = Collections.emptyIterator();

    /** @param key a pure function. A row for which it fails passes. */
    public StatefulFilter(Records<Object> input, SerializableFunction<Object, Object> key, Condition condition) {
        this.input = input;
        this.key = key;
        this.condition = condition;
    }

    private boolean passes(Object row) {
        try {
            return condition.hasGivenUp() || condition.add(key.apply(row));
        } catch (Exception e) {
            return true;
        }
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        List<Object> found = new ArrayList<>(1);
        while (!pending.hasNext()) {
            if (!input.tryAdvance(row -> !passes(row) || found.add(row))) {
                return false;
            }
            pending = found.isEmpty() ? Collections.emptyIterator() : found.iterator();
        }
        sink.accept(pending.next());
        return true;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        return drain(sink) && input.forEachRemaining(new Filtering(RowWiseSink.of(sink)));
    }

    private boolean drain(Sink<? super Object> sink) throws Exception {
        while (pending.hasNext()) {
            if (!sink.accept(pending.next())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        input.close();
    }

    private final class Filtering implements ColumnSink {
        private final ColumnSink next;
        private final SelectionColumn marks = new SelectionColumn();
        private @Nullable ColumnRows planned;
        private @Nullable PairProjection projection;
        private List<RowWork.Step> selection = List.of();

        Filtering(ColumnSink next) {
            this.next = next;
        }

        @Override
        public boolean accept(Object row) throws Exception {
            return !passes(row) || next.accept(row);
        }

        @Override
        public int acceptAll(ColumnRows rows) throws Exception {
            if (condition.hasGivenUp()) {
                return next.acceptAll(rows);
            } else if (!rows.isLike(planned)) {
                planned = rows;
                projection = PairProjection.of(rows, key, SameValue.function()).orElse(null);
                selection = List.of(RowWork.Step.selecting(rows.columns().length, rows.records()));
            }
            PairProjection pairs = projection;
            if (pairs == null) {
                return rows.push(this);
            }
            long[] passed = marks.clear(rows);
            pairs.filter().forEach(rows, (positions, count) -> mark(rows, pairs.key(), positions, count, passed));
            Vector[] columns = marks.after(rows.columns());
            int taken =
                    next.acceptAll(rows.with(columns, selection, rows.records()).onPush(PushListener.NONE));

            // The source would pass the rest on again, and the condition would count them twice.
            List<Object> rest = new ArrayList<>();
            for (int position = rows.place(taken < 0 ? ~taken : taken); position < rows.end(); position++) {
                if (passed[position] != 0) {
                    rest.add(pairs.value().make(rows, position));
                }
            }
            pending = rest.iterator();
            return taken >= 0 && drain(next) ? rows.size() : ~rows.size();
        }

        private void mark(ColumnRows rows, RowProjection keys, int[] positions, int count, long[] passed) {
            for (int i = 0; i < count; i++) {
                try {
                    passed[positions[i]] =
                            condition.hasGivenUp() || condition.add(keys.make(rows, positions[i])) ? 1 : 0;
                } catch (Exception e) {
                    passed[positions[i]] = 1;
                }
            }
        }

        @Override
        public @Nullable BitSet componentsRead(ComponentReads reads) {
            return ComponentReads.union(reads.components(key), next.componentsRead(reads));
        }

        @Override
        public PartsRead partsRead() {
            return FunctionReads.of(key).read(PartsRead.ALL).and(next.partsRead());
        }

        @Override
        public boolean encodesStrings() {
            return next.encodesStrings();
        }

        @Override
        public DynamicFilter dynamicFilter() {
            return new DynamicFilter(key, condition::admits, null);
        }
    }
}
