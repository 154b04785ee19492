package io.evenkeel.internal.parquet;

import java.util.ArrayList;
import java.util.List;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.OriginalType;
import org.apache.parquet.schema.Type;

/** Writes the schema of a footer, with the field ids that {@link SchemaParser} reads. Confined to one thread. */
record SchemaWriter(ThriftWriter out) {

    /** Writes the root and all other nodes, each before its children. */
    void write(int field, MessageType schema) {
        List<Type> nodes = new ArrayList<>();
        addNodes(schema, nodes);
        out.structs(field, nodes, this::element);
    }

    private static void addNodes(Type node, List<Type> nodes) {
        nodes.add(node);
        if (!node.isPrimitive()) {
            node.asGroupType().getFields().forEach(child -> addNodes(child, nodes));
        }
    }

    private void element(Type node) {
        if (node.isPrimitive()) {
            out.i32(
                    SchemaParser.TYPE,
                    SchemaParser.TYPES.indexOf(node.asPrimitiveType().getPrimitiveTypeName()));
            if (node.asPrimitiveType().getTypeLength() > 0) {
                out.i32(SchemaParser.LENGTH, node.asPrimitiveType().getTypeLength());
            }
        }
        if (!(node instanceof MessageType)) {
            out.i32(SchemaParser.REPETITION, SchemaParser.REPETITIONS.indexOf(node.getRepetition()));
        }
        out.string(SchemaParser.NAME, node.getName());
        if (!node.isPrimitive()) {
            out.i32(SchemaParser.CHILDREN, node.asGroupType().getFieldCount());
        }
        LogicalTypeAnnotation annotation = node.getLogicalTypeAnnotation();
        if (annotation != null) {
            convertedType(annotation);
        }
        if (node.getId() != null) {
            out.i32(SchemaParser.ID, node.getId().intValue());
        }
        if (annotation != null) {
            out.struct(SchemaParser.LOGICAL_TYPE, () -> logicalType(annotation));
        }
    }

    @SuppressWarnings("deprecation") // older readers know only converted types
    private void convertedType(LogicalTypeAnnotation annotation) {
        OriginalType old = annotation.toOriginalType();
        if (old != null) {
            out.i32(
                    SchemaParser.CONVERTED_TYPE,
                    ConvertedType.valueOf(old.name()).getValue());
        }
        if (annotation instanceof DecimalLogicalTypeAnnotation decimal) {
            out.i32(SchemaParser.SCALE, decimal.getScale());
            out.i32(SchemaParser.PRECISION, decimal.getPrecision());
        }
    }

    private void logicalType(LogicalTypeAnnotation annotation) {
        if (annotation instanceof DecimalLogicalTypeAnnotation decimal) {
            out.struct(SchemaParser.DECIMAL, () -> {
                out.i32(1, decimal.getScale());
                out.i32(2, decimal.getPrecision());
            });
        } else if (annotation instanceof IntLogicalTypeAnnotation whole) {
            out.struct(SchemaParser.INTEGER, () -> {
                out.i8(1, whole.getBitWidth());
                out.bool(2, whole.isSigned());
            });
        } else if (annotation instanceof TimeLogicalTypeAnnotation time) {
            time(SchemaParser.TIME, time.isAdjustedToUTC(), time.getUnit());
        } else if (annotation instanceof TimestampLogicalTypeAnnotation timestamp) {
            time(SchemaParser.TIMESTAMP, timestamp.isAdjustedToUTC(), timestamp.getUnit());
        } else {
            out.emptyStruct(withoutParameters(annotation));
        }
    }

    private void time(int kind, boolean isUtc, TimeUnit unit) {
        out.struct(kind, () -> {
            out.bool(1, isUtc);
            out.struct(2, () -> out.emptyStruct(SchemaParser.UNITS.indexOf(unit) + 1));
        });
    }

    private static int withoutParameters(LogicalTypeAnnotation annotation) {
        if (annotation instanceof LogicalTypeAnnotation.StringLogicalTypeAnnotation) {
            return SchemaParser.STRING;
        } else if (annotation instanceof LogicalTypeAnnotation.MapLogicalTypeAnnotation) {
            return SchemaParser.MAP;
        } else if (annotation instanceof LogicalTypeAnnotation.ListLogicalTypeAnnotation) {
            return SchemaParser.LIST;
        } else if (annotation instanceof LogicalTypeAnnotation.EnumLogicalTypeAnnotation) {
            return SchemaParser.ENUM;
        } else if (annotation instanceof LogicalTypeAnnotation.DateLogicalTypeAnnotation) {
            return SchemaParser.DATE;
        } else if (annotation instanceof LogicalTypeAnnotation.UUIDLogicalTypeAnnotation) {
            return SchemaParser.UNIQUE_ID;
        }
        throw new IllegalArgumentException("cannot write the logical type " + annotation);
    }
}
