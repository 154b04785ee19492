package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.FieldValues;
import io.evenkeel.internal.record.ValueType;
import java.util.List;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** Writes a value as a column or group of columns. Confined to one thread. */
interface ColumnWriting {

    /** Returns the type of the column. */
    Type column();

    default boolean isOptional() {
        return column().isRepetition(Type.Repetition.OPTIONAL);
    }

    /**
     * Writes a non-null value.
     *
     * @param repetition the repetition level of its first leaf values
     * @param definition the definition level that includes the value itself
     * @param depth the number of lists and maps around it
     */
    void write(Object value, int repetition, int definition, int depth);

    /** Writes a null to each leaf column. */
    void writeNull(int repetition, int definition);

    /**
     * Writes the values of a field in many rows, by default as objects.
     *
     * @param parent the levels of the group that has the field
     */
    default void writeAll(FieldValues values, Levels parent) {
        int index = 0;
        for (int entry : parent.entries()) {
            if (Levels.definitionOf(entry) < parent.definition()) {
                writeNull(Levels.repetitionOf(entry), Levels.definitionOf(entry));
            } else {
                field(this, values.value(index++), Levels.repetitionOf(entry), parent.definition(), parent.depth());
            }
        }
    }

    /** Adds the writers of its leaf columns, in the order of the schema. */
    void addChunks(List<ChunkWriter> chunks);

    /**
     * Determines how values of a type are written. Primitives are required columns, and other types are optional.
     *
     * @param place the dotted path of the column
     * @param type a type that Parquet {@linkplain io.evenkeel.internal.record.DataFormat#holds supports}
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

    /** Writes a value or null as a field of a group that has the given definition level. */
    static void field(ColumnWriting column, @Nullable Object value, int repetition, int definition, int depth) {
        boolean isOptional = column.isOptional();
        if (value != null) {
            column.write(value, repetition, isOptional ? definition + 1 : definition, depth);
        } else if (isOptional) {
            column.writeNull(repetition, definition);
        } else {
            throw new BadValueException(column.column().getName(), "it is required, and the value is null");
        }
    }
}
