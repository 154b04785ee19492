package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.ValueType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DateLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * Binds rows to one data file of a table. Properties are matched by name to the table's columns, and those by field id
 * or stored name to the file's, so that renamed, added, dropped and promoted columns read as the table has them now.
 * Immutable.
 */
final class TableBinding {

    private final boolean matchesById;
    private final Map<Integer, @Nullable Object> constants;

    /** Takes the partition values by field id, which have precedence over stored columns. */
    TableBinding(TableSchema schema, MessageType file, Map<Integer, @Nullable Object> constants) {
        boolean hasIds = file.getFields().stream().anyMatch(field -> field.getId() != null);
        if (schema.matchesById() && !hasIds && !schema.allowsFilesWithoutIds()) {
            throw new BadValueException("", "it has no field ids, and the table has no name mapping for such files");
        }
        this.matchesById = schema.matchesById() && hasIds;
        this.constants = constants;
    }

    /** Binds rows to a file that has exactly the table's columns. */
    static GroupReading ofSchema(TableRows rows) {
        MessageType file = new MessageType(
                "row",
                rows.schema().row().fields().stream().map(TableColumns::of).toList());
        return new TableBinding(rows.schema(), file, Map.of()).rows(rows, file);
    }

    GroupReading rows(TableRows rows, MessageType file) {
        RowClass rowClass = rows.rowClass();
        if (rowClass != null) {
            return record(rowClass, rows.schema().row(), file, "");
        }
        // A column that is asked for twice is read once.
        List<String> names = rows.columns().stream().distinct().toList();
        List<ColumnReading> columns = names.stream()
                .map(name -> field(ColumnReading.ANY, rows.schema().column(name), file, name))
                .toList();
        int[] places = rows.columns().stream().mapToInt(names::indexOf).toArray();
        return GroupReading.of(file, columns, values -> {
            if (rows.asMaps()) {
                return GroupReading.map(names, values);
            }
            @Nullable Object[] row = new Object[places.length];
            Arrays.setAll(row, i -> values[places[i]]);
            return Collections.unmodifiableList(Arrays.asList(row));
        });
    }

    /** Returns how a field of a group is read: as a constant if it is a partition column or the file lacks it. */
    ColumnReading field(ValueType wanted, TableField field, GroupType group, String place) {
        Type stored = constants.containsKey(field.id()) ? null : find(field, group);
        if (stored != null) {
            return value(wanted, field.type(), stored, place);
        }
        Object constant = constants.containsKey(field.id()) ? constants.get(field.id()) : field.initialDefault();
        if (constant == null) {
            return new FixedReading(null);
        }
        ScalarReading reading = (ScalarReading) value(wanted, field.type(), TableColumns.of(field), place);
        try {
            return new FixedReading(
                    Decoding.value(reading.decoding(), TableColumns.toPhysical(reading.projection(), constant)));
        } catch (RuntimeException e) {
            throw new BadValueException(place, "'" + constant + "' can't be read: " + e.getMessage());
        }
    }

    /** In a table without ids, names are matched without regard to case if there is no exact match, as Spark does. */
    private @Nullable Type find(TableField field, GroupType group) {
        Type alike = null;
        for (Type stored : group.getFields()) {
            if (matchesById) {
                if (stored.getId() != null && stored.getId().intValue() == field.id()) {
                    return stored;
                }
            } else if (field.storedNames().contains(stored.getName())) {
                return stored;
            } else if (field.id() < 0 && field.storedName().equalsIgnoreCase(stored.getName())) {
                alike = stored;
            }
        }
        return alike;
    }

    private ColumnReading value(ValueType wanted, TableType type, Type stored, String place) {
        boolean isAny = wanted instanceof ValueType.Any;
        if (type instanceof TableType.Unsupported) {
            throw new BadValueException(place, "the type " + type + " is not supported; read only other columns");
        } else if (type instanceof TableType.Scalar scalar && (isAny || wanted instanceof ValueType.Scalar)) {
            return scalar(isAny ? scalar.kind().javaClass() : wanted.javaClass(), scalar, stored, place);
        } else if (type instanceof TableType.ListOf list && (isAny || wanted instanceof ValueType.ListOf)) {
            ValueType element = wanted instanceof ValueType.ListOf known ? known.element() : wanted;
            return ListReading.bind(reader(element, list.element()), stored, place);
        } else if (type instanceof TableType.MapOf map && (isAny || wanted instanceof ValueType.MapOf)) {
            ValueType.MapOf entries = isAny ? new ValueType.MapOf(wanted, wanted) : (ValueType.MapOf) wanted;
            return MapReading.bind(
                    reader(entries.key(), map.key()), reader(entries.value(), map.value()), stored, place);
        } else if (type instanceof TableType.Struct struct && !stored.isPrimitive()) {
            if (wanted instanceof ValueType.Row row) {
                return record(row.rowClass(), struct, stored.asGroupType(), place);
            } else if (isAny) {
                return map(wanted, struct, stored.asGroupType(), place);
            } else if (wanted instanceof ValueType.MapOf map && map.key().javaClass() == String.class) {
                return map(map.value(), struct, stored.asGroupType(), place);
            }
        }
        throw new BadValueException(
                place,
                "it is a " + type + ", which can't be a " + wanted.javaClass().getSimpleName());
    }

