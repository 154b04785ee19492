package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.FieldValues;
import io.evenkeel.internal.record.ValueType;
import java.util.List;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;

/** Writes scalar values, and rejects any that would lose information. Confined to one thread. */
record ScalarWriting(PrimitiveType column, StoredScalar stored, ChunkWriter chunk, String place)
        implements ColumnWriting {

    static ScalarWriting of(ValueType.Scalar type, String name, String place, WriteTypes types) {
        StoredScalar stored = StoredScalar.of(type.kind(), place, types);
        Type.Repetition repetition =
                type.javaClass().isPrimitive() ? Type.Repetition.REQUIRED : Type.Repetition.OPTIONAL;
        PrimitiveType column =
                Columns.primitive(repetition, name, stored.physical(), stored.length(), stored.meaning());
        return new ScalarWriting(column, stored, new ChunkWriter(stored.encoder()), place);
    }

    @Override
    public void write(Object value, int repetition, int definition, int depth) {
        add(value);
        chunk.addLevels(repetition, definition);
    }

    private void add(Object value) {
        try {
            stored.objects().accept(value);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new BadValueException(place, "'" + value + "' can't be written: " + e.getMessage());
        }
    }

    @Override
    public void writeAll(FieldValues values, Levels parent) {

        if (values.wordType() == null || (!isOptional() && values.mayHaveNulls())) {
            ColumnWriting.super.writeAll(values, parent);
            return;
        }
        int row = 0;
        while ((row = stored.words().add(values, row, values.size())) < values.size()) {
            Object value = values.value(row++);
            if (value != null) {
                add(value);
            }
        }
        chunk.addLevels(isOptional() ? parent.ofOptional(values) : parent);
    }

    @Override
    public void writeNull(int repetition, int definition) {
        chunk.addLevels(repetition, definition);
    }

    @Override
    public void addChunks(List<ChunkWriter> chunks) {
        chunks.add(chunk);
    }
}
