package io.evenkeel.internal.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * How Java objects of any class are laid out as the columns of a table, derived from sample objects. Rows, row classes, maps and
 * lists have a column for each of their parts, a pair has the columns of its key and of its value, and anything else is one
 * column. Immutable.
 */
public sealed interface TableLayout extends Serializable {

    /** Returns the layout of null, and of no objects. */
    static TableLayout empty() {
        return new Single(ObservedType.UNKNOWN);
    }

    /** Returns the layout of the rows of a dataset. */
    static TableLayout ofAll(List<?> rows) {
        TableLayout layout = empty();
        for (Object row : rows) {
            layout = layout.merge(row instanceof Map<?, ?> || row instanceof List<?> ? Named.of(row) : of(row));
        }
        return layout;
    }

    /** Returns the layout of a part of a row, in which a map or a list is one column. */
    static TableLayout of(@Nullable Object value) {
        if (value instanceof Pair<?, ?> pair) {
            return new Sides(of(pair.key()), of(pair.value()));
        } else if (value instanceof Row || (value != null && RowClass.isRowClass(value.getClass()))) {
            return new Named(ObservedType.ofFields(value, 0));
        }
        return new Single(ObservedType.of(value));
    }

    /** Returns the layout that finds the columns of a schema by name. */
    static TableLayout byName(Schema schema) {
        Map<String, ObservedType> types = new LinkedHashMap<>();
        schema.columns().forEach(column -> types.put(column.name(), new ObservedType(column.type())));
        return new Named(types);
    }

    /** Returns a schema of columns whose names may repeat. The second {@code id} becomes {@code id_2}. */
    static Schema withUniqueNames(List<Schema.Column> columns) {
        Set<String> given = new HashSet<>();
        columns.forEach(column -> given.add(column.name()));
        Set<String> used = new HashSet<>();
        List<Schema.Column> unique = new ArrayList<>();
        for (Schema.Column column : columns) {
            String name = column.name();
            for (int copy = 2; used.contains(name) || (copy > 2 && given.contains(name)); copy++) {
                name = column.name() + "_" + copy;
            }
            used.add(name);
            unique.add(new Schema.Column(name, column.type()));
        }
        return Schema.of(unique);
    }

    /** Returns the layout for the objects of both. */
    default TableLayout merge(TableLayout other) {
        if (equals(empty()) || equals(other)) {
            return other;
        } else if (other.equals(empty())) {
            return this;
        } else if (this instanceof Single one && other instanceof Single another) {
            return new Single(one.type().merge(another.type()));
        } else if (this instanceof Sides one && other instanceof Sides another) {
            return new Sides(one.key().merge(another.key()), one.value().merge(another.value()));
        } else if (this instanceof Named one && other instanceof Named another) {
            Map<String, ObservedType> both = new LinkedHashMap<>(one.types());
            another.types().forEach((name, type) -> both.merge(name, type, ObservedType::merge));
            return new Named(both);
        }
        return new Single(ObservedType.ANY);
    }

    /** Returns the columns. A single one has the given name. */
    default Schema schema(String name) {
        List<Schema.Column> columns = new ArrayList<>();
        addColumns(name, columns);
        return withUniqueNames(columns);
    }

    /**
     * Returns the value of each column, to be printed or passed to {@link Row#of}.
     *
     * @throws EngineException if the object has other columns
     */
    default List<@Nullable Object> values(@Nullable Object row) {
        List<@Nullable Object> values = new ArrayList<>();
        addValues(row, values);
        return values;
    }

    void addColumns(String name, List<Schema.Column> into);

    void addValues(@Nullable Object row, List<@Nullable Object> into);

