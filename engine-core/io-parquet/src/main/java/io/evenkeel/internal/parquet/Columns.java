package io.evenkeel.internal.parquet;

import java.util.List;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Types;
import org.jspecify.annotations.Nullable;

/** Creates column types. Stateless. */
final class Columns {

    private Columns() {}

    /** Returns a group with a logical type, such as a list. */
    static GroupType group(
            Type.Repetition repetition, String name, @Nullable LogicalTypeAnnotation meaning, List<Type> fields) {
        return Types.buildGroup(repetition)
                .as(meaning)
                .addFields(fields.toArray(Type[]::new))
                .named(name);
    }

    /** Returns the column with the repetition {@code REQUIRED}. */
    static Type required(Type column) {
        if (!column.isPrimitive()) {
            return group(
                    Type.Repetition.REQUIRED,
                    column.getName(),
                    column.getLogicalTypeAnnotation(),
                    column.asGroupType().getFields());
        }
        PrimitiveType single = column.asPrimitiveType();
        return Types.primitive(single.getPrimitiveTypeName(), Type.Repetition.REQUIRED)
                .length(single.getTypeLength())
                .as(single.getLogicalTypeAnnotation())
                .named(single.getName());
    }
}
