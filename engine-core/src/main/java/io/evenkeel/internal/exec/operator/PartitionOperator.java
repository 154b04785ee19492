package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.exec.project.RowWiseSink;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PrunedParts;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.PulledRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.util.Iterator;
import java.util.Optional;

/**
 * Applies a function to all rows of a partition.
 *
 * @param function receives the partition's index and its rows
 */
public record PartitionOperator<I, O>(
        String name, SerializableBiFunction<Integer, Iterator<I>, ? extends Iterator<? extends O>> function)
        implements Operator<I, O> {

    @Override
    public Optional<Object> rowFunction() {
        return Optional.of(new PrunedParts(FunctionReads.ofPartition(function)));
    }

    @Override
    public Records<O> open(Records<I> input, TaskContext context) throws Exception {
        input.declareReader(RowWiseSink.reading(FunctionReads.ofPartition(function)));
        return new IteratorRecords<O>(
                function.apply(context.partition().value(), new PulledRows<>(input)),
                input::close,
                new CancellationCheck(context));
    }
}
