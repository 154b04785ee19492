package io.evenkeel.internal.format.text;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts dates and times in common notations to ISO 8601. Stateless. */
final class DateText {

    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})([-/.])\\s?(\\d{1,2})\\2\\s?(\\d{1,2})\\.?");
    private static final Pattern WITH_IDEOGRAPHS = Pattern.compile("(\\d{4})[年년]\\s?(\\d{1,2})[月월]\\s?(\\d{1,2})[日일]");
    private static final Pattern DIGITS = Pattern.compile("((?:19|20)\\d{2})(\\d{2})(\\d{2})");
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d{1,2})([-/.])\\s?(\\d{1,2})\\2\\s?(\\d{4}|\\d{2})");
    private static final Pattern DAY_AND_NAME =
            Pattern.compile("(\\d{1,2})[-./ ]+(?:de )?(\\p{L}+)[-./ ]+(?:de )?(\\d{4}|\\d{2})");
    private static final Pattern NAME_AND_DAY = Pattern.compile("(\\p{L}+)\\.? (\\d{1,2}),? (\\d{4})");
    private static final Pattern TIME = Pattern.compile(
            "(\\d{1,2}):(\\d{2})(?::(\\d{2})(?:[.,](\\d{1,9}))?)?(?:[\\s\\h]?([AaPp])\\.?[Mm]\\.?)?(?: Uhr)?");
    private static final Pattern DATE_AND_TIME = Pattern.compile("(.*\\d)(?:T|,? +)(\\d{1,2}:.*)");
    private static final Pattern WITH_OFFSET =
            Pattern.compile("(.*:\\d.*?) ?(Z|UTC|GMT|[+-]\\d{2}(?::?\\d{2}|:\\d{2}:(?!00)\\d{2})?)");

    private DateText() {}

    /** Returns the date, or empty if the string is not one. */
    static Optional<LocalDate> date(String text, DateOrder order) throws UnclearValueException {
        Matcher date = YEAR_FIRST.matcher(text);
        if (date.matches()) {
            return date(date.group(1), date.group(3), date.group(4));
        }
        date = WITH_IDEOGRAPHS.matcher(text);
        if (date.matches()) {
            return date(date.group(1), date.group(2), date.group(3));
        }
        date = DIGITS.matcher(text);
        if (date.matches()) {
            return date(date.group(1), date.group(2), date.group(3));
        }
        date = YEAR_LAST.matcher(text);
        if (date.matches()) {
            return yearLast(date, order);
        }
        date = DAY_AND_NAME.matcher(text);
        if (date.matches()) {
            return named(date.group(3), date.group(2), date.group(1));
        }
        date = NAME_AND_DAY.matcher(text);
        return date.matches() ? named(date.group(3), date.group(1), date.group(2)) : Optional.empty();
    }

    private static Optional<LocalDate> yearLast(Matcher date, DateOrder order) throws UnclearValueException {
        String first = date.group(1);
        String second = date.group(3);
        String year = date.group(4);
        boolean hasPoints = date.group(2).equals(".");
        Optional<LocalDate> byDay = date(year, second, first);
        Optional<LocalDate> byMonth = date(year, first, second);
        Boolean dayFirst = hasPoints ? order.dottedDayFirst() : order.dayFirst();
        if (dayFirst != null) {
            if ((dayFirst ? byDay : byMonth).isEmpty() && (dayFirst ? byMonth : byDay).isPresent()) {
                // Not a bad row that could be skipped: the other dates may have been read in the wrong order.
                throw new UnclearValueException(
                        "it has the " + (dayFirst ? "month" : "day") + " first, but the column is read with the "
                                + (dayFirst ? "day" : "month") + " first",
                        "set " + option(hasPoints, !dayFirst)
                                + " if that is the order of all its dates, else read it as a string");
            }
            return withCentury(year, dayFirst ? byDay : byMonth);
        }
        Optional<LocalDate> byYear = hasPoints || year.length() > 2 ? Optional.empty() : date(first, second, year);
        List<LocalDate> readings = Stream.of(byDay, byMonth, byYear)
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        if (readings.size() > 1) {
            throw new UnclearValueException(
                    "it can be " + readings.get(0) + " or " + readings.get(1),
                    hasPoints
                            ? "set dayFirst(true), or a pattern such as dateFormat(\"MM.dd.yyyy\"), or read it as a string"
                            : "specify with dayFirst(true) or dayFirst(false) whether the day comes before the month");
        }
        return withCentury(byYear.isPresent() ? first : year, readings.stream().findFirst());
    }

    private static String option(boolean hasPoints, boolean dayFirst) {
        return hasPoints && !dayFirst ? "a pattern such as dateFormat(\"MM.dd.yyyy\")" : "dayFirst(" + dayFirst + ")";
    }

    private static Optional<LocalDate> named(String year, String name, String day) throws UnclearValueException {
        Optional<Month> month = MonthNames.find(name);
        return month.isEmpty()
                ? Optional.empty()
                : withCentury(year, date(year, String.valueOf(month.get().getValue()), day));
    }

    /** Programs agree that two-digit years below 30 are in this century, and those from 70 in the last one. */
    private static Optional<LocalDate> withCentury(String year, Optional<LocalDate> date) throws UnclearValueException {
        if (date.isPresent() && year.length() == 2 && year.charAt(0) >= '3' && year.charAt(0) < '7') {
            throw new UnclearValueException(
                    "its year can be 19" + year + " or 20" + year,
                    "write years with four digits, or read it as a string");
        }
        return date;
    }

    private static Optional<LocalDate> date(String year, String month, String day) {
        try {
            int number = Integer.parseInt(year);
            int century = year.length() > 2 ? 0 : number < 70 ? 2000 : 1900;
            return Optional.of(LocalDate.of(century + number, Integer.parseInt(month), Integer.parseInt(day)));
        } catch (java.time.DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns the time of day, or empty if the string is not one. */
    static Optional<LocalTime> time(String text) {
        Matcher time = TIME.matcher(text);
        if (!time.matches()) {
            return Optional.empty();
        }
        int hour = Integer.parseInt(time.group(1));
        if (time.group(5) != null) {
            if (hour < 1 || hour > 12) {
                return Optional.empty();
            }
            hour = hour % 12 + (time.group(5).equalsIgnoreCase("p") ? 12 : 0);
        }
        int second = time.group(3) == null ? 0 : Integer.parseInt(time.group(3));
        String fraction = time.group(4) == null ? "" : time.group(4);
        try {
            return Optional.of(LocalTime.of(
                    hour,
                    Integer.parseInt(time.group(2)),
                    second,
                    Integer.parseInt((fraction + "000000000").substring(0, 9))));
        } catch (java.time.DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns a date and time in ISO 8601; a date without a time means the start of the day. */
    static Optional<String> dateAndTime(String text, DateOrder order) throws UnclearValueException {
        Matcher both = DATE_AND_TIME.matcher(text);
        Optional<LocalDate> date = date(both.matches() ? both.group(1) : text, order);
        Optional<LocalTime> time = both.matches() ? time(both.group(2)) : Optional.of(LocalTime.MIDNIGHT);
        return date.isPresent() && time.isPresent()
                ? Optional.of(date.get().atTime(time.get()).toString())
                : Optional.empty();
    }

    /** Returns a date, which may be followed by a time of midnight. */
    static Optional<String> day(String text, DateOrder order) throws UnclearValueException {
        Matcher both = DATE_AND_TIME.matcher(text);
        boolean isMidnight = both.matches()
                && time(both.group(2)).filter(LocalTime.MIDNIGHT::equals).isPresent();
        return date(isMidnight ? both.group(1) : text, order).map(LocalDate::toString);
    }

    /** Parses a date, time and offset. */
    static Optional<OffsetDateTime> moment(String text, DateOrder order) throws UnclearValueException {
        Matcher parts = WITH_OFFSET.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Optional<String> local = dateAndTime(parts.group(1), order);
        return offset(parts.group(2))
                .flatMap(offset -> local.map(time -> LocalDateTime.parse(time).atOffset(offset)));
    }

    /** Parses a time of day and an offset, such as PostgreSQL's {@code 10:00:00+01}. */
    static Optional<String> timeWithOffset(String text) {
        Matcher parts = WITH_OFFSET.matcher(text);
        return parts.matches()
                ? offset(parts.group(2)).flatMap(offset -> time(parts.group(1)).map(time -> time + offset.getId()))
                : Optional.empty();
    }

    /** Returns empty if it is out of range, as the end of the time range {@code 10:00-19:00} is. */
    private static Optional<ZoneOffset> offset(String text) {
        try {
            return Optional.of(Character.isLetter(text.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(text));
        } catch (java.time.DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns whether a string is a date or timestamp such as 1/2/2026 or 1-2-2026. */
    static boolean isSlashed(String text) {
        return matchYearLast(text, false).isPresent();
    }

    /**
     * Returns whether the day precedes the month in a string; empty if it is not a date, or does not show it.
     *
     * @param dotted whether to consider dates with dots, or those with slashes and dashes
     */
    static Optional<Boolean> shownDayFirst(String text, boolean dotted) {
        return matchYearLast(text, dotted).flatMap(date -> {
            String year = date.group(4);
            boolean byDay = date(year, date.group(3), date.group(1)).isPresent();
            boolean byMonth = date(year, date.group(1), date.group(3)).isPresent();
            boolean byYear = !dotted
                    && year.length() == 2
                    && date(date.group(1), date.group(3), year).isPresent();
            return byDay == byMonth || byYear ? Optional.empty() : Optional.of(byDay);
        });
    }

    /** Returns whether a string is a date or timestamp only with the day and month in the other order. */
    static boolean contradicts(String text, DateOrder order) {
        boolean startsWithYear =
                text.length() > 2 && Character.isDigit(text.charAt(1)) && Character.isDigit(text.charAt(2));
        return !startsWithYear
                && (showsOpposite(text, false, order.dayFirst()) || showsOpposite(text, true, order.dottedDayFirst()));
    }

    private static boolean showsOpposite(String text, boolean dotted, @Nullable Boolean dayFirst) {
        return dayFirst != null && shownDayFirst(text, dotted).equals(Optional.of(!dayFirst));
    }

    private static Optional<Matcher> matchYearLast(String text, boolean dotted) {
        if (text.length() < 6 || text.length() > 40 || !Character.isDigit(text.charAt(0))) {
            return Optional.empty();
        }
        Matcher both = DATE_AND_TIME.matcher(text);
        Matcher date = YEAR_LAST.matcher(both.matches() ? both.group(1) : text);
        return date.matches() && date.group(2).equals(".") == dotted ? Optional.of(date) : Optional.empty();
    }
}
