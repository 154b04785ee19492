package io.evenkeel.internal.format.text;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;

/**
 * Dates and times of ISO 8601. The forms that nearly all files have are read digit by digit, since the formats of the JDK take
 * longer than everything else about a row; these read the others. Stateless.
 */
final class IsoText {

    private static final int DATE = "2026-01-31".length();
    private static final int MINUTES = "2026-01-31T23:59".length();
    private static final int SECONDS = "2026-01-31T23:59:59".length();
    private static final int NANO_DIGITS = 9;

    private IsoText() {}

    static LocalDate date(String text) {
        return text.length() == DATE && hasDate(text) ? dateAtStart(text) : LocalDate.parse(text);
    }

    /** A date and time, which may have a blank between them. */
    static LocalDateTime dateTime(String text) {
        int nanos = text.length() == MINUTES ? 0 : nanos(text, text.length());
        return nanos >= 0 && hasDateTime(text)
                ? dateTimeAtStart(text, nanos)
                : LocalDateTime.parse(text.replace(' ', 'T'));
    }

    static Instant instant(String text) {
        int nanos = text.endsWith("Z") ? nanos(text, text.length() - 1) : -1;
        boolean isUsual = nanos >= 0
                && hasDateTime(text)
                && number(text, 11, 13) < 24 // which may be 24 at the end of a day
                && number(text, 17, SECONDS) < 60; // which may be a leap second
        return isUsual ? dateTimeAtStart(text, nanos).toInstant(ZoneOffset.UTC) : Instant.parse(text);
    }

    /** Returns the fraction between the seconds and an offset in nanoseconds, or -1 if anything else is there. */
    private static int nanos(String text, int end) {
        int digits = end - SECONDS - 1;
        if (digits < 1 || digits > NANO_DIGITS || text.charAt(SECONDS) != '.' || !hasDigits(text, SECONDS + 1, end)) {
            return end == SECONDS ? 0 : -1;
        }
        int nanos = number(text, SECONDS + 1, end);
        for (; digits < NANO_DIGITS; digits++) {
            nanos *= 10;
        }
        return nanos;
    }

    /** {@code YearMonth} prints years above 9999 without the sign that it needs to parse them. */
    static YearMonth yearMonth(String text) {
        return YearMonth.parse(
                text.indexOf('-') > "2026".length() && Character.isDigit(text.charAt(0)) ? "+" + text : text);
    }

    private static boolean hasDate(String text) {
        return hasDigits(text, 0, 4)
                && text.charAt(4) == '-'
                && hasDigits(text, 5, 7)
                && text.charAt(7) == '-'
                && hasDigits(text, 8, DATE);
    }

    private static boolean hasDateTime(String text) {
        char between = text.charAt(DATE);
        return hasDate(text)
                && (between == 'T' || between == ' ')
                && hasDigits(text, 11, 13)
                && text.charAt(13) == ':'
                && hasDigits(text, 14, MINUTES)
                && (text.length() == MINUTES || (text.charAt(MINUTES) == ':' && hasDigits(text, 17, SECONDS)));
    }

    private static LocalDate dateAtStart(String text) {
        return LocalDate.of(number(text, 0, 4), number(text, 5, 7), number(text, 8, DATE));
    }

    private static LocalDateTime dateTimeAtStart(String text, int nanos) {
        int second = text.length() == MINUTES ? 0 : number(text, 17, SECONDS);
        return dateAtStart(text).atTime(number(text, 11, 13), number(text, 14, MINUTES), second, nanos);
    }

    private static boolean hasDigits(String text, int from, int to) {
        for (int i = from; i < to; i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    private static int number(String text, int from, int to) {
        int number = 0;
        for (int i = from; i < to; i++) {
            number = 10 * number + text.charAt(i) - '0';
        }
        return number;
    }
}
