package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.exec.exchange.HotPart;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * One lane of a hot partition that is not shuffled again: the task reads the whole partition, and skips the rows of the other
 * {@link KeyLanes}. With k hot keys there are 2k + 1 lanes, one for each key and one for the keys around them. Confined to the
 * task's thread.
 */
public final class IsolatedKeys {

    private final ReduceInputs all;
    private final HotPart part;

    public IsolatedKeys(ReduceInputs all, HotPart part) {
        this.all = all;
        this.part = part;
    }

    /** Returns whether the lane has a single key. */
    public boolean isOfHotKey() {
        return new KeyLanes(part, all).isOfHotKey(part.index());
    }

    /** Returns the inputs with only the rows of the lane. */
    public ReduceInputs inputs() {
        return all.filtered(Lane::new);
    }

    private final class Lane implements BatchSource {

        private final BatchSource input;
        private final KeyLanes keyLanes = new KeyLanes(part, all);
        private final int[] lanes = new int[Batch.MAX_ROWS];
        private final int[] rows = new int[Batch.MAX_ROWS];

        private @Nullable Batch picked;

        Lane(BatchSource input) {
            this.input = input;
        }

        @Override
        public @Nullable Batch next() throws IOException {
            for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
                keyLanes.of(pairs.keys(), lanes);
                int count = 0;
                for (int row = 0; row < pairs.size(); row++) {
                    rows[count] = row;
                    count += lanes[row] == part.index() ? 1 : 0;
                }
                if (count == pairs.size()) {
                    return pairs;
                } else if (count > 0) {
                    picked = picked == null || !picked.rowType().equals(pairs.rowType())
                            ? new Batch(pairs.rowType())
                            : picked;
                    picked.pick(pairs, rows, 0, count);
                    return picked;
                }
            }
            return null;
        }

        @Override
        public void close() throws IOException {
            input.close();
        }
    }
}
