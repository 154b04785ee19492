package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.format.jdbc.Database.Trait;
import io.evenkeel.internal.format.text.FieldType;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Date;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The category of a column's type, which determines how its values are read and written. */
enum ColumnKind {
    /** Any value, each with a type of its own. */
    ANY,
    TRUTH,
    NUMBER,
    TEXT,
    BYTES,
    UUID,
    DATE,
    TIME,
    /** Date and time without a time zone. */
    TIMESTAMP,
    /** Date and time with a time zone, or an instant that is shown in the session's zone. */
    MOMENT,
    /** Types that only the driver can read and write. */
    OTHER;

    private static final Set<Class<?>> TIMESTAMPS = Set.of(LocalDate.class, LocalDateTime.class, Instant.class);

    /**
     * Returns the kind of a column.
     *
     * @param type of {@link Types}, or one of the driver's own
     * @param title the database's name of the type
     */
    static ColumnKind of(int type, String title, Database database) {
        if (database.has(Trait.TYPES_OF_VALUES)) {
            return ANY;
        }
        String name = title.toUpperCase(Locale.ROOT);
        if (name.equals("UUID")) {
            return UUID;
        }
        if (isMoment(type, name, database)) {
            return MOMENT;
        }
        return switch (type) {
            case Types.BIT, Types.BOOLEAN -> TRUTH;
            case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT -> NUMBER;
            case Types.REAL, Types.FLOAT, Types.DOUBLE, Types.NUMERIC, Types.DECIMAL -> NUMBER;
            case Types.CHAR, Types.VARCHAR, Types.LONGVARCHAR, Types.CLOB -> TEXT;
            case Types.NCHAR, Types.NVARCHAR, Types.LONGNVARCHAR, Types.NCLOB, Types.SQLXML -> TEXT;
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> BYTES;
            case Types.DATE -> name.equals("YEAR") ? OTHER : DATE;
            case Types.TIME -> name.equals("TIMETZ") ? OTHER : TIME;
            case Types.TIMESTAMP -> TIMESTAMP;
            default -> OTHER;
        };
    }

    /** Some drivers have their own types for it, others report {@link Types#TIMESTAMP}; the type name decides. */
    private static boolean isMoment(int type, String name, Database database) {
        return type == Types.TIMESTAMP_WITH_TIMEZONE
                || name.equals("TIMESTAMPTZ")
                || name.equals("DATETIMEOFFSET")
                || (name.startsWith("TIMESTAMP") && name.endsWith("TIME ZONE") && !name.contains("WITHOUT"))
                || (name.equals("TIMESTAMP") && database.has(Trait.TIMESTAMP_IS_MOMENT));
    }

    /**
     * Returns whether values of a class survive a round trip through the column. Classes of the driver or of JDBC, and
     * the meaning of strings, are left to the driver.
     */
    boolean holds(Class<?> type) {
        if (type == Object.class || type == Date.class || type.getName().startsWith("java.sql.")) {
            return true;
        }
        boolean isNumber = FieldType.of(type).isPresent() && Number.class.isAssignableFrom(type);
        boolean isTime = TIMESTAMPS.contains(type) || type == OffsetDateTime.class || type == ZonedDateTime.class;
        return switch (this) {
            case ANY -> ColumnValue.isReadable(type);
            case TEXT -> ColumnValue.isReadable(type) && type != byte[].class;
            case TRUTH -> isNumber || type == Boolean.class || type == String.class;
            case NUMBER -> TRUTH.holds(type) || type == Year.class;
            case BYTES -> type == byte[].class || type == java.util.UUID.class;
            case UUID -> type == java.util.UUID.class || type == String.class;
            case DATE -> type == LocalDate.class || type == String.class;
            case TIME -> type == LocalTime.class || type == String.class;
            case TIMESTAMP -> TIMESTAMPS.contains(type) || type == String.class;
            case MOMENT -> isTime || type == String.class;
            case OTHER ->
                type != Instant.class
                        && type != ZonedDateTime.class
                        && !(type.isRecord()
                                || Collection.class.isAssignableFrom(type)
                                || Map.class.isAssignableFrom(type));
        };
    }
}
