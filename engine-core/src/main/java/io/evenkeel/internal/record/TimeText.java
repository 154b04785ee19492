package io.evenkeel.internal.record;

import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;

/** Formats dates and times as ISO 8601, always with seconds: Spark and DuckDB do not read 12:00 as a time. Stateless. */
public final class TimeText {
    private TimeText() {}

    /** Formats a date or time. */
    public static String of(TemporalAccessor value) {
        String text = value.toString();
        boolean mayOmitSeconds = value instanceof LocalTime
                || value instanceof LocalDateTime
                || value instanceof OffsetTime
                || value instanceof OffsetDateTime
                || value instanceof ZonedDateTime;
        if (!mayOmitSeconds
                || value.get(ChronoField.SECOND_OF_MINUTE) != 0
                || value.get(ChronoField.NANO_OF_SECOND) != 0) {
            return text;
        }
        int afterMinutes = text.indexOf(':') + ":mm".length();
        return text.substring(0, afterMinutes) + ":00" + text.substring(afterMinutes);
    }
}
