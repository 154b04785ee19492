package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import java.util.BitSet;

/**
 * The columns that the table of a broadcast stores for some rows. A column takes no memory only if it has one word in all rows of all
 * partitions. That is tracked for 0, as in a pruned column, and for 1, as in the flag of a column without nulls. Immutable.
 *
 * @param nonZero the columns that are not 0 in all rows, as the words of a {@link BitSet}
 * @param alwaysOne the columns of numbers that are 1 in all rows
 */
@SuppressWarnings("ArrayRecordComponent") // never modified
public record StoredColumns(long rows, long[] nonZero, long[] alwaysOne) {

    public static final StoredColumns NONE = new StoredColumns(0, new long[0], new long[0]);

    static StoredColumns of(Batch batch) {
        BitSet nonZero = new BitSet();
        BitSet alwaysOne = new BitSet();
        for (int index = 0; index < batch.columns(); index++) {
            Vector column = batch.column(index);
            nonZero.set(index, !column.isConstant() || column.get(0) != 0);
            alwaysOne.set(index, column.isConstant() && column.get(0) == 1 && !batch.isEncoded(index));
        }
        return new StoredColumns(batch.size(), nonZero.toLongArray(), alwaysOne.toLongArray());
    }

    /** Returns the columns of these rows and others together. */
    public StoredColumns plus(StoredColumns other) {
        if (rows == 0 || other.rows == 0) {
            return rows == 0 ? other : this;
        }
        BitSet either = BitSet.valueOf(nonZero);
        either.or(BitSet.valueOf(other.nonZero));
        BitSet both = BitSet.valueOf(alwaysOne);
        both.and(BitSet.valueOf(other.alwaysOne));
        return new StoredColumns(rows + other.rows, either.toLongArray(), both.toLongArray());
    }

    /** Returns the size of the words of the columns. */
    public long bytes() {
        return Long.BYTES * rows * (count(nonZero) - count(alwaysOne));
    }

    private static int count(long[] columns) {
        int count = 0;
        for (long word : columns) {
            count += Long.bitCount(word);
        }
        return count;
    }
}
