package io.evenkeel.internal.parquet;

import io.evenkeel.internal.record.ValueType;
import java.util.List;
import java.util.Map;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.Type;

/** Writes a map: a group with a repeated group of key and value. Values may be null, keys may not. */
record MapWriting(GroupType column, ColumnWriting key, ColumnWriting value, String place) implements ColumnWriting {

    private static final String ENTRIES = "key_value";

    static MapWriting of(ValueType keys, ValueType values, String name, String place, WriteTypes types) {
        ColumnWriting key = ColumnWriting.of(keys, "key", place + ".key", types);
        ColumnWriting value = ColumnWriting.of(values, "value", place + ".value", types);
        GroupType repeated =
                new GroupType(Type.Repetition.REPEATED, ENTRIES, Columns.required(key.column()), value.column());
        return new MapWriting(
                Columns.group(Type.Repetition.OPTIONAL, name, LogicalTypeAnnotation.mapType(), List.of(repeated)),
                key,
                value,
                place);
    }

    @Override
    public void write(Object map, int repetition, int definition, int depth) {
        int level = repetition;
        for (Map.Entry<?, ?> entry : ((Map<?, ?>) map).entrySet()) {
            if (entry.getKey() == null) {
                throw new BadValueException(place, "a key is null, which a map in Parquet can't have");
            }
            key.write(entry.getKey(), level, definition + 1, depth + 1);
            ColumnWriting.field(value, entry.getValue(), level, definition + 1, depth + 1);
            level = depth + 1;
        }
        if (level <= depth) {
            writeNull(repetition, definition);
        }
    }

    @Override
    public void writeNull(int repetition, int definition) {
        key.writeNull(repetition, definition);
        value.writeNull(repetition, definition);
    }

    @Override
    public void addChunks(List<ChunkWriter> chunks) {
        key.addChunks(chunks);
        value.addChunks(chunks);
    }
}
