package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.text.ValueOrder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DateLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.jspecify.annotations.Nullable;

/** The conversions from columns to dates and times. Stateless. */
final class TimeDecodings {

    static final long JULIAN_DAY_OF_EPOCH = 2_440_588;
    private static final long SECONDS_PER_DAY = 86_400;

    private TimeDecodings() {}

    /** Returns the decoding of a column as a {@code java.time} class, or empty if there is none. */
    static Optional<Decoding> of(Class<?> wanted, PrimitiveTypeName physical, @Nullable LogicalTypeAnnotation meaning) {
        if (wanted == LocalDate.class) {
            return meaning instanceof DateLogicalTypeAnnotation
                    ? Optional.of(new Decoding.OfInt(LocalDate::ofEpochDay))
                    : Optional.empty();
        }
        if (wanted == OffsetDateTime.class || wanted == ZonedDateTime.class) {
            return of(Instant.class, physical, meaning)
                    .map(instants -> Decoding.mapped(
                            instants, time -> Objects.requireNonNull(ValueOrder.converted(time, wanted))));
        }
        if (wanted == LocalTime.class && meaning instanceof TimeLogicalTypeAnnotation time) {
            long nanos = nanos(time.getUnit());
            LongFunction<Object> value = number -> LocalTime.ofNanoOfDay(Math.multiplyExact(number, nanos));
            return Optional.of(
                    physical == PrimitiveTypeName.INT32
                            ? new Decoding.OfInt(value::apply)
                            : new Decoding.OfLong(value));
        }
        if (physical == PrimitiveTypeName.INT96) {
            return ofInt96(wanted);
        }
        if (meaning instanceof TimestampLogicalTypeAnnotation timestamp) {
            TimeUnit unit = timestamp.getUnit();
            if (wanted == Instant.class && timestamp.isAdjustedToUTC()) {
                return Optional.of(new Decoding.OfLong(number -> instant(number, unit)));
            }
            if (wanted == LocalDateTime.class && !timestamp.isAdjustedToUTC()) {
                return Optional.of(
                        new Decoding.OfLong(number -> LocalDateTime.ofInstant(instant(number, unit), ZoneOffset.UTC)));
            }
        }
        return Optional.empty();
    }

    private static long nanos(TimeUnit unit) {
        return switch (unit) {
            case MILLIS -> 1_000_000;
            case MICROS -> 1_000;
            case NANOS -> 1;
        };
    }

    private static Instant instant(long number, TimeUnit unit) {
        long perSecond = 1_000_000_000 / nanos(unit);
        return Instant.ofEpochSecond(Math.floorDiv(number, perSecond), Math.floorMod(number, perSecond) * nanos(unit));
    }

    /**
     * Decodes INT96 as either an instant or a local time, because its time zone was never specified: Spark and Hive
     * write UTC, and Impala writes local time.
     */
    private static Optional<Decoding> ofInt96(Class<?> wanted) {
        if (wanted == Instant.class) {
            return Optional.of(new Decoding.OfBinary(TimeDecodings::instant));
        }
        return wanted == LocalDateTime.class
                ? Optional.of(new Decoding.OfBinary(bytes -> LocalDateTime.ofInstant(instant(bytes), ZoneOffset.UTC)))
                : Optional.empty();
    }

    /**
     * Decodes twelve bytes: the nanoseconds of the day and the Julian day, both little-endian. Some writers use the day
     * of another time zone, with nanoseconds that are negative or exceed a day.
     */
    private static Instant instant(Binary bytes) {
        ByteBuffer buffer = bytes.toByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
        long nanos = buffer.getLong();
        long day = buffer.getInt() - JULIAN_DAY_OF_EPOCH;
        return Instant.ofEpochSecond(day * SECONDS_PER_DAY, nanos);
    }
}
