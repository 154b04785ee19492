package io.evenkeel.parquet;

import io.evenkeel.internal.record.ValueType;
import java.util.List;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** How a value becomes a column of a file, or a group of columns. Confined to one thread. */
interface ColumnWriting {

    /** The column that is written. */
    Type column();

    /** Writes a value that is there. */
    void write(Object value, RecordConsumer target);

    /**
     * Finds how values of a type are written: primitive ones are always there, others may be null.
     *
     * @param place the names on the way to the column
     * @param type one that Parquet {@linkplain io.evenkeel.internal.record.DataFormat#holds holds}
     */
    static ColumnWriting of(ValueType type, String name, String place, WriteTypes types) {
        if (type instanceof ValueType.Row row) {
            return RecordWriting.of(row.rowClass(), List.of(), name, place, types);
        } else if (type instanceof ValueType.ListOf list) {
            return ListWriting.of(list.element(), name, place, types);
        } else if (type instanceof ValueType.MapOf map) {
            return MapWriting.of(map.key(), map.value(), name, place, types);
        }
        return ScalarWriting.of((ValueType.Scalar) type, name, place, types);
    }

    /** Writes a value as the field of a group, or nothing if there is none. */
    static void field(ColumnWriting column, int index, @Nullable Object value, RecordConsumer target) {
        if (value != null) {
            String name = column.column().getName();
            target.startField(name, index);
            column.write(value, target);
            target.endField(name, index);
        }
    }
}
