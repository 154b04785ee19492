package io.evenkeel.parquet;

import io.evenkeel.internal.record.ValueType;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.schema.Type;

/**
 * Reads a column that is repeated without standing in a list or map: a list that is always there, of elements that are. {@link
 * GroupValues} puts the elements of each group together. Immutable.
 *
 * @param projection the part of the file's columns that is read for it
 */
record RepeatedReading(Type projection, ColumnReading element) implements ColumnReading {

    static RepeatedReading of(ValueType wanted, Type stored, String place) {
        ColumnReading element = ColumnReading.of(wanted, Columns.required(stored), place + "[]");
        Type read = stored.isPrimitive()
                ? stored
                : stored.asGroupType()
                        .withNewFields(element.projection().asGroupType().getFields());
        return new RepeatedReading(read, element);
    }

    @Override
    public Converter converter(Slot slot) {
        throw new IllegalStateException("the group around a repeated column puts its elements together");
    }
}
