package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.project.BatchReader;
import io.evenkeel.internal.hash.RowsByKey;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Opens joins of two shuffles: by looking one side up in the other where keys are equal if their bytes are, else both are
 * grouped by sorting. Confined to the task's thread.
 */
record JoinReader(ReduceOperator.Join operator, ReduceInputs inputs, List<RowType> pairs)
        implements HashPartitions.Work {
    static Records<Object> open(ReduceOperator.Join operator, ReduceInputs inputs) throws Exception {
        Optional<RowType> key = inputs.flatKeys();
        if (key.isEmpty()) {
            return ofGroups(operator, GroupReader.read(inputs, 2));
        }
        List<RowType> pairs = List.of(inputs.flatPairs(key.get(), 0), inputs.flatPairs(key.get(), 1));
        return HashPartitions.open(inputs, pairs, new JoinReader(operator, inputs, pairs));
    }

    @Override
    public Records<Object> inMemory(RowsByKey held, int heldSide, List<BatchSource> sides) {
        return new BatchReader(new ProbedRows(held, heldSide, sides.get(1 - heldSide), operator.type(), pairs));
    }

    @Override
    public Records<Object> ofFewKeys(List<BatchSource> sides, int first) throws IOException {
        return ofGroups(operator, GroupReader.read(inputs, sides, pairs, first));
    }

    /** The rows of a join whose sides were grouped by key; closing them closes the groups. */
    private static Records<Object> ofGroups(ReduceOperator.Join operator, GroupedSides groups) {
        return operator.type().givesPairs()
                ? new JoinedRows(groups, operator.type())
                : new SelectedRows(groups, operator.type());
    }
}
