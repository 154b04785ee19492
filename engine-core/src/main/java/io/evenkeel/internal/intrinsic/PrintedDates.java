package io.evenkeel.internal.intrinsic;

import io.evenkeel.internal.lambda.PrintedFields;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** Memoises a formatter that prints only the date of its argument, in a direct-mapped table. Thread-safe. */
final class PrintedDates implements FastPath {

    /** The days of eleven years have a slot each. */
    private static final int SLOTS = 1 << 12;

    private record Printed(long epochDay, String text) {}

    private final DateTimeFormatter formatter;
    private final AtomicReferenceArray<@Nullable Printed> known = new AtomicReferenceArray<>(SLOTS);

    private PrintedDates(DateTimeFormatter formatter) {
        this.formatter = formatter;
    }

    /** Returns a path that declines all calls if the formatter also prints a time or a zone. */
    static FastPath of(DateTimeFormatter formatter) {
        return PrintedFields.finestUnit(formatter).orElse(null) == ChronoUnit.DAYS ? new PrintedDates(formatter) : NONE;
    }

    @Override
    public @Nullable Object apply(Object time) {
        LocalDate date = dateOf(time, formatter.getZone());
        if (date == null) {
            return null;
        }
        long day = date.toEpochDay();
        int slot = (int) day & (SLOTS - 1);
        Printed printed = known.get(slot);
        if (printed == null || printed.epochDay() != day) {
            printed = new Printed(day, formatter.format((TemporalAccessor) time));
            known.lazySet(slot, printed);
        }
        return printed.text();
    }

    /** @param override the zone of the formatter, to which it converts anything but a local date or time */
    private static @Nullable LocalDate dateOf(Object time, @Nullable ZoneId override) {
        if (time instanceof LocalDate date) {
            return date;
        } else if (time instanceof LocalDateTime local) {
            return local.toLocalDate();
        } else if (override != null) {
            return time instanceof Instant instant ? LocalDate.ofInstant(instant, override) : null;
        }
        return time instanceof ZonedDateTime zoned
                ? zoned.toLocalDate()
                : time instanceof OffsetDateTime withOffset ? withOffset.toLocalDate() : null;
    }
}
