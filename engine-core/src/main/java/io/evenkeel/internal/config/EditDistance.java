package io.evenkeel.internal.config;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * The case-insensitive edit distance: the number of substitutions, insertions, deletions and transpositions between two
 * words.
 */
public final class EditDistance {

    private static final int SHORTEST_BEGINNING = 3;
    private static final int LETTERS_FOR_EACH_CHANGE = 3;

    private EditDistance() {}

    /** Returns the restricted Damerau-Levenshtein distance. */
    public static int between(String one, String other) {
        String from = one.toLowerCase(Locale.ROOT);
        String to = other.toLowerCase(Locale.ROOT);
        int[] beforeLast = new int[to.length() + 1];
        int[] last = new int[to.length() + 1];
        int[] current = new int[to.length() + 1];
        Arrays.setAll(last, i -> i);
        for (int i = 1; i <= from.length(); i++) {
            current[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int change = from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1;
                int best = Math.min(last[j - 1] + change, 1 + Math.min(last[j], current[j - 1]));
                boolean swapped = i > 1
                        && j > 1
                        && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1);
                current[j] = swapped ? Math.min(best, beforeLast[j - 2] + 1) : best;
            }
            int[] free = beforeLast;
            beforeLast = last;
            last = current;
            current = free;
        }
        return last[to.length()];
    }

    /**
     * Returns the word that was probably meant: one with this prefix, else the nearest; ties are broken alphabetically.
     * Empty if none is near: a third of the letters after a common prefix such as {@code spark.shuffle.} may differ.
     */
    public static Optional<String> nearest(String word, Collection<String> words) {
        return words.stream()
                .filter(known -> begins(word, known) || isNear(word, known))
                .min(Comparator.comparing((String known) -> !begins(word, known))
                        .thenComparingInt(known -> between(word, known))
                        .thenComparing(Comparator.naturalOrder()));
    }

    private static boolean begins(String word, String known) {
        return word.length() >= SHORTEST_BEGINNING && known.regionMatches(true, 0, word, 0, word.length());
    }

    private static boolean isNear(String word, String known) {
        int common = 0;
        for (int i = 0; i < Math.min(word.length(), known.length()) && word.charAt(i) == known.charAt(i); i++) {
            if (!Character.isLetterOrDigit(word.charAt(i))) {
                common = i + 1;
            }
        }
        int longer = Math.max(word.length(), known.length()) - common;
        return LETTERS_FOR_EACH_CHANGE * between(word, known) <= longer;
    }
}
