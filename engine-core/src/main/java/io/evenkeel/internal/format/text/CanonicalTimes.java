package io.evenkeel.internal.format.text;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Recognizes dates and times in the forms that programs write. Where a string may be a label, only these forms show that it is
 * a date or time. The number of fraction digits is free, because some programs drop trailing zeros and others do not. Stateless.
 */
public final class CanonicalTimes {

    private static final String DATE = "\\d{4}-\\d\\d-\\d\\d";
    private static final String TIME = "([01]\\d|2[0-3]):\\d\\d:[0-5]\\d(\\.\\d{1,9})?";

    private static final Map<Class<?>, Pattern> ISO = Map.of(
            LocalDate.class, Pattern.compile(DATE),
            LocalTime.class, Pattern.compile(TIME),
            LocalDateTime.class, Pattern.compile(DATE + "T" + TIME),
            Instant.class, Pattern.compile(DATE + "T" + TIME + "Z"));
    private static final Pattern WITH_OFFSET = Pattern.compile(DATE + "T" + TIME + "[+-]\\d\\d:\\d\\d");
    private static final Map<Class<?>, Pattern> SQL = Map.of(
            LocalDateTime.class, Pattern.compile(DATE + " " + TIME),
            Instant.class, Pattern.compile(DATE + " " + TIME + "\\+00"));

    private CanonicalTimes() {}

    /**
     * Returns whether a string has the form in which a writer with these formats writes a class. The parser checks a pattern,
     * so any string passes here if one is set.
     */
    public static boolean isWritten(Class<?> type, String text, TimeFormats times) {
        return times.patternOf(type) != null
                || matches(ISO, type, text)
                || (type == Instant.class
                        && times.zone() != null
                        && WITH_OFFSET.matcher(text).matches());
    }

    /** Returns whether a string is a value of a class in ISO 8601, or as Spark and DuckDB write it in a directory name. */
    static boolean isIsoOrSql(Class<?> type, String text) {
        return matches(ISO, type, text) || matches(SQL, type, text);
    }

    private static boolean matches(Map<Class<?>, Pattern> forms, Class<?> type, String text) {
        Pattern form = forms.get(type);
        return form != null && form.matcher(text).matches();
    }
}
