package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.util.Comparator;

/**
 * Selects the pairs with the smallest keys of a partition, and returns them sorted. Of equal keys the earlier ones are
 * selected and come first. A final sort and limit follow, so the input may be partitioned in any way. Immutable.
 *
 * @param order a serializable order of the keys
 */
public record TopOperator(int count, Comparator<Object> order)
        implements Operator<Pair<Object, Object>, Pair<Object, Object>> {

    @Override
    public boolean selectsRows() {
        return true;
    }

    @Override
    public String name() {
        return "top " + count;
    }

    @Override
    public boolean seesPartitions() {
        return false;
    }

    @Override
    public boolean isBuiltInPure() {
        return true;
    }

    @Override
    public boolean acceptsBatches() {
        return true;
    }

    @Override
    public PartsRead partsRead(PartsRead ofOutput) {
        return ofOutput.and(PartsRead.of(PartsRead.KEY, PartsRead.ALL));
    }

    @Override
    public Records<Pair<Object, Object>> open(Records<Pair<Object, Object>> input, TaskContext context)
            throws Exception {
        TopHeap<Object, Pair<Object, Object>> best = new TopHeap<>(count, order);
        if (count > 0) {
            input.forEachRemaining(new TopRows(best, order));
        }
        return new IteratorRecords<>(best.sorted().iterator(), input::close);
    }
}
