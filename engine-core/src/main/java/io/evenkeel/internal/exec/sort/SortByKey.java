package io.evenkeel.internal.exec.sort;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.project.BatchReader;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.sort.Sorter;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.Comparator;

/** Returns the values of an input in an order of their keys; those of equal keys in the order of their arrival. Stateless. */
public final class SortByKey {

    private SortByKey() {}

    /** Reads and sorts the whole input. The caller closes the result. */
    public static Records<Object> open(ReduceInputs inputs, Comparator<Object> order) throws IOException {
        RowType valueType = inputs.pairType(0).parts().get(1);
        Sorter sorter = new Sorter(inputs.spills(), InferredOrder.of(inputs.keyType(), order), valueType);
        try {
            try (BatchSource input = inputs.batches(0)) {
                for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
                    sorter.add(pairs.keys(), pairs.values());
                    input.recycle();
                }
            }
            return new BatchReader(sorter.sortedValues());
        } catch (Throwable e) {
            Closing.after(e, sorter);
            throw e;
        }
    }
}
