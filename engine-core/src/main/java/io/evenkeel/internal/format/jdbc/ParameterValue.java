package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.jdbc.Database.Trait;
import io.evenkeel.internal.record.RowText;
import io.evenkeel.internal.record.TypeMapping;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Arrays;
import java.util.Date;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Binds a parameter to the values of a record component, converted to the column's type. Immutable.
 *
 * @param component its name
 * @param zones for times where only one side has a time zone
 */
record ParameterValue(String component, SqlColumn column, Database database, Zones zones) implements Serializable {

    private static final int MAX_DUCKDB_DIGITS = 38;

    /**
     * Sets it.
     *
     * @throws EngineException if the column can't hold the value
     */
    void set(PreparedStatement statement, int place, @Nullable Object value, DriverTimes times) throws SQLException {
        Object given = value instanceof Optional<?> optional ? optional.orElse(null) : value;
        if (given == null) {
            setNull(statement, place);
            return;
        }
        Object kept;
        try {
            kept = kept(given);
        } catch (ArithmeticException | DateTimeException | IllegalArgumentException e) {
            throw refused(given, e.getMessage());
        }
        if (kept instanceof String text) {
            setText(statement, place, text);
        } else if (kept instanceof byte[] bytes) {
            statement.setBytes(place, bytes);
        } else if (kept instanceof Temporal time) {
            times.set(statement, place, time);
        } else if (kept instanceof Timestamp timestamp && column.kind() == ColumnKind.TIMESTAMP) {
            times.set(statement, place, timestamp);
        } else {
            statement.setObject(place, kept);
        }
    }

    private void setNull(PreparedStatement statement, int place) throws SQLException {
        if (column.type() == Types.NULL) {
            statement.setObject(place, null);
        } else {
            statement.setNull(place, database.has(Trait.TEXT_FOR_ANY_TYPE) ? Types.OTHER : column.type());
        }
    }

    private void setText(PreparedStatement statement, int place, String text) throws SQLException {
        if (text.isEmpty() && !column.isNullable() && database.has(Trait.EMPTY_TEXT_IS_NULL)) {
            throw refused(text, "the database treats an empty string as null, which the column rejects");
        }
        if (database.has(Trait.TEXT_FOR_ANY_TYPE)) {
            statement.setObject(place, text, Types.OTHER);
        } else {
            statement.setString(place, text);
        }
    }

    private Object kept(Object given) {
        if (database.has(Trait.UTF8_STRINGS)) {
            requireWholeCharacters(given);
        }
        Object value = given instanceof Date || given instanceof Duration
                ? new ColumnTime(column, database, zones).truncate(given)
                : given;
        ColumnKind kind = column.kind();
        if (database == Database.POSTGRESQL) {
            if (value instanceof Object[] array && PostgresValues.needsLiteral(array, column)) {
                return PostgresValues.literal(
                        array,
                        column,
                        new ParameterValue(component, PostgresValues.elementsOf(column), database, zones)::element);
            }
            if (value instanceof TemporalAmount) {
                return value.toString();
            }
            if (value instanceof Boolean truth && column.title().equals("bit")) {
                return truth ? "1" : "0";
            }
            if ((value instanceof Double || value instanceof Float) && column.type() == Types.NUMERIC) {
                return value.toString(); // The server's cast would keep only 15 or 6 digits.
            }
        }
        if (value instanceof Object[] array && column.type() == Types.ARRAY && hasTimes(array)) {
            // HSQLDB takes single times as strings, but rejects these in an array.
            ParameterValue elements = new ParameterValue(component, column.elements(), Database.OTHER, zones);
            return Arrays.stream(array)
                    .map(each -> each == null ? null : requireGregorian(elements.element(each)))
                    .toArray();
        }
        if (value instanceof String json && database.isBinaryJson(column)) {
            return json.getBytes(StandardCharsets.UTF_8);
        }
        if (value instanceof Year year
                && (kind == ColumnKind.NUMBER || column.title().equals("YEAR"))) {
            if (column.title().equals("YEAR") && year.getValue() > 0 && year.getValue() < 100) {
                throw new DateTimeException("the database would add a century to it");
            }
            return year.getValue();
        }
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        if (value instanceof Character
                || value instanceof MonthDay
                || (value instanceof Duration && kind != ColumnKind.OTHER)) {
            return value.toString();
        }
        if (value instanceof Timestamp moment
                && kind == ColumnKind.MOMENT
                && (database.has(Trait.TIMESTAMP_IS_MOMENT) || database == Database.DUCKDB)) {
            return kept(moment.toInstant()); // The driver would send a local time.
        }
        if (value instanceof java.sql.Date date
                && kind == ColumnKind.DATE
                && database == Database.H2
                && LegacyTimes.isInCommonEra(date)) {
            return kept(date.toLocalDate()); // The driver would move early dates.
        }
        if (value instanceof Time time && kind == ColumnKind.TIME && database == Database.MYSQL) {
            return kept(Objects.requireNonNull(TypeMapping.storedForm(time))); // The driver may drop the fraction.
        }
        if (value instanceof Number number && kind == ColumnKind.TRUTH && database.has(Trait.TEXT_FOR_ANY_TYPE)) {
            if (number.doubleValue() != 0 && number.doubleValue() != 1) {
                throw new ArithmeticException("only 0 and 1 are booleans");
            }
            return Integer.toString(number.intValue());
        }
        if (value instanceof Temporal time) {
            return new ColumnTime(column, database, zones).of(time);
        }
        if (value instanceof UUID id && kind != ColumnKind.UUID) {
            return kind == ColumnKind.BYTES ? bytes(id) : id.toString();
        }
        if (value instanceof Boolean truth && kind == ColumnKind.NUMBER) {
            return truth ? 1 : 0;
        }
        if (kind == ColumnKind.TEXT && (value instanceof Number || value instanceof Boolean)) {
            return value.toString();
        }
        return value instanceof Number number ? number(number) : value;
    }