    private static EngineException misfit(Object row, String expected) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "the row " + RowText.of(row) + " " + expected + "; pass a schema for all rows to toRows(schema)");
    }

    /** One column. */
    record Single(ObservedType type) implements TableLayout {

        @Override
        public void addColumns(String name, List<Schema.Column> into) {
            into.add(new Schema.Column(name, type.type()));
        }

        @Override
        public void addValues(@Nullable Object row, List<@Nullable Object> into) {
            into.add(row);
        }
    }

    /** The columns of a pair's key, and then those of its value. */
    record Sides(TableLayout key, TableLayout value) implements TableLayout {

        @Override
        public void addColumns(String name, List<Schema.Column> into) {
            key.addColumns("key", into);
            value.addColumns("value", into);
        }

        @Override
        public void addValues(@Nullable Object row, List<@Nullable Object> into) {
            if (row != null && !(row instanceof Pair<?, ?>)) {
                throw misfit(row, "is not a pair like the first rows");
            }
            key.addValues(row == null ? null : ((Pair<?, ?>) row).key(), into);
            value.addValues(row == null ? null : ((Pair<?, ?>) row).value(), into);
        }
    }

    /** Columns that are found by name. Those that an object lacks are null. */
    record Named(Map<String, ObservedType> types) implements TableLayout {

        private static Named of(Object mapOrList) {
            Map<String, ObservedType> types = new LinkedHashMap<>();
            parts(mapOrList).orElseThrow().forEach((name, value) -> types.put(name, ObservedType.of(value)));
            return new Named(types);
        }

        private static Optional<Map<String, @Nullable Object>> parts(Object row) {
            Map<String, @Nullable Object> parts = new LinkedHashMap<>();
            if (row instanceof Row values) {
                values.schema().columns().forEach(column -> parts.put(column.name(), values.get(parts.size())));
            } else if (row instanceof Map<?, ?> map) {
                map.forEach((key, value) -> parts.put(String.valueOf(key), value));
                if (parts.size() != map.size()) {
                    throw new EngineException(
                            ErrorCode.INVALID_ARGUMENT, "two keys of " + RowText.of(map) + " name the same column");
                }
            } else if (row instanceof List<?> list) {
                list.forEach(value -> parts.put("column" + (parts.size() + 1), value));
            } else if (RowClass.isRowClass(row.getClass())) {
                RowClass.of(row.getClass())
                        .properties()
                        .forEach(each -> parts.put(each.column(), each.getForColumn(row)));
            } else {
                return Optional.empty();
            }
            return Optional.of(parts);
        }

        @Override
        public void addColumns(String name, List<Schema.Column> into) {
            types.forEach((column, type) -> into.add(new Schema.Column(column, type.type())));
        }

        @Override
        public void addValues(@Nullable Object row, List<@Nullable Object> into) {
            if (row != null && addInOrder(row, into)) {
                return;
            }
            Map<String, @Nullable Object> parts =
                    row == null ? new LinkedHashMap<>() : parts(row).orElseThrow(() -> misfit(row, "has no columns"));
            types.keySet().forEach(name -> into.add(parts.remove(name)));
            if (row != null && !parts.isEmpty()) {
                throw misfit(
                        row,
                        "has the column '" + parts.keySet().iterator().next() + "', which is not among "
                                + RecordColumns.shown(List.copyOf(types.keySet())));
            }
        }

        /** Adds the values of a {@link Row} or a record without looking them up. Returns false unless they are the columns, in order. */
        private boolean addInOrder(Object row, List<@Nullable Object> into) {
            if (row instanceof Row values
                    && hasNames(
                            values.schema().size(),
                            i -> values.schema().column(i).name())) {
                into.addAll(values.values());
                return true;
            } else if (!(row instanceof Record) || row instanceof Map<?, ?> || row instanceof List<?>) {
                return false;
            }
            List<Property> properties = RowClass.of(row.getClass()).properties();
            boolean matches = hasNames(properties.size(), i -> properties.get(i).column());
            for (int i = 0; matches && i < properties.size(); i++) {
                into.add(properties.get(i).getForColumn(row));
            }
            return matches;
        }

        private boolean hasNames(int count, IntFunction<String> names) {
            int index = 0;
            for (String name : types.keySet()) {
                if (index == count || !name.equals(names.apply(index++))) {
                    return false;
                }
            }
            return index == count;
        }
    }
}
