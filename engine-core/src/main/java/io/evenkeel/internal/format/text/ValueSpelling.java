package io.evenkeel.internal.format.text;

import java.io.Serializable;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The notation of numbers and dates in a column. Immutable.
 *
 * @param decimalMark before the decimals of numbers
 * @param order the order of day and month in dates such as 1/2/2026
 * @param currency the sign that may accompany numbers; empty if none may, since amounts of two currencies can't be
 *     mixed
 * @param times the patterns, epoch unit and time zone that were set
 */
public record ValueSpelling(DecimalMark decimalMark, DateOrder order, String currency, TimeFormats times)
        implements Serializable {

    /** The default notation, which programs write. */
    public static final ValueSpelling USUAL = new ValueSpelling(DecimalMark.USUAL, DateOrder.of(null), "");

    private static final Set<String> TRUE = Set.of("t", "yes", "y", "1", "on", "wahr", "ja", "vrai", "oui");
    private static final Set<String> FALSE = Set.of("f", "no", "n", "0", "off", "falsch", "nein", "faux", "non");

    /** Without time formats. */
    public ValueSpelling(DecimalMark decimalMark, DateOrder order, String currency) {
        this(decimalMark, order, currency, TimeFormats.NONE);
    }

    /** Returns the notation of partition values: Java's, with the order of day and month if one was given. */
    public static ValueSpelling ofPaths(@Nullable Boolean dayFirst) {
        return new ValueSpelling(DecimalMark.USUAL, DateOrder.of(dayFirst), "");
    }

    public ValueSpelling withTimes(TimeFormats changed) {
        return new ValueSpelling(decimalMark, order, currency, changed);
    }

    /** Returns whether strings of a type are first parsed in Java's notation, with {@link #parse} as the fallback. */
    public boolean isUsual(Class<?> type) {
        return isNumber(type) ? decimalMark.readsPoint() : times.patternOf(type) == null;
    }

    /**
     * Parses a string in this notation; returns empty if it is invalid.
     *
     * @param known the type of the class
     * @throws UnclearValueException if it is ambiguous
     */
    public Optional<Object> parse(Class<?> type, FieldType known, String text) throws UnclearValueException {
        if (!isNumber(type)) {
            Optional<Object> formatted = times.parse(type, text.strip());
            if (formatted.isPresent() || times.patternOf(type) != null) {
                return formatted;
            }
            Optional<Object> detected = plain(type, text.strip()).flatMap(known::parse);
            return detected.isPresent() ? detected : throughZone(type, text.strip());
        }
        Optional<Object> value = hasNoMark(text) ? known.parse(text) : Optional.empty();
        return value.isPresent() ? value : number(known, CurrencySign.remove(text, currency));
    }

    /**
     * Parses a string as a class, in Java's notation or this one; returns empty if it is invalid.
     *
     * @throws UnclearValueException if it is ambiguous
     */
    public Optional<Object> read(Class<?> type, String text) throws UnclearValueException {
        ByteParser common = ByteParser.of(type, this);
        Object value = common == null ? null : common.value(text);
        return value != null ? Optional.of(value) : readSlowly(type, text);
    }

    /** Works like {@link #read} with the general parsers alone. */
    Optional<Object> readSlowly(Class<?> type, String text) throws UnclearValueException {
        Optional<FieldType> known = FieldType.of(type);
        if (known.isEmpty()) {
            return Optional.empty();
        }
        Optional<Object> usual = isUsual(type) ? known.get().parse(text) : Optional.empty();
        return usual.isPresent() ? usual : parse(type, known.get(), text);
    }

    /** A timestamp without an offset for a class with one, or the reverse, if a time zone is set. */
    private Optional<Object> throughZone(Class<?> type, String text) throws UnclearValueException {
        if (times.zone() == null || !TimeFormats.isTimestamp(type)) {
            return Optional.empty();
        }
        return type == LocalDateTime.class
                ? DateText.moment(text, order).flatMap(moment -> times.as(type, moment.toZonedDateTime()))
                : DateText.dateAndTime(text, order).flatMap(local -> times.as(type, LocalDateTime.parse(local)));
    }

    /** Returns why a string is not a value of a class, and what may help. */
    public String problem(Class<?> type, FieldType known, String text) {
        TimePattern pattern = times.patternOf(type);
        return pattern != null
                ? "it does not match the pattern " + pattern
                        + (pattern.hasZoneName() ? ", or its zone name is ambiguous and needs timeZone(…)" : "")
                : "it is not a valid " + known.title() + ValueAdvice.of(type, text);
    }

    /** If an integer is expected, an ambiguous number may be an integer in only one of its readings. */
    private Optional<Object> number(FieldType known, String text) throws UnclearValueException {
        try {
            return NumberText.plain(text, decimalMark).flatMap(known::parse);
        } catch (UnclearValueException e) {
            if (NumberText.shown(text).isPresent()) {
                throw e; // It has one reading, which contradicts the column.
            }
            Optional<Object> byPoint = NumberText.plain(text, DecimalMark.POINT).flatMap(known::parse);
            Optional<Object> byComma = NumberText.plain(text, DecimalMark.COMMA).flatMap(known::parse);
            if (byPoint.isPresent() == byComma.isPresent()) {
                throw e;
            }
            return byPoint.or(() -> byComma);
        }
    }

    /** Returns whether a string is a number with a decimal comma, in a column for which no mark was detected. */
    public boolean isUndetectedComma(String text) {
        return decimalMark == DecimalMark.USUAL && hasDecimalComma(text);
    }

    /** Returns whether a point is read as the decimal mark although no value showed that it is one. */
    public boolean assumesPoint() {
        return decimalMark == DecimalMark.USUAL || decimalMark == DecimalMark.ASSUMED_POINT;
    }

    /** Returns whether a string is a number only with a decimal comma. */
    public boolean hasDecimalComma(String text) {
        return (text.indexOf(',') >= 0 || text.indexOf('.') != text.lastIndexOf('.'))
                && NumberText.shown(CurrencySign.remove(text, currency)).equals(Optional.of(DecimalMark.COMMA));
    }

    /** Returns whether a string shows that the other dates of its column may be read with day and month swapped. */
    public boolean contradictsDateOrder(Class<?> type, String text) {
        return hasDate(type) && times.patternOf(type) == null && DateText.contradicts(text.strip(), order);
    }

    /** Returns whether a class is one of dates or timestamps. */
    public static boolean hasDate(Class<?> type) {
        return type == LocalDate.class || TimeFormats.isTimestamp(type);
    }

    /** Returns whether a class is numeric. */
    public static boolean isNumber(Class<?> type) {
        return Number.class.isAssignableFrom(type)
                || (type.isPrimitive() && type != boolean.class && type != char.class);
    }

    private static boolean hasNoMark(String text) {
        return text.indexOf(',') < 0 && text.indexOf('.') < 0;
    }

    private Optional<String> plain(Class<?> type, String text) throws UnclearValueException {
        if (type == LocalDate.class) {
            return DateText.day(text, order);
        }
        if (type == LocalTime.class) {
            return DateText.time(text).map(LocalTime::toString);
        }
        if (type == OffsetTime.class) {
            return DateText.timeWithOffset(text);
        }
        if (type == LocalDateTime.class) {
            return DateText.dateAndTime(text, order);
        }
        if (type == OffsetDateTime.class || type == ZonedDateTime.class) {
            return DateText.moment(text, order).map(OffsetDateTime::toString);
        }
        if (type == Instant.class) {
            return DateText.moment(text, order).map(moment -> moment.toInstant().toString());
        }
        if (type == boolean.class || type == Boolean.class) {
            String lower = text.toLowerCase(Locale.ROOT);
            return TRUE.contains(lower)
                    ? Optional.of("true")
                    : FALSE.contains(lower) ? Optional.of("false") : Optional.empty();
        }
        return Optional.empty();
    }

    /**
     * Returns a number in the notation of Java and JSON; the string itself if it is not a number.
     *
     * @throws UnclearValueException if it is ambiguous
     */
    public String plainNumber(String text) throws UnclearValueException {
        boolean isPlain = hasNoMark(text) || decimalMark.readsPoint();
        for (int i = 0; isPlain && i < text.length(); i++) {
            char character = text.charAt(i);
            isPlain = (character >= '0' && character <= '9') || character == '.' || (character == '-' && i == 0);
        }
        return isPlain
                ? text
                : NumberText.plain(CurrencySign.remove(text, currency), decimalMark)
                        .orElse(text);
    }
}
