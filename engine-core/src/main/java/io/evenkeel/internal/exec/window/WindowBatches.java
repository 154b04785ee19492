package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.group.GroupBatch;
import io.evenkeel.internal.exec.group.GroupSorter;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.BatchPicker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the output of {@link WindowRecords} in columns. A batch is valid until the next call. Confined to the task's thread. */
final class WindowBatches {
    /** Null if the rows have no order. */
    private final @Nullable GroupSorter sorter;

    private final @Nullable ContentOrder content;
    private final List<BatchEvaluator> evaluators;
    private final ResultColumn[] added;
    private final BatchBuilder singleKey;
    private final BatchPicker keys = new BatchPicker();
    private final int[] groupOfRow = new int[Batch.MAX_ROWS];

    /** @param spec must be {@link #supports supported} */
    WindowBatches(WindowSpec spec, ReduceInputs inputs) {
        RowType pairs = inputs.pairType(0);
        CodecRegistry codecs = inputs.codecs();
        this.content = ContentOrder.ofPeers(spec, inputs);
        RowType rows = pairs.parts().get(1);
        RowOrder order = spec.order();
        this.sorter = order.comparator() instanceof KeyOrder fields
                ? new GroupSorter(rows, order.key(), fields, codecs)
                : null;
        this.evaluators = spec.calls().stream()
                .map(call -> new BatchEvaluator(call, order, rows, codecs))
                .toList();
        this.added = spec.calls().stream().map(call -> new ResultColumn(codecs)).toArray(ResultColumn[]::new);
        this.singleKey = BatchBuilder.of(codecs, pairs.parts().get(0));
    }

    static boolean supports(WindowSpec spec) {
        return (spec.order().comparator() == null
                        ? !spec.ordersPeersByContent()
                        : spec.order().comparator() instanceof KeyOrder)
                && spec.calls().stream().allMatch(WindowCall::isPure);
    }

    /** Returns the output for whole partitions, or null if it must be computed row by row. */
    @Nullable
    Batch ofPartitions(GroupBatch groups) {
        Batch rows = sorter == null ? groups.values() : sorter.sort(groups, content == null ? null : content::of);
        if (rows == null) {
            return null;
        }
        List<Batch> results = new ArrayList<>();
        for (BatchEvaluator evaluator : evaluators) {
            Batch column = evaluator.evaluate(rows, groups.starts(), sorter);
            if (column == null) {
                return null;
            }
            results.add(column);
        }
        numberRows(groups.starts());
        return output(groups.keys(), rows, results);
    }

    private void numberRows(int[] starts) {
        for (int group = 0; group < starts.length - 1; group++) {
            Arrays.fill(groupOfRow, starts[group], starts[group + 1], group);
        }
    }

    /** Starts a batch of some rows of one partition, whose results the caller computes. */
    void start(@Nullable Object key) {
        singleKey.clear();
        singleKey.add(key);
        Arrays.stream(added).forEach(ResultColumn::clear);
    }

    /** Adds the results of the next row. Returns false, having added nothing, if one of them cannot be stored in a column. */
    boolean add(@Nullable Object[] results) {
        for (int call = 0; call < added.length; call++) {
            if (!added[call].accepts(results[call])) {
                return false;
            }
        }
        for (int call = 0; call < added.length; call++) {
            added[call].add(results[call]);
        }
        return true;
    }

    /** Returns the output for the rows whose results were added. */
    Batch finish(Batch rows) {
        Arrays.fill(groupOfRow, 0, rows.size(), 0);
        return output(
                singleKey.build(),
                rows,
                Arrays.stream(added).map(ResultColumn::build).toList());
    }

    private Batch output(Batch groupKeys, Batch rows, List<Batch> results) {
        return Batch.pairs(keys.pick(groupKeys, groupOfRow, rows.size()), Batch.pairs(rows, Batch.tuples(results)));
    }
}
