package io.evenkeel.dataset;

import io.evenkeel.record.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A struct as a key that is compared by the names of its fields, of which a null one counts as missing. Set operations
 * need it for {@code ANY} columns, whose structs have no common schema to be converted to. Immutable.
 */
record NamedFields(Map<String, Object> fields) {

    /** Returns the values of a row in their order, with each struct in them replaced. */
    static Object ofColumns(Object row) {
        return row instanceof Row columns ? ofElements(columns.values()) : row;
    }

    private static List<@Nullable Object> ofElements(List<?> values) {
        List<@Nullable Object> keys = new ArrayList<>(values.size());
        values.forEach(value -> keys.add(value == null ? null : of(value)));
        return keys;
    }

    private static Object of(Object value) {
        if (value instanceof Row struct) {
            Map<String, Object> fields = new HashMap<>();
            for (int i = 0; i < struct.schema().size(); i++) {
                Object field = struct.get(i);
                if (field != null) {
                    fields.put(struct.schema().column(i).name(), of(field));
                }
            }
            return new NamedFields(fields);
        } else if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> keys = new HashMap<>();
            map.forEach((key, mapped) -> keys.put(key, mapped == null ? null : of(mapped)));
            return keys;
        }
        return value instanceof List<?> list ? ofElements(list) : value;
    }
}
