package io.evenkeel.internal.format.text;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.Serializable;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalField;
import java.time.temporal.TemporalQueries;
import java.time.temporal.WeekFields;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A pattern of {@link DateTimeFormatter}, with English names in any case. It rejects dates that do not exist. Thread-safe. */
public final class TimePattern implements Serializable {

    private static final long serialVersionUID = 1;
    private static final ZonedDateTime SAMPLE =
            ZonedDateTime.of(2026, 11, 23, 15, 47, 38, 0, ZoneId.of("Europe/Paris"));

    /** Without these, a date that has no day is the first of its month. */
    private static final List<TemporalField> PARTS_OF_MONTH = List.of(
            ChronoField.DAY_OF_YEAR,
            ChronoField.DAY_OF_WEEK,
            ChronoField.ALIGNED_WEEK_OF_MONTH,
            ChronoField.ALIGNED_DAY_OF_WEEK_IN_MONTH,
            WeekFields.SUNDAY_START.weekOfMonth(),
            WeekFields.SUNDAY_START.weekOfWeekBasedYear());

    private final String pattern;
    private final boolean hasZone;
    private final boolean hasZoneName;
    private final @Nullable SimplePattern simple;
    private transient volatile @Nullable DateTimeFormatter formatter;

    /** @throws EngineException if it is no pattern */
    TimePattern(String pattern) {
        this.pattern = pattern;
        this.simple = SimplePattern.of(pattern);
        String letters = pattern.replaceAll("'[^']*'", "");
        this.hasZone = letters.matches("(?s).*[VvzOXxZ].*");
        this.hasZoneName = letters.contains("z");
        requireOneCalendar(letters);
        try {
            formatter();
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    /** Rejects a field that stands in for its look-alike, which would give other dates without an error. */
    private void requireOneCalendar(String letters) {
        boolean hasYear = hasAny(letters, "yu");
        boolean hasMonthOrDay = hasAny(letters, "MLdD");
        if (hasAny(letters, "Y") && (!hasAny(letters, "w") || (hasMonthOrDay && !hasYear))) {
            throw invalid("Y is the week-based year; use y");
        } else if (hasAny(letters, "w") && hasYear && !hasMonthOrDay && !hasAny(letters, "Y")) {
            throw invalid("w is the week of the week-based year, which differs from y around New Year; use Y");
        } else if (hasAny(letters, "D") && hasAny(letters, "ML") && !hasAny(letters, "d")) {
            throw invalid("D is the day of the year; use d");
        }
    }

    private static boolean hasAny(String letters, String wanted) {
        return wanted.chars().anyMatch(letter -> letters.indexOf(letter) >= 0);
    }

    private DateTimeFormatter formatter() {
        DateTimeFormatter known = formatter;
        if (known == null) {
            known = new DateTimeFormatterBuilder()
                    .parseCaseInsensitive()
                    .appendPattern(withProlepticYears(pattern))
                    .toFormatter(Locale.US)
                    .withResolverStyle(ResolverStyle.STRICT);
            formatter = known;
        }
        return known;
    }

    /** Strict parsing needs an era for {@code y}. Without one it means {@code u}, as in Spark. */
    private static String withProlepticYears(String pattern) {
        String[] parts = pattern.split("'", -1);
        for (int i = 0; i < parts.length; i += 2) {
            if (parts[i].contains("G")) {
                return pattern;
            }
            parts[i] = parts[i].replace('y', 'u');
        }
        return String.join("'", parts);
    }

    /** Returns the form in which values can be scanned from bytes; null if it has none. */
    @Nullable
    SimplePattern simple() {
        return simple;
    }

    /** Returns whether it has an offset or a zone. */
    boolean hasZone() {
        return hasZone;
    }

    /** Returns whether it has the name of a zone, such as {@code CET}. */
    boolean hasZoneName() {
        return hasZoneName;
    }

    void requireReadable() {
        if (parse(format(SAMPLE), SAMPLE.getZone()).isEmpty()) {
            throw invalid(
                    "it does not determine a date and time; it needs y and M (m is the minute), and H, or h with a");
        }
    }

    /**
     * Returns a {@code ZonedDateTime} if the text has a zone, else a {@code LocalDateTime}. The day and the time may be missing.
     *
     * @param preferred the zone that is meant by a name that several have
     */
    Optional<TemporalAccessor> parse(String text, @Nullable ZoneId preferred) {
        try {
            TemporalAccessor parsed = formatter().parse(text);
            LocalDate date = parsed.query(TemporalQueries.localDate());
            LocalTime time = parsed.query(TemporalQueries.localTime());
            boolean hasPartOfTime = time == null
                    && Arrays.stream(ChronoField.values())
                            .anyMatch(field -> field.isTimeBased() && parsed.isSupported(field));
            if (hasPartOfTime || (date == null && PARTS_OF_MONTH.stream().anyMatch(parsed::isSupported))) {
                return Optional.empty();
            }
            LocalDateTime local = (date == null ? YearMonth.from(parsed).atDay(1) : date)
                    .atTime(time == null ? LocalTime.MIDNIGHT : time);
            ZoneId zone = parsed.query(TemporalQueries.zone());
            if (zone == null) {
                return Optional.of(local);
            }
            if (hasZoneName && !parsed.isSupported(ChronoField.OFFSET_SECONDS)) {
                return ZoneNames.resolve(text, local, zone, preferred).map(TemporalAccessor.class::cast);
            }
            return Optional.of(time == null ? local.atZone(zone) : ZonedDateTime.from(parsed));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    String format(TemporalAccessor value) {
        try {
            return formatter().format(value);
        } catch (DateTimeException e) {
            throw invalid("it can't format " + value + ": " + e.getMessage());
        }
    }

    private EngineException invalid(String reason) {
        return new EngineException(ErrorCode.INVALID_ARGUMENT, "invalid pattern '" + pattern + "': " + reason);
    }

    @Override
    public String toString() {
        return pattern;
    }
}
