package io.evenkeel.internal.exec.project;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A step of an {@link AsciiRegex}, which leads to the rest of the pattern. The steps form no cycle. Immutable.
 */
@SuppressWarnings("ArrayRecordComponent") // the tables are never changed or compared
sealed interface RegexNode {
    /** The number of ASCII characters, and so the length of a table. */
    int ASCII = 128;

    /** Returns the characters with which the rest of a match can start; null if they are not known. */
    default boolean @Nullable [] first() {
        return null;
    }

    /** The end of the pattern. */
    record Accept() implements RegexNode {}

    /** The start or the end of the string. */
    record Anchor(boolean isEnd, RegexNode next) implements RegexNode {}

    /** Stores the position as a bound of a group. */
    record Save(int bound, RegexNode next) implements RegexNode {
        @Override
        public boolean @Nullable [] first() {
            return next.first();
        }
    }

    /** One character of a class. */
    record One(boolean[] first, RegexNode next) implements RegexNode {}

    enum Quantifier {
        GREEDY,
        RELUCTANT,
        POSSESSIVE
    }

    /** A run of characters of a class. */
    record Run(boolean[] members, int min, int max, Quantifier quantifier, RegexNode next) implements RegexNode {
        /** A run need not backtrack if the rest cannot start with any of its characters. */
        public Run {
            boolean[] following = next.first();
            if (following != null && IntStream.range(0, ASCII).noneMatch(code -> members[code] && following[code])) {
                quantifier = Quantifier.POSSESSIVE;
            }
        }

        @Override
        public boolean @Nullable [] first() {
            return min > 0 ? members : null;
        }
    }

    /** Alternatives in the order of preference, which contain the groups from one number up to another. */
    record Choice(List<RegexNode> alternatives, int fromGroup, int toGroup) implements RegexNode {}
}