    private static void requireWholeCharacters(@Nullable Object value) {
        if (value instanceof Object[] array) {
            Arrays.stream(array).forEach(ParameterValue::requireWholeCharacters);
        } else if (value instanceof String || value instanceof Character) {
            String text = value.toString();
            for (int i = 0; i < text.length(); i++) {
                if (Character.isSurrogate(text.charAt(i)) && Character.isBmpCodePoint(text.codePointAt(i++))) {
                    throw new IllegalArgumentException("an unpaired surrogate cannot be encoded in UTF-8");
                }
            }
        }
    }

    private Object requireGregorian(Object element) {
        if (database == Database.HSQLDB
                && element instanceof Temporal time
                && time.isSupported(ChronoField.EPOCH_DAY)
                && LocalDate.from(time).isBefore(LegacyTimes.FIRST_GREGORIAN_DAY)) {
            throw new DateTimeException("the driver would move a date before 1582-10-15 in an array");
        }
        return element;
    }

    private static boolean hasTimes(Object[] array) {
        Class<?> element = array.getClass().getComponentType();
        return TemporalAccessor.class.isAssignableFrom(element) || element == Duration.class;
    }

    /** Converts an element of an array. A {@link Timestamp} is in the JVM's zone, as drivers store a single one. */
    private Object element(Object value) {
        if (value instanceof Timestamp timestamp) {
            boolean isLocal = column.kind() == ColumnKind.TIMESTAMP || column.kind() == ColumnKind.DATE;
            if (database == Database.POSTGRESQL && (!isLocal || LegacyTimes.isInfinite(timestamp))) {
                OffsetDateTime moment = LegacyTimes.inPostgres(timestamp);
                return kept(isLocal ? moment.toLocalDateTime() : moment);
            }
            return kept(isLocal ? timestamp.toLocalDateTime() : timestamp.toInstant());
        }
        return kept(value);
    }

    private Object number(Number value) {
        if (value instanceof Byte || value instanceof Short) {
            return value.intValue(); // Not all drivers support the small types.
        }
        Number decimal = value instanceof BigInteger whole ? new BigDecimal(whole) : value;
        if (database == Database.DUCKDB
                && decimal instanceof BigDecimal exact
                && (exact.scale() < 0 || Math.max(exact.precision(), exact.scale()) > MAX_DUCKDB_DIGITS)) {
            return exact.toString(); // The driver would bind null.
        }
        return database.has(Trait.TYPES_OF_VALUES) ? inSixtyFourBits(decimal) : decimal;
    }

    /** Returns a number for a database that would round decimals to doubles, and store NaN as null. */
    private Object inSixtyFourBits(Number value) {
        if (Double.isNaN(value.doubleValue())) {
            throw new ArithmeticException("the database treats it as null");
        }
        if (!(value instanceof BigDecimal decimal)) {
            return value;
        }
        if (column.isText()) {
            return decimal.toString();
        }
        if (decimal.stripTrailingZeros().scale() <= 0 && decimal.toBigInteger().bitLength() < Long.SIZE) {
            return decimal.longValueExact();
        }
        double rounded = decimal.doubleValue();
        if (Double.isInfinite(rounded) || BigDecimal.valueOf(rounded).compareTo(decimal) != 0) {
            throw new ArithmeticException("the database would round it; a column of the type TEXT keeps all digits");
        }
        return rounded;
    }

    private static byte[] bytes(UUID id) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }

    private EngineException refused(Object value, @Nullable String reason) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "component '" + component + "' has the value '" + RowText.whole(value) + "', which " + column.describe()
                        + " can't hold: " + reason);
    }
}
