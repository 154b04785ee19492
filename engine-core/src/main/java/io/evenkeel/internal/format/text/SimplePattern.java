package io.evenkeel.internal.format.text;

import java.io.Serializable;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A {@link TimePattern} that {@link TimeFields} can scan: a year, a month and a day, then optionally the time and an offset, without
 * optional sections. Immutable.
 */
final class SimplePattern implements Serializable {
    private static final long serialVersionUID = 1;

    /** The letter of a literal, whose width is its character. */
    private static final char LITERAL = '\'';

    private static final Pattern TOKEN = Pattern.compile("([A-Za-z])\\1*|'[A-Za-z]'|[-/.:, _]");
    private static final Pattern FIELD = Pattern.compile("yy|yyyy|M{1,3}|dd?|HH?|hh?|mm|ss|S{1,9}|a|X{1,3}|Z{1,3}");
    private static final Pattern FIELD_ORDER = Pattern.compile("(yMd|dMy|Mdy)((Hm(sS?)?|hm(sS?)?a)[XZ]?)?");

    /** The JDK divides the digits of adjacent fields by other rules if one has no fixed width. */
    private static final Pattern VARIABLE_WIDTH = Pattern.compile("[MdHh]");

    private final char[] letters;
    private final char[] widths;

    private SimplePattern(String letters, String widths) {
        this.letters = letters.toCharArray();
        this.widths = widths.toCharArray();
    }

    /** Returns null if a pattern is not that simple. */
    static @Nullable SimplePattern of(String pattern) {
        List<String> tokens =
                TOKEN.matcher(pattern).results().map(MatchResult::group).toList();
        StringBuilder letters = new StringBuilder();
        StringBuilder widths = new StringBuilder();
        for (int i = 0; i < tokens.size(); i++) {
            String token = isField(tokens, i) ? tokens.get(i).replace('u', 'y') : tokens.get(i);
            if (!isField(tokens, i)) {
                letters.append(LITERAL);
                widths.append(token.charAt(token.length() / 2));
            } else if (FIELD.matcher(token).matches()
                    && !(VARIABLE_WIDTH.matcher(token).matches()
                            && (isField(tokens, i - 1) || isField(tokens, i + 1)))) {
                letters.append(token.charAt(0));
                widths.append((char) token.length());
            } else {
                return null;
            }
        }
        boolean isSimple = String.join("", tokens).equals(pattern)
                && !pattern.contains("''")
                && FIELD_ORDER
                        .matcher(letters.toString().replace(String.valueOf(LITERAL), ""))
                        .matches();
        return isSimple ? new SimplePattern(letters.toString(), widths.toString()) : null;
    }

    private static boolean isField(List<String> tokens, int index) {
        return index >= 0
                && index < tokens.size()
                && Character.isLetter(tokens.get(index).charAt(0));
    }

    int size() {
        return letters.length;
    }

    /** Returns the pattern letter of a field, or another character for a literal. */
    char letter(int index) {
        return letters[index];
    }

    /** Returns the number of letters of a field, or the character of a literal. */
    int width(int index) {
        return widths[index];
    }
}
