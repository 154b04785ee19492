package io.evenkeel.internal.intrinsic;

import io.evenkeel.internal.codec.ConstantClasses;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A parsed format of {@link String#format} whose conversions are {@code %s} and {@code %d}, with or without a width. Immutable. */
final class FormatTemplate implements FastPath {

    /** The groups are a literal, and the flag, width and letter of a conversion. */
    private static final Pattern PIECE = Pattern.compile("([^%]+)|%[%n]|%(?:([-0]?)([1-9]\\d?))?([sd])");

    private enum Padding {
        SPACES_BEFORE,
        SPACES_AFTER,
        ZEROS
    }

    private record Conversion(String literalBefore, boolean isInteger, Padding padding, int width) {}

    private final List<Conversion> conversions;
    private final String lastLiteral;

    private FormatTemplate(List<Conversion> conversions, String lastLiteral) {
        this.conversions = List.copyOf(conversions);
        this.lastLiteral = lastLiteral;
    }

    /** Returns a path that declines all calls if the format has other conversions, or the locale other digits or signs. */
    static FastPath of(String format, Locale locale) {
        List<Conversion> conversions = new ArrayList<>();
        StringBuilder literal = new StringBuilder();
        Matcher piece = PIECE.matcher(format);
        for (int at = 0; at < format.length(); at = piece.end()) {
            if (!piece.region(at, format.length()).lookingAt() || piece.group().matches("%0.*s")) {
                return NONE;
            } else if (piece.group(4) == null) {
                literal.append(String.format(locale, piece.group()));
            } else {
                conversions.add(conversion(literal.toString(), piece));
                literal.setLength(0);
            }
        }
        return String.format(locale, "%012d", -1_234_567_890).equals("-01234567890")
                ? new FormatTemplate(conversions, literal.toString())
                : NONE;
    }

    private static Conversion conversion(String literalBefore, Matcher piece) {
        Padding padding = "0".equals(piece.group(2))
                ? Padding.ZEROS
                : "-".equals(piece.group(2)) ? Padding.SPACES_AFTER : Padding.SPACES_BEFORE;
        int width = piece.group(3) == null ? 0 : Integer.parseInt(piece.group(3));
        return new Conversion(literalBefore, "d".equals(piece.group(4)), padding, width);
    }

    @Override
    public @Nullable Object apply(Object array) {
        @Nullable Object[] arguments = (Object[]) array;
        StringBuilder result = new StringBuilder();
        for (int i = 0; i < conversions.size(); i++) {
            Conversion conversion = conversions.get(i);
            Object value = arguments[i];
            if (conversion.isInteger() ? !isInteger(value) : !isPlain(value)) {
                return null;
            }
            append(String.valueOf(value), conversion, result.append(conversion.literalBefore()));
        }
        return result.append(lastLiteral).toString();
    }

    private static boolean isInteger(@Nullable Object value) {
        return value instanceof Integer || value instanceof Long || value instanceof Short || value instanceof Byte;
    }

    /** Returns whether converting a value to a string runs no code of the program. */
    private static boolean isPlain(@Nullable Object value) {
        return value == null || value instanceof String || ConstantClasses.isValue(value.getClass());
    }

    private static void append(String value, Conversion conversion, StringBuilder result) {
        Padding padding = conversion.padding();
        int before = padding == Padding.SPACES_AFTER
                ? value.length()
                : padding == Padding.ZEROS && value.startsWith("-") ? 1 : 0;
        result.append(value, 0, before);
        for (int length = value.length(); length < conversion.width(); length++) {
            result.append(padding == Padding.ZEROS ? '0' : ' ');
        }
        result.append(value, before, value.length());
    }
}
