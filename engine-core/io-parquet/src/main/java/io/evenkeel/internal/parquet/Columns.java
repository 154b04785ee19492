package io.evenkeel.internal.parquet;

import java.util.List;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Types;
import org.jspecify.annotations.Nullable;

/** Creates column types without the library's builder, which would initialize the logging system. Stateless. */
final class Columns {

    private Columns() {}

    static PrimitiveType primitive(
            Type.Repetition repetition,
            String name,
            PrimitiveTypeName physical,
            int length,
            @Nullable LogicalTypeAnnotation meaning) {
        PrimitiveType bare = new PrimitiveType(repetition, physical, length, name);
        try {
            return meaning == null ? bare : bare.withLogicalTypeAnnotation(meaning);
        } catch (NoSuchMethodError olderLibrary) {
            return Types.primitive(physical, repetition)
                    .length(length)
                    .as(meaning)
                    .named(name);
        }
    }

    /** Returns a struct, a list or a map. */
    @SuppressWarnings("deprecation") // the only public constructor with an annotation
    static GroupType group(
            Type.Repetition repetition, String name, @Nullable LogicalTypeAnnotation meaning, List<Type> fields) {
        return new GroupType(repetition, name, meaning == null ? null : meaning.toOriginalType(), fields);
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
        return primitive(
                Type.Repetition.REQUIRED,
                single.getName(),
                single.getPrimitiveTypeName(),
                single.getTypeLength(),
                single.getLogicalTypeAnnotation());
    }
}
