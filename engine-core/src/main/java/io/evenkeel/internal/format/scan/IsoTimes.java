package io.evenkeel.internal.format.scan;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.Year;

/**
 * Parses the common notations of ISO 8601 digit by digit, because the JDK's parsers take longer than the rest of a row.
 * The methods for strings leave all other notations, and the errors, to the JDK. Stateless.
 */
public final class IsoTimes {
    private static final int MINUTES = "2026-01-31T23:59".length();
    private static final int DATE = "2026-01-31".length();
    private static final int SECONDS = "2026-01-31T23:59:59".length();
    private static final int MAX_OFFSET_SECONDS = 18 * 3600;
    private static final long SECONDS_PER_DAY = 86_400;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /** Returned for bytes that are not in the expected notation. */
    private static final int INVALID = Integer.MIN_VALUE;

    /** The days from 0000-03-01 to 1970-01-01, and those of 400 years. */
    private static final int DAYS_TO_EPOCH = 719_468;

    private static final int DAYS_PER_CYCLE = 146_097;

    /** The nanoseconds of the last digit of a fraction, by the number of digits. */
    private static final int[] NANOS = {0, 100_000_000, 10_000_000, 1_000_000, 100_000, 10_000, 1_000, 100, 10, 1};

    private IsoTimes() {}

    public static LocalDate date(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        int day = bytes.length == DATE ? epochDay(bytes, 0) : INVALID;
        return day == INVALID ? LocalDate.parse(text) : LocalDate.ofEpochDay(day);
    }

    /** Returns a date and time, which may have a space between them. */
    public static LocalDateTime dateTime(String text) {
        long[] day = new long[1];
        long[] nanos = new long[1];
        return timestamp(false, text.length() == MINUTES ? text + ":00" : text, day, nanos)
                ? LocalDate.ofEpochDay(day[0]).atTime(LocalTime.ofNanoOfDay(nanos[0]))
                : LocalDateTime.parse(text.replace(' ', 'T'));
    }

    public static Instant instant(String text) {
        long[] seconds = new long[1];
        long[] nanos = new long[1];
        return text.endsWith("Z") && timestamp(true, text, seconds, nanos)
                ? Instant.ofEpochSecond(seconds[0], nanos[0])
                : Instant.parse(text);
    }

    private static boolean timestamp(boolean isInstant, String text, long[] first, long[] second) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        return timestamp(isInstant, bytes, 0, bytes.length, first, second, 0);
    }

    /** Parses a date, T or a space, a time with seconds, an optional fraction, and for an instant an offset. */
    public static boolean timestamp(
            boolean isInstant, byte[] bytes, int start, int length, long[] first, long[] second, int position) {
        if (length < SECONDS || (bytes[start + DATE] != 'T' && bytes[start + DATE] != ' ')) {
            return false;
        }
        int day = epochDay(bytes, start);
        int time = secondOfDay(bytes, start + DATE + 1);
        int end = start + length;
        int at = start + SECONDS;
        int nanos = 0;
        if (at < end && bytes[at] == '.') {
            int fraction = ++at;
            for (; at < end && bytes[at] >= '0' && bytes[at] <= '9'; at++) {
                nanos = 10 * nanos + bytes[at] - '0';
            }
            if (at == fraction || at - fraction >= NANOS.length) {
                return false;
            }
            nanos *= NANOS[at - fraction];
        }
        int offset = isInstant ? offset(bytes, at, end - at) : at == end ? 0 : INVALID;
        first[position] = isInstant ? day * SECONDS_PER_DAY + time - offset : day;
        second[position] = isInstant ? nanos : time * NANOS_PER_SECOND + nanos;
        return day != INVALID && time != INVALID && offset != INVALID;
    }

    /** Returns the value of two digits, or a number below -10,000. */
    private static int twoDigits(byte[] bytes, int at) {
        int tens = bytes[at] - '0';
        int ones = bytes[at + 1] - '0';
        return (tens | ones | (9 - tens) | (9 - ones)) < 0 ? -(1 << 16) : 10 * tens + ones;
    }

    private static int epochDay(byte[] bytes, int at) {
        int year = 100 * twoDigits(bytes, at) + twoDigits(bytes, at + 2);
        int month = twoDigits(bytes, at + 5);
        int day = twoDigits(bytes, at + 8);
        if (bytes[at + 4] != '-'
                || bytes[at + 7] != '-'
                || year < 0
                || month < 1
                || month > 12
                || day < 1
                || (day > 28 && day > Month.of(month).length(Year.isLeap(year)))) {
            return INVALID;
        }
        // Years start in March, so that a leap day is the last one. One cycle is added to keep them positive.
        int years = year + 400 - (month < 3 ? 1 : 0);
        int dayOfYear = (153 * ((month + 9) % 12) + 2) / 5 + day - 1;
        return 365 * years + years / 4 - years / 100 + years / 400 + dayOfYear - DAYS_PER_CYCLE - DAYS_TO_EPOCH;
    }

    private static int secondOfDay(byte[] bytes, int at) {
        int hour = twoDigits(bytes, at);
        int minute = twoDigits(bytes, at + 3);
        int second = twoDigits(bytes, at + 6);
        boolean isInRange = (hour | minute | second | (23 - hour) | (59 - minute) | (59 - second)) >= 0;
        return isInRange && bytes[at + 2] == ':' && bytes[at + 5] == ':' ? 3600 * hour + 60 * minute + second : INVALID;
    }

    /** Returns the seconds of Z, +01 or +01:30. */
    private static int offset(byte[] bytes, int at, int length) {
        if (length == 1 && bytes[at] == 'Z') {
            return 0;
        } else if ((length != 3 && (length != 6 || bytes[at + 3] != ':')) || (bytes[at] != '+' && bytes[at] != '-')) {
            return INVALID;
        }
        int hours = twoDigits(bytes, at + 1);
        int minutes = length == 3 ? 0 : twoDigits(bytes, at + 4);
        int seconds = 3600 * hours + 60 * minutes;
        if (hours < 0 || minutes < 0 || minutes > 59 || seconds > MAX_OFFSET_SECONDS) {
            return INVALID;
        }
        return bytes[at] == '-' ? -seconds : seconds;
    }
}
