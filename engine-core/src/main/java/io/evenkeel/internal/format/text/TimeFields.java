package io.evenkeel.internal.format.text;

import java.time.LocalDateTime;
import java.time.Month;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Scans a date with an optional time and offset from ASCII bytes, and holds its fields. It accepts only what the general parsers read
 * with the same result, and gives no reason for a rejection. Confined to one thread.
 */
final class TimeFields {
    private static final int NO_OFFSET = Integer.MIN_VALUE;
    private static final int NANO_DIGITS = 9;
    private static final int MAX_OFFSET_HOURS = 17;
    private static final byte[] NO_BYTES = {};
    private static final List<String> MONTHS =
            List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");

    private byte[] bytes = NO_BYTES;
    private int at;
    private int end;
    private boolean isValid;

    private int year;
    private int month;
    private int day;
    private int hour;
    private int minute;
    private int second;
    private int nanos;
    private int offset;

    /** Moves to the value in a range of bytes. */
    void reset(byte[] source, int start, int length) {
        bytes = source;
        at = start;
        end = start + length;
        isValid = true;
        hour = 0;
        minute = 0;
        second = 0;
        nanos = 0;
        offset = NO_OFFSET;
    }

    /** Scans the value in one of the numeric notations of {@link DateText}, and returns whether it has one. */
    boolean scan(DateOrder order) {
        scanDate(order);
        if (skip('T') || skip(' ')) {
            scanTime();
            if (at < end) {
                scanSuffix();
            }
        }
        return isComplete();
    }

    /** Scans the value by a pattern, and returns whether it matches. */
    boolean scan(SimplePattern pattern) {
        for (int i = 0; i < pattern.size() && isValid; i++) {
            int width = pattern.width(i);
            switch (pattern.letter(i)) {
                case 'y' -> year = number(width, width) + (width == 2 ? 2000 : 0);
                case 'M' -> month = width == 3 ? monthByName() : number(width, 2);
                case 'd' -> day = number(width, 2);
                case 'H', 'h' -> hour = number(width, 2);
                case 'm' -> minute = number(2, 2);
                case 's' -> second = number(2, 2);
                case 'S' -> nanos = fraction(width, width);
                case 'a' -> isValid &= scanHalfOfDay();
                case 'X' -> offset = skip('Z') ? 0 : signedOffset(width == 3, width == 1);
                case 'Z' -> offset = signedOffset(false, false);
                default -> expect((char) width);
            }
        }
        return isComplete();
    }

    private void scanDate(DateOrder order) {
        int start = at;
        int first = number(1, 4);
        int digits = at - start;
        char separator = at < end ? (char) bytes[at++] : ' ';
        int middle = number(1, 2);
        expect(separator);
        Boolean dayFirst = separator == '.' ? order.dottedDayFirst() : order.dayFirst();
        isValid &= separator == '-' || separator == '/' || separator == '.';
        if (digits == 4) {
            year = first;
            month = middle;
            day = number(1, 2);
        } else if (digits <= 2 && dayFirst != null) {
            year = number(4, 4);
            month = dayFirst ? middle : first;
            day = dayFirst ? first : middle;
        } else {
            isValid = false;
        }
    }

    private void scanTime() {
        hour = number(1, 2);
        expect(':');
        minute = number(2, 2);
        if (skip(':')) {
            second = number(2, 2);
            nanos = skip('.') || skip(',') ? fraction(1, NANO_DIGITS) : 0;
        }
    }

    /** Scans AM, PM or an offset, after an optional space. */
    private void scanSuffix() {
        at += bytes[at] == ' ' ? 1 : 0;
        if (skip('Z') || skip("UTC", false) || skip("GMT", false)) {
            offset = 0;
        } else if (!scanHalfOfDay()) {
            offset = signedOffset(end - at == "+01:00".length(), true);
        }
    }

    private boolean scanHalfOfDay() {
        boolean isAfternoon = hour >= 1 && hour <= 12 && skip("PM", true);
        boolean isFound = isAfternoon || (hour >= 1 && hour <= 12 && skip("AM", true));
        hour = isFound ? hour % 12 + (isAfternoon ? 12 : 0) : hour;
        return isFound;
    }

    private int signedOffset(boolean hasColon, boolean mayLackMinutes) {
        boolean isNegative = skip('-');
        if (!isNegative) {
            expect('+');
        }
        int hours = number(2, 2);
        if (hasColon) {
            expect(':');
        }
        int minutes = mayLackMinutes && at == end ? 0 : number(2, 2);
        isValid &= hours <= MAX_OFFSET_HOURS && minutes < 60;
        return (isNegative ? -60 : 60) * (60 * hours + minutes);
    }

    private int monthByName() {
        int index = 0;
        while (index < MONTHS.size() && !skip(MONTHS.get(index), true)) {
            index++;
        }
        return index + 1;
    }

    private int fraction(int minDigits, int maxDigits) {
        int start = at;
        int value = number(minDigits, maxDigits);
        for (int digits = at - start; digits < NANO_DIGITS; digits++) {
            value *= 10;
        }
        return value;
    }

    private int number(int minDigits, int maxDigits) {
        int next = at;
        int value = 0;
        for (int limit = Math.min(end, next + maxDigits);
                next < limit && bytes[next] >= '0' && bytes[next] <= '9';
                next++) {
            value = 10 * value + bytes[next] - '0';
        }
        isValid &= next - at >= minDigits;
        at = next;
        return value;
    }

    private void expect(char wanted) {
        isValid &= skip(wanted);
    }

    private boolean skip(char wanted) {
        boolean isFound = at < end && bytes[at] == wanted;
        at += isFound ? 1 : 0;
        return isFound;
    }

    private boolean skip(String capitals, boolean ignoresCase) {
        int mask = ignoresCase ? ~('a' - 'A') : -1;
        for (int i = 0; i < capitals.length(); i++) {
            if (at + i >= end || (bytes[at + i] & mask) != capitals.charAt(i)) {
                return false;
            }
        }
        at += capitals.length();
        return true;
    }

    private boolean isComplete() {
        return isValid
                && at == end
                && month >= 1
                && month <= 12
                && day >= 1
                && (day <= 28 || day <= Month.of(month).length(Year.isLeap(year)))
                && hour < 24
                && minute < 60
                && second < 60;
    }

    LocalDateTime local() {
        return LocalDateTime.of(year, month, day, hour, minute, second, nanos);
    }

    /** Returns null if the value has none. */
    @Nullable
    ZoneOffset offset() {
        return offset == NO_OFFSET ? null : offset == 0 ? ZoneOffset.UTC : ZoneOffset.ofTotalSeconds(offset);
    }
}
