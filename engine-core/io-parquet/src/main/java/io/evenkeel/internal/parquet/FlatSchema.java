package io.evenkeel.internal.parquet;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.parquet.format.ConvertedType;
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

/** Parses the schema of a {@link FlatFooter}, and throws on anything unusual. Stateless. */
final class FlatSchema {

    /** Fields of SchemaElement in parquet.thrift. */
    private static final int TYPE = 1;

    private static final int LENGTH = 2;
    private static final int REPETITION = 3;
    private static final int NAME = 4;
    private static final int CHILDREN = 5;
    private static final int OLD_MEANING = 6;
    private static final int SCALE = 7;
    private static final int PRECISION = 8;
    private static final int ID = 9;
    private static final int MEANING = 10;

    /** Fields of LogicalType. */
    private static final int STRING = 1;

    private static final int DECIMAL = 5;
    private static final int DATE = 6;
    private static final int TIME = 7;
    private static final int TIMESTAMP = 8;
    private static final int INTEGER = 10;
    private static final int UNIQUE_ID = 14;

    /** These lists are indexed by the Thrift enum values. */
    private static final List<PrimitiveTypeName> TYPES = List.of(
            PrimitiveTypeName.BOOLEAN,
            PrimitiveTypeName.INT32,
            PrimitiveTypeName.INT64,
            PrimitiveTypeName.INT96,
            PrimitiveTypeName.FLOAT,
            PrimitiveTypeName.DOUBLE,
            PrimitiveTypeName.BINARY,
            PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY);

    private static final List<Type.Repetition> REPETITIONS =
            List.of(Type.Repetition.REQUIRED, Type.Repetition.OPTIONAL);
    private static final List<TimeUnit> UNITS = List.of(TimeUnit.MILLIS, TimeUnit.MICROS, TimeUnit.NANOS);

    private FlatSchema() {}

    /** Parses the schema list in a field, whose first element is the root. */
    static MessageType of(ThriftStruct footer, int field) {
        ThriftStruct row = footer.structAt(field, 0);
        requireUsual(row.count(CHILDREN) == footer.size(field) - 1);
        List<Type> columns = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (int i = 1; i < footer.size(field); i++) {
            PrimitiveType column = column(footer.structAt(field, i));
            requireUsual(names.add(column.getName()));
            columns.add(column);
        }
        return new MessageType(row.text(NAME), columns);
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
        if (!element.has(MEANING) && !element.has(OLD_MEANING)) {
            return column;
        }
        LogicalTypeAnnotation meaning = element.has(MEANING) ? meaning(element.struct(MEANING)) : oldMeaning(element);
        requireUsual(
                fits(meaning, physical, length) && (!element.has(OLD_MEANING) || agree(meaning, oldMeaning(element))));
        return column.withLogicalTypeAnnotation(meaning);
    }

    private static boolean fits(LogicalTypeAnnotation meaning, PrimitiveTypeName physical, int length) {
        int bits = physical == PrimitiveTypeName.INT32
                ? Integer.SIZE
                : physical == PrimitiveTypeName.INT64 ? Long.SIZE : 0;
        int fixedBytes = physical == PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY ? length : 0;
        if (meaning instanceof DecimalLogicalTypeAnnotation decimal) {
            double digits = (bits + 8.0 * fixedBytes - 1) * Math.log10(2);
            return decimal.getPrecision() >= Math.max(1, decimal.getScale()) && decimal.getPrecision() <= digits;
        } else if (meaning instanceof IntLogicalTypeAnnotation whole) {
            return bits == Math.max(Integer.SIZE, whole.getBitWidth());
        } else if (meaning instanceof TimeLogicalTypeAnnotation time) {
            return bits == (time.getUnit() == TimeUnit.MILLIS ? Integer.SIZE : Long.SIZE);
        }
        return (meaning instanceof StringLogicalTypeAnnotation && physical == PrimitiveTypeName.BINARY)
                || (meaning instanceof DateLogicalTypeAnnotation && bits == Integer.SIZE)
                || (meaning instanceof TimestampLogicalTypeAnnotation && bits == Long.SIZE)
                || (meaning instanceof UUIDLogicalTypeAnnotation && fixedBytes == 2 * Long.BYTES);
    }

    private static LogicalTypeAnnotation meaning(ThriftStruct union) {
        ThriftStruct of = union.struct(union.choice());
        return switch (union.choice()) {
            case STRING -> LogicalTypeAnnotation.stringType();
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

    @SuppressWarnings("deprecation") // files have the old meanings still, and some no others
    private static LogicalTypeAnnotation oldMeaning(ThriftStruct element) {
        ConvertedType old = ConvertedType.findByValue(element.count(OLD_MEANING));
        return old == ConvertedType.DECIMAL
                ? LogicalTypeAnnotation.decimalType(element.count(SCALE), element.count(PRECISION))
                : LogicalTypeAnnotation.fromOriginalType(OriginalType.valueOf(String.valueOf(old)), null);
    }

    @SuppressWarnings("deprecation") // legacy annotations don't distinguish times with a zone
    private static boolean agree(LogicalTypeAnnotation meaning, LogicalTypeAnnotation old) {
        return old instanceof DecimalLogicalTypeAnnotation
                ? old.equals(meaning)
                : meaning.toOriginalType() == old.toOriginalType();
    }
}
