package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.ObjectFields;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Extracts the field values of rows. Immutable; travels with the stage. */
sealed interface FieldReader<T> extends Serializable {

    /** Returns the names of the columns. */
    List<String> columns();

    /** Returns a reader that is ready for rows. Called in the task. */
    Opened<T> open();

    /** Returns the property of each column, or none if the fields are not the unchanged values of properties. */
    default List<Property> properties() {
        return List.of();
    }

    /** Reads the fields of rows. */
    @FunctionalInterface
    interface Opened<T> {

        /** Returns the values, one for each column. */
        @Nullable
        Object[] read(T row);
    }

    /**
     * Returns a reader without some columns.
     *
     * @throws EngineException if one of them does not exist, or no others remain
     */
    static <T> FieldReader<T> without(FieldReader<T> fields, List<String> leftOut) {
        for (String column : leftOut) {
            if (!fields.columns().contains(column)) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "there is no column '" + column + "'; the columns are "
                                + RecordColumns.shown(fields.columns()));
            }
        }
        if (leftOut.containsAll(fields.columns())) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "all columns are partition columns, so none is left for the files");
        }
        return leftOut.isEmpty() ? fields : new Without<>(fields, leftOut);
    }

    /** The fields of another one without some. */
    record Without<T>(FieldReader<T> all, List<String> leftOut) implements FieldReader<T> {

        @Override
        public List<String> columns() {
            return all.columns().stream()
                    .filter(column -> !leftOut.contains(column))
                    .toList();
        }

        @Override
        public List<Property> properties() {
            return all.properties().stream()
                    .filter(property -> !leftOut.contains(property.column()))
                    .toList();
        }

        @Override
        public Opened<T> open() {
            Opened<T> opened = all.open();
            int[] places = columns().stream().mapToInt(all.columns()::indexOf).toArray();
            return row -> {
                @Nullable Object[] values = opened.read(row);
                @Nullable Object[] kept = new Object[places.length];
                Arrays.setAll(kept, i -> values[places[i]]);
                return kept;
            };
        }
    }

    /** Instances of a row class: a column for each property. */
    record OfRecords<T>(RowClass type) implements FieldReader<T> {

        @Override
        public List<String> columns() {
            return RecordColumns.of(type).names();
        }

        @Override
        public List<Property> properties() {
            return type.properties();
        }

        @Override
        public Opened<T> open() {
            List<Property> properties = properties();
            ObjectFields fields = new ObjectFields(properties);
            return row -> {
                fields.load(row);
                @Nullable Object[] values = new Object[properties.size()];
                for (int i = 0; i < values.length; i++) {
                    values[i] = fields.get(i);
                }
                return values;
            };
        }
    }

    /** Lists and arrays, by index, and maps, by name. */
    record OfRows<T>(List<String> columns) implements FieldReader<T> {

        /** Copies the names. */
        public OfRows {
            columns = List.copyOf(columns);
        }

        @Override
        public Opened<T> open() {
            return this::read;
        }

        private @Nullable Object[] read(T row) {
            if (row instanceof Map<?, ?> map) {
                return columns.stream().map(map::get).toArray();
            }
            @Nullable Object[] values;
            if (row instanceof List<?> list) {
                values = list.toArray();
            } else if (row instanceof Object[] array) {
                values = array;
            } else {
                throw wrong(row, "a list, an array or a map");
            }
            if (values.length != columns.size()) {
                throw wrong(row, columns.size() + " values");
            }
            return values;
        }

        private static EngineException wrong(Object row, String wanted) {
            return new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "a row for CSV must be " + wanted + ", not " + row + " ("
                            + row.getClass().getTypeName() + ")");
        }
    }
}
