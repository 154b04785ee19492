package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.exec.project.StringKernels.DECLINED;

import io.evenkeel.internal.exec.project.TimeParsers.Field;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies the {@link TimeParsers} to single strings, and returns objects. Thread-safe. */
public final class TimeObjectParser {

    private static final int MAX_LENGTH = 64;

    private final Class<?> type;

    /** Null for ISO 8601. */
    private final @Nullable TimeLayout layout;

    private TimeObjectParser(Class<?> type, @Nullable TimeLayout layout) {
        this.type = type;
        this.layout = layout;
    }

    /**
     * Returns the equivalent of the method {@code parse} of a class; empty if there is none.
     *
     * @param type that of an instant, a local date, or a local, offset or zoned timestamp
     * @param formatter null for the default format of the class
     */
    public static Optional<TimeObjectParser> of(Class<?> type, @Nullable DateTimeFormatter formatter) {
        return formatter == null || TimeParsers.isIso(formatter, type)
                ? Optional.of(new TimeObjectParser(type, null))
                : TimeLayout.of(formatter, type).map(layout -> new TimeObjectParser(type, layout));
    }

    /** Returns null for a string that is invalid or unusual. */
    public @Nullable Object parse(String text) {
        byte[] given = text.length() <= MAX_LENGTH ? Tokenizer.asciiBytes(text) : null;
        byte[] iso = given == null || layout == null ? given : layout.toIso(given);
        if (iso == null) {
            return null;
        }
        int length = layout == null ? iso.length : layout.isoLength();
        if (type == LocalDate.class) {
            long day = TimeParsers.parseDate(iso, 0, length);
            return day == DECLINED ? null : LocalDate.ofEpochDay(day);
        }
        boolean hasOffset = type != LocalDateTime.class;
        long second = TimeParsers.parse(iso, 0, length, hasOffset, Field.EPOCH_SECOND);
        if (second == DECLINED) {
            return null;
        }
        int nano = (int) TimeParsers.parse(iso, 0, length, hasOffset, Field.NANO_OF_SECOND);
        if (type == Instant.class) {
            return Instant.ofEpochSecond(second, nano);
        }
        ZoneOffset offset = hasOffset ? TimeParsers.offset(iso, length) : ZoneOffset.UTC;
        LocalDateTime local = LocalDateTime.ofEpochSecond(second, nano, offset);
        return !hasOffset
                ? local
                : type == OffsetDateTime.class ? OffsetDateTime.of(local, offset) : ZonedDateTime.of(local, offset);
    }
}
