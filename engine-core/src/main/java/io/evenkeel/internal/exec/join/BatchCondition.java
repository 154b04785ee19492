package io.evenkeel.internal.exec.join;

import static io.evenkeel.internal.hash.GroupByHash.NONE;

import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;

/**
 * Applies the condition of a join to probe rows whose keys have been looked up. Each row gets a group of its own, of the build
 * rows that it matches, so that {@link Matches} treats it like any join. Confined to the task's thread.
 */
final class BatchCondition {

    private final MatchIndex.Finder finder;
    private final JoinMatch match;

    /** For each probe row, where its matches start in {@link #buildPositions}. */
    private final int[] starts = new int[Batch.MAX_ROWS + 1];

    private int[] buildPositions = new int[Batch.MAX_ROWS];

    BatchCondition(MatchIndex.Finder finder, JoinMatch match) {
        this.finder = finder;
        this.match = match;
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

    /**
     * Replaces the groups of some of the selected rows, until they have a batch of matches.
     *
     * @param values creates the probe values
     * @return the index after the last row whose group was replaced
     */
    int narrow(RecordLoops values, Vector[] columns, int[] selected, int[] groups, int from, int to)
            throws FailedRowException {
        int size = 0;
        int row = from;
        for (; row < to && size < Batch.MAX_ROWS; row++) {
            int count = groups[row] == NONE ? 0 : find(values, columns, selected[row], groups[row]);
            if (buildPositions.length < size + count) {
                buildPositions = Arrays.copyOf(buildPositions, size + count + Batch.MAX_ROWS);
            }
            starts[row] = size;
            for (int i = 0; i < count; i++) {
                buildPositions[size++] = finder.position(i);
            }
            groups[row] = count == 0 ? NONE : row;
        }
        starts[row] = size;
        return row;
    }

    private int find(RecordLoops values, Vector[] columns, int position, int group) throws FailedRowException {
        try {
            return finder.find(values.row(columns, position), group);
        } catch (Exception e) {
            throw new FailedRowException(position, e);
        }
    }

    /** Replaces positions in the groups of {@link #narrow} by those of the build rows. */
    void resolve(int[] positions, int count) {
        for (int row = 0; row < count; row++) {
            positions[row] = positions[row] == NONE ? NONE : buildPositions[positions[row]];
        }
    }
}
