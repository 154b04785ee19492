package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.FieldValues;
import io.evenkeel.internal.format.file.ObjectFields;
import io.evenkeel.internal.format.file.SelectedRows;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import java.util.List;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.Type;

/** Writes a record as a group of columns, one for each component. Confined to one thread. */
record RecordWriting(
        GroupType column,
        List<ColumnWriting> columns,
        List<Property> properties,
        ObjectFields reader,
        List<FieldValues> fields)
        implements ColumnWriting {

    RecordWriting(GroupType column, List<ColumnWriting> columns, List<Property> properties) {
        this(
                column,
                columns,
                properties,
                new ObjectFields(properties),
                properties.stream().map(FieldValues::new).toList());
    }

    /** Writes all columns but those that are left out. */
    static RecordWriting of(RowClass type, List<String> leftOut, String name, String place, WriteTypes types) {
        List<Property> properties = type.properties().stream()
                .filter(property -> !leftOut.contains(property.column()))
                .toList();
        List<ColumnWriting> columns = properties.stream()
                .map(property -> ColumnWriting.of(
                        property.type(),
                        property.column(),
                        ColumnReading.below(place, property.column()),
                        types.of(type, property)))
                .toList();
        if (columns.isEmpty()) {
            throw new BadValueException(
                    place, type.type().getName() + " has no components, so there is nothing to write");
        }
        List<Type> fields = columns.stream().map(ColumnWriting::column).toList();
        return new RecordWriting(new GroupType(Type.Repetition.OPTIONAL, name, fields), columns, properties);
    }

    @Override
    public void write(Object value, int repetition, int definition, int depth) {
        reader.load(value);
        for (int i = 0; i < columns.size(); i++) {
            ColumnWriting.field(columns.get(i), reader.get(i), repetition, definition, depth);
        }
    }

    @Override
    public void writeAll(FieldValues values, Levels parent) {
        SelectedRows rows = isOptional() ? values.nestedRows() : null;
        if (rows == null) {
            ColumnWriting.super.writeAll(values, parent);
        } else {
            writeFields(rows, parent.ofOptional(values));
        }
    }

    /** Writes the components of some records, column by column. */
    void writeFields(SelectedRows rows, Levels levels) {
        for (int i = 0; i < columns.size(); i++) {
            fields.get(i).load(rows);
            columns.get(i).writeAll(fields.get(i), levels);
        }
    }

    @Override
    public void writeNull(int repetition, int definition) {
        for (ColumnWriting field : columns) {
            field.writeNull(repetition, definition);
        }
    }

    @Override
    public void addChunks(List<ChunkWriter> chunks) {
        for (ColumnWriting field : columns) {
            field.addChunks(chunks);
        }
    }
}
