package io.evenkeel.internal.parquet;

import io.evenkeel.internal.record.ValueType;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.schema.Type;

/**
 * Reads a repeated column outside a list or map as a non-null list of non-null elements. {@link GroupValues} collects
 * the elements of each group. Immutable.
 *
 * @param projection the part of the file schema that is read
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
        throw new IllegalStateException("the group around a repeated column assembles its elements");
    }
}
