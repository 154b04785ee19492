package io.evenkeel.internal.record;

import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The value of a property whose nested rows cannot be described by their own classes, on its way into a column. As in
 * files, the declared type determines the fields of a nested row. A property that only a subclass has is kept if the
 * column has a field for it. Immutable.
 */
public record DeclaredValue(Property property, Object value) {

    /**
     * Returns whether a type leaves room for subclasses, or has a type argument that converts values, as a set does. A
     * final class is examined when its own properties are read.
     */
    static boolean isNeededFor(ValueType type) {
        if (type instanceof ValueType.ListOf list) {
            return isNeededFor(list.element());
        } else if (type instanceof ValueType.MapOf map) {
            return isNeededFor(map.key()) || isNeededFor(map.value());
        }
        return type instanceof ValueType.Row row
                && (!Modifier.isFinal(row.javaClass().getModifiers())
                        || row.arguments().values().stream()
                                .anyMatch(argument -> !argument.isIdentity() || isNeededFor(argument.stored())));
    }

    /** Returns the value for a column of a type. Nested rows become maps of their fields. */
    public @Nullable Object forColumn(ColumnType type) {
        return forColumn(value, property.type(), type);
    }

    private @Nullable Object forColumn(@Nullable Object part, ValueType declared, ColumnType type) {
        if (part == null || !isNeededFor(declared)) {
            return part;
        }
        List<ColumnType> arguments = type.arguments();
        if (declared instanceof ValueType.ListOf list && type.javaClass() == List.class) {
            List<@Nullable Object> elements = SetElements.listFor(part);
            ((List<?>) part).forEach(element -> elements.add(forColumn(element, list.element(), arguments.get(0))));
            return elements;
        } else if (declared instanceof ValueType.MapOf map && type.javaClass() == Map.class) {
            Map<?, ?> given = (Map<?, ?>) part;
            Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
            given.forEach((key, mapped) -> entries.put(
                    forColumn(key, map.key(), arguments.get(0)), forColumn(mapped, map.value(), arguments.get(1))));
            return entries.size() == given.size() ? entries : given; // The column rejects keys that became one.
        }
        return declared instanceof ValueType.Row row && type.fields().isPresent()
                ? fields(part, property.nestedClass(row), type.fields().get())
                : part;
    }

    private Map<String, @Nullable Object> fields(Object row, RowClass declared, Schema schema) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (Property field : declared.properties()) {
            ColumnType type = schema.has(field.column()) ? schema.typeOf(field.column()) : ColumnType.ANY;
            fields.put(field.column(), forColumn(field.get(row), field.type(), type));
        }
        if (fields.size() < schema.size() && RowClass.isRowClass(row.getClass())) {
            for (Property field : RowClass.of(row.getClass()).properties()) {
                if (schema.has(field.column()) && !fields.containsKey(field.column())) {
                    fields.put(field.column(), field.getForColumn(row));
                }
            }
        }
        return fields;
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
