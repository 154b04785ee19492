package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.jdbc.Database.Trait;
import io.evenkeel.internal.format.text.FieldType;
import io.evenkeel.internal.record.TypeMapping;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.sql.Array;
import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads a column of a result: its values are lossless and outlive the connection. Confined to one thread.
 *
 * @param place the column's index, from 1
 * @param vendor null unless the column needs it
 */
record ColumnReader(
        SqlColumn column,
        int place,
        DriverTimes times,
        @Nullable VendorColumn vendor) {

    private static final int NANOS_PER_MILLI = 1_000_000;

    ColumnReader(SqlColumn column, int place, DriverTimes times) {
        this(
                column,
                place,
                times,
                VendorColumn.of(column, place, times.database()).orElse(null));
    }

    private boolean is(VendorColumn.Type type) {
        return vendor != null && vendor.type() == type;
    }

    /** Returns whether the driver would convert the column's instants with the wrong time zone. */
    private boolean isInSessionZone() {
        return column.kind() == ColumnKind.MOMENT && times.database().has(Trait.TIMESTAMP_IS_MOMENT);
    }

    /** Returns whether the driver returns the column's instants exactly only as numbers. */
    private boolean isInMicros() {
        return times.database().has(Trait.SHIFTS_AROUND_CLOCK_CHANGES)
                && column.title().equals("TIMESTAMP WITH TIME ZONE");
    }

    /** Returns whether the driver returns the elements of the column's arrays exactly only one by one. */
    private boolean hasShiftedElements() {
        return times.database().has(Trait.SHIFTS_AROUND_CLOCK_CHANGES)
                && (column.elements().kind() == ColumnKind.MOMENT
                        || column.elements().kind() == ColumnKind.TIMESTAMP);
    }

    /** Reads the elements of an array, at any depth, from the second column of its result set. */
    private static List<@Nullable Object> elementsOf(Array array, Getter element) throws SQLException {
        try (ResultSet elements = array.getResultSet()) {
            List<@Nullable Object> list = new ArrayList<>();
            while (elements.next()) {
                Object given = elements.getObject(2);
                list.add(
                        given instanceof Array inner
                                ? elementsOf(inner, element)
                                : given == null ? null : element.get(elements));
            }
            return list;
        }
    }

    /** Returns the value as a string, a number, a {@code java.time} value, bytes, or the driver's own object. */
    @Nullable
    Object read(ResultSet result) throws SQLException {
        if (vendor != null) {
            return vendor.read(result);
        }
        return switch (column.kind()) {
            case TEXT -> result.getString(place);
            case BYTES -> result.getBytes(place);
            case DATE -> times.date(result, place);
            case TIME -> times.time(result, place);
            case TIMESTAMP -> timestamp(result);
            case MOMENT ->
                isInMicros()
                        ? DriverTimes.fromMicros(result, place, ZoneId.systemDefault())
                        : times.moment(result, place);
            case ANY, TRUTH, NUMBER, UUID, OTHER -> result.getObject(place);
        };
    }

    private @Nullable LocalDateTime timestamp(ResultSet result) throws SQLException {
        if (!times.database().has(Trait.SHIFTS_AROUND_CLOCK_CHANGES)
                || !column.title().equals("TIMESTAMP")) {
            return times.timestamp(result, place);
        }
        OffsetDateTime inUtc = DriverTimes.fromMicros(result, place, ZoneOffset.UTC);
        return inUtc == null ? null : inUtc.toLocalDateTime();
    }

    /** Reads a value of the current row. */
    @FunctionalInterface
    interface Getter {
        @Nullable
        Object get(ResultSet result) throws SQLException;
    }

    /**
     * Returns the getter for a string property. Programs rely on Java's notation for these types instead of the
     * server's.
     */
    Getter stringReaderFor(RecordField field) {
        if (is(VendorColumn.Type.INTERVAL)) {
            return result -> Objects.toString(read(result), null);
        }
        if (times.database() == Database.POSTGRESQL && PostgresValues.isGeometry(column)) {
            return result -> Objects.toString(result.getObject(place), null);
        }
        if (is(VendorColumn.Type.MONEY)) { // Like a double, but with all digits.
            return result -> read(result) instanceof BigDecimal amount
                    ? amount.setScale(Math.max(1, amount.stripTrailingZeros().scale()), RoundingMode.UNNECESSARY)
                    : null;
        }
        Getter getter = readerFor(field);
        return result -> {
            Object value = getter.get(result);
            return value instanceof BigDecimal ? value.toString() : value;
        };
    }

    /** Returns the getter for a property. */
    Getter readerFor(RecordField field) {
        ColumnConversion.requireSupported(column, times.database(), field);
        ColumnConversion conversion = ColumnConversion.of(column, times.database());
        Class<?> type = field.type();
        if (field.elements().isPresent()) {
            if (conversion == ColumnConversion.BY_ELEMENT && !field.hasLegacyInstants()) {
                RecordField element = field.elements().orElseThrow();
                return result -> readElements(result.getArray(place), reader -> reader.elementReaderFor(element));
            }
            boolean isForDriver = field.hasLegacyInstants() || column.type() != Types.ARRAY;
            return result -> {
                Object given = isForDriver ? readAsGiven(result) : readJavaTime(result);
                return given != null && given.getClass().isArray() && !(given instanceof byte[])
                        ? TypeMapping.of(given.getClass()).toStored(given)
                        : given;
            };
        } else if (type == Time.class
                && (is(VendorColumn.Type.TIME_OR_DURATION) || is(VendorColumn.Type.TIME_WITH_OFFSET))) {
            return result -> {
                Object exact = read(result); // The driver would wrap what is not a time of day.
                return exact instanceof Temporal ? TypeMapping.storedForm(result.getTime(place)) : exact;
            };
        } else if (field.isForDriver()
                && !((isInSessionZone() || isInMicros()) && type != Date.class && type != Time.class)) {
            return result -> readLegacy(result, type);
        }
        if (conversion == ColumnConversion.UNSUPPORTED) {
            return result -> Objects.toString(result.getObject(place), null);
        }
        if (is(VendorColumn.Type.INTERVAL) && type == Duration.class) {
            return result -> PostgresInterval.duration(result.getString(place));
        }
        if (times.database() == Database.H2 && column.title().startsWith("INTERVAL") && type == Duration.class) {
            return result -> result.getObject(place, Duration.class);
        }
        if (times.database() == Database.POSTGRESQL
                && column.title().equals("varbit")
                && Number.class.isAssignableFrom(type)) {
            return this::readBits;
        }
        if (times.database().isBinaryJson(column) && type == String.class) {
            return result -> result.getString(place);
        }
        if (is(VendorColumn.Type.YEAR) && type == LocalDate.class) {
            return result -> times.date(result, place);
        }
        if (is(VendorColumn.Type.YEAR) && type == String.class) { // The server would take "0" for 2000.
            return result ->
                    read(result) instanceof Year year ? "%4s".formatted(year).replace(' ', '0') : null;
        }
        if (is(VendorColumn.Type.TIME_OR_DURATION) && type == Duration.class) {
            return Objects.requireNonNull(vendor)::duration;
        }
        if (is(VendorColumn.Type.TIME_OR_DURATION) && type == String.class) {
            return Objects.requireNonNull(vendor)::timeOrText;
        }
        if (is(VendorColumn.Type.BOOLEAN_OR_INTEGER) && Number.class.isAssignableFrom(type) && type != Long.class) {
            // The bits of a BIT(64) are an unsigned number; only a long takes them as they are.
            return result -> read(result) instanceof byte[] bits ? new BigInteger(1, bits) : readNumber(result);
        }
        if (conversion == ColumnConversion.TEXT || (column.type() == Types.ARRAY && type == String.class)) {
            return result -> result.getString(place);
        }
        boolean mayBeBits = column.kind() == ColumnKind.TRUTH && type == String.class;
        if ((conversion == ColumnConversion.SCALAR_OR_TEXT || mayBeBits) && vendor == null) {
            return this::readScalarOrText;
        }
        return Number.class.isAssignableFrom(type) ? this::readNumber : this::read;
    }

    /** Reads the stored form of a property of {@code java.sql}'s classes or {@link java.util.Date}. */
    private @Nullable Object readLegacy(ResultSet result, Class<?> type) throws SQLException {
        if (column.kind() == ColumnKind.ANY && result.getObject(place) instanceof String text) {
            // SQLite's driver takes any fraction of a second for milliseconds.
            Object local = FieldType.of(LegacyTimes.localClassOf(type))
                    .flatMap(known -> known.parse(text))
                    .orElse(null);
            if (local != null) {
                return local instanceof LocalDateTime time ? timestampOf(time).toInstant() : local;
            }
        }
        if (type == Date.class && column.kind() == ColumnKind.TIMESTAMP) {
            LocalDateTime exact = timestamp(result);
            return exact == null ? null : exact.toLocalDate();
        }
        if (type == Date.class
                && times.database() == Database.POSTGRESQL
                && column.kind() == ColumnKind.MOMENT
                && read(result) instanceof OffsetDateTime exact
                && !LegacyTimes.isRepresentable(exact.toLocalDate())) {
            return exact.toLocalDate(); // The property rejects it.
        }
        if (type == Date.class) {
            return column.kind() == ColumnKind.DATE ? read(result) : TypeMapping.storedForm(result.getDate(place));
        }
        return TypeMapping.storedForm(
                type == Time.class ? result.getTime(place) : requireExact(result.getTimestamp(place), result));
    }

    /** Rejects a timestamp of the driver that stands for another value than the column has. */
    private @Nullable Timestamp requireExact(@Nullable Timestamp given, ResultSet result) throws SQLException {
        if (given != null && column.kind() == ColumnKind.TIMESTAMP) {
            LocalDateTime exact = timestamp(result);
            if (exact != null && LegacyTimes.isMoved(given, exact)) {
                throw notRepresentable(exact);
            }
        } else if (given != null && column.kind() == ColumnKind.DATE && LegacyTimes.isBefore1583(given)) {
            LocalDate exact = times.date(result, place);
            if (exact != null && LegacyTimes.isMoved(given, exact.atStartOfDay())) {
                throw notRepresentable(exact);
            }
        } else if (given != null
                && times.database() == Database.POSTGRESQL
                && column.kind() == ColumnKind.MOMENT
                && LegacyTimes.isBefore1583(given)) {
            OffsetDateTime exact = times.moment(result, place);
            if (exact != null && !exact.isEqual(LegacyTimes.inPostgres(given))) {
                throw notRepresentable(exact);
            }
        }
        return given;
    }

    /** Returns how this column, which has the elements of an array, is read for the elements of a property. */
    private Getter elementReaderFor(RecordField element) {
        if (column.type() == Types.ARRAY) {
            return this::readJavaTime; // A list, which the property rejects.
        }
        boolean isText =
                element.type() == String.class && (column.kind() == ColumnKind.TRUTH || is(VendorColumn.Type.MONEY));
        return isText ? result -> result.getString(place) : readerFor(element);
    }

    private @Nullable Object readScalarOrText(ResultSet result) throws SQLException {
        Object given = result.getObject(place);
        // HSQLDB's driver returns only the first bit of a bit string.
        boolean isCut = given instanceof Boolean && column.type() == Types.BIT && times.database() == Database.HSQLDB;
        if (given == null || (ColumnValue.isReadable(given.getClass()) && !isCut)) {
            return given;
        }
        String text = result.getString(place);
        if (text == null) {
            throw new SQLDataException("the driver has no text for " + column.describe() + "; cast it in the query");
        }
        return text;
    }

    /** Reads the value for a numeric component: some drivers report small integer columns as booleans. */
    @Nullable
    Object readNumber(ResultSet result) throws SQLException {
        if (column.kind() != ColumnKind.TRUTH) {
            return read(result);
        }
        if (times.database() == Database.POSTGRESQL) {
            return readBits(result);
        }
        long number = result.getLong(place);
        return result.wasNull() ? null : number;
    }

    /** PostgreSQL's driver reads no boolean as a number, and bits as decimal digits. */
    private @Nullable Object readBits(ResultSet result) throws SQLException {
        Object given = result.getObject(place);
        return given == null || given instanceof Boolean ? given : new BigInteger("0" + given, 2);
    }

    /** Returns the value for a map whose dates and times are of {@code java.time}. */
    @Nullable
    Object readJavaTime(ResultSet result) throws SQLException {
        if (is(VendorColumn.Type.MONEY)) {
            return readAsGiven(result);
        }
        Object value = read(result);
        if (!(value instanceof Array array)) {
            return value;
        }
        if (hasShiftedElements()) {
            return elementsOf(array, new ColumnReader(column.elements(), 2, times)::read);
        }
        if (ColumnConversion.hasInexactElements(column, times.database())) {
            return javaTimesOf(array);
        }
        Object elements = listOf(array.getArray());
        try {
            return hasSqlTimes(elements) ? javaTimesOf(array) : elements;
        } catch (SQLFeatureNotSupportedException e) {
            return storedForms(elements); // DuckDB's driver does not describe the elements.
        }
    }

    private static @Nullable Object listOf(@Nullable Object value) throws SQLException {
        Object plain = value instanceof Array array ? array.getArray() : value;
        if (!(plain instanceof Object[] elements)) {
            return plain;
        }
        List<@Nullable Object> list = new ArrayList<>(elements.length);
        for (Object element : elements) {
            list.add(listOf(element));
        }
        return list;
    }

    private @Nullable Object storedForms(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(this::storedForms).toList();
        }
        return value instanceof Timestamp timestamp && column.elements().kind() != ColumnKind.MOMENT
                ? timestamp.toLocalDateTime()
                : TypeMapping.storedForm(value);
    }

    private static boolean hasSqlTimes(@Nullable Object value) {
        return value instanceof List<?> list
                ? list.stream().anyMatch(ColumnReader::hasSqlTimes)
                : value instanceof java.util.Date;
    }

    /** Reads the elements like the values of a column, because converting those of {@code java.sql} would lose some. */
    private @Nullable Object javaTimesOf(Array array) throws SQLException {
        return readElements(array, reader -> reader::readJavaTime);
    }

    private @Nullable Object readElements(@Nullable Array array, Function<ColumnReader, Getter> getterOf)
            throws SQLException {
        if (array == null) {
            return null;
        }
        try (ResultSet elements = array.getResultSet()) {
            SqlColumn values =
                    SqlColumn.of(elements.getMetaData(), times.database()).get(1);
            Getter getter = getterOf.apply(new ColumnReader(values.withName(column.name()), 2, times));
            List<@Nullable Object> list = new ArrayList<>();
            while (elements.next()) {
                list.add(getter.get(elements));
            }
            return list;
        }
    }

    /**
     * Returns the value in the driver's default class, unless such values are tied to the connection. A time of day or
     * an amount that does not fit into that class is returned as {@link #read} returns it.
     *
     * @throws EngineException if it is a date or time that this class can't hold
     */
    @Nullable
    Object readAsGiven(ResultSet result) throws SQLException {
        if (column.kind() == ColumnKind.TEXT || column.kind() == ColumnKind.BYTES || isInMicros()) {
            return read(result);
        }
        if (isInSessionZone()) {
            OffsetDateTime moment = times.moment(result, place);
            return moment == null ? null : Timestamp.from(moment.toInstant());
        }
        if (column.kind() == ColumnKind.TIME || (vendor != null && !is(VendorColumn.Type.YEAR))) {
            Object exact = read(result);
            if (exact instanceof BigDecimal amount) {
                boolean fits = BigDecimal.valueOf(amount.doubleValue()).compareTo(amount) == 0;
                return fits ? (Object) amount.doubleValue() : amount;
            }
            boolean fits = exact instanceof LocalTime time && time.toNanoOfDay() % NANOS_PER_MILLI == 0;
            return fits ? result.getObject(place) : exact;
        }
        Object given = result.getObject(place);
        if (given instanceof Array array) {
            if (ColumnConversion.hasInexactElements(column, times.database())) {
                return readElements(array, reader -> reader::readElementAsGiven);
            }
            return hasShiftedElements()
                    ? elementsOf(array, new ColumnReader(column.elements(), 2, times)::readAsGiven)
                    : listOf(array);
        }
        if (given instanceof Timestamp && column.kind() == ColumnKind.TIMESTAMP) {
            LocalDateTime exact = Objects.requireNonNull(timestamp(result));
            // Jobs that do not use the value have never failed with this driver. MySQL's returns the same class.
            boolean staysLocal =
                    times.database().has(Trait.SHIFTS_SKIPPED_TIMES) && !LegacyTimes.isRepresentable(exact);
            return staysLocal ? exact : timestampOf(exact);
        }
        if (given instanceof Date && column.kind() == ColumnKind.DATE) {
            LocalDate exact = Objects.requireNonNull(times.date(result, place));
            if (!LegacyTimes.isRepresentable(exact)) {
                throw notRepresentable(exact);
            }
            return Date.valueOf(exact);
        }
        return given instanceof Timestamp timestamp ? requireExact(timestamp, result) : given;
    }

    /** Reads an element of PostgreSQL, as {@code java.time} if {@code java.sql} cannot represent it. The driver keeps infinities and eras. */
    private @Nullable Object readElementAsGiven(ResultSet result) throws SQLException {
        boolean hasDate = column.kind() == ColumnKind.DATE
                || column.kind() == ColumnKind.TIMESTAMP
                || column.kind() == ColumnKind.MOMENT;
        if (!hasDate || !(result.getObject(place) instanceof java.util.Date given)) {
            return readAsGiven(result);
        }
        Object exact = Objects.requireNonNull(read(result));
        if (exact instanceof OffsetDateTime moment) {
            return moment.isEqual(LegacyTimes.inPostgres((Timestamp) given)) ? given : exact;
        }
        LocalDateTime local = exact instanceof LocalDate day ? day.atTime(LocalTime.NOON) : (LocalDateTime) exact;
        if (LegacyTimes.isInfinite(given) || local.getYear() < 1) {
            return given;
        }
        return LegacyTimes.isRepresentable(local) ? readAsGiven(result) : exact;
    }

    private Timestamp timestampOf(LocalDateTime exact) {
        if (!LegacyTimes.isRepresentable(exact)) {
            throw notRepresentable(exact);
        }
        return Timestamp.valueOf(exact);
    }

    private EngineException notRepresentable(Object exact) {
        return new EngineException(
                ErrorCode.MALFORMED_INPUT,
                column.describe() + " has the value " + exact
                        + ", which java.sql cannot represent in the time zone " + ZoneId.systemDefault()
                        + "; use javaTime() or a java.time property to read it unchanged");
    }
}
