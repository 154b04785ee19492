package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.FieldValues;
import io.evenkeel.internal.format.file.SelectedRows;
import io.evenkeel.internal.record.ValueType;
import java.util.List;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.Type;

/** Writes a list: a group with a repeated group of one column, which is the element. Elements may be null. */
record ListWriting(GroupType column, ColumnWriting element, FieldValues elements) implements ColumnWriting {

    private static final String ELEMENTS = "list";

    static ListWriting of(ValueType elements, String name, String place, WriteTypes types) {
        ColumnWriting element = ColumnWriting.of(elements, "element", place + "[]", types);
        GroupType repeated = new GroupType(Type.Repetition.REPEATED, ELEMENTS, element.column());
        return new ListWriting(
                Columns.group(Type.Repetition.OPTIONAL, name, LogicalTypeAnnotation.listType(), List.of(repeated)),
                element,
                new FieldValues(elements));
    }

    @Override
    public void write(Object value, int repetition, int definition, int depth) {
        int level = repetition;
        for (Object each : (List<?>) value) {
            ColumnWriting.field(element, each, level, definition + 1, depth + 1);
            level = depth + 1;
        }
        if (level <= depth) {
            writeNull(repetition, definition);
        }
    }

    @Override
    public void writeAll(FieldValues values, Levels parent) {
        SelectedRows all = isOptional() ? values.elements() : null;
        if (all == null) {
            ColumnWriting.super.writeAll(values, parent);
        } else {
            elements.load(all);
            element.writeAll(elements, parent.ofElements(values, all.size()));
        }
    }

    @Override
    public void writeNull(int repetition, int definition) {
        element.writeNull(repetition, definition);
    }

    @Override
    public void addChunks(List<ChunkWriter> chunks) {
        element.addChunks(chunks);
    }
}
