package io.evenkeel.internal.task;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.merge.CartesianRows;
import io.evenkeel.internal.exec.merge.ConcatenatedParts;
import io.evenkeel.internal.exec.merge.InputPartition;
import io.evenkeel.internal.exec.merge.ZippedRows;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.PulledRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.operator.TaskContext;
import java.io.Closeable;
import java.util.List;

/** Opens the operators that read several partitions in one task, without a shuffle. Stateless. */
final class MergeOpener {

    private MergeOpener() {}

    /** Opens the merged rows, which open and close their parts. */
    static Records<Object> open(
            MergeOperator operator,
            List<InputPartition> parts,
            TaskContext context,
            ExecutorServices services,
            SpillContext spills)
            throws Exception {
        if (operator instanceof MergeOperator.Coalesce) {
            return new ConcatenatedParts(parts);
        } else if (operator instanceof MergeOperator.Cartesian) {
            return CartesianRows.of(parts.get(0), parts.get(1), context, spills);
        } else if (operator instanceof MergeOperator.ReduceInPlace reduce) {
            return reduce.operator()
                    .accept(new InPlaceOpener(
                            parts,
                            reduce.sides(),
                            new ReduceInputs(
                                    context,
                                    services.columnRules(),
                                    services.chunks(),
                                    spills,
                                    services.combineBytes())));
        }
        return openBoth(operator, parts);
    }

    private static Records<Object> openBoth(MergeOperator operator, List<InputPartition> parts) throws Exception {
        Records<Object> left = parts.get(0).open();
        try {
            Records<Object> right = parts.get(1).open();
            try {
                if (operator instanceof MergeOperator.ZipPartitions zip) {
                    Closeable both = () -> {
                        try (left) {
                            right.close();
                        }
                    };
                    return new IteratorRecords<>(
                            zip.function().apply(new PulledRows<>(left), new PulledRows<>(right)), both);
                }
                return new ZippedRows(left, right);
            } catch (Throwable e) {
                Closing.after(e, right);
                throw e;
            }
        } catch (Throwable e) {
            Closing.after(e, left);
            throw e;
        }
    }
}
