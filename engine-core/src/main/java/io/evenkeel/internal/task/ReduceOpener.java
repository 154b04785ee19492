package io.evenkeel.internal.task;

import io.evenkeel.internal.exec.aggregate.AggregatedRows;
import io.evenkeel.internal.exec.exchange.HashesOfKeys;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.group.ClusterByKey;
import io.evenkeel.internal.exec.group.GroupRecords;
import io.evenkeel.internal.exec.join.HashJoin;
import io.evenkeel.internal.exec.project.BatchReader;
import io.evenkeel.internal.exec.sort.SortByKey;
import io.evenkeel.internal.exec.window.WindowRecords;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.ReduceVisitor;
import io.evenkeel.internal.record.Records;

/** Opens the reduce side of exchanges. Confined to the task's thread. */
record ReduceOpener(ReduceInputs inputs) implements ReduceVisitor<Records<Object>> {

    static Records<Object> open(ReduceOperator operator, ReduceInputs inputs) throws Exception {
        return operator.accept(new ReduceOpener(inputs));
    }

    @Override
    public Records<Object> rows(ReduceOperator.Rows operator) throws Exception {
        return new BatchReader(inputs.batchesAsWritten(0).values());
    }

    @Override
    public Records<Object> pairs(ReduceOperator.Pairs operator) throws Exception {
        return new BatchReader(inputs.batchesAsWritten(0));
    }

    @Override
    public Records<Object> aggregate(ReduceOperator.Aggregate operator) throws Exception {
        return AggregatedRows.merge(inputs, operator.combiner());
    }

    @Override
    public Records<Object> group(ReduceOperator.Group operator) throws Exception {
        return operator.order() == null || operator.field() == null
                ? GroupRecords.groupByKey(inputs, operator.order())
                : GroupRecords.sortedByField(inputs, operator.order(), operator.field());
    }

    @Override
    public Records<Object> sort(ReduceOperator.Sort operator) throws Exception {
        return operator.isInParts()
                ? new BatchReader(new ClusterByKey(inputs))
                : SortByKey.open(inputs, operator.order());
    }

    @Override
    public Records<Object> join(ReduceOperator.Join operator) throws Exception {
        return new BatchReader(HashJoin.open(operator.type(), null, inputs));
    }

    @Override
    public Records<Object> conditionalJoin(ReduceOperator.ConditionalJoin operator) throws Exception {
        return new BatchReader(HashJoin.open(operator.type(), operator.match(), inputs));
    }

    @Override
    public Records<Object> cogroup(ReduceOperator.Cogroup operator) throws Exception {
        return GroupRecords.cogroup(inputs, operator.sides());
    }

    @Override
    public Records<Object> keyHashes(ReduceOperator.KeyHashes operator) {
        return new HashesOfKeys(inputs);
    }

    @Override
    public Records<Object> window(ReduceOperator.Window operator) throws Exception {
        return WindowRecords.open(inputs, operator.spec());
    }
}
