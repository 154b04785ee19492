package io.evenkeel.avro;

import io.evenkeel.internal.format.table.LegacyCalendar;
import io.evenkeel.internal.record.ValueType;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.avro.AvroTypeException;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Resolver;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.io.Decoder;
import org.jspecify.annotations.Nullable;

/**
 * Creates the decoders of scalars. A value is read in the file's type, promoted to the reader schema's type, given its
 * logical type, and converted to the target type. Stateless.
 */
final class ScalarDecoders {

    private ScalarDecoders() {}

    /**
     * Returns the decoder of a resolved scalar.
     *
     * @param legacyZone the writer's time zone if the file has Spark's legacy calendar
     * @throws FieldException if the scalar cannot have the wanted type
     */
    static ValueDecoder of(Resolver.Action action, ValueType wanted, CommonType common, @Nullable ZoneId legacyZone) {
        requireSameUnit(action);
        ValueDecoder stored = stored(action);
        if (action.reader.getType() == Schema.Type.STRING && wanted.javaClass() == String.class) {
            return stored; // also a UUID, in its stored spelling
        }
        AvroTypes.Scalar scalar = AvroTypes.scalar(action.reader).orElseThrow();
        UnaryOperator<Object> natural =
                legacyZone != null && (scalar.javaClass() == LocalDate.class || scalar.javaClass() == Instant.class)
                        ? value -> LegacyCalendar.rebase(scalar.value().apply(value), legacyZone)
                        : scalar.value();
        UnaryOperator<Object> conversion = ScalarConversions.of(action.reader, wanted, common);
        return in -> {
            Object value = Objects.requireNonNull(stored.read(in));
            try {
                return conversion.apply(natural.apply(value));
            } catch (RuntimeException e) {
                throw ScalarConversions.unreadable(value, e);
            }
        };
    }

    /** Returns the decoder of the reader schema's type, without its logical type. Strings are encoded as bytes are. */
    private static ValueDecoder stored(Resolver.Action action) {
        Schema type = action.reader;
        return switch (type.getType()) {
            case BOOLEAN -> Decoder::readBoolean;
            case INT -> Decoder::readInt;
            case LONG -> promoted(action.writer, Number::longValue);
            case FLOAT -> promoted(action.writer, Number::floatValue);
            case DOUBLE -> promoted(action.writer, Number::doubleValue);
            case STRING -> Decoder::readString;
            case BYTES -> in -> in.readBytes(null);
            case FIXED ->
                in -> {
                    byte[] bytes = new byte[type.getFixedSize()];
                    in.readFixed(bytes);
                    return new GenericData.Fixed(type, bytes);
                };
            case ENUM -> symbol((Resolver.EnumAdjust) action);
            case NULL, RECORD, ARRAY, MAP, UNION -> throw new IllegalArgumentException(type + " is no scalar");
        };
    }

    private static ValueDecoder promoted(Schema stored, UnaryOperator<Number> promotion) {
        if (stored.getType() == Schema.Type.INT) {
            return in -> promotion.apply(in.readInt());
        } else if (stored.getType() == Schema.Type.LONG) {
            return in -> promotion.apply(in.readLong());
        }
        return stored.getType() == Schema.Type.FLOAT ? in -> promotion.apply(in.readFloat()) : Decoder::readDouble;
    }

    private static ValueDecoder symbol(Resolver.EnumAdjust type) {
        return in -> {
            int stored = in.readEnum();
            if (type.adjustments[stored] < 0) {
                throw new AvroTypeException("the enum " + type.reader.getFullName() + " has no symbol "
                        + type.writer.getEnumSymbols().get(stored) + " and no default");
            }
            return type.reader.getEnumSymbols().get(type.adjustments[stored]);
        };
    }

    /** Rejects another unit or scale. The library ignores logical types, and would take milliseconds for microseconds. */
    private static void requireSameUnit(Resolver.Action action) {
        // A type that was renamed by an alias has its logical type only as properties.
        LogicalType stored = LogicalTypes.fromSchemaIgnoreInvalid(action.writer);
        LogicalType wanted = action.reader.getLogicalType();
        if (stored != null && wanted != null && !unit(stored).equals(unit(wanted))) {
            throw new FieldException(
                    "",
                    "it is a " + unit(stored) + ", and a " + unit(wanted)
                            + " in the reader schema; read it without a reader schema");
        }
    }

    private static String unit(LogicalType type) {
        return type instanceof LogicalTypes.Decimal decimal
                ? "decimal of scale " + decimal.getScale()
                : type.getName().replace("local-", "");
    }
}
