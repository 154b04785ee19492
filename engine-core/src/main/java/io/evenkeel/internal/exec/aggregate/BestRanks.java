package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The largest or smallest value of each group, as the words of a {@link RankColumn}. Any value is better than null, and the
 * first of equal ones stays. Confined to the task's thread.
 */
final class BestRanks {

    static final int GROUP_BYTES = 2 * Long.BYTES;

    private final boolean isMax;

    /** Null before the first rows. */
    private RankColumn.@Nullable Type type;

    private long[] words = {};
    private int size;

    /** The words of the current rows, and the indexes of those that have won. */
    private long[] firsts = {};

    private long[] seconds = {};
    private int[] winners = {};

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private long prefetched;

    BestRanks(boolean isMax) {
        this.isMax = isMax;
    }

    /** Returns whether a column has the type of all earlier ones. */
    boolean accepts(RankColumn column) {
        return type == null || type.equals(column.type());
    }

    /**
     * Adds some rows of a column that it {@link #accepts}, and returns how many were the best of their group so far. These
     * include the first row of each group, even if it is null.
     *
     * @param groups as {@link GroupedAccumulator#addAll} takes them
     */
    int add(RankColumn column, int[] positions, int[] groups, int count) {
        type = column.type();
        if (winners.length < count) {
            firsts = new long[count];
            seconds = new long[count];
            winners = new int[count];
        }
        column.gather(positions, count, firsts, seconds);
        if (size > GroupedAccumulator.CACHED_GROUPS) {
            prefetch(groups, count);
        }
        return select(groups, count, column.type().javaType() == BigDecimal.class);
    }

    private void prefetch(int[] groups, int count) {
        long sum = 0;
        for (int row = 0; row < count; row++) {
            sum += words[2 * GroupedAccumulator.id(groups[row])];
        }
        prefetched = sum;
    }

    private int select(int[] groups, int count, boolean areDecimals) {
        int found = 0;
        for (int row = 0; row < count; row++) {
            int group = GroupedAccumulator.id(groups[row]);
            if (groups[row] < 0 || isBetter(firsts[row], seconds[row], group, areDecimals)) {
                words[2 * group] = firsts[row];
                words[2 * group + 1] = seconds[row];
                winners[found++] = row;
                size = Math.max(size, group + 1);
            }
        }
        return found;
    }

    private boolean isBetter(long first, long second, int group, boolean areDecimals) {
        long bestFirst = words[2 * group];
        long bestSecond = words[2 * group + 1];
        if (second == RankColumn.NULL || bestSecond == RankColumn.NULL) {
            return second != RankColumn.NULL;
        } else if (areDecimals && second != bestSecond) {
            return precedes(
                    DecimalWords.toDecimal(first, second).compareTo(DecimalWords.toDecimal(bestFirst, bestSecond)), 0);
        }
        return first == bestFirst ? precedes(second, bestSecond) : precedes(first, bestFirst);
    }

    private boolean precedes(long word, long other) {
        return isMax ? word > other : word < other;
    }

    /** Returns the index among the last rows of one that {@link #add} has counted. The indexes ascend. */
    int winner(int number) {
        return winners[number];
    }

    boolean isNull(int group) {
        return words[2 * group + 1] == RankColumn.NULL;
    }

    @Nullable
    Object get(int group) {
        return type == null ? null : type.value(words[2 * group], words[2 * group + 1]);
    }

    /** Implements {@link GroupedAccumulator#tryStore}. Returns null if the builder's type does not consist of these words. */
    @Nullable
    Batch toBatch(int first, int count, BatchBuilder types) {
        types.widen(get(first));
        types.widen(get(firstUnlike(first, count)));
        Batch batch = new Batch(types.rowType());
        boolean isNullable = batch.rowType().kind() == RowType.Kind.NULLABLE;
        Batch values = isNullable ? batch.part(0) : batch;
        if (type == null || !type.isStoredAs(values.rowType())) {
            return null;
        }
        batch.blank();
        batch.size(count);
        for (int word = 0; word < Math.min(2, values.columns()); word++) {
            copyWords(first, count, word, type, values.column(word).open(count));
        }
        if (isNullable) {
            copyFlags(first, count, batch.column(0).open(count));
        }
        batch.settle();
        return batch;
    }

    /** Returns a group that is null if the first is not, or the reverse; the last group if there is none. */
    private int firstUnlike(int first, int count) {
        int group = first;
        while (group < first + count - 1 && isNull(group) == isNull(first)) {
            group++;
        }
        return group;
    }

    private void copyWords(int first, int count, int word, RankColumn.Type of, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = isNull(first + row) ? 0 : of.stored(words[2 * (first + row) + word]);
        }
    }

    private void copyFlags(int first, int count, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = isNull(first + row) ? 0 : 1;
        }
    }

    /** Returns the number of groups that have had a row. */
    int size() {
        return size;
    }

    int capacity() {
        return words.length / 2;
    }

    /** Makes room for this many groups. */
    void resize(int groups, SpareArrays arrays) {
        words = arrays.resize(words, 2 * groups);
    }
}
