package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializableBiConsumer;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.EmptyResultFilter;
import io.evenkeel.internal.exec.project.RowWiseSink;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Emits any number of rows per input row: those that the function passes to a consumer. Pushed rows are forwarded
 * immediately; if rows are pulled, or the sink asks to stop, the output of one input row is buffered.
 */
public record MapMultiOperator<I, O>(SerializableBiConsumer<? super I, ? super Consumer<O>> function)
        implements FunctionOperator<I, O> {

    @Override
    public String name() {
        return "mapMulti";
    }

    @Override
    public PartsRead partsOfResult(PartsRead ofOutput) {
        return PartsRead.ALL;
    }

    @Override
    public Records<O> open(Records<I> input, TaskContext context) {
        return new Multiplied<>(input, function, null, new CancellationCheck(context));
    }

    /** A vectorised equivalent of the function. */
    public interface InColumns {

        /**
         * Returns the sink for the input.
         *
         * @param rowByRow applies the function to one row
         * @param surplus takes the output that is left over when {@code next} wants no more
         */
        ColumnSink open(Sink<Object> rowByRow, ColumnSink next, Consumer<Object> surplus);
    }

    /** Returns the function's output rows, using a vectorised equivalent for columnar input. */
    public static <I, O> Records<O> opened(
            Records<I> input, SerializableBiConsumer<? super I, ? super Consumer<O>> function, InColumns columns) {
        return new Multiplied<>(input, function, columns, () -> {});
    }

    private static final class Multiplied<I, O> implements Records<O>, UnnestSink.RowByRow {

        private final Records<I> input;
        private final SerializableBiConsumer<? super I, ? super Consumer<O>> function;
        private final @Nullable InColumns columns;
        private final Runnable onRow;

        /** The unconsumed output of the last input row; wrapped, since rows may be null. */
        private final Deque<Optional<O>> pending = new ArrayDeque<>();

        private @Nullable Pushing<O> last;

        Multiplied(
                Records<I> input,
                SerializableBiConsumer<? super I, ? super Consumer<O>> function,
                @Nullable InColumns columns,
                Runnable onRow) {
            this.onRow = onRow;
            this.input = input;
            this.function = function;
            this.columns = columns;
        }

        @Override
        public boolean declareReader(Sink<? super O> reader) {
            return columns == null && input.declareReader(RowWiseSink.calling(reader, function));
        }

        @Override
        public boolean tryAdvance(Sink<? super O> sink) throws Exception {
            Consumer<O> keep = row -> {
                onRow.run();
                buffer(row);
            };
            while (pending.isEmpty()) {
                if (!input.tryAdvance(row -> {
                    function.accept(row, keep);
                    return true;
                })) {
                    return false;
                }
            }
            sink.accept(row(pending.remove()));
            return true;
        }

        private void buffer(O row) {
            pending.add(Optional.ofNullable(row));
        }

        @SuppressWarnings("NullAway") // rows may be null
        private static <O> O row(Optional<O> kept) {
            return kept.orElse(null);
        }

        @Override
        public boolean forEachRemaining(Sink<? super O> sink) throws Exception {
            while (!pending.isEmpty()) {
                if (!sink.accept(row(pending.remove()))) {
                    return false;
                }
            }
            Pushing<O> pushing = new Pushing<>(sink, this::buffer, onRow);
            Sink<I> each = row -> {
                function.accept(row, pushing);
                pushing.rethrow();
                return !pushing.enough;
            };
            if (columns != null) {
                return pushColumns(each, columns, RowWiseSink.of(sink));
            }
            last = pushing;
            Collecting<I, O> collecting = new Collecting<>(function);
            ColumnSink calling = new EmptyResultFilter(collecting, RowWiseSink.calling(each, function));
            return input.forEachRemaining(
                    sink instanceof ColumnSink next && !next.endsInSingleRows()
                            ? new UnnestSink(collecting, calling, this, new RowPacer(), next)
                            : calling);
        }

        @Override
        public @Nullable Object example() {
            return last == null ? null : last.example;
        }

        @Override
        public void keep(List<?> results) {
            results.forEach(this::keepAny);
        }

        @SuppressWarnings("unchecked") // rows have the user's declared types
        private boolean pushColumns(Sink<I> each, InColumns vectorised, ColumnSink next) throws Exception {
            return input.forEachRemaining(
                    (Sink<I>) (Sink<?>) vectorised.open((Sink<Object>) each, next, this::keepAny));
        }

        @SuppressWarnings("unchecked") // the rows have the function's output type
        private void keepAny(Object row) {
            buffer((O) row);
        }

        @Override
        public void close() throws IOException {
            pending.clear();
            input.close();
        }
    }

    /** The same function in the form that {@code flatMap} takes, in which it is traced. */
    private record Collecting<I, O>(SerializableBiConsumer<? super I, ? super Consumer<O>> function)
            implements SerializableFunction<I, List<O>> {
        @Override
        public List<O> apply(I row) throws Exception {
            List<O> results = new ArrayList<>();
            function.accept(row, new Adding<>(results));
            return results;
        }
    }

    private record Adding<O>(List<O> results) implements Consumer<O> {
        @Override
        public void accept(O row) {
            results.add(row);
        }
    }

    /** Forwards rows until the sink stops or fails; later rows are buffered, or dropped after a failure. */
    private static final class Pushing<O> implements Consumer<O> {

        private final Sink<? super O> sink;
        private final Consumer<O> keep;
        private final Runnable onRow;
        private boolean enough;
        private @Nullable O example;
        private Optional<Exception> failure = Optional.empty();

        Pushing(Sink<? super O> sink, Consumer<O> keep, Runnable onRow) {
            this.onRow = onRow;
            this.sink = sink;
            this.keep = keep;
        }

        @Override
        public void accept(O row) {
            onRow.run();
            if (failure.isPresent()) {
                return;
            }
            if (enough) {
                keep.accept(row);
                return;
            }
            if (example == null) {
                example = row;
            }
            try {
                enough = !sink.accept(row);
            } catch (Exception e) {
                failure = Optional.of(e);
            }
        }

        void rethrow() throws Exception {
            if (failure.isPresent()) {
                throw failure.get();
            }
        }
    }
}
