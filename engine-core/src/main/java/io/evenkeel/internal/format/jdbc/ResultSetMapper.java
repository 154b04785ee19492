package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowCreationException;
import java.io.Serializable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Maps the rows of a query to row objects. Immutable; travels with the stage. */
sealed interface ResultSetMapper<R> extends Serializable {

    /** Finds its columns. */
    Bound<R> bind(List<SqlColumn> columns, DriverTimes times);

    /** A mapper bound to one result. Confined to one thread. */
    @FunctionalInterface
    interface Bound<R> {

        /** Returns the object for the result's current row. */
        R make(ResultSet result) throws SQLException;
    }

    /**
     * A bound mapper of records.
     *
     * @param components returns a row's components, each in its declared type
     */
    record BoundRecords<R>(RowClass type, Bound<@Nullable Object[]> components) implements Bound<R> {
        @Override
        @SuppressWarnings("unchecked") // the rows are of the class that was asked for
        public R make(ResultSet result) throws SQLException {
            try {
                return (R) type.construct(components.make(result));
            } catch (RowCreationException e) {
                throw new EngineException(ErrorCode.MALFORMED_INPUT, e.reason(), e);
            }
        }
    }

    /**
     * Rows as maps from column to value, in the order of the columns.
     *
     * @param withJavaTime whether dates and times are {@code java.time} values, or the driver's default classes
     */
    record OfMaps(boolean withJavaTime) implements ResultSetMapper<Map<String, Object>> {

        @Override
        @SuppressWarnings("NullAway") // missing values are null, as documented
        public Bound<Map<String, Object>> bind(List<SqlColumn> columns, DriverTimes times) {
            ColumnReader[] readers = new ColumnReader[columns.size()];
            columns.forEach(column -> column.requireUniqueIn(columns));
            Arrays.setAll(readers, i -> new ColumnReader(columns.get(i), i + 1, times));
            return result -> {
                Map<String, Object> row = new LinkedHashMap<>();
                for (ColumnReader reader : readers) {
                    row.put(
                            reader.column().name(),
                            withJavaTime ? reader.readJavaTime(result) : reader.readAsGiven(result));
                }
                return Collections.unmodifiableMap(row);
            };
        }
    }

    /**
     * Rows as records: each component from its column, as {@link io.evenkeel.internal.record.RecordColumns} finds it.
     *
     * @param zones for times where only one side has a time zone
     */
    record OfRecords<R>(RowClass type, Zones zones) implements ResultSetMapper<R> {

        /** Rejects a class that is not a row class, and component types that columns can't be read as. */
        public OfRecords {
            DataFormat.JDBC.requireReadable(type);
        }

        @Override
        public Bound<R> bind(List<SqlColumn> columns, DriverTimes times) {
            List<RecordField> fields = RecordField.of(type);
            List<ColumnReader.Getter> readers = new ArrayList<>();
            ColumnValue[] values = new ColumnValue[fields.size()];
            int[] places = SqlColumn.find(type, columns, "the query returns");
            for (int i = 0; i < values.length; i++) {
                SqlColumn column = columns.get(places[i]);
                column.requireUniqueIn(columns);
                if (fields.get(i).elements().isPresent()
                        && column.type() != Types.ARRAY
                        && column.kind() != ColumnKind.OTHER) {
                    throw new EngineException(
                            ErrorCode.INVALID_ARGUMENT,
                            fields.get(i).property() + " has the type "
                                    + fields.get(i).title() + ", but " + column.describe() + " is not an array");
                }
                ColumnReader reader = new ColumnReader(column, places[i] + 1, times);
                RecordField field = fields.get(i);
                boolean isStringProperty = type.schema().isEmpty() && field.type() == String.class;
                readers.add(isStringProperty ? reader.stringReaderFor(field) : reader.readerFor(field));
                values[i] = new ColumnValue(fields.get(i), column, zones);
            }
            return new BoundRecords<>(type, result -> {
                @Nullable Object[] row = new Object[values.length];
                for (int i = 0; i < row.length; i++) {
                    row[i] = values[i].of(readers.get(i).get(result));
                }
                try {
                    type.convert(row);
                } catch (RowCreationException e) {
                    throw new EngineException(ErrorCode.MALFORMED_INPUT, e.reason(), e);
                }
                return row;
            });
        }
    }
}
