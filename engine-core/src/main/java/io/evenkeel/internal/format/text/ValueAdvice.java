package io.evenkeel.internal.format.text;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Advice on invalid strings whose form suggests a cause. Stateless. */
public final class ValueAdvice {

    private static final Set<String> NOTHING = Set.of("na", "n/a", "#n/a", "null", "none", "nil", "-");
    private static final Pattern PERCENTAGE = Pattern.compile("[-+]?\\d[\\d.,]*\\s?%");

    /** From 1954 to 2173, as spreadsheets count days from the end of 1899 on. */
    private static final Pattern DAY_NUMBER = Pattern.compile("[2-9]\\d{4}(?:[.,]\\d+)?");

    private ValueAdvice() {}

    /** Returns advice on an invalid string, to append to the error message; empty if there is none. */
    public static String of(Class<?> type, String text) {
        String value = text.strip();
        if (NOTHING.contains(value.toLowerCase(Locale.ROOT))) {
            return "; if it means null, use nullWord(\"" + text + "\"), or on the command line --null " + text;
        }
        if (ValueSpelling.isNumber(type) && PERCENTAGE.matcher(value).matches()) {
            return "; a percentage is ambiguous (5% may mean 5 or 0.05), so read it as a string and convert it in the program";
        }
        if (ValueSpelling.isNumber(type) && CurrencySign.of(value).isPresent()) {
            return "; the numbers of a file may have only one currency symbol, so read it as a string";
        }
        if (TimeFormats.isTimestamp(type) && value.matches("-?\\d{9,19}(?:\\.\\d+)?")) {
            return "; if it counts from 1970, set epochUnit(…)";
        }
        if (TimeFormats.isTimestamp(type)
                && type != LocalDateTime.class
                && value.matches(".*\\d:\\d\\d(?:\\.\\d+)?")
                && !value.matches(".*[T ]\\d.*[-+].*")) {
            return "; it has no offset: set timeZone(…), or read it as a LocalDateTime";
        }
        boolean isDay = type == LocalDate.class || type == LocalDateTime.class;
        return isDay && DAY_NUMBER.matcher(value).matches()
                ? "; it looks like a spreadsheet's serial date number: format the column"
                        + " as a date there, and save the file again"
                : "";
    }
}
