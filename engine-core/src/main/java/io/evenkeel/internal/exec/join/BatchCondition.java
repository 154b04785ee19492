package io.evenkeel.internal.exec.join;

import static io.evenkeel.internal.hash.GroupByHash.NONE;

import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.internal.vector.Batch;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies the condition of a join to probe rows whose keys have been looked up. Each row gets a group of its own, of the build
 * rows that it matches, so that {@link Matches} treats it like any join. A {@link VectorFinder} finds them if it can, and
 * otherwise a {@link MatchFinder}. Confined to the task's thread.
 */
final class BatchCondition {

    private final JoinSpec spec;
    private final JoinMatch match;
    private final MatchIndex index;
    private final JoinRows build;
    private final Runnable checkCancelled;
    private final MatchFinder calls;
    private final FoundMatches found = new FoundMatches();

    /** For each probe row, where its matches start in {@link #found}. */
    private final int[] starts = new int[Batch.MAX_ROWS + 1];

    /** Created once so many pairs have had equal keys that it pays to compile the condition. */
    private @Nullable VectorFinder vectors;

    private long pairs;

    /** The current batch, and whether {@link #vectors} has started on it. */
    private @Nullable JoinRows probe;

    private int size;
    private boolean isVectorized;

    /** Those of its rows that have a group: their indexes, positions and groups. */
    private final int[] rows = new int[Batch.MAX_ROWS];

    private final int[] positions = new int[Batch.MAX_ROWS];
    private final int[] groups = new int[Batch.MAX_ROWS];
    private int count;
    private int next;

    BatchCondition(JoinSpec spec, JoinMatch match, MatchIndex index, JoinRows build, Runnable checkCancelled) {
        this.spec = spec;
        this.match = match;
        this.index = index;
        this.build = build;
        this.checkCancelled = checkCancelled;
        this.calls = new MatchFinder(spec, match, index, build.objects());
    }

    /** Returns whether it may run for a batch before the next functions run for the first row. */
    boolean isPure() {
        return match.isPure();
    }

    /** Returns the parts of a probe value that it reads. */
    PartsRead partsRead() {
        return match.partsRead(true);
    }

    /** Returns the array that has the groups of the last call of {@link #narrow}, as {@link JoinTable#starts}. */
    int[] starts() {
        return starts;
    }

    /** Returns whether the last matches were found on vectors. */
    boolean isVectorized() {
        return isVectorized;
    }

    /**
     * Starts on a batch of probe rows.
     *
     * @param selected the position of each row
     * @param keyGroups the group of each row's key, or {@code NONE}
     * @param usesVectors whether the optimizer rules allow that the condition is not called
     */
    void start(JoinRows values, int[] selected, int[] keyGroups, int rowCount, boolean usesVectors) {
        probe = values;
        size = rowCount;
        count = 0;
        next = 0;
        for (int row = 0; row < rowCount; row++) {
            rows[count] = row;
            positions[count] = selected[row];
            groups[count] = keyGroups[row];
            count += keyGroups[row] == NONE ? 0 : 1;
        }
        for (int row = 0; row < count && pairs < ColumnRows.FEWEST_ROWS; row++) {
            pairs += index.end(groups[row]) - index.start(groups[row]);
        }
        isVectorized = usesVectors && count > 0 && pairs >= ColumnRows.FEWEST_ROWS;
        if (isVectorized) {
            vectors = vectors == null ? new VectorFinder(spec, match, index, build, checkCancelled) : vectors;
            isVectorized = vectors.start(values.columns().get(), positions, groups, count);
        }
    }

    /**
     * Replaces the groups of the next rows, until they have at least {@code limit} matches.
     *
     * @param from 0, or the previous result
     * @return the index after the last row whose group was replaced
     */
    int narrow(int[] keyGroups, int from, int limit) throws FailedRowException {
        found.clear(next, count);
        int last = isVectorized ? Objects.requireNonNull(vectors).find(next, limit, found) : NONE;
        if (last == NONE) {
            isVectorized = false;
            found.clear(next, count);
            last = call(limit);
        }
        int to = last == count ? size : rows[last];
        int start = 0;
        for (int row = from; row < to; row++) {
            int matches = keyGroups[row] == NONE ? 0 : found.count(next++);
            starts[row] = start;
            start += matches;
            keyGroups[row] = matches == 0 ? NONE : row;
        }
        starts[to] = start;
        return to;
    }

    private int call(int limit) throws FailedRowException {
        int row = next;
        for (; row < count && found.size() < limit; row++) {
            checkCancelled.run();
            int matches = find(positions[row], groups[row]);
            for (int i = 0; i < matches; i++) {
                found.add(row, calls.position(i));
            }
        }
        return row;
    }

    private int find(int position, int group) throws FailedRowException {
        try {
            return calls.find(Objects.requireNonNull(probe).objects().apply(position), group);
        } catch (Exception e) {
            throw new FailedRowException(position, e);
        }
    }

    /** Replaces positions in the groups of {@link #narrow} by those of the build rows. */
    void resolve(int[] matches, int length) {
        for (int row = 0; row < length; row++) {
            matches[row] = matches[row] == NONE ? NONE : found.position(matches[row]);
        }
    }
}
