package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.exec.project.RegexNode.Quantifier;
import io.evenkeel.internal.lambda.MatchMode;
import io.evenkeel.internal.vector.Dictionary;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Pattern} on the bytes of ASCII strings. It backtracks in the same order as the JDK, and so finds the
 * same groups, but tests a character by one table lookup and recurses only where there is a choice. Confined to one
 * thread.
 */
final class AsciiRegex {
    private final RegexNode root;
    private final boolean searches;
    private final Map<String, Integer> names;

    /**
     * The start and the end of each group of the last match, counted from the start of the string; -1 for an absent
     * group.
     */
    final int[] bounds;

    private AsciiRegex(Pattern pattern, MatchMode mode) {
        RegexParser parser = new RegexParser(pattern);
        RegexNode accept = new RegexNode.Accept();
        this.root = parser.parse(mode == MatchMode.WHOLE ? new RegexNode.Anchor(true, accept) : accept);
        this.searches = mode == MatchMode.ANYWHERE && !(root instanceof RegexNode.Anchor anchor && !anchor.isEnd());
        this.names = parser.names;
        this.bounds = new int[2 * (pattern.matcher("").groupCount() + 1)];
    }

    /** Returns empty if the pattern has syntax or flags that only the JDK supports. */
    static Optional<AsciiRegex> of(Pattern pattern, MatchMode mode) {
        try {
            return Optional.of(new AsciiRegex(pattern, mode));
        } catch (NotVectorizableException e) {
            return Optional.empty();
        }
    }

    /** Returns whether an entry is ASCII and has no final line terminator, before which {@code $} would match too. */
    static boolean takes(Dictionary strings, int id) {
        int last = strings.length(id) == 0 ? 0 : strings.array()[strings.start(id + 1) - 1];
        return last != '\n' && last != '\r' && strings.isAscii(id);
    }

    /** Returns the number of a named group, or -1. */
    int numberOf(String name) {
        return names.getOrDefault(name, -1);
    }

    /**
     * Returns whether the string from {@code start} to {@code end} has a match that begins at {@code from}, or later in
     * a search.
     */
    boolean match(byte[] bytes, int start, int end, int from) {
        boolean[] first = root.first();
        for (int at = from; at <= (searches ? end : from); at++) {
            if (mayStart(first, bytes, end, at) && match(root, bytes, start, end, at)) {
                bounds[0] = at - start;
                return true;
            }
        }
        return false;
    }

    private static boolean mayStart(boolean @Nullable [] first, byte[] bytes, int end, int at) {
        return first == null || (at < end && first[bytes[at]]);
    }

    private boolean match(RegexNode first, byte[] bytes, int start, int end, int from) {
        int at = from;
        for (RegexNode node = first; ; ) {
            if (node instanceof RegexNode.One one) {
                if (at == end || !one.first()[bytes[at++]]) {
                    return false;
                }
                node = one.next();
            } else if (node instanceof RegexNode.Save save) {
                bounds[save.bound()] = at - start;
                node = save.next();
            } else if (node instanceof RegexNode.Run run) {
                if (run.quantifier() != Quantifier.POSSESSIVE) {
                    return run.quantifier() == Quantifier.GREEDY
                            ? matchGreedy(run, bytes, start, end, at)
                            : matchReluctant(run, bytes, start, end, at);
                }
                int after = skip(run, bytes, end, at);
                if (after - at < run.min()) {
                    return false;
                }
                at = after;
                node = run.next();
            } else if (node instanceof RegexNode.Anchor anchor) {
                if (at != (anchor.isEnd() ? end : start)) {
                    return false;
                }
                node = anchor.next();
            } else {
                bounds[1] = at - start;
                return !(node instanceof RegexNode.Choice choice) || matchAny(choice, bytes, start, end, at);
            }
        }
    }

    /** Returns the end of the longest run. */
    private static int skip(RegexNode.Run run, byte[] bytes, int end, int from) {
        boolean[] members = run.members();
        int limit = from + Math.min(run.max(), end - from);
        int at = from;
        while (at < limit && members[bytes[at]]) {
            at++;
        }
        return at;
    }

    private boolean matchGreedy(RegexNode.Run run, byte[] bytes, int start, int end, int from) {
        boolean[] following = run.next().first();
        for (int at = skip(run, bytes, end, from); at - from >= run.min(); at--) {
            if (mayStart(following, bytes, end, at) && match(run.next(), bytes, start, end, at)) {
                return true;
            }
        }
        return false;
    }

    private boolean matchReluctant(RegexNode.Run run, byte[] bytes, int start, int end, int from) {
        boolean[] following = run.next().first();
        for (int at = from; ; at++) {
            if (at - from >= run.min()
                    && mayStart(following, bytes, end, at)
                    && match(run.next(), bytes, start, end, at)) {
                return true;
            } else if (at == end || at - from == run.max() || !run.members()[bytes[at]]) {
                return false;
            }
        }
    }

    /** Only a choice can leave a group out, so only it has to reset bounds. */
    private boolean matchAny(RegexNode.Choice choice, byte[] bytes, int start, int end, int from) {
        for (int i = 0; i < choice.alternatives().size(); i++) {
            Arrays.fill(bounds, 2 * choice.fromGroup(), 2 * choice.toGroup(), -1);
            if (match(choice.alternatives().get(i), bytes, start, end, from)) {
                return true;
            }
        }
        return false;
    }
}
