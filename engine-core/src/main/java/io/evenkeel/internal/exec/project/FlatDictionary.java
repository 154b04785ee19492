package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.PickedRows;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;

/** The values of a dictionary as flat rows, by their numbers: each is encoded once. Confined to the task's thread. */
final class FlatDictionary {
    private final Dictionary dictionary;
    private final Batch values;
    private final boolean takesNull;
    private final boolean isEncoded;
    private final ByteWriter scratch = new ByteWriter(64);

    FlatDictionary(Dictionary dictionary, RowType rowType) {
        this.dictionary = dictionary;
        this.values = new Batch(rowType);
        this.takesNull = values.codec().accepts(null);
        this.isEncoded = rowType.withoutNull().kind() == RowType.Kind.ENCODED;
        if (!takesNull) {
            values.addBlank();
        }
    }

    boolean isOf(Dictionary other) {
        return dictionary == other;
    }

    /** Gives the values that have the numbers at some places; false if the codec does not take all of the dictionary. */
    boolean pick(int[] codes, int[] places, int count, Batch into) {
        if (dictionary.size() == 1 && into.rowType().kind() == RowType.Kind.NULLABLE) {
            into.blank();
            return true;
        }
        while (values.size() < dictionary.size()) {
            Object value = dictionary.value(values.size());
            if (!values.codec().accepts(value)) {
                return false;
            }
            values.add(value, scratch);
        }
        int last = values.columns() - 1;
        boolean hasNull = copy(codes, places, count, into.column(last).open(count));
        if (hasNull && !takesNull) {
            return false;
        }
        if (!hasNull && isEncoded && values.column(last).pool().size() == values.size()) {
            // the numbers of the pool are those of the dictionary
            into.column(last).use(values.column(last).pool());
            if (last > 0) {
                into.column(0).fill(1);
            }
        } else {
            into.pick(values, (int[]) PickedRows.of(codes, places, count), 0, count);
            into.settle();
        }
        return true;
    }

    /** Tells whether a number is that of null. */
    private static boolean copy(int[] codes, int[] places, int count, long[] into) {
        int all = 0;
        for (int row = 0; row < count; row++) {
            int code = codes[places[row]];
            into[row] = code;
            all |= code - 1;
        }
        return all < 0;
    }
}
