package io.evenkeel.internal.text;

import java.io.Serializable;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How people and their programs write numbers and dates in a column. Immutable.
 *
 * @param decimalMark before the decimals of numbers
 * @param dayFirst whether the day stands before the month in dates such as 1/2/2026; null if that is not known
 * @param currency the sign that may stand beside numbers; empty if none may, since amounts of two currencies are no numbers of one
 */
public record ValueSpelling(
        DecimalMark decimalMark, @Nullable Boolean dayFirst, String currency) implements Serializable {

    /** As other programs write them. */
    public static final ValueSpelling USUAL = new ValueSpelling(DecimalMark.USUAL, null, "");

    private static final Set<String> TRUE = Set.of("t", "yes", "y", "1", "on", "wahr", "ja", "vrai", "oui");
    private static final Set<String> FALSE = Set.of("f", "no", "n", "0", "off", "falsch", "nein", "faux", "non");

    /** Whether texts of a type are read as Java writes them first, and {@link #parse} tells of the others. */
    public boolean isUsual(Class<?> type) {
        return !isNumber(type) || decimalMark.readsPoint();
    }

    /**
     * The value that a text is, if it is one, written as people and their programs do.
     *
     * @param known the type of the class
     * @throws UnclearValueException if it can be two
     */
    public Optional<Object> parse(Class<?> type, FieldType known, String text) throws UnclearValueException {
        if (!isNumber(type)) {
            return plain(type, text.strip()).flatMap(known::parse);
        }
        Optional<Object> value = hasNoMark(text) ? known.parse(text) : Optional.empty();
        return value.isPresent() ? value : number(known, CurrencySign.remove(text, currency));
    }

    /**
     * The value of a class that a string is, in Java's notation or this one; empty if it is none.
     *
     * @throws UnclearValueException if it can be two
     */
    public Optional<Object> read(Class<?> type, String text) throws UnclearValueException {
        Optional<FieldType> known = FieldType.of(type);
        if (known.isEmpty()) {
            return Optional.empty();
        }
        Optional<Object> usual = isUsual(type) ? known.get().parse(text) : Optional.empty();
        return usual.isPresent() ? usual : parse(type, known.get(), text);
    }

    /** Where a whole number is wanted, one that can be read in two ways may be whole in one of them only. */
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

    /** Whether a class is one of numbers. */
    public static boolean isNumber(Class<?> type) {
        return Number.class.isAssignableFrom(type)
                || (type.isPrimitive() && type != boolean.class && type != char.class);
    }

    private static boolean hasNoMark(String text) {
        return text.indexOf(',') < 0 && text.indexOf('.') < 0;
    }

    private Optional<String> plain(Class<?> type, String text) throws UnclearValueException {
        if (type == LocalDate.class) {
            return DateText.day(text, dayFirst);
        }
        if (type == LocalTime.class) {
            return DateText.time(text).map(LocalTime::toString);
        }
        if (type == LocalDateTime.class) {
            return DateText.dateAndTime(text, dayFirst);
        }
        if (type == OffsetDateTime.class) {
            return DateText.moment(text, dayFirst).map(OffsetDateTime::toString);
        }
        if (type == Instant.class) {
            return DateText.moment(text, dayFirst)
                    .map(moment -> moment.toInstant().toString());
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
     * A number as Java and JSON write it; the text itself if it is none.
     *
     * @throws UnclearValueException if it can be two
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