    private BiFunction<Type, String, ColumnReading> reader(ValueType wanted, TableField field) {
        return (stored, place) -> value(wanted, field.type(), stored, place);
    }

    private GroupReading record(RowClass rows, TableType.Struct struct, GroupType stored, String place) {
        int[] places = places(rows, struct, place);
        List<String> names = new ArrayList<>();
        List<ColumnReading> columns = new ArrayList<>();
        for (Property property : rows.properties()) {
            TableField field = struct.fields().get(places[columns.size()]);
            names.add(field.name());
            columns.add(field(property.type(), field, stored, ColumnReading.below(place, field.name())));
        }
        return group(stored, columns, new RecordReading(rows, place, names), place);
    }

    /** Returns the index of each property's field. */
    static int[] places(RowClass rows, TableType.Struct struct, String place) {
        try {
            return RecordColumns.of(rows).find(struct.names());
        } catch (IllegalArgumentException e) {
            throw new BadValueException(place, "it has " + e.getMessage());
        }
    }

    private GroupReading map(ValueType values, TableType.Struct struct, GroupType stored, String place) {
        List<String> names = struct.names();
        List<ColumnReading> columns = struct.fields().stream()
                .map(field -> field(values, field, stored, ColumnReading.below(place, field.name())))
                .toList();
        return group(stored, columns, row -> GroupReading.map(names, row), place);
    }

    /** A nested group needs one stored column, which indicates whether the group is null. */
    private static GroupReading group(
            GroupType stored, List<ColumnReading> columns, GroupReading.Maker maker, String place) {
        if (place.isEmpty() || !columns.stream().allMatch(FixedReading.class::isInstance)) {
            return GroupReading.of(stored, columns, maker);
        }
        List<ColumnReading> all = new ArrayList<>(columns);
        all.add(ColumnReading.of(ColumnReading.ANY, stored.getType(0), place));
        return GroupReading.of(stored, all, values -> maker.make(Arrays.copyOf(values, columns.size())));
    }

    /** Numbers that were promoted need nothing here, because reading widens them. */
    private static ScalarReading scalar(Class<?> wanted, TableType.Scalar type, Type stored, String place) {
        if (!stored.isPrimitive() || stored.isRepetition(Type.Repetition.REPEATED)) {
            throw new BadValueException(place, "it is '" + ColumnReading.shown(stored) + "', which is not a " + type);
        }
        PrimitiveType column = stored.asPrimitiveType();
        LogicalTypeAnnotation annotation = column.getLogicalTypeAnnotation();
        Class<?> natural = type.kind().javaClass();
        ScalarType target = ScalarType.of(wanted).orElseThrow();
        if (annotation instanceof DateLogicalTypeAnnotation && natural == LocalDateTime.class) {
            return mapped(LocalDate.class, column, place, day -> ((LocalDate) day).atStartOfDay());
        } else if (target == ScalarType.BIG_DECIMAL
                && type.scale() != (annotation instanceof DecimalLogicalTypeAnnotation old ? old.getScale() : 0)) {
            return mapped(wanted, column, place, number -> ((BigDecimal) number).setScale(type.scale()));
        } else if (type.kind() == TableType.Kind.INT && (target == ScalarType.BYTE || target == ScalarType.SHORT)) {
            // Iceberg has no smaller integers.
            return mapped(Integer.class, column, place, number -> narrowed((Integer) number, target));
        } else if (annotation instanceof TimestampLogicalTypeAnnotation time) {
            column = column.withLogicalTypeAnnotation(
                    LogicalTypeAnnotation.timestampType(natural == Instant.class, time.getUnit()));
        } else if (annotation == null
                && (natural == UUID.class || natural == String.class)
                && column.getPrimitiveTypeName() == TableColumns.physical(type)) {
            column = column.withLogicalTypeAnnotation(TableColumns.annotation(type));
        }
        return ScalarReading.of(wanted, column, place);
    }

    private static Object narrowed(int number, ScalarType target) {
        if (target == ScalarType.BYTE) {
            return BigInteger.valueOf(number).byteValueExact();
        }
        return BigInteger.valueOf(number).shortValueExact();
    }

    private static ScalarReading mapped(
            Class<?> read, PrimitiveType column, String place, UnaryOperator<Object> change) {
        return ScalarReading.of(read, column, place).mapped(null, change);
    }
}
