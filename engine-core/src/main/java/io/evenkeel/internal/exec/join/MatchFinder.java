package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.record.Pair;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the matches of one probe row at a time by calling the functions of a condition. This defines the result of a
 * conditional join, including its exceptions. Confined to one thread.
 */
@SuppressWarnings("NullAway") // rows and bounds may be null
final class MatchFinder {

    private static final int CANDIDATES = 64;

    private final JoinMatch match;
    private final MatchIndex index;
    private final MatchIndex.Search search;
    private final IntFunction<@Nullable Object> rows;
    private final boolean buildsLeft;
    private final boolean stopsAtFirst;
    private final int[] candidates = new int[CANDIDATES];
    private int[] found = new int[16];

    /** @param spec only a plain predicate allows that the build rows are the left ones */
    MatchFinder(JoinSpec spec, JoinMatch match, MatchIndex index, IntFunction<@Nullable Object> rows) {
        this.match = match;
        this.index = index;
        this.search = index.new Search(1);
        this.rows = rows;
        this.buildsLeft = spec.buildsLeft();
        this.stopsAtFirst = match.matchesOnce(spec.type());
    }

    /** Finds the matches of a probe row among the build rows of a group, and returns their number. */
    int find(@Nullable Object probe, int group) throws Exception {
        if (match.kind() != JoinMatch.Kind.PREDICATE) {
            search.probeLows.storeOnly(match.left().low().apply(probe));
        }
        if (match.kind().isRange()) {
            search.probeHighs.storeOnly(match.left().high().apply(probe));
        }
        int count = 0;
        int from = search.first(0, group);
        for (int max = stopsAtFirst ? 1 : CANDIDATES; ; max = Math.min(2 * max, CANDIDATES)) {
            int size = search.candidates(0, group, from, candidates, 0, max);
            for (int i = 0; i < size; i++) {
                int position = index.position(candidates[i]);
                if (accepts(probe, position)) {
                    found = count == found.length ? Arrays.copyOf(found, 2 * count) : found;
                    found[count++] = position;
                    if (stopsAtFirst) {
                        return count;
                    }
                }
            }
            if (size < max) {
                return count;
            }
            from = candidates[size - 1] + 1;
        }
    }

    private boolean accepts(Object probe, int position) throws Exception {
        if (match.predicate() == null) {
            return true;
        }
        Object build = rows.apply(position);
        return match.predicate().test(buildsLeft ? new Pair<>(build, probe) : new Pair<>(probe, build));
    }

    /** Returns the build position of one of the last matches. */
    int position(int number) {
        return found[number];
    }
}
