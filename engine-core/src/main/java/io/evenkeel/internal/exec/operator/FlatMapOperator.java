package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.EmptyResultFilter;
import io.evenkeel.internal.exec.project.RowWiseSink;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Emits any number of rows per input row: those of the iterable that the function returns, which may be infinite. */
public record FlatMapOperator<I, O>(SerializableFunction<? super I, ? extends Iterable<? extends O>> function)
        implements FunctionOperator<I, O> {

    /** A built-in function that declares what it reads, because the analysis cannot see through its iterator. */
    public interface DeclaredReads {

        /** Returns the parts of a row that are needed if the given parts of the rows made from it are. */
        PartsRead partsRead(PartsRead ofOutput);
    }

    @Override
    public String name() {
        return "flatMap";
    }

    @Override
    public PartsRead partsRead(PartsRead ofOutput) {
        return function instanceof DeclaredReads declared
                ? declared.partsRead(ofOutput)
                : FunctionOperator.super.partsRead(ofOutput);
    }

    @Override
    public PartsRead partsOfResult(PartsRead ofOutput) {
        return PartsRead.ofEach(ofOutput);
    }

    @Override
    public Records<O> open(Records<I> input, TaskContext context) {
        return open(input, new RowPacer(), context);
    }

    /** Opens rows that tick a pacer when they are pushed. They are {@link Divisible} within a list that the function returned. */
    public Records<O> open(Records<I> input, RowPacer pacer, TaskContext context) {
        return new FlatMapped<>(input, function, pacer, context);
    }

    private static final class FlatMapped<I, O> implements Records<O>, Divisible, UnnestSink.RowByRow {

        /** Shorter lists are not divided. */
        private static final int MIN_DIVIDED_ROWS = 1 << 8;

        /** Lists with fast random access that run no user code. */
        private static final Set<Class<?>> PLAIN_LISTS =
                Set.of(ArrayList.class, Arrays.asList().getClass(), List.of().getClass());

        private final CancellationCheck cancellation;
        private final RowPacer pacer;

        private final Records<I> input;
        private final SerializableFunction<? super I, ? extends Iterable<? extends O>> function;

        /** The rest of the last input row's rows. An iterator is dropped at its end, where it may have closed its source. */
        private Iterator<? extends O> pending = Collections.emptyIterator();

        /** The iterable that {@link #pending} iterates over, and how many of its rows were consumed. */
        private Iterable<? extends O> expanded = List.of();

        private int taken;
        private @Nullable O example;

        FlatMapped(
                Records<I> input,
                SerializableFunction<? super I, ? extends Iterable<? extends O>> function,
                RowPacer pacer,
                TaskContext context) {
            this.cancellation = new CancellationCheck(context);
            this.pacer = pacer;
            this.input = input;
            this.function = function;
        }

        @Override
        public boolean declareReader(Sink<? super O> reader) {
            return input.declareReader(RowWiseSink.calling(reader, function));
        }

        @Override
        public boolean tryAdvance(Sink<? super O> sink) throws Exception {
            while (!pending.hasNext()) {
                pending = Collections.emptyIterator();
                if (!input.tryAdvance(this::expand)) {
                    return false;
                }
            }
            countRow();
            sink.accept(pending.next());
            return true;
        }

        @Override
        public boolean forEachRemaining(Sink<? super O> sink) throws Exception {
            Sink<I> expanding = row -> expand(row) && drain(sink);
            ColumnSink calling = new EmptyResultFilter(function, RowWiseSink.calling(expanding, function));
            return drain(sink)
                    && input.forEachRemaining(
                            sink instanceof ColumnSink next && !next.endsInSingleRows()
                                    ? new UnnestSink(function, calling, this, pacer, next)
                                    : calling);
        }

        @Override
        public @Nullable Object example() {
            return example;
        }

        @Override
        @SuppressWarnings("unchecked") // they are results of the function
        public void keep(List<?> results) {
            begin((List<O>) results);
        }

        private boolean expand(I row) throws Exception {
            begin(function.apply(row));
            return true;
        }

        private void begin(Iterable<? extends O> results) {
            expanded = results;
            pending = results.iterator();
            taken = 0;
        }

        private void countRow() {
            taken++;
            cancellation.run();
        }

        private boolean drain(Sink<? super O> sink) throws Exception {
            Iterator<? extends O> rows = pending;
            while (rows.hasNext()) {
                countRow();
                O row = rows.next();
                if (example == null) {
                    example = row;
                }
                if (!sink.accept(row) || !pacer.tick()) {
                    return false;
                }
            }
            pending = Collections.emptyIterator();
            return true;
        }

        @Override
        public boolean canDetach() {
            return remainingRows() > 0;
        }

        @Override
        public long remainingRows() {
            int left = PLAIN_LISTS.contains(expanded.getClass()) ? ((List<?>) expanded).size() - taken : 0;
            return left < MIN_DIVIDED_ROWS ? -1 : left;
        }

        /** The function may reuse the list and its rows, but is not called before all slices are finished. */
        @Override
        public @Nullable InputSlice detach(long rows, long maxBytes) {
            List<? extends O> list = (List<? extends O>) expanded;
            int from = taken;
            taken = (int) Math.min(list.size(), from + rows);
            pending = list.subList(taken, list.size()).iterator();
            return from == taken ? null : InputSlice.of(list.subList(from, taken));
        }

        @Override
        public void close() throws IOException {
            expanded = List.of();
            pending = Collections.emptyIterator();
            input.close();
        }
    }
}
