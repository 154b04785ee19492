package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Positions;

/**
 * Gathers the output batches of a shuffled join: {@code (key, (left value, right value))}, or left pairs for a semi or anti join.
 * The key is that of the left row if there is one. A batch is valid until the next call. Confined to the task's thread.
 */
final class JoinOutput {
    private final boolean emitsPairs;
    private final Batch output;
    private final int[] allPositions = new int[Batch.MAX_ROWS];

    JoinOutput(JoinType type, RowType left, RowType right) {
        this.emitsPairs = type.emitsPairs();
        this.output = new Batch(
                emitsPairs
                        ? RowType.pair(left.parts().get(0), RowType.pair(nullableValue(left), nullableValue(right)))
                        : left);
        Positions.ascend(0, allPositions.length, allPositions);
    }

    private static RowType nullableValue(RowType pairs) {
        return RowType.nullable(pairs.parts().get(1));
    }

    /** Returns the joined rows of some probe positions and as many build positions. */
    Batch matched(
            Batch probe, int[] probePositions, JoinTable table, int[] buildPositions, boolean buildsLeft, int count) {
        output.size(count);
        Batch buildKeys = buildsLeft ? table.rowKeys() : null;
        if (buildKeys == null) {
            output.keys().pick(probe.keys(), probePositions, 0, count);
        } else {
            output.keys().pick(buildKeys, buildPositions, 0, count);
        }
        gather(side(buildsLeft), table.values(), buildPositions, count);
        gather(side(!buildsLeft), probe.values(), probePositions, count);
        return output;
    }

    /** Returns some pairs of one side without a partner. */
    Batch alone(Batch pairs, boolean isLeft, int[] positions, int count) {
        if (!emitsPairs) {
            output.pick(pairs, positions, 0, count);
            return output;
        }
        output.size(count);
        output.keys().pick(pairs.keys(), positions, 0, count);
        gather(side(isLeft), pairs.values(), positions, count);
        side(!isLeft).blank();
        return output;
    }

    /** Returns all pairs of a batch without a partner. */
    Batch alone(Batch pairs, boolean isLeft) {
        return emitsPairs ? alone(pairs, isLeft, allPositions, pairs.size()) : pairs;
    }

    private Batch side(boolean isLeft) {
        return output.values().part(isLeft ? 0 : 1);
    }

    private static void gather(Batch nullable, Batch values, int[] positions, int count) {
        nullable.column(0).fill(1);
        nullable.part(0).pick(values, positions, 0, count);
    }
}
