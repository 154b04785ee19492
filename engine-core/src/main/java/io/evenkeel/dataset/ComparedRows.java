package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.record.MixedRowProducer;
import io.evenkeel.internal.record.ScalarConversions;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts a row to each schema of the rows that it is compared with, unless that schema cannot hold it, in which case it
 * equals none of them. The fields of nested rows are matched by name, and a missing one is null. Immutable.
 *
 * @param byName false if the top-level columns are matched by position
 */
record ComparedRows(List<Schema> schemas, boolean byName)
        implements SerializableFunction<Row, List<Row>>, MixedRowProducer {

    /** The result of a conversion to a type that cannot hold the value. */
    private static final Object NO_MATCH = new Object();

    @Override
    public List<Row> apply(Row row) {
        List<Row> rows = new ArrayList<>(1);
        for (Schema schema : schemas) {
            if (converted(row, schema, byName) instanceof Row result) {
                rows.add(result);
            }
        }
        return rows;
    }

    private static Object converted(Row row, Schema wanted, boolean byName) {
        @Nullable Object[] values = new Object[wanted.size()];
        for (int i = 0; i < row.schema().size(); i++) {
            Object value = row.get(i);
            if (value == null) {
                continue;
            }
            String name = row.schema().column(i).name();
            if (byName && !wanted.has(name)) {
                return NO_MATCH;
            }
            int index = byName ? wanted.indexOf(name) : i;
            values[index] = converted(value, wanted.column(index).type());
            if (values[index] == NO_MATCH) {
                return NO_MATCH;
            }
        }
        return Row.of(wanted, values);
    }

    private static @Nullable Object converted(@Nullable Object value, ColumnType type) {
        if (value == null || type.javaClass() == Object.class) {
            return value;
        } else if (value instanceof Row row && type.javaClass() == Row.class) {
            return converted(row, type.fields().orElseThrow(), true);
        } else if (type.javaClass() == List.class && value instanceof List<?> elements) {
            List<@Nullable Object> list = new ArrayList<>();
            elements.forEach(
                    element -> list.add(converted(element, type.arguments().get(0))));
            return list.contains(NO_MATCH) ? NO_MATCH : list;
        } else if (type.javaClass() == Map.class && value instanceof Map<?, ?> entries) {
            Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
            List<ColumnType> types = type.arguments();
            entries.forEach((key, mapped) -> map.put(converted(key, types.get(0)), converted(mapped, types.get(1))));
            return map.size() < entries.size() || map.containsKey(NO_MATCH) || map.containsValue(NO_MATCH)
                    ? NO_MATCH
                    : map;
        }
        return ScalarConversions.convert(value, type).orElse(NO_MATCH);
    }
}
