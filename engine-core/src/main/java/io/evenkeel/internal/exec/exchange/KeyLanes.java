package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.util.List;

/**
 * A round of a join that assigns each hot key of one side a lane. The driver then knows the exact number of rows of
 * each key, and can split keys one by one. Immutable.
 *
 * @param movesRows whether the rows are written, those of all other keys to the rest lane; otherwise each row of a hot
 *     key     is only counted, by writing a placeholder
 */
public record KeyLanes(boolean movesRows) implements Redistribution.Round {

    @Override
    public List<Redistribution.Source> sources() {
        return List.of(Redistribution.Source.rows(0));
    }

    @Override
    public void run(ReduceInputs inputs, HotPart part, LaneWriter output) throws Exception {
        HotKeyMatcher matcher = new HotKeyMatcher(part, inputs.codecs());
        int[] lanes = new int[Batch.MAX_ROWS];
        try (BatchSource source = inputs.batches(0)) {
            for (Batch pairs = source.next(); pairs != null; pairs = source.next()) {
                matcher.match(pairs.keys(), movesRows ? part.restLane() : LaneWriter.NOWHERE, lanes);
                if (movesRows) {
                    output.write(pairs, lanes);
                } else {
                    count(lanes, pairs.size(), output);
                }
            }
        }
    }

    private static void count(int[] lanes, int rows, LaneWriter output) throws Exception {
        for (int row = 0; row < rows; row++) {
            if (lanes[row] != LaneWriter.NOWHERE) {
                output.write(lanes[row], true, true);
            }
        }
    }
}
