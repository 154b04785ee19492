package io.evenkeel.internal.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What becomes of the rows of a query. Immutable; travels with the stage. */
sealed interface ResultMaker<R> extends Serializable {

    /** Finds its columns. */
    Bound<R> bind(List<SqlColumn> columns);

    /** The same for one result. Confined to one thread. */
    @FunctionalInterface
    interface Bound<R> {

        /** The row at which the result stands. */
        R make(ResultSet result) throws SQLException;
    }

    /**
     * The same where rows are records.
     *
     * @param components gives those of a row, each of its type
     */
    record BoundRecords<R>(Constructor<R> constructor, Bound<@Nullable Object[]> components) implements Bound<R> {
        @Override
        public R make(ResultSet result) throws SQLException {
            return OfRecords.make(constructor, components.make(result));
        }
    }

    /**
     * Rows as maps from column to value, in the order of the columns.
     *
     * @param withJavaTime whether dates and times are {@code java.time} values, or what the driver gives unasked
     */
    record OfMaps(boolean withJavaTime) implements ResultMaker<Map<String, Object>> {

        @Override
        @SuppressWarnings("NullAway") // nothing is null, as the type's users are told
        public Bound<Map<String, Object>> bind(List<SqlColumn> columns) {
            ColumnReader[] readers = new ColumnReader[columns.size()];
            columns.forEach(column -> column.requireUniqueIn(columns));
            DriverTimes times = new DriverTimes();
            Arrays.setAll(readers, i -> new ColumnReader(columns.get(i), i + 1, times));
            return result -> {
                Map<String, Object> row = new LinkedHashMap<>();
                for (ColumnReader reader : readers) {
                    row.put(reader.column().name(), withJavaTime ? reader.read(result) : reader.readAsGiven(result));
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
    record OfRecords<R>(Class<R> type, Zones zones) implements ResultMaker<R> {

        /** Refuses what is no record, and components that columns can't be read as. */
        public OfRecords {
            for (RecordField field : RecordField.of(type)) {
                if (!ColumnValue.isReadable(field.type())) {
                    throw new EngineException(
                            ErrorCode.INVALID_ARGUMENT, field.describe(type) + ", which can't be read from a database");
                }
            }
        }

        @Override
        public Bound<R> bind(List<SqlColumn> columns) {
            List<RecordField> fields = RecordField.of(type);
            DriverTimes times = new DriverTimes();
            ColumnReader[] readers = new ColumnReader[fields.size()];
            ColumnValue[] values = new ColumnValue[fields.size()];
            int[] places = SqlColumn.find(type, columns, "the query gives");
            for (int i = 0; i < readers.length; i++) {
                SqlColumn column = columns.get(places[i]);
                column.requireUniqueIn(columns);
                readers[i] = new ColumnReader(column, places[i] + 1, times);
                values[i] = new ColumnValue(fields.get(i), column, zones);
            }
            return new BoundRecords<>(constructor(type.getRecordComponents()), result -> {
                @Nullable Object[] row = new Object[readers.length];
                for (int i = 0; i < row.length; i++) {
                    boolean isNumber =
                            Number.class.isAssignableFrom(values[i].field().type());
                    row[i] = values[i].of(isNumber ? readers[i].readNumber(result) : readers[i].read(result));
                }
                return row;
            });
        }

        private Constructor<R> constructor(RecordComponent[] components) {
            try {
                Constructor<R> constructor = type.getDeclaredConstructor(
                        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
                constructor.setAccessible(true);
                return constructor;
            } catch (ReflectiveOperationException e) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT, "records of " + type.getName() + " can't be made: " + e, e);
            }
        }

        private static <R> R make(Constructor<R> constructor, @Nullable Object[] values) {
            try {
                return constructor.newInstance(values);
            } catch (InvocationTargetException e) {
                throw new EngineException(
                        ErrorCode.MALFORMED_INPUT,
                        "the constructor of " + constructor.getDeclaringClass().getName() + " refused the row "
                                + Arrays.toString(values) + ": " + Thrown.textOf(e.getCause()),
                        e);
            } catch (ReflectiveOperationException e) {
                throw new EngineException(ErrorCode.INTERNAL, "a record can't be made: " + e, e);
            }
        }
    }
}
