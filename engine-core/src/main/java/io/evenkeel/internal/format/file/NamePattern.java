package io.evenkeel.internal.format.file;

import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The name of a file or directory with wildcards: {@code *}, {@code ?}, {@code [a-z]}, {@code [!a-z]}, and a backslash
 * that escapes the next character. Stateless.
 */
final class NamePattern {

    private NamePattern() {}

    /**
     * Returns a predicate for the matching names.
     *
     * @throws IllegalArgumentException with the reason if the pattern is invalid
     */
    static Predicate<String> of(String pattern) {
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < pattern.length(); i++) {
            char letter = pattern.charAt(i);
            if (letter == '*') {
                regex.append(".*");
            } else if (letter == '?') {
                regex.append('.');
            } else if (letter == '[') {
                int end = pattern.indexOf(']', i + 2);
                if (end < 0) {
                    throw new IllegalArgumentException("'[' without ']'");
                }
                appendClass(pattern.substring(i + 1, end), regex);
                i = end;
            } else {
                i += letter == '\\' && i + 1 < pattern.length() ? 1 : 0;
                appendPlain(pattern.charAt(i), regex);
            }
        }
        return Pattern.compile(regex.toString(), Pattern.DOTALL).asMatchPredicate();
    }

    /** Appends a character class, which may be negated. */
    private static void appendClass(String letters, StringBuilder regex) {
        boolean isNegated = letters.length() > 1 && (letters.charAt(0) == '!' || letters.charAt(0) == '^');
        regex.append(isNegated ? "[^" : "[");
        for (int i = isNegated ? 1 : 0; i < letters.length(); i++) {
            boolean isRange = letters.charAt(i) == '-' && i > (isNegated ? 1 : 0) && i + 1 < letters.length();
            if (isRange) {
                regex.append('-');
            } else {
                appendPlain(letters.charAt(i), regex);
            }
        }
        regex.append(']');
    }

    private static void appendPlain(char letter, StringBuilder regex) {
        if (letter < 128 && !Character.isLetterOrDigit(letter)) {
            regex.append('\\');
        }
        regex.append(letter);
    }
}
