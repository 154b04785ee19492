package io.evenkeel.delta;

import io.delta.kernel.internal.util.PartitionUtils;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.format.table.TableType.Kind;
import io.evenkeel.internal.format.table.TableValues;
import io.evenkeel.internal.format.text.TimeSettings;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Parses the partition values in the log. Kernel parses times and bytes with the JVM's time zone and charset and the
 * Julian calendar, which changes some of them. Immutable.
 *
 * @param zone that of timestamps without an offset
 */
record PartitionValues(ZoneId zone) {

    private static final DateTimeFormatter TIMES = new DateTimeFormatterBuilder()
            .parseLenient()
            .appendPattern("u-M-d[[ ]['T']")
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .appendPattern("[XXX]]")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    /** Returns the zone in which a session reads timestamps without an offset. */
    static ZoneId zoneOf(Configuration settings) {
        return TimeSettings.zone(settings).orElse(ZoneOffset.UTC);
    }

    /** Returns whether a type is a date or timestamp. */
    static boolean isTime(TableType type) {
        return type instanceof TableType.Scalar scalar
                && TemporalAccessor.class.isAssignableFrom(scalar.kind().javaClass());
    }

    /** Returns the stored value of a column. */
    @Nullable
    Object stored(TableType.Scalar type, @Nullable String text) {
        if (text == null || (text.isEmpty() && type.kind() != Kind.STRING)) {
            return null;
        } else if (isTime(type)) {
            return TableValues.stored(type, parse(type.kind(), text));
        }
        return type.kind() == Kind.BINARY
                ? text.getBytes(StandardCharsets.UTF_8)
                : PartitionUtils.literalForPartitionValue(DeltaTypes.toDelta(type), text)
                        .getValue();
    }

    /** Returns the Java value of a date or timestamp column. */
    @Nullable
    Object time(TableType.Scalar type, @Nullable String text) {
        return text == null || text.isEmpty() ? null : parse(type.kind(), text);
    }

    /** A column that was widened from a date has values without a time. */
    private Object parse(Kind kind, String text) {
        TemporalAccessor time = TIMES.parseBest(text, OffsetDateTime::from, LocalDateTime::from, LocalDate::from);
        if (kind == Kind.DATE) {
            return LocalDate.from(time);
        }
        LocalDateTime local = time instanceof LocalDate day ? day.atStartOfDay() : LocalDateTime.from(time);
        if (kind == Kind.TIMESTAMP) {
            return local;
        }
        return local.atZone(time instanceof OffsetDateTime offset ? offset.getOffset() : zone)
                .toInstant();
    }
}
