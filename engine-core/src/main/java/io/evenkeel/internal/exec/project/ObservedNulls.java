package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import java.util.BitSet;

/** Tracks which null flags of a stream of batches have marked a null so far. Confined to the task's thread. */
public final class ObservedNulls {
    private final BitSet watched = new BitSet();
    private final BitSet seen = new BitSet();

    /** Watches the null flag in a column, unless it has already had a null. */
    public void watch(int flag) {
        watched.set(flag, !seen.get(flag));
    }

    /** Returns whether a batch has the first null of a watched flag. */
    public boolean observe(Batch batch) {
        boolean isNew = false;
        for (int flag = watched.nextSetBit(0); flag >= 0; flag = watched.nextSetBit(flag + 1)) {
            Vector isPresent = batch.column(flag);
            isPresent.settle(batch.size());
            if (!isPresent.isAlwaysSet()) {
                watched.clear(flag);
                seen.set(flag);
                isNew = true;
            }
        }
        return isNew;
    }

    /** Returns whether a flag has had a null. */
    public boolean hasNull(int flag) {
        return seen.get(flag);
    }

    /** Returns a copy for a range of columns, numbered from 0, that watches nothing. */
    public ObservedNulls within(int from, int to) {
        ObservedNulls part = new ObservedNulls();
        part.seen.or(seen.get(from, to));
        return part;
    }
}
