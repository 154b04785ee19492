package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.format.jdbc.Database.Trait;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the column types of PostgreSQL and MySQL whose drivers would change or reject some values. Confined to one thread. */
final class VendorColumn {

    private static final Pattern TIME = Pattern.compile("(-?)(\\d+):(\\d\\d):(\\d\\d(?:\\.\\d+)?)");
    private static final int UNKNOWN = -1;

    private final Type type;
    private final int place;
    private final Database database;
    private int moneyScale = UNKNOWN;

    /** Each with the class that it is read as. */
    enum Type {
        /** {@link BigDecimal}. The driver cannot parse the locale's grouping separators. */
        MONEY,
        /** The driver's object, or the server's text if that object has another value. */
        INTERVAL,
        /** {@link OffsetTime}, or the server's text for 24:00. */
        TIME_WITH_OFFSET,
        /** {@link LocalTime}, or {@link Duration} if it is negative or 24 hours or more. */
        TIME_OR_DURATION,
        /** {@link Boolean} for 0 and 1, otherwise {@link Integer}. */
        BOOLEAN_OR_INTEGER,
        /** {@link Year}. */
        YEAR
    }

    private VendorColumn(Type type, int place, Database database) {
        this.database = database;
        this.type = type;
        this.place = place;
    }

    /** Returns empty for a column that needs no special treatment. */
    static Optional<VendorColumn> of(SqlColumn column, int place, Database database) {
        return typeOf(column, database).map(type -> new VendorColumn(type, place, database));
    }

    private static Optional<Type> typeOf(SqlColumn column, Database database) {
        if (database == Database.POSTGRESQL) {
            return switch (column.title()) {
                case "money" -> Optional.of(Type.MONEY);
                case "interval" -> Optional.of(Type.INTERVAL);
                case "time" -> Optional.of(Type.TIME_OR_DURATION);
                case "timetz" -> Optional.of(Type.TIME_WITH_OFFSET);
                default -> Optional.empty();
            };
        }
        if (column.kind() == ColumnKind.TIME && database.has(Trait.TIME_IS_DURATION)) {
            return Optional.of(Type.TIME_OR_DURATION);
        }
        if (column.kind() == ColumnKind.TRUTH && database.has(Trait.BOOLEAN_IS_INTEGER)) {
            return Optional.of(Type.BOOLEAN_OR_INTEGER);
        }
        boolean isYear = column.type() == Types.DATE && column.title().equals("YEAR");
        return isYear ? Optional.of(Type.YEAR) : Optional.empty();
    }

    Type type() {
        return type;
    }

    @Nullable
    Object read(ResultSet result) throws SQLException {
        return switch (type) {
            case MONEY -> money(result);
            case INTERVAL -> PostgresInterval.read(result, place);
            case TIME_WITH_OFFSET -> PostgresValues.timeWithOffset(result, place);
            case TIME_OR_DURATION -> timeOrDuration(result);
            case BOOLEAN_OR_INTEGER -> booleanOrInteger(result);
            case YEAR -> {
                int year = result.getInt(place);
                yield result.wasNull() ? null : Year.of(year);
            }
        };
    }

    /** In every locale the digits are the amount in the currency's smallest unit. */
    private @Nullable BigDecimal money(ResultSet result) throws SQLException {
        String text = result.getString(place);
        if (text == null) {
            return null;
        }
        if (moneyScale == UNKNOWN) {
            try (Statement statement = result.getStatement().getConnection().createStatement();
                    ResultSet zero = statement.executeQuery("SELECT 0::money::numeric")) {
                zero.next();
                moneyScale = zero.getBigDecimal(1).scale();
            }
        }
        BigDecimal amount = new BigDecimal(new BigInteger(text.replaceAll("\\D", "")), moneyScale);
        return text.contains("-") || text.contains("(") ? amount.negate() : amount;
    }

    private @Nullable Object timeOrDuration(ResultSet result) throws SQLException {
        Duration duration = duration(result);
        return duration == null || duration.isNegative() || duration.toDays() > 0
                ? duration
                : LocalTime.ofNanoOfDay(duration.toNanos());
    }

    /** Reads a {@link Type#TIME_OR_DURATION} as a duration whatever its value. */
    @Nullable
    Duration duration(ResultSet result) throws SQLException {
        if (database == Database.POSTGRESQL) {
            LocalTime time = result.getObject(place, LocalTime.class);
            if (time == null) {
                return null;
            }
            // The driver returns 24:00 as LocalTime.MAX, which is no value of the server: that has only microseconds.
            return time.equals(LocalTime.MAX) ? Duration.ofDays(1) : Duration.ofNanos(time.toNanoOfDay());
        }
        if (database == Database.MYSQL) { // Its driver drops the sign of -00:30:00, except in the raw bytes.
            byte[] raw = result.getBytes(place);
            if (raw == null) {
                return null;
            }
            return raw.length == 0 || raw[0] <= 1
                    ? binaryTime(raw)
                    : parseTime(new String(raw, StandardCharsets.US_ASCII));
        }
        // The string of MariaDB's driver is wrong in the binary protocol: .012 in a TIME(3) becomes .12000.
        return result.getObject(place, Duration.class);
    }

    /** The binary protocol has sign (1 byte), days (4), hours, minutes, seconds (1 each), microseconds (4), without trailing zeros. */
    private static Duration binaryTime(byte[] raw) {
        ByteBuffer fields = ByteBuffer.wrap(Arrays.copyOf(raw, 12)).order(ByteOrder.LITTLE_ENDIAN);
        boolean isNegative = fields.get() == 1;
        Duration length = Duration.ofDays(fields.getInt())
                .plusHours(fields.get())
                .plusMinutes(fields.get())
                .plusSeconds(fields.get())
                .plus(fields.getInt(), ChronoUnit.MICROS);
        return isNegative ? length.negated() : length;
    }

    /** Reads a {@link Type#TIME_OR_DURATION} for a string: a duration in the server's notation, such as {@code -30:00:00}. */
    @Nullable
    Object timeOrText(ResultSet result) throws SQLException {
        Object value = timeOrDuration(result);
        if (!(value instanceof Duration duration)) {
            return value;
        }
        Duration length = duration.abs();
        String hours = String.format(Locale.ROOT, "%02d", length.toHours());
        String clock = DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.MIDNIGHT.plus(length));
        return (duration.isNegative() ? "-" : "") + hours + clock.substring(2);
    }

    private static Duration parseTime(String text) throws SQLException {
        Matcher time = TIME.matcher(text);
        if (!time.matches()) {
            throw new SQLDataException("'" + text + "' is not a TIME");
        }
        Duration length = Duration.ofHours(Long.parseLong(time.group(2)))
                .plusMinutes(Long.parseLong(time.group(3)))
                .plusNanos(new BigDecimal(time.group(4)).movePointRight(9).longValue());
        return time.group(1).isEmpty() ? length : length.negated();
    }

    private @Nullable Object booleanOrInteger(ResultSet result) throws SQLException {
        Object given = result.getObject(place);
        if (!(given instanceof Boolean)) {
            return given; // null, or the bytes of a BIT(n)
        }
        int number = result.getInt(place);
        return number == 0 || number == 1 ? given : Integer.valueOf(number);
    }
}
