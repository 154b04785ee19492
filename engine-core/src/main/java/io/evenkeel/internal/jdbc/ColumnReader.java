package io.evenkeel.internal.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.TypeMapping;
import java.sql.Array;
import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads a column of a result: values that hold all that the database does and outlive the connection. Confined to one thread.
 *
 * @param place of the column, from 1
 */
record ColumnReader(SqlColumn column, int place, DriverTimes times) {

    /** The value as a text, a number, a {@code java.time} value, bytes or what else the driver gives for the column. */
    @Nullable
    Object read(ResultSet result) throws SQLException {
        return switch (column.kind()) {
            case TEXT -> result.getString(place);
            case BYTES -> result.getBytes(place);
            case DATE -> times.date(result, place);
            case TIME -> times.time(result, place);
            case TIMESTAMP -> times.timestamp(result, place);
            case MOMENT -> times.moment(result, place);
            case ANY, TRUTH, NUMBER, UUID, OTHER -> result.getObject(place);
        };
    }

    /** Reads a value of the current row. */
    @FunctionalInterface
    interface Getter {
        @Nullable
        Object get(ResultSet result) throws SQLException;
    }

    /** How the value is read for a property. */
    Getter readerFor(RecordField field) {
        Class<?> type = field.type();
        if (field.elements().isPresent()) {
            return result -> {
                Object given = readAsGiven(result);
                return given != null && given.getClass().isArray() && !(given instanceof byte[])
                        ? TypeMapping.of(given.getClass()).toStored(given)
                        : given;
            };
        } else if (field.isForDriver()) {
            return result -> TypeMapping.storedForm(
                    type == Date.class
                            ? result.getDate(place)
                            : type == Time.class ? result.getTime(place) : result.getTimestamp(place));
        }
        return Number.class.isAssignableFrom(type) ? this::readNumber : this::read;
    }

    /** The same for a component that is a number: some drivers take columns of small numbers for true and false. */
    @Nullable
    Object readNumber(ResultSet result) throws SQLException {
        if (column.kind() != ColumnKind.TRUTH) {
            return read(result);
        }
        long number = result.getLong(place);
        return result.wasNull() ? null : number;
    }

    /**
     * The value in the class that the driver has for it unless asked for another, but for those that go with the connection.
     *
     * @throws EngineException if it is a date or time that this class can't hold
     */
    @Nullable
    Object readAsGiven(ResultSet result) throws SQLException {
        if (column.kind() == ColumnKind.TEXT || column.kind() == ColumnKind.BYTES) {
            return read(result);
        }
        Object given = result.getObject(place);
        if (given instanceof Array array) {
            return array.getArray() instanceof Object[] elements ? Arrays.asList(elements) : array.getArray();
        }
        if (given instanceof Timestamp && column.kind() == ColumnKind.TIMESTAMP) {
            LocalDateTime exact = Objects.requireNonNull(times.timestamp(result, place));
            Timestamp timestamp = Timestamp.valueOf(exact);
            requireSame(timestamp.toLocalDateTime(), exact);
            return timestamp;
        }
        if (given instanceof Date && column.kind() == ColumnKind.DATE) {
            LocalDate exact = Objects.requireNonNull(times.date(result, place));
            Date date = Date.valueOf(exact);
            requireSame(date.toLocalDate(), exact);
            return date;
        }
        return given;
    }

    private void requireSame(Object held, Object exact) {
        if (!held.equals(exact)) {
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    column.describe() + " has the value " + exact + ", which java.sql has not in the time zone "
                            + ZoneId.systemDefault() + "; javaTime() reads it as it is");
        }
    }
}
