package io.evenkeel.internal.format.text;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the string constants of predicates as the types of their columns, like SQL's implicit casts. Stateless. */
final class StringConstants {

    private static final Pattern YEAR_FIRST = Pattern.compile("\\d{4}.*");
    private static final Pattern YEAR_OR_MONTH = Pattern.compile("(\\d{4})(?:-(\\d{1,2}))?");
    private static final Pattern HOUR = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d");
    private static final Pattern DAY = Pattern.compile("(\\d{4}-(?:0[1-9]|1[0-2]))-(0[1-9]|[1-9]\\d)(?:[T ]\\d\\d.*)?");
    private static final Pattern END_OF_DAY = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)[T ]24:00(?::00)?");
    private static final Pattern FULL_YEAR = Pattern.compile("\\d{4}");
    private static final Pattern UUID_DIGITS = Pattern.compile(
            "\\{?(\\p{XDigit}{8})-?(\\p{XDigit}{4})-?(\\p{XDigit}{4})-?(\\p{XDigit}{4})-?(\\p{XDigit}{12})}?");
    private static final String LEAST_UUID = new UUID(0, 0).toString();

    private StringConstants() {}

    /**
     * Returns the value of a string; empty if it has none or is ambiguous. Numbers are decimals if they are finite.
     *
     * @param times the reader's options; without a zone, an instant needs an offset
     */
    static Optional<Object> parse(String text, Class<?> type, TimeFormats times) {
        if (ValueSpelling.isNumber(type)) {
            return read(BigDecimal.class, text, times).or(() -> read(Double.class, text, times));
        } else if (type != LocalDate.class && !TimeFormats.isTimestamp(type)) {
            return read(type, text, times);
        }
        // The order of day and month in other forms is detected per file, so it is unknown here.
        String time = text.strip();
        Optional<Object> byPattern = times.patternOf(type) == null ? Optional.empty() : read(type, time, times);
        return FieldType.of(type)
                .flatMap(field -> field.parse(time))
                .or(() -> byPattern)
                .or(() -> YEAR_FIRST.matcher(time).matches()
                        ? read(type, completed(time), new TimeFormats(null, null, null, times.zone()))
                        : Optional.empty())
                .or(() -> times.parse(type, time));
    }

    /** Returns the values that a string may mean which {@link #parse} rejects: none, one, or two if it is ambiguous. */
    static List<Object> readings(String text, Class<?> type, TimeFormats times) {
        if (type == UUID.class) {
            Matcher digits = UUID_DIGITS.matcher(text.strip());
            return digits.matches() ? List.of(UUID.fromString(digits.replaceFirst("$1-$2-$3-$4-$5"))) : List.of();
        }
        boolean isNumber = ValueSpelling.isNumber(type);
        boolean isTime = type == LocalDate.class || TimeFormats.isTimestamp(type);
        if (!isNumber && !(isTime && FULL_YEAR.matcher(text).find())) {
            return List.of();
        }
        TimeFormats zone = new TimeFormats(null, null, null, times.zone());
        return Stream.of(
                        new ValueSpelling(DecimalMark.POINT, new DateOrder(false, false), "", zone),
                        new ValueSpelling(DecimalMark.COMMA, new DateOrder(true, true), "", zone))
                .map(ValueOrder.TextReading::of)
                .flatMap(reading -> reading
                        .read(isNumber ? BigDecimal.class : type, text)
                        .or(() -> type == LocalDate.class ? dateAtMidnight(text, reading) : Optional.empty())
                        .stream())
                .distinct()
                .toList();
    }

    /** Schedulers and JavaScript pass a date as its midnight with an offset. */
    private static Optional<Object> dateAtMidnight(String text, ValueOrder.TextReading reading) {
        return reading.read(OffsetDateTime.class, text)
                .map(OffsetDateTime.class::cast)
                .filter(time -> time.toLocalTime().equals(LocalTime.MIDNIGHT))
                .map(OffsetDateTime::toLocalDate);
    }

    /** Returns the least UUID with a prefix. */
    static Optional<Object> uuidAfter(String prefix) {
        return prefix.length() < LEAST_UUID.length()
                ? read(UUID.class, prefix + LEAST_UUID.substring(prefix.length()), TimeFormats.NONE)
                : Optional.empty();
    }

    /** A year, month or hour stands for its start, as in Spark, and 24:00 for the start of the next day. */
    private static String completed(String time) {
        Matcher end = END_OF_DAY.matcher(time);
        if (end.matches()) {
            return read(LocalDate.class, end.group(1), TimeFormats.NONE)
                    .map(date -> ((LocalDate) date).plusDays(1).toString())
                    .orElse(time);
        }
        Matcher start = YEAR_OR_MONTH.matcher(time);
        if (start.matches()) {
            return start.group(1) + "-" + (start.group(2) == null ? "1" : start.group(2)) + "-1";
        }
        return HOUR.matcher(time).matches() ? time + ":00" : time;
    }

    /**
     * Returns the first date after a bound that is between two values of a type: a day past the end of its month, as in
     * {@code 2026-02-31}, or a time of day for dates.
     */
    static Optional<LocalDate> dateAfter(String text, Class<?> type) {
        Matcher parts = DAY.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        YearMonth month = YearMonth.parse(parts.group(1));
        int day = Integer.parseInt(parts.group(2));
        if (!month.isValidDay(day)) {
            return Optional.of(month.plusMonths(1).atDay(1));
        }
        return type == LocalDate.class
                        && parse(text, LocalDateTime.class, TimeFormats.NONE.withZone(ZoneOffset.UTC))
                                .isPresent()
                ? Optional.of(month.atDay(day).plusDays(1))
                : Optional.empty();
    }

    private static Optional<Object> read(Class<?> type, String text, TimeFormats times) {
        return ValueOrder.TextReading.of(ValueSpelling.USUAL.withTimes(times)).read(type, text);
    }
}
