package io.evenkeel.internal.column;

import io.evenkeel.internal.flat.KeyTable;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Copies rows in columns that are to be kept, and reckons what they take. Confined to one thread. */
final class KeptColumns {
    private final RowSizes sizes;

    /** How many values of the dictionaries that they refer to were reckoned. */
    private final Map<Dictionary, Integer> reckoned = new HashMap<>();

    KeptColumns(ObjectSizes sizes) {
        this.sizes = new RowSizes(sizes);
    }

    /** A batch with the columns that rows without steps are made of. */
    ColumnBatch copy(ColumnRows rows) {
        int[] places = new int[rows.size()];
        KeyTable.ascend(rows.place(0), places.length, places);
        Object[] columns = new Object[rows.columns().length];
        BitSet used = rows.records().form().columns();
        long bytes = -sizes.bytes();
        for (int i = used.nextSetBit(0); i >= 0; i = used.nextSetBit(i + 1)) {
            columns[i] = PickedRows.of(rows.columns()[i], places, places.length);
            bytes += columns[i] instanceof ValueColumn values
                    ? reckon(values, places.length)
                    : ObjectSizes.ofField(columns[i].getClass().getComponentType()) * places.length;
        }
        return new ColumnBatch(rows.records(), columns, places.length, bytes + sizes.bytes(), null);
    }

    /** Measures the objects; gives what the column takes beside them. */
    private long reckon(ValueColumn values, int rows) {
        long reference = ObjectSizes.ofField(Object.class);
        if (!values.hasCodes()) {
            for (int row = 0; row < rows; row++) {
                sizes.add(values.get(row));
            }
            return reference * rows - values.pack();
        }
        Dictionary dictionary = values.dictionary();
        int known = reckoned.getOrDefault(dictionary, 0);
        reckoned.put(dictionary, dictionary.size());
        for (int code = known; code < dictionary.size(); code++) {
            sizes.add(dictionary.value(code));
        }
        return (long) Integer.BYTES * rows + dictionary.bytes() * (dictionary.size() - known) / dictionary.size();
    }
}
