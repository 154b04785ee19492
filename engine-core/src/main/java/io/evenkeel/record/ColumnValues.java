package io.evenkeel.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.DeclaredValue;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordConverter;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowText;
import io.evenkeel.internal.record.ScalarConversions;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.SetElements;
import io.evenkeel.internal.record.TypeMapping;
import io.evenkeel.internal.record.UnknownConstantException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts Java objects to the immutable values that columns hold, and back. No value is rounded or truncated. Stateless. */
final class ColumnValues {

    private ColumnValues() {}

    static @Nullable Object convert(Schema.Column column, @Nullable Object value) {
        return convert(column.name(), column.type(), value);
    }

    private static @Nullable Object convert(String column, ColumnType type, @Nullable Object given) {
        Class<?> wanted = type.javaClass();
        Object value = given == null || given.getClass() == wanted ? given : TypeMapping.storedForm(given);
        if (value == null) {
            return null;
        } else if (value instanceof DeclaredValue declared) {
            return convert(column, type, declared.forColumn(type));
        } else if (wanted == Object.class) {
            return convert(column, typeOf(column, value), value);
        } else if (wanted == Row.class) {
            return struct(column, type, value);
        } else if (wanted == List.class) {
            return list(column, type, value);
        } else if (wanted == Map.class) {
            return map(column, type, value);
        }
        Object scalar = value.getClass() == wanted && fitsPrecision(type, value)
                ? value
                : ScalarConversions.convert(value, type).orElseThrow(() -> mismatch(column, type, value));
        return scalar instanceof byte[] bytes ? bytes.clone() : scalar;
    }

    /** @param value has the class of the type */
    private static boolean fitsPrecision(ColumnType type, Object value) {
        return type.precision() == 0
                || (value instanceof BigDecimal decimal
                        && decimal.scale() == type.scale()
                        && decimal.precision() <= type.precision());
    }

    /** Returns the type that a value has in a column of any type. */
    private static ColumnType typeOf(String column, Object value) {
        Class<?> type = value instanceof Enum<?> ? String.class : value.getClass();
        if (ScalarType.of(type).isPresent()) {
            return ColumnType.of(type);
        } else if (value instanceof Row row) {
            return ColumnType.struct(row.schema());
        } else if (RowClass.isRowClass(type)) {
            return ColumnType.struct(Schema.of(type));
        } else if (value instanceof Map<?, ?>) {
            return ColumnType.map(ColumnType.ANY, ColumnType.ANY);
        } else if (value instanceof Iterable<?> || type.isArray()) {
            return ColumnType.list(ColumnType.ANY);
        }
        throw mismatch(column, ColumnType.ANY, value);
    }

    private static Object list(String column, ColumnType type, Object value) {
        Object source =
                value.getClass().isArray() && !(value instanceof byte[]) ? ScalarConversions.elementsOf(value) : value;
        if (!(source instanceof Iterable<?> elements) || source instanceof Path) {
            throw mismatch(column, type, value);
        }
        ColumnType elementType = type.arguments().get(0);
        List<@Nullable Object> list = new ArrayList<>();
        elements.forEach(element -> list.add(convert(column, elementType, element)));
        if (SetElements.areUnordered(source)) {
            list.sort(SetOrder.ELEMENTS);
        }
        return Collections.unmodifiableList(list);
    }

    private static Object map(String column, ColumnType type, Object value) {
        if (!(value instanceof Map<?, ?> entries)) {
            throw mismatch(column, type, value);
        }
        List<ColumnType> types = type.arguments();
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        entries.forEach(
                (key, mapped) -> map.put(convert(column, types.get(0), key), convert(column, types.get(1), mapped)));
        if (map.size() != entries.size()) {
            throw mismatch(column, type, value); // Two keys became one.
        }
        return Collections.unmodifiableMap(map);
    }

    /** Converts a row, a record or a map by the names of its columns. Those that it lacks are null. */
    private static Row struct(String column, ColumnType type, Object value) {
        Schema schema = type.fields().orElseThrow();
        Map<Object, @Nullable Object> fields = new LinkedHashMap<>();
        if (value instanceof Row row) {
            if (row.schema().equals(schema)) {
                return row;
            }
            row.schema().names().forEach(name -> fields.put(name, row.get(name)));
        } else if (value instanceof Map<?, ?> map) {
            fields.putAll(map);
        } else if (RowClass.isRowClass(value.getClass())) {
            RowClass.of(value.getClass())
                    .properties()
                    .forEach(each -> fields.put(each.column(), each.getForColumn(value)));
        } else {
            throw mismatch(column, type, value);
        }
        @Nullable Object[] values = new Object[schema.size()];
        Arrays.setAll(values, i -> fields.remove(schema.column(i).name()));
        if (!fields.isEmpty()) {
            throw mismatch(column, type, value);
        }
        return Row.of(schema, values);
    }

    static Row rowOf(Object record) {
        List<Property> properties = RowClass.of(record.getClass()).properties();
        @Nullable Object[] values = new Object[properties.size()];
        Arrays.setAll(values, i -> properties.get(i).getForColumn(record));
        return Row.of(Schema.of(record.getClass()), values);
    }

    static <R> R recordOf(Row row, Class<R> type) {
        return RecordConverter.of(type).apply(row);
    }

    @SuppressWarnings("unchecked") // a primitive class has the type argument of its wrapper
    static <V> @Nullable V cast(String column, @Nullable Object value, Class<V> type) {
        if (value == null || type.isInstance(value)) {
            return (V) value;
        }
        Class<?> boxed = Primitives.box(type);
        return (V) ScalarConversions.convert(value, boxed).orElseThrow(() -> unreadable(column, value, type));
    }

    private static EngineException unreadable(String column, Object value, Class<?> type) {
        String message =
                "column '" + column + "' has " + described(value) + ", which can't be read as " + type.getSimpleName();
        return type.isEnum()
                ? new UnknownConstantException(message, column, type)
                : new EngineException(ErrorCode.INVALID_ARGUMENT, message);
    }

    private static EngineException mismatch(String column, ColumnType type, Object value) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "column '" + column + "' needs values of type " + type + " and can't hold " + described(value));
    }

    private static String described(Object value) {
        return "'" + RowText.of(value) + "' (" + value.getClass().getSimpleName() + ")";
    }
}
