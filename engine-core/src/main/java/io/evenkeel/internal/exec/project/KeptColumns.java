package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.PickedRows;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.PackedTexts;
import io.evenkeel.internal.vector.ValueColumn;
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
        GroupByHash.ascend(rows.place(0), places.length, places);
        Object[] columns = new Object[rows.columns().length];
        BitSet used = rows.records().form().columns();
        long bytes = -sizes.bytes();
        for (int i = used.nextSetBit(0); i >= 0; i = used.nextSetBit(i + 1)) {
            Object column = rows.columns()[i];
            columns[i] = column instanceof ValueColumn values && !values.hasCodes()
                    ? objects(values, places)
                    : PickedRows.of(column, places, places.length);
            bytes += columns[i] instanceof ValueColumn values
                    ? reckon(values, places.length)
                    : ObjectSizes.ofField(columns[i].getClass().getComponentType()) * places.length;
        }
        return new ColumnBatch(rows.records(), columns, places.length, bytes + sizes.bytes(), null);
    }

    /** A column that measures its objects, and does not keep alive what the other one refers to. */
    private ValueColumn objects(ValueColumn values, int[] places) {
        ValueColumn packed = values.packed() == null ? null : values.at(places, places.length);
        if (packed != null && packed.packed() != null) {
            return packed;
        }
        Class<?> type = values.array().getClass().getComponentType();
        ValueColumn own = new ValueColumn(type, new Dictionary(Dictionary.array(type, 1)), sizes, places.length);
        for (int row = 0; row < places.length; row++) {
            own.put(row, values.get(places[row]));
        }
        return own;
    }

    /** Measures what is new in its dictionary; gives what the column takes beside objects. */
    private long reckon(ValueColumn values, int rows) {
        long reference = ObjectSizes.ofField(Object.class);
        PackedTexts texts = values.packed();
        if (texts != null) {
            texts.trim();
            return texts.bytes();
        } else if (!values.hasCodes()) {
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
