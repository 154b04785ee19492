package io.evenkeel.internal.parquet;

import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ValueType;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Visits, and may replace, the readings of a row's columns at any depth. A column has the same path in every file:
 * properties are identified by position, since files may spell their columns differently, and other fields by name.
 */
interface ColumnVisitor {

    /** Returns the replacement of a scalar column that is read as the given type. */
    ScalarReading scalar(ValueType type, ScalarReading reading, List<String> path);

    /** Returns the replacement of a group that is read as a map of its fields. */
    GroupReading structure(GroupReading reading, List<String> path);

    /** Returns the types of the properties of a row class. */
    static List<ValueType> typesOf(RowClass type) {
        return type.properties().stream().map(Property::type).toList();
    }

    /** Visits a row whose parts have the given types. */
    default GroupReading visitRow(List<ValueType> types, GroupReading row, List<String> path) {
        return row.withParts(
                each(row.parts(), i -> visit(types.get(i), row.parts().get(i), path, Integer.toString(i))));
    }

    private ColumnReading visit(ValueType type, ColumnReading reading, List<String> parent, String step) {
        List<String> path = Stream.concat(parent.stream(), Stream.of(step)).toList();
        ValueType element = type instanceof ValueType.ListOf list ? list.element() : ColumnReading.ANY;
        List<ValueType> entry = type instanceof ValueType.MapOf map
                ? List.of(map.key(), map.value())
                : List.of(ColumnReading.ANY, ColumnReading.ANY);
        if (reading instanceof ScalarReading scalar) {
            return scalar(type, scalar, path);
        } else if (reading instanceof ListReading list) {
            return new ListReading(list.projection(), visit(element, list.element(), path, "[]"), list.isWrapped());
        } else if (reading instanceof RepeatedReading list) {
            return new RepeatedReading(list.projection(), visit(element, list.element(), path, "[]"));
        } else if (reading instanceof MapReading map) {
            return new MapReading(
                    map.projection(),
                    each(map.entry(), i -> visit(entry.get(i), map.entry().get(i), path, Integer.toString(i))),
                    map.place());
        } else if (reading instanceof GroupReading group) {
            if (type instanceof ValueType.Row row) {
                return visitRow(typesOf(row.rowClass()), group, path);
            }
            List<String> names = group.fieldNames();
            List<ColumnReading> fields =
                    each(group.parts(), i -> visit(entry.get(1), group.parts().get(i), path, "." + names.get(i)));
            return structure(group.withParts(fields), path);
        }
        return reading;
    }

    private static List<ColumnReading> each(List<ColumnReading> columns, IntFunction<ColumnReading> replacement) {
        return IntStream.range(0, columns.size()).mapToObj(replacement).toList();
    }
}
