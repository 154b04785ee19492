package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.project.BatchReader;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.ReduceVisitor;
import io.evenkeel.internal.record.Records;
import java.util.Optional;

/** Opens the reduce side of exchanges. Confined to the task's thread. */
record ReduceOpener(ReduceInputs inputs) implements ReduceVisitor<Records<Object>> {

    static Records<Object> open(ReduceOperator operator, ReduceInputs inputs) throws Exception {
        return operator.accept(new ReduceOpener(inputs));
    }

    @Override
    public Records<Object> rows(ReduceOperator.Rows operator) throws Exception {
        return new RowsOfShuffle(inputs.open(0), false);
    }

    @Override
    public Records<Object> pairs(ReduceOperator.Pairs operator) throws Exception {
        Optional<RowType> keys = inputs.hasBlocks(0) ? inputs.flatKeys() : Optional.empty();
        return keys.isPresent()
                ? new BatchReader(inputs.openFlat(0, inputs.flatPairs(keys.get(), 0)))
                : new RowsOfShuffle(inputs.open(0), true);
    }

    @Override
    public Records<Object> aggregate(ReduceOperator.Aggregate operator) throws Exception {
        return Aggregation.of(inputs, operator.combiner());
    }

    @Override
    public Records<Object> group(ReduceOperator.Group operator) throws Exception {
        return new GroupedRows(GroupReader.read(inputs, 1), operator.order(), inputs.spills());
    }

    @Override
    public Records<Object> sort(ReduceOperator.Sort operator) throws Exception {
        return SortReader.open(inputs, operator.isDescending());
    }

    @Override
    public Records<Object> join(ReduceOperator.Join operator) throws Exception {
        return JoinReader.open(operator, inputs);
    }

    @Override
    public Records<Object> cogroup(ReduceOperator.Cogroup operator) throws Exception {
        return new CogroupedRows(GroupReader.read(inputs, operator.sides()));
    }

    @Override
    public Records<Object> keyHashes(ReduceOperator.KeyHashes operator) {
        return new HashesOfKeys(inputs.open(0));
    }
}
