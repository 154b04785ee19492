package io.evenkeel.internal.operator;

import io.evenkeel.function.SerializableBiConsumer;
import io.evenkeel.internal.exec.project.ColumnJoin;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.PlainSink;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Any number of rows out for each row in: those that the function hands to a consumer. Rows are handed on at once where
 * rows are pushed; where they are pulled, or the taker says "enough", what one input row gives is kept.
 */
public record MapMultiOperator<I, O>(SerializableBiConsumer<? super I, ? super Consumer<O>> function)
        implements Operator<I, O> {

    @Override
    public String name() {
        return "mapMulti";
    }

    @Override
    public boolean isRowByRow() {
        return true;
    }

    @Override
    public Records<O> open(Records<I> input, TaskContext context) {
        return new Multiplied<>(input, function, null);
    }

    /** Does what the function does with rows that lie in columns, where it can. */
    public interface InColumns {

        /**
         * Opens it for a sink.
         *
         * @param rest gets what is due when the sink wants no more
         */
        ColumnJoin open(ColumnSink next, Consumer<Object> rest);
    }

    /** The rows that a function gives, which can also be made in another way of rows that lie in columns. */
    public static <I, O> Records<O> opened(
            Records<I> input, SerializableBiConsumer<? super I, ? super Consumer<O>> function, InColumns columns) {
        return new Multiplied<>(input, function, columns);
    }

    private static final class Multiplied<I, O> implements Records<O> {

        private final Records<I> input;
        private final SerializableBiConsumer<? super I, ? super Consumer<O>> function;
        private final @Nullable InColumns columns;

        /** What the last input row gave and nobody took yet; wrapped, since rows may be null. */
        private final Deque<Optional<O>> pending = new ArrayDeque<>();

        Multiplied(
                Records<I> input,
                SerializableBiConsumer<? super I, ? super Consumer<O>> function,
                @Nullable InColumns columns) {
            this.input = input;
            this.function = function;
            this.columns = columns;
        }

        @Override
        public boolean tryAdvance(Sink<? super O> sink) throws Exception {
            Consumer<O> keep = this::keep;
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

        private void keep(O row) {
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
            Pushing<O> pushing = new Pushing<>(sink, this::keep);
            Sink<I> each = row -> {
                function.accept(row, pushing);
                pushing.rethrow();
                return !pushing.enough;
            };
            return columns == null
                    ? input.forEachRemaining(each)
                    : pushColumns(each, columns.open(PlainSink.of(sink), this::keepAny));
        }

        @SuppressWarnings("unchecked") // what flows is what the user's types say
        private boolean pushColumns(Sink<I> each, ColumnJoin join) throws Exception {
            return input.forEachRemaining((Sink<I>) (Sink<?>) new Joining((Sink<Object>) each, join));
        }

        @SuppressWarnings("unchecked") // as the function gives them
        private void keepAny(Object row) {
            keep((O) row);
        }

        @Override
        public void close() throws IOException {
            pending.clear();
            input.close();
        }
    }

    /** Takes rows one by one, and in columns where they come so. */
    private record Joining(Sink<Object> each, ColumnJoin columns) implements ColumnSink {

        @Override
        public boolean accept(Object row) throws Exception {
            return each.accept(row);
        }

        @Override
        public int acceptAll(ColumnRows rows) throws Exception {
            int taken = columns.acceptAll(rows);
            return taken == 0 ? rows.push(this) : taken;
        }

        @Override
        public PartsRead partsRead() {
            return columns.partsRead();
        }
    }

    /** Hands rows on, until the sink has enough or fails; what comes then is kept, or dropped after a failure. */
    private static final class Pushing<O> implements Consumer<O> {

        private final Sink<? super O> sink;
        private final Consumer<O> keep;
        private boolean enough;
        private Optional<Exception> failure = Optional.empty();

        Pushing(Sink<? super O> sink, Consumer<O> keep) {
            this.sink = sink;
            this.keep = keep;
        }

        @Override
        public void accept(O row) {
            if (failure.isPresent()) {
                return;
            }
            if (enough) {
                keep.accept(row);
                return;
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
