package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.project.RowWiseSink;
import io.evenkeel.internal.exec.project.StepSink;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;

/** Maps each row to one row. */
public record MapOperator<I, O>(String name, SerializableFunction<? super I, ? extends O> function)
        implements FunctionOperator<I, O> {

    @Override
    public PartsRead partsOfResult(PartsRead ofOutput) {
        return ofOutput;
    }

    @Override
    public Records<O> open(Records<I> input, TaskContext context) {
        return new Mapped<>(input, function);
    }

    private record Mapped<I, O>(Records<I> input, SerializableFunction<? super I, ? extends O> function)
            implements Records<O> {

        @Override
        public boolean declareReader(Sink<? super O> reader) {
            return input.declareReader(StepSink.typed(new StepSink.Mapping(function, RowWiseSink.of(reader))));
        }

        @Override
        public boolean tryAdvance(Sink<? super O> sink) throws Exception {
            return input.tryAdvance(row -> sink.accept(function.apply(row)));
        }

        @Override
        public boolean forEachRemaining(Sink<? super O> sink) throws Exception {
            return input.forEachRemaining(StepSink.typed(new StepSink.Mapping(function, RowWiseSink.of(sink))));
        }

        /** Skips rows without calling the function, since it maps one to one. */
        @Override
        public long skip(long most) throws Exception {
            return input.skip(most);
        }

        @Override
        public void close() throws IOException {
            input.close();
        }
    }
}
