package io.evenkeel.internal.parquet;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DateLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.StringLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.UUIDLogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.OriginalType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** Parses the schema for a {@link FooterParser}, and throws on anything unusual. Confined to one thread. */
final class SchemaParser {

    /** Fields of SchemaElement in parquet.thrift. */
    static final int TYPE = 1;

    static final int LENGTH = 2;
    static final int REPETITION = 3;
    static final int NAME = 4;
    static final int CHILDREN = 5;
    static final int CONVERTED_TYPE = 6;
    static final int SCALE = 7;
    static final int PRECISION = 8;
    static final int ID = 9;
    static final int LOGICAL_TYPE = 10;

    /** Fields of LogicalType. */
    static final int STRING = 1;

    static final int MAP = 2;
    static final int LIST = 3;
    static final int ENUM = 4;
    static final int DECIMAL = 5;
    static final int DATE = 6;
    static final int TIME = 7;
    static final int TIMESTAMP = 8;
    static final int INTEGER = 10;
    static final int UNIQUE_ID = 14;

    /** These lists are indexed by the Thrift enum values. */
    static final List<PrimitiveTypeName> TYPES = List.of(
            PrimitiveTypeName.BOOLEAN,
            PrimitiveTypeName.INT32,
            PrimitiveTypeName.INT64,
            PrimitiveTypeName.INT96,
            PrimitiveTypeName.FLOAT,
            PrimitiveTypeName.DOUBLE,
            PrimitiveTypeName.BINARY,
            PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY);

    static final List<Type.Repetition> REPETITIONS =
            List.of(Type.Repetition.REQUIRED, Type.Repetition.OPTIONAL, Type.Repetition.REPEATED);
    static final List<TimeUnit> UNITS = List.of(TimeUnit.MILLIS, TimeUnit.MICROS, TimeUnit.NANOS);

    /** Deeper schemas are left to the library. */
    private static final int MAX_DEPTH = 64;

    private final ThriftStruct footer;
    private final int field;
    private int next;

    private SchemaParser(ThriftStruct footer, int field) {
        this.footer = footer;
        this.field = field;
    }

    /** Parses the schema list in a field. It has the root and then all other nodes, each before its children. */
    static MessageType of(ThriftStruct footer, int field) {
        SchemaParser parser = new SchemaParser(footer, field);
        ThriftStruct root = parser.nextElement();
        List<Type> columns = parser.children(root, 0);
        requireUsual(parser.next == footer.size(field));
        return new MessageType(root.text(NAME), columns);
    }

    private ThriftStruct nextElement() {
        return footer.structAt(field, next++);
    }

