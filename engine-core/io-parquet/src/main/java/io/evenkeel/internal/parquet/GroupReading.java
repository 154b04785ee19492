package io.evenkeel.internal.parquet;

import io.evenkeel.internal.record.ValueType;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * Reads a group of columns, such as a row, as one value. Immutable.
 *
 * @param projection the columns that are read, in the order of {@code columns}
 * @param maker creates the value from the column values
 * @param parts the stored and the constant columns, in the order of the group's value
 */
record GroupReading(GroupType projection, List<ColumnReading> columns, Maker maker, List<ColumnReading> parts)
        implements ColumnReading {

    /** Creates one value from the values of several columns. */
    @FunctionalInterface
    interface Maker {

        Object make(@Nullable Object[] values);
    }

    /**
     * Reads a group of columns.
     *
     * @param columns the columns whose values the maker receives, in order; some may not be stored in the file
     */
    static GroupReading of(GroupType group, List<ColumnReading> columns, Maker maker) {
        List<ColumnReading> read = stored(columns);
        List<Type> projection = read.stream().map(ColumnReading::projection).toList();
        return new GroupReading(
                group.withNewFields(projection),
                read,
                read.size() == columns.size() ? maker : values -> maker.make(completed(columns, values)),
                List.copyOf(columns));
    }

    private static @Nullable Object[] completed(List<ColumnReading> columns, @Nullable Object[] read) {
        @Nullable Object[] all = new Object[columns.size()];
        int next = 0;
        for (int i = 0; i < all.length; i++) {
            all[i] = columns.get(i) instanceof FixedReading fixed ? fixed.value() : read[next++];
        }
        return all;
    }

    /** Reads a group as a map with all its columns. */
    static GroupReading ofMap(ValueType values, GroupType group, String place) {
        List<String> names = group.getFields().stream().map(Type::getName).toList();
        List<ColumnReading> columns = group.getFields().stream()
                .map(column -> ColumnReading.of(values, column, ColumnReading.below(place, column.getName())))
                .toList();
        return of(group, columns, row -> map(names, row));
    }

    /** Returns an ordered map from names to values. */
    static Map<String, @Nullable Object> map(List<String> names, @Nullable Object[] values) {
        Map<String, @Nullable Object> map = new LinkedHashMap<>(2 * values.length);
        for (int i = 0; i < values.length; i++) {
            map.put(names.get(i), values[i]);
        }
        return Collections.unmodifiableMap(map);
    }

    /** Returns the names of the columns that are read. */
    List<String> fieldNames() {
        return projection.getFields().stream().map(Type::getName).toList();
    }

    /** Returns a copy with other conversions of the same columns. */
    GroupReading withParts(List<ColumnReading> changed) {
        return new GroupReading(projection, stored(changed), maker, changed);
    }

    private static List<ColumnReading> stored(List<ColumnReading> parts) {
        return parts.stream().filter(part -> !(part instanceof FixedReading)).toList();
    }

    @Override
    public GroupConverter converter(Slot slot) {
        return new GroupValues(columns, values -> slot.put(maker.make(values)));
    }
}
