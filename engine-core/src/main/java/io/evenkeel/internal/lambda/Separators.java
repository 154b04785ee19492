package io.evenkeel.internal.lambda;

import java.util.regex.Pattern;

/** Recognises the regular expressions by which a string can be split without a matcher. Stateless. */
public final class Separators {

    private static final Pattern ONE_CHARACTER = Pattern.compile("[\\p{ASCII}&&[^.$|()\\[{^?*+\\\\]]|\\\\\\p{Punct}");

    private static final Pattern SEPARATORS = Pattern.compile(
            "(" + ONE_CHARACTER + "|\\\\[sSwWdDtn]|\\\\[pP]\\{\\w+}|\\[([^\\[\\]\\\\]|\\\\[^QEc])+])\\+?");

    private Separators() {}

    /** Returns whether an expression matches exactly its last character, which is ASCII. */
    public static boolean isOneCharacter(String regex) {
        return ONE_CHARACTER.matcher(regex).matches();
    }

    /** Returns whether it matches one character of a class, or a run of such. */
    public static boolean isSimple(String regex) {
        return SEPARATORS.matcher(regex).matches();
    }
}