    private List<Type> children(ThriftStruct parent, int depth) {
        requireUsual(depth < MAX_DEPTH);
        List<Type> children = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < parent.count(CHILDREN); i++) {
            ThriftStruct element = nextElement();
            Type child = element.has(TYPE) ? column(element) : group(element, children(element, depth + 1));
            requireUsual(names.add(child.getName()));
            children.add(child);
        }
        return children;
    }

    /** Parses a struct, a list or a map. */
    @SuppressWarnings("deprecation") // the only public constructor with an annotation
    private static GroupType group(ThriftStruct element, List<Type> fields) {
        LogicalTypeAnnotation annotation = annotation(element);
        OriginalType kind = annotation == null ? null : annotation.toOriginalType();
        requireUsual(!fields.isEmpty()
                && (annotation == null
                        || kind == OriginalType.LIST
                        || kind == OriginalType.MAP
                        || kind == OriginalType.MAP_KEY_VALUE));
        GroupType group = new GroupType(REPETITIONS.get(element.count(REPETITION)), element.text(NAME), kind, fields);
        return element.has(ID) ? group.withId(element.count(ID)) : group;
    }

    static void requireUsual(boolean isUsual) {
        if (!isUsual) {
            throw new IllegalArgumentException("the footer has an unusual layout");
        }
    }

    /** Parses a column without the library's builder, which would initialize the logging system. */
    private static PrimitiveType column(ThriftStruct element) {
        PrimitiveTypeName physical = TYPES.get(element.count(TYPE));
        int length = element.has(LENGTH) ? element.count(LENGTH) : 0;
        requireUsual(length > 0 || physical != PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY);
        PrimitiveType bare =
                new PrimitiveType(REPETITIONS.get(element.count(REPETITION)), physical, length, element.text(NAME));
        PrimitiveType column = element.has(ID) ? bare.withId(element.count(ID)) : bare;
        LogicalTypeAnnotation annotation = annotation(element);
        if (annotation == null) {
            return column;
        }
        requireUsual(fits(annotation, physical, length));
        return column.withLogicalTypeAnnotation(annotation);
    }

    private static @Nullable LogicalTypeAnnotation annotation(ThriftStruct element) {
        if (!element.has(LOGICAL_TYPE)) {
            return element.has(CONVERTED_TYPE) ? convertedType(element) : null;
        }
        LogicalTypeAnnotation annotation = logicalType(element.struct(LOGICAL_TYPE));
        requireUsual(!element.has(CONVERTED_TYPE) || agree(annotation, convertedType(element)));
        return annotation;
    }

    private static boolean fits(LogicalTypeAnnotation annotation, PrimitiveTypeName physical, int length) {
        int bits = physical == PrimitiveTypeName.INT32
                ? Integer.SIZE
                : physical == PrimitiveTypeName.INT64 ? Long.SIZE : 0;
        int fixedBytes = physical == PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY ? length : 0;
        if (annotation instanceof DecimalLogicalTypeAnnotation decimal) {
            double digits = (bits + 8.0 * fixedBytes - 1) * Math.log10(2);
            return decimal.getPrecision() >= Math.max(1, decimal.getScale()) && decimal.getPrecision() <= digits;
        } else if (annotation instanceof IntLogicalTypeAnnotation whole) {
            return bits == Math.max(Integer.SIZE, whole.getBitWidth());
        } else if (annotation instanceof TimeLogicalTypeAnnotation time) {
            return bits == (time.getUnit() == TimeUnit.MILLIS ? Integer.SIZE : Long.SIZE);
        }
        return (annotation instanceof StringLogicalTypeAnnotation && physical == PrimitiveTypeName.BINARY)
                || (annotation instanceof DateLogicalTypeAnnotation && bits == Integer.SIZE)
                || (annotation instanceof TimestampLogicalTypeAnnotation && bits == Long.SIZE)
                || (annotation instanceof UUIDLogicalTypeAnnotation && fixedBytes == 2 * Long.BYTES);
    }

    private static LogicalTypeAnnotation logicalType(ThriftStruct union) {
        ThriftStruct of = union.struct(union.choice());
        return switch (union.choice()) {
            case STRING -> LogicalTypeAnnotation.stringType();
            case MAP -> LogicalTypeAnnotation.mapType();
            case LIST -> LogicalTypeAnnotation.listType();
            case DECIMAL -> LogicalTypeAnnotation.decimalType(of.count(1), of.count(2));
            case DATE -> LogicalTypeAnnotation.dateType();
            case TIME ->
                LogicalTypeAnnotation.timeType(
                        of.isTrue(1), UNITS.get(of.struct(2).choice() - 1));
            case TIMESTAMP ->
                LogicalTypeAnnotation.timestampType(
                        of.isTrue(1), UNITS.get(of.struct(2).choice() - 1));
            case INTEGER -> LogicalTypeAnnotation.intType(of.count(1), of.isTrue(2));
            case UNIQUE_ID -> LogicalTypeAnnotation.uuidType();
            default -> throw new IllegalArgumentException("the logical type is unusual");
        };
    }

    @SuppressWarnings("deprecation") // some files have only converted types
    private static LogicalTypeAnnotation convertedType(ThriftStruct element) {
        ConvertedType old = ConvertedType.findByValue(element.count(CONVERTED_TYPE));
        return old == ConvertedType.DECIMAL
                ? LogicalTypeAnnotation.decimalType(element.count(SCALE), element.count(PRECISION))
                : LogicalTypeAnnotation.fromOriginalType(OriginalType.valueOf(String.valueOf(old)), null);
    }

    @SuppressWarnings("deprecation") // legacy annotations don't distinguish times with a zone
    private static boolean agree(LogicalTypeAnnotation annotation, LogicalTypeAnnotation old) {
        return old instanceof DecimalLogicalTypeAnnotation
                ? old.equals(annotation)
                : annotation.toOriginalType() == old.toOriginalType();
    }
}
