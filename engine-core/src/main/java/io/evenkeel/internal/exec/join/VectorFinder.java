package io.evenkeel.internal.exec.join;

import static io.evenkeel.internal.hash.GroupByHash.NONE;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.PairFilter;
import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the same matches as a {@link MatchFinder} for a batch of probe rows, without creating their objects. It collects
 * candidate pairs from the index, and tests the predicate on a batch of them at a time.
 *
 * <p>If the first match of a row is enough, it works in rounds: each takes twice as many candidates as the previous one,
 * for the rows that have no match yet. So it tests at most about twice the pairs that a loop does. The surplus pairs are
 * not observable, because it gives up instead of throwing. Confined to the task's thread.
 */
final class VectorFinder {

    private final JoinSpec spec;
    private final JoinMatch match;
    private final MatchIndex index;
    private final MatchIndex.Search search;
    private final JoinRows build;
    private final Runnable checkCancelled;

    // What depends on the form of the probe rows.
    private @Nullable RowForm form;
    private @Nullable BoundColumns bounds;
    private @Nullable PairFilter filter;
    private Vector[] buildColumns = {};

    /** The current probe rows: their vectors, and the position and group of each. */
    private Vector[] probeColumns = {};

    private int[] positions = {};
    private int[] groups = {};
    private int count;

    /** The candidate pairs that wait for their test: the number of the probe row and both positions. */
    private final int[] pairRows = new int[Batch.MAX_ROWS];

    private final int[] pairProbes = new int[Batch.MAX_ROWS];
    private final int[] pairBuilds = new int[Batch.MAX_ROWS];
    private int pairs;

    /** For each probe row, the index from which its candidates are untested, or {@code NONE} if it has no more. */
    private final int[] cursors = new int[Batch.MAX_ROWS];

    private final int[] unmatched = new int[Batch.MAX_ROWS];
    private final int[] firstMatches = new int[Batch.MAX_ROWS];

    VectorFinder(JoinSpec spec, JoinMatch match, MatchIndex index, JoinRows build, Runnable checkCancelled) {
        this.spec = spec;
        this.match = match;
        this.index = index;
        this.search = index.new Search(Batch.MAX_ROWS);
        this.build = build;
        this.checkCancelled = checkCancelled;
    }

    /** Starts on some probe rows, each of which has a group. Returns false if the condition has to be called for them. */
    boolean start(JoinRows.Columns probe, int[] probePositions, int[] probeGroups, int size) {
        if (!probe.loops().form().equals(form)) {
            plan(probe);
        }
        probeColumns = probe.vectors();
        positions = probePositions;
        groups = probeGroups;
        count = size;
        if (match.predicate() != null && (filter == null || filter.hasGivenUp())) {
            return false;
        }
        return match.kind() == JoinMatch.Kind.PREDICATE
                || (bounds != null
                        && bounds.compute(probeColumns, positions, count, false, search.probeLows, search.probeHighs));
    }

    private void plan(JoinRows.Columns probe) {
        RowForm probeForm = probe.loops().form();
        form = probeForm;
        if (match.kind() != JoinMatch.Kind.PREDICATE) {
            bounds = BoundColumns.of(probe.loops(), match.left(), match.kind().isRange())
                    .orElse(null);
        }
        if (match.predicate() != null) {
            JoinRows.Columns table = build.columns().get();
            RowForm buildForm = table.loops().form();
            buildColumns = table.vectors();
            filter = (spec.buildsLeft()
                            ? PairFilter.of(buildForm, probeForm, match.predicate())
                            : PairFilter.of(probeForm, buildForm, match.predicate()))
                    .orElse(null);
        }
    }

    /**
     * Adds the matches of the probe rows from a number on, until there are at least {@code limit}.
     *
     * @return the number of the next row; {@code NONE} if it has given up, and the added matches are incomplete
     */
    int find(int from, int limit, FoundMatches into) {
        pairs = 0;
        if (match.matchesOnce(spec.type())) {
            return findFirst(from, into) ? count : NONE;
        }
        int row = from;
        for (; row < count && into.size() < limit; row++) {
            cursors[row] = search.first(row, groups[row]);
            while (cursors[row] != NONE) {
                collect(row, Batch.MAX_ROWS - pairs);
                if (pairs == Batch.MAX_ROWS && !addPassing(into)) {
                    return NONE;
                }
            }
        }
        return addPassing(into) ? row : NONE;
    }

    private boolean findFirst(int from, FoundMatches into) {
        int active = count - from;
        Positions.ascend(from, active, unmatched);
        Arrays.fill(firstMatches, from, count, NONE);
        for (int row = from; row < count; row++) {
            cursors[row] = search.first(row, groups[row]);
        }
        for (int width = filter == null ? 1 : 2; active > 0; width = Math.min(2 * width, Batch.MAX_ROWS)) {
            if (!runRound(active, width)) {
                return false;
            }
            active = retainUnmatched(active);
        }
        for (int row = from; row < count; row++) {
            if (firstMatches[row] != NONE) {
                into.add(row, firstMatches[row]);
            }
        }
        return true;
    }

    private boolean runRound(int active, int width) {
        for (int i = 0; i < active; i++) {
            if (pairs + width > Batch.MAX_ROWS && !noteFirstPassing()) {
                return false;
            }
            collect(unmatched[i], width);
        }
        return noteFirstPassing();
    }

    private int retainUnmatched(int active) {
        int kept = 0;
        for (int i = 0; i < active; i++) {
            int row = unmatched[i];
            unmatched[kept] = row;
            kept += firstMatches[row] == NONE && cursors[row] != NONE ? 1 : 0;
        }
        return kept;
    }

    /** Appends the next candidates of a probe row to the pairs, at most {@code max}. */
    private void collect(int row, int max) {
        int end = search.candidates(row, groups[row], cursors[row], pairBuilds, pairs, pairs + max);
        cursors[row] = end - pairs < max ? NONE : pairBuilds[end - 1] + 1;
        for (int pair = pairs; pair < end; pair++) {
            pairRows[pair] = row;
            pairProbes[pair] = positions[row];
            pairBuilds[pair] = index.position(pairBuilds[pair]);
        }
        pairs = end;
    }

    private boolean addPassing(FoundMatches into) {
        int passing = test();
        for (int pair = 0; pair < passing; pair++) {
            into.add(pairRows[pair], pairBuilds[pair]);
        }
        return passing != NONE;
    }

    /** All pairs of a row are from one round, and there were no matches before it. */
    private boolean noteFirstPassing() {
        int passing = test();
        for (int pair = passing - 1; pair >= 0; pair--) {
            firstMatches[pairRows[pair]] = pairBuilds[pair];
        }
        return passing != NONE;
    }

    /** Ends the waiting pairs, and moves those that pass to the front. Returns their number, or {@code NONE} if it gives up. */
    private int test() {
        checkCancelled.run();
        int size = pairs;
        pairs = 0;
        if (filter == null || size == 0) {
            return size;
        }
        long[] outcomes = spec.buildsLeft()
                ? filter.test(buildColumns, pairBuilds, probeColumns, pairProbes, size)
                : filter.test(probeColumns, pairProbes, buildColumns, pairBuilds, size);
        if (outcomes == null) {
            return NONE;
        }
        int passing = 0;
        for (int pair = 0; pair < size; pair++) {
            pairRows[passing] = pairRows[pair];
            pairBuilds[passing] = pairBuilds[pair];
            passing += (int) outcomes[pair];
        }
        return passing;
    }
}
