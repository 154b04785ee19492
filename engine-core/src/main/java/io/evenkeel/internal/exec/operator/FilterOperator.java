package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.exec.project.RowWiseSink;
import io.evenkeel.internal.exec.project.StepSink;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.Optional;

/** Emits the rows that satisfy a predicate. */
public record FilterOperator<T>(SerializablePredicate<? super T> predicate) implements Operator<T, T> {

    @Override
    public String name() {
        return "filter";
    }

    @Override
    public boolean seesPartitions() {
        return false;
    }

    @Override
    public boolean isRowByRow() {
        return true;
    }

    @Override
    public Optional<Object> rowFunction() {
        return Optional.of(predicate);
    }

    @Override
    public boolean forwardsRows() {
        return true;
    }

    @Override
    public PartsRead partsRead(PartsRead ofOutput) {
        return ofOutput.and(FunctionReads.of(predicate).read(PartsRead.ALL));
    }

    @Override
    public Records<T> open(Records<T> input, TaskContext context) {
        return filtered(input, predicate);
    }

    /** Returns the rows that satisfy a predicate. */
    public static <T> Records<T> filtered(Records<T> input, SerializablePredicate<? super T> predicate) {
        return new Filtered<>(input, predicate);
    }

    private static final class Filtered<T> implements Records<T> {

        private final Records<T> input;
        private final SerializablePredicate<? super T> predicate;

        /** Whether the last pulled row was passed to the sink. */
        private boolean passed;

        Filtered(Records<T> input, SerializablePredicate<? super T> predicate) {
            this.input = input;
            this.predicate = predicate;
        }

        @Override
        public boolean declareReader(Sink<? super T> reader) {
            return input.declareReader(StepSink.typed(new StepSink.Filtering(predicate, RowWiseSink.of(reader))));
        }

        @Override
        public boolean tryAdvance(Sink<? super T> sink) throws Exception {
            passed = false;
            Sink<T> tested = row -> {
                passed = predicate.test(row);
                return !passed || sink.accept(row);
            };
            while (input.tryAdvance(tested)) {
                if (passed) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public boolean forEachRemaining(Sink<? super T> sink) throws Exception {
            return input.forEachRemaining(StepSink.typed(new StepSink.Filtering(predicate, RowWiseSink.of(sink))));
        }

        @Override
        public void close() throws IOException {
            input.close();
        }
    }
}
