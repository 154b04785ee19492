package io.evenkeel.internal.vector;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A word for each of some rows: a whole number, the bits of a floating-point number, 1 for true, or the number of a value in a
 * {@link ValuePool}. It is 0 where there is no value. A column that is the same in all rows has one word, and costs next to
 * nothing wherever it goes. Who has it knows how many rows there are. Confined to the task's thread.
 */
public final class Vector {
    private long[] words = new long[1];

    /** All bits, or none where all rows have the first word. */
    private int mask;

    private @Nullable ValuePool pool;

    /** Whether values may be added to the pool; else it is another column's. */
    private boolean ownsPool;

    /** The numbers here of the values of the pool that rows were appended from last; 0 where there is none yet. */
    private int[] copied = {};

    private @Nullable ValuePool copiedFrom;

    /** The word of a row. */
    public long get(int row) {
        return words[row & mask];
    }

    /** Whether all rows are known to have the same word. */
    public boolean isConstant() {
        return mask == 0;
    }

    /** All rows have this word. */
    public void fill(long word) {
        words[0] = word;
        mask = 0;
    }

    /** The array to put the words of so many rows into; those that were put there before stay. */
    public long[] open(int rows) {
        if (words.length < rows) {
            words = Arrays.copyOf(words, Math.max(rows, 2 * words.length));
        }
        mask = -1;
        return words;
    }

    /** The words of so many rows, each at its place. */
    public long[] words(int rows) {
        if (mask == 0 && rows > 1) {
            long word = words[0];
            Arrays.fill(open(rows), 0, rows, word);
            mask = 0;
        }
        return words;
    }

    /** Looks whether so many rows all have the same word. */
    public void settle(int rows) {
        long[] all = words;
        for (int row = 1; row < (rows & mask); row++) {
            if (all[row] != all[0]) {
                return;
            }
        }
        mask = 0;
    }

    /** What words are numbers of, in a column of encoded values. */
    public ValuePool pool() {
        ValuePool known = pool;
        return known != null ? known : renewPool();
    }

    /** Words are numbers of this pool. */
    public void use(@Nullable ValuePool values) {
        pool = values;
        ownsPool = false;
    }

    /** Begins a pool of its own; the one before stays as it is for those who refer to it. */
    public ValuePool renewPool() {
        return own(new ValuePool());
    }

    /** Takes over a pool, which counts towards its size. */
    ValuePool own(ValuePool own) {
        pool = own;
        ownsPool = true;
        copiedFrom = null;
        return own;
    }

    /** Takes the words that another column has at the places between two. */
    public void pick(Vector source, int[] places, int from, int to) {
        use(source.pool);
        if (source.isConstant()) {
            fill(source.words[0]);
            return;
        }
        long[] all = source.words;
        long[] picked = open(to - from);
        for (int i = from; i < to; i++) {
            picked[i - from] = all[places[i]];
        }
    }

    /** The same where a place below 0 has no value. */
    void pickPresent(Vector source, int[] places, int count) {
        use(source.pool);
        if (source.isConstant() && source.get(0) == 0) {
            fill(0);
            return;
        }
        long[] picked = open(count);
        for (int i = 0; i < count; i++) {
            picked[i] = places[i] < 0 ? 0 : source.get(places[i]);
        }
        settle(count);
    }

    /** Puts rows of another column behind so many. */
    void append(int size, Vector more, int count) {
        if (size == 0) {
            use(more.pool);
            fill(more.words[0]);
        }
        if (isConstant() && more.isConstant() && beginsAs(more)) {
            return;
        }
        words(size);
        System.arraycopy(more.words(count), 0, open(size + count), size, count);
        if (more.pool != null && more.pool != pool) {
            if (!ownsPool) {
                ValuePool before = pool();
                renewPool();
                copyValues(before, 0, size);
            }
            copyValues(more.pool(), size, size + count);
        }
    }

    private boolean beginsAs(Vector other) {
        if (pool == other.pool || words[0] == 0 || other.words[0] == 0) {
            return words[0] == other.words[0];
        }
        return pool().isEqual((int) words[0], other.pool(), (int) other.words[0]);
    }

    /** Makes numbers of another pool those of its own. */
    private void copyValues(ValuePool source, int from, int to) {
        if (source != copiedFrom) {
            copiedFrom = source;
            copied = new int[source.size()];
        } else if (copied.length < source.size()) {
            copied = Arrays.copyOf(copied, 2 * source.size());
        }
        ValuePool own = pool();
        for (int row = from; row < to; row++) {
            int number = (int) words[row];
            if (number != 0 && copied[number] == 0) {
                copied[number] = own.add(source, number);
            }
            words[row] = copied[number];
        }
    }

    /** What so many rows take, with a pool that is its own. */
    long bytes(int rows) {
        return (long) Long.BYTES * (rows & mask) + (ownsPool ? pool().bytes() : 0);
    }

    int longestValue() {
        return pool == null ? 0 : pool.longest();
    }
}
