package io.evenkeel.internal.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The formats that rows are bound to, and which types each of them holds. */
public enum DataFormat {
    CSV("CSV"),
    JSON("JSON"),
    PARQUET("Parquet"),
    JDBC("a database");

    /** Bounds the recursion for generic classes that contain ever longer instantiations of themselves. */
    private static final int MAX_DEPTH = 64;

    private final String title;

    DataFormat(String title) {
        this.title = title;
    }

    /**
     * Describes a class whose rows are read.
     *
     * @throws EngineException naming the property that this format cannot hold, or if rows cannot be created
     */
    public RowClass requireReadable(Class<?> type) {
        return requireReadable(RowClass.of(type));
    }

    /** Works like {@link #requireReadable(Class)} for rows that are already described. */
    public RowClass requireReadable(RowClass rows) {
        return requireReadable(rows, title);
    }

    /** Works like {@link #requireReadable(RowClass)} for another format that holds the same types as this one. */
    public RowClass requireReadable(RowClass rows, String format) {
        require(rows, true, format, new ArrayList<>());
        return rows;
    }

    /**
     * Describes a class whose rows are written.
     *
     * @param partitionColumns the columns that are written to paths
     * @throws EngineException naming the property that this format, or a path, cannot hold
     */
    public RowClass requireWritable(Class<?> type, Collection<String> partitionColumns) {
        return requireWritable(RowClass.of(type), partitionColumns);
    }

    /** Works like {@link #requireWritable(Class, Collection)} for rows that are already described. */
    public RowClass requireWritable(RowClass rows, Collection<String> partitionColumns) {
        require(rows, false, title, new ArrayList<>());
        List<String> columns = RecordColumns.of(rows).names();
        for (String column : partitionColumns) {
            if (!columns.contains(column)) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        rows.title() + ": there is no column '" + column + "'; the columns are "
                                + RecordColumns.shown(columns));
            }
            Property property = rows.properties().get(columns.indexOf(column));
            if (!CSV.holds(property.type(), false) || property.type().javaClass() == byte[].class) {
                throw refused(property, "can't be a partition column");
            }
        }
        return rows;
    }

    /** Returns whether rows of a class can be written. */
    public boolean canWrite(Class<?> type) {
        try {
            requireWritable(type, List.of());
            return true;
        } catch (EngineException e) {
            return false;
        }
    }

    /** Returns whether it holds values of a type, not counting the properties of nested rows. */
    public boolean holds(ValueType type, boolean isRead) {
        if (type instanceof ValueType.Scalar) {
            return true;
        } else if (type instanceof ValueType.ListOf list) {
            return this == JDBC
                    ? list.element() instanceof ValueType.Scalar
                    : this != CSV && holds(list.element(), isRead);
        } else if (type instanceof ValueType.MapOf map) {
            boolean hasKeys = this == JSON
                    ? map.key() instanceof ValueType.Scalar || map.key() instanceof ValueType.Any
                    : this == PARQUET && holds(map.key(), isRead);
            return hasKeys && holds(map.value(), isRead);
        } else if (type instanceof ValueType.Row) {
            return this == JSON || this == PARQUET;
        } else if (type instanceof ValueType.Any) {
            return this == JSON || this == (isRead ? PARQUET : JDBC);
        }
        boolean hasText = Number.class.isAssignableFrom(type.javaClass())
                || TemporalAccessor.class.isAssignableFrom(type.javaClass());
        return !isRead && hasText && (this == CSV || this == JSON);
    }

    private void require(RowClass rows, boolean isRead, String format, List<ValueType> enclosing) {
        RecordColumns.of(rows); // rejects two properties with one column
        for (Property property : rows.properties()) {
            if (!holds(property.type(), isRead)) {
                throw refused(property, (isRead ? "can't be read from " : "can't be written to ") + format);
            }
            nestedRows(property.type()).forEach(nested -> {
                boolean isRecursive = enclosing.contains(nested) || enclosing.size() > MAX_DEPTH;
                if (isRecursive && this != JSON) {
                    throw refused(property, "contains itself, and " + format + " has no recursive types");
                } else if (!isRecursive) {
                    enclosing.add(nested);
                    require(nested.rowClass(), isRead, format, enclosing);
                    if (this != JSON) { // There, each class is checked once, however many paths lead to it.
                        enclosing.remove(enclosing.size() - 1);
                    }
                }
            });
        }
        if (isRead) {
            rows.requireCreatable();
        }
    }

    private static Stream<ValueType.Row> nestedRows(ValueType type) {
        if (type instanceof ValueType.ListOf list) {
            return nestedRows(list.element());
        } else if (type instanceof ValueType.MapOf map) {
            return Stream.concat(nestedRows(map.key()), nestedRows(map.value()));
        }
        return type instanceof ValueType.Row row ? Stream.of(row) : Stream.empty();
    }

    private static EngineException refused(Property property, String reason) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT, property + " has the type " + property.typeName() + ", which " + reason);
    }
}
