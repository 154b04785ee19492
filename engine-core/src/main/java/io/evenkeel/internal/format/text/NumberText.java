package io.evenkeel.internal.format.text;

import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses numbers in common notations: {@code 1.234,50}, {@code 1 234.5}, {@code 1'234}, {@code 12,5-}. Stateless. */
final class NumberText {

    /**
     * The grouping separators besides points and commas: spaces, including narrow and non-breaking ones, and
     * apostrophes.
     */
    private static final String GROUPING = "[ \u00A0\u2009\u202F'\u2019]";

    private static final Pattern GROUPED = Pattern.compile("\\d{1,3}(?:" + GROUPING + "\\d{3})+(?:[.,]\\d*)?");
    private static final Pattern ANY_GROUPING = Pattern.compile(GROUPING);
    private static final Pattern DIGITS = Pattern.compile("\\d*(?:[.,]\\d*)*(?:[eE][+-]?\\d+)?");

    /** Lakhs and crores: {@code 12,34,567}. */
    private static final Pattern INDIAN = Pattern.compile("[1-9]\\d?(?:,\\d{2})+,\\d{3}");

    private static final String ADVICE =
            "set the decimal separator with decimalMark(',') or ('.'), or on the command line with --decimal";

    private NumberText() {}

    /**
     * Returns a number in Java's notation, with a decimal point and no grouping; empty if the string is not a number.
     */
    static Optional<String> plain(String text, DecimalMark mark) throws UnclearValueException {
        if (mark == DecimalMark.ASSUMED_POINT) {
            if (shown(text).equals(Optional.of(DecimalMark.COMMA))) {
                throw new UnclearValueException(
                        "it has a decimal comma, but earlier numbers of the column were read with a decimal point",
                        ADVICE);
            }
            return plain(text, DecimalMark.USUAL);
        }
        String number = text.strip().replace('\u2212', '-');
        if (number.endsWith("-") && number.length() > 1) {
            number = "-" + number.substring(0, number.length() - 1).strip();
        }
        if (number.startsWith("(") && number.endsWith(")") && number.length() > 2) {
            number = "-" + number.substring(1, number.length() - 1);
        }
        boolean hasSign = number.startsWith("-") || number.startsWith("+");
        String sign = hasSign ? number.substring(0, 1) : "";
        String digits = number.substring(sign.length());
        if (GROUPED.matcher(digits).matches()) {
            digits = ANY_GROUPING.matcher(digits).replaceAll("");
            // A number never has two grouping separators.
            int at = markAt(digits);
            return Optional.of(sign + (at < 0 ? digits : digits.substring(0, at) + "." + digits.substring(at + 1)));
        }
        if (digits.isEmpty() || !DIGITS.matcher(digits).matches()) {
            return Optional.empty();
        }
        int exponent = Math.max(digits.indexOf('e'), digits.indexOf('E'));
        String mantissa = exponent < 0 ? digits : digits.substring(0, exponent);
        String rest = exponent < 0 ? "" : digits.substring(exponent);
        if (exponent >= 0 && count(mantissa, '.') + count(mantissa, ',') == 1) {
            return Optional.of(sign + mantissa.replace(',', '.') + rest); // digits before an exponent are never grouped
        }
        return mantissa(mantissa, mark).map(plain -> sign + plain + rest);
    }

    private static int markAt(String digits) {
        return Math.max(digits.indexOf('.'), digits.indexOf(','));
    }

    private static Optional<String> mantissa(String text, DecimalMark mark) throws UnclearValueException {
        int points = count(text, '.');
        int commas = count(text, ',');
        if (points == 0 && commas == 0) {
            return Optional.of(text);
        }
        if (points > 0 && commas > 0) {
            return text.lastIndexOf('.') > text.lastIndexOf(',')
                    ? withDecimals(text, ',', '.', mark)
                    : withDecimals(text, '.', ',', mark);
        }
        char only = points > 0 ? '.' : ',';
        if (points + commas > 1) {
            return mark == DecimalMark.of(only) ? Optional.empty() : ungrouped(text, only);
        }
        boolean mayBeGrouped = ungrouped(text, only).isPresent();
        if (!mayBeGrouped) {
            return isSure(mark) && mark != DecimalMark.of(only)
                    ? Optional.empty()
                    : Optional.of(text.replace(',', '.'));
        }
        if (isSure(mark)) {
            return mark == DecimalMark.of(only) ? Optional.of(text.replace(',', '.')) : ungrouped(text, only);
        }
        if (mark == DecimalMark.USUAL && only == '.') {
            return Optional.of(text);
        }
        throw new UnclearValueException(
                "it can be " + text.replace(only, '.') + " or "
                        + ungrouped(text, only).orElseThrow(),
                ADVICE);
    }

    private static boolean isSure(DecimalMark mark) {
        return mark == DecimalMark.POINT || mark == DecimalMark.COMMA;
    }

    private static Optional<String> withDecimals(String text, char grouping, char decimal, DecimalMark mark) {
        if (isSure(mark) && mark != DecimalMark.of(decimal)) {
            return Optional.empty();
        }
        int at = text.indexOf(decimal);
        return at != text.lastIndexOf(decimal)
                ? Optional.empty()
                : ungrouped(text.substring(0, at), grouping).map(whole -> whole + "." + text.substring(at + 1));
    }

    /** Returns the digits without separators, if they are grouped by three or in the Indian style; else empty. */
    private static Optional<String> ungrouped(String text, char grouping) {
        int first = text.indexOf(grouping);
        boolean isGrouped = first >= 1 && first <= 3 && text.charAt(0) != '0' && (text.length() - first) % 4 == 0;
        for (int i = first; isGrouped && i < text.length(); i++) {
            isGrouped = (text.charAt(i) == grouping) == ((i - first) % 4 == 0);
        }
        boolean isSure = isGrouped || (grouping == ',' && INDIAN.matcher(text).matches());
        return isSure ? Optional.of(text.replace(String.valueOf(grouping), "")) : Optional.empty();
    }

    private static int count(String text, char character) {
        int count = 0;
        for (int i = text.indexOf(character); i >= 0; i = text.indexOf(character, i + 1)) {
            count++;
        }
        return count;
    }

    /** Returns the decimal mark that a string indicates; empty if it is not a number, or indicates none. */
    static Optional<DecimalMark> shown(String text) {
        if (text.length() > 40 || (text.indexOf('.') < 0 && text.indexOf(',') < 0)) {
            return Optional.empty();
        }
        if (text.indexOf(',') < 0 && count(text, '.') == 3) {
            return Optional.empty(); // an IP address
        }
        boolean mayBePoint = mayBe(text, DecimalMark.POINT);
        boolean mayBeComma = mayBe(text, DecimalMark.COMMA);
        return mayBePoint == mayBeComma
                ? Optional.empty()
                : Optional.of(mayBePoint ? DecimalMark.POINT : DecimalMark.COMMA);
    }

    /** Returns whether a string is a number with a decimal mark, or with either if that is null. */
    static boolean isNumber(String text, @Nullable DecimalMark mark) {
        return mark != null ? mayBe(text, mark) : mayBe(text, DecimalMark.POINT) || mayBe(text, DecimalMark.COMMA);
    }

    private static boolean mayBe(String text, DecimalMark mark) {
        try {
            return plain(text, mark).isPresent();
        } catch (UnclearValueException e) {
            return true;
        }
    }
}
