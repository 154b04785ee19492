package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.exec.project.RegexNode.Quantifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the part of {@link Pattern}'s syntax that {@link AsciiRegex} runs. The pattern is known to be valid, and the
 * JDK decides which characters belong to a class. Methods throw {@link NotVectorizableException} for any other syntax.
 * Confined to one thread.
 */
final class RegexParser {
    /** Bounds the depth of the recursion, here and in a match. */
    private static final int MAX_NODES = 500;

    /** Matches the syntax for exactly one character. */
    private static final Pattern CHARACTER =
            Pattern.compile("[\\p{ASCII}&&[^$|()\\[{^?*+\\\\]]|\\\\[\\p{Punct} sSwWdDhHtnr]|\\\\[pP]\\{\\w+}"
                    + "|\\[\\^?+]?+(?:[^\\[\\]\\\\]|\\\\[^QEc])*+]");

    private static final Pattern FLAGS = Pattern.compile("\\(\\?[is]+\\)");
    private static final Pattern GROUP = Pattern.compile("\\((?:(\\?:)|\\?<(\\w+)>|(?!\\?))");
    private static final Pattern QUANTIFIER = Pattern.compile("(?:([?*+])|\\{(\\d+)(,(\\d+)?)?})([?+]?)");

    /** A part of the pattern, whose function puts it in front of the rest. */
    private record Term(boolean mayBeEmpty, UnaryOperator<RegexNode> before) {}

    private record Count(int min, int max, Quantifier quantifier) {}

    /** The number of each named group. */
    final Map<String, Integer> names = new HashMap<>();

    private final Pattern pattern;
    private final String syntax;
    private final String leadingFlags;
    private final Map<String, boolean[]> classes = new HashMap<>();
    private int position;
    private int nextGroup = 1;
    private int nodes;

    RegexParser(Pattern pattern) {
        this.pattern = pattern;
        this.syntax = pattern.pattern();
        Matcher flags = take(FLAGS);
        this.leadingFlags = flags == null ? "" : flags.group();
    }

    /** Returns the first step of the pattern, which is followed by the given one. */
    RegexNode parse(RegexNode last) {
        NotVectorizableException.unless(
                (pattern.flags() & ~(Pattern.CASE_INSENSITIVE | Pattern.DOTALL)) == 0 && syntax.length() <= MAX_NODES);
        Term all = alternatives();
        NotVectorizableException.unless(position == syntax.length());
        return all.before().apply(last);
    }

    private Term alternatives() {
        int fromGroup = nextGroup;
        List<Term> alternatives = new ArrayList<>();
        do {
            List<Term> terms = new ArrayList<>();
            while (position < syntax.length() && "|)".indexOf(syntax.charAt(position)) < 0) {
                terms.add(term());
            }
            alternatives.add(sequence(terms));
        } while (skip('|'));
        return alternatives.size() == 1 ? alternatives.get(0) : choice(alternatives, fromGroup);
    }

    private Term sequence(List<Term> terms) {
        return new Term(terms.stream().allMatch(Term::mayBeEmpty), next -> {
            RegexNode first = next;
            for (int i = terms.size() - 1; i >= 0; i--) {
                NotVectorizableException.unless(++nodes <= MAX_NODES);
                first = terms.get(i).before().apply(first);
            }
            return first;
        });
    }

    private Term choice(List<Term> alternatives, int fromGroup) {
        int toGroup = nextGroup;
        return new Term(
                alternatives.stream().anyMatch(Term::mayBeEmpty),
                next -> new RegexNode.Choice(
                        alternatives.stream()
                                .map(term -> term.before().apply(next))
                                .toList(),
                        fromGroup,
                        toGroup));
    }

    private Term term() {
        boolean isEnd = skip('$');
        if (isEnd || skip('^')) {
            return new Term(true, next -> new RegexNode.Anchor(isEnd, next));
        }
        Matcher opening = take(GROUP);
        if (opening != null) {
            int fromGroup = nextGroup;
            return repeated(group(opening), fromGroup);
        }
        Matcher character = take(CHARACTER);
        if (character == null) {
            throw new NotVectorizableException();
        }
        boolean[] members = classes.computeIfAbsent(character.group(), this::members);
        Count count = count();
        return count == null
                ? new Term(false, next -> new RegexNode.One(members, next))
                : new Term(
                        count.min() == 0,
                        next -> new RegexNode.Run(members, count.min(), count.max(), count.quantifier(), next));
    }

    private boolean[] members(String character) {
        boolean[] members = new boolean[RegexNode.ASCII];
        try {
            Matcher matcher =
                    Pattern.compile(leadingFlags + character, pattern.flags()).matcher("");
            for (int code = 0; code < members.length; code++) {
                members[code] = matcher.reset(Character.toString(code)).matches();
            }
        } catch (RuntimeException e) { // the JDK fails for some odd classes, such as empty intersections
            throw new NotVectorizableException();
        }
        return members;
    }

    private Term group(Matcher opening) {
        int number = opening.group(1) == null ? nextGroup++ : 0;
        if (opening.group(2) != null) {
            names.put(opening.group(2), number);
        }
        Term inner = alternatives();
        NotVectorizableException.unless(skip(')'));
        return number == 0
                ? inner
                : new Term(
                        inner.mayBeEmpty(),
                        next -> new RegexNode.Save(
                                2 * number, inner.before().apply(new RegexNode.Save(2 * number + 1, next))));
    }

    /**
     * Other repetitions are left to the JDK, which has its own rules for empty iterations and for the groups in them.
     */
    private Term repeated(Term group, int fromGroup) {
        boolean isOptional = syntax.startsWith("?", position);
        Count count = count();
        if (count == null) {
            return group;
        }
        NotVectorizableException.unless(count.quantifier() == Quantifier.GREEDY);
        if (isOptional) {
            return choice(List.of(group, sequence(List.of())), fromGroup);
        }
        NotVectorizableException.unless(count.min() == count.max() && fromGroup == nextGroup && !group.mayBeEmpty());
        return sequence(Collections.nCopies(count.min(), group));
    }

    private @Nullable Count count() {
        Matcher found = take(QUANTIFIER);
        if (found == null) {
            return null;
        }
        Quantifier quantifier = switch (found.group(5)) {
            case "?" -> Quantifier.RELUCTANT;
            case "+" -> Quantifier.POSSESSIVE;
            default -> Quantifier.GREEDY;
        };
        String sign = found.group(1);
        if (sign != null) {
            return new Count(sign.equals("+") ? 1 : 0, sign.equals("?") ? 1 : Integer.MAX_VALUE, quantifier);
        }
        int min = Integer.parseInt(found.group(2));
        int max = found.group(4) == null ? Integer.MAX_VALUE : Integer.parseInt(found.group(4));
        return new Count(min, found.group(3) == null ? min : max, quantifier);
    }

    private boolean skip(char expected) {
        boolean isNext = position < syntax.length() && syntax.charAt(position) == expected;
        position += isNext ? 1 : 0;
        return isNext;
    }

    private @Nullable Matcher take(Pattern token) {
        Matcher found = token.matcher(syntax).region(position, syntax.length());
        if (!found.lookingAt()) {
            return null;
        }
        position = found.end();
        return found;
    }
}
