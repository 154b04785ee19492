package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects a task's rows in a join whose hot keys are split over several tasks: either the rows of these keys, or all others.
 * Confined to the task's thread.
 */
final class SplitKeyFilter implements BatchSource {

    private final BatchSource input;
    private final List<Object> keys;
    private final long[] hashes;
    private final boolean selectsKeys;
    private final BatchHasher hasher = new BatchHasher();
    private final Batch selected;
    private final int[] positions = new int[Batch.MAX_ROWS];

    /** Per key: the encoding of the last row that equalled it, which saves decoding the rows that follow. */
    private final byte[][] encodings;

    private final ByteWriter encoded = new ByteWriter(0);

    /**
     * Takes over an input whose batches all have one row type.
     *
     * @param selectsKeys whether the rows of the keys are selected, or all others
     */
    SplitKeyFilter(BatchSource input, RowType pairs, List<Object> keys, boolean selectsKeys) {
        this.input = input;
        this.keys = keys;
        this.hashes = keys.stream().mapToLong(StructuralHash::hash).toArray();
        this.selectsKeys = selectsKeys;
        this.selected = new Batch(pairs);
        this.encodings = new byte[keys.size()][];
    }

    @Override
    public @Nullable Batch next() throws IOException {
        for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
            Batch rowKeys = pairs.keys();
            long[] rowHashes = hasher.of(rowKeys);
            int count = 0;
            for (int row = 0; row < pairs.size(); row++) {
                positions[count] = row;
                count += isSplitKey(rowKeys, row, rowHashes[row]) == selectsKeys ? 1 : 0;
            }
            if (count == pairs.size()) {
                return pairs;
            } else if (count > 0) {
                selected.pick(pairs, positions, 0, count);
                return selected;
            }
        }
        return null;
    }

    private boolean isSplitKey(Batch rowKeys, int row, long hash) {
        for (int key = 0; key < hashes.length; key++) {
            if (hashes[key] == hash && isEqual(rowKeys, row, key)) {
                return true;
            }
        }
        return false;
    }

    private boolean isEqual(Batch rowKeys, int row, int key) {
        encoded.reset();
        rowKeys.write(row, encoded);
        byte[] known = encodings[key];
        if (known != null && Arrays.equals(known, 0, known.length, encoded.array(), 0, encoded.position())) {
            return true;
        }
        boolean isEqual = StructuralEquality.equals(keys.get(key), rowKeys.value(row));
        if (isEqual) {
            encodings[key] = encoded.toByteArray();
        }
        return isEqual;
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
