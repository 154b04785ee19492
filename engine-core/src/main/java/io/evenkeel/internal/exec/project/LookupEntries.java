package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.lambda.LargeTable;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Looks up keys in a {@link LargeTable}, and numbers the results. A lookup in the JDK's tables follows several
 * references, each a cache miss, so the results are cached by key in a {@link GroupByHash}. A full cache is emptied,
 * and one in which most keys were new is no longer used. Confined to the task's thread.
 */
final class LookupEntries implements VectorProgram.Step {
    private static final RowType STRINGS = RowType.of(Concatenation.STRINGS);
    private static final RowType TWO_WORDS = RowType.pair(RowType.LONG, RowType.LONG);

    /** If almost all keys of so many rows are new, the others would not fit into the cache. */
    private static final int SAMPLE_ROWS = 1 << 16;

    private static final double ALMOST_ALL = 0.99;

    private final Object table;

    /** The class that traces assume for all values of a map. */
    private final Class<?> valueClass;

    private final FunctionResources resources;
    private final CallTree.Operand keyObject;
    private final int[] keyRegisters;
    private final Batch keys;
    private final Vector numbers = new Vector();

    /** Null if the numbers are valid for one batch only. */
    private @Nullable GroupByHash cache;

    /** Changes when the cache is emptied. */
    private int generation;

    /** The rows since then. */
    private long rows;

    /** The memory of the cache and of the columns, as the resources know it. */
    private long reportedBytes;

    private long columnBytes;

    /** By number: the value of a map, or any object for a set; null if the table lacks the key. */
    private @Nullable Object[] values = {};

    private int[] groups = {};
    private int[] newRows = {};
    private Object[] newKeys = {};

    /** @param key the registers of the keys */
    LookupEntries(Object table, RowForm key, FunctionResources resources) {
        this.table = table;
        this.valueClass = LargeTable.valueClass(table);
        this.resources = resources;
        this.keyObject = CallTree.operand(key);
        List<? extends RowForm> words = key instanceof RowForm.Logical logical
                ? logical.parts().subList(0, logical.type().words().size())
                : List.of(key);
        this.keyRegisters = words.stream()
                .mapToInt(word -> ((RowForm.Column) word).number())
                .toArray();
        this.keys = new Batch(key.valueType() == String.class ? STRINGS : words.size() == 1 ? RowType.LONG : TWO_WORDS);
        this.cache = GroupByHash.of(keys.rowType());
    }

    /** Returns whether equal keys get equal numbers, also in later batches of a {@link #generation}. */
    boolean isCached() {
        return cache != null;
    }

    int generation() {
        return generation;
    }

    /** Returns a bound for all numbers. */
    int capacity() {
        return values.length;
    }

    /** Returns the value that has a number, or null if its key was not found. */
    @Nullable
    Object value(long number) {
        return values[(int) number];
    }

    /** Counts memory that is released with this generation. */
    void addColumnBytes(long bytes) {
        columnBytes += bytes;
    }

    /** Returns the number of each row's result. */
    @Override
    public Vector run(Vector[] registers, int count) {
        if (groups.length < count) {
            groups = new int[count];
            newRows = new int[count];
            newKeys = new Object[count];
        }
        if (cache != null) {
            review(cache, count);
        }
        int first = cache == null ? 0 : cache.size();
        int added = cache == null ? numberRows(count) : numberKeys(cache, registers, count);
        if (values.length < first + added) {
            values = Arrays.copyOf(values, 2 * Integer.highestOneBit(first + added));
        }
        // Each stage is a short loop of its own, so that the cache misses of several rows overlap.
        for (int i = 0; i < added; i++) {
            newKeys[i] = keyObject.get(registers, newRows[i]);
        }
        if (table instanceof Map<?, ?> map) {
            getAll(map, first, added);
            check(map, first, added);
        } else {
            findAll((Collection<?>) table, first, added);
        }
        return numbers;
    }

    private void review(GroupByHash known, int moreKeys) {
        long bytes = known.bytes(moreKeys) + (long) Integer.BYTES * values.length + columnBytes;
        resources.addCacheBytes(bytes - reportedBytes);
        reportedBytes = bytes;
        if (resources.areCachesFull() || (rows >= SAMPLE_ROWS && known.size() > ALMOST_ALL * rows)) {
            empty(rows > 2L * known.size());
        }
    }

    private void empty(boolean isUsedAgain) {
        cache = isUsedAgain ? GroupByHash.of(keys.rowType()) : null;
        generation++;
        rows = 0;
        columnBytes = 0;
        values = new Object[0];
        resources.addCacheBytes(-reportedBytes);
        reportedBytes = 0;
    }

    private int numberRows(int count) {
        Positions.ascend(0, count, newRows);
        long[] into = numbers.open(count);
        for (int row = 0; row < count; row++) {
            into[row] = row;
        }
        return count;
    }

    /** Returns how many keys are new. They have the next numbers, in the order of their rows. */
    private int numberKeys(GroupByHash known, Vector[] registers, int count) {
        for (int i = 0; i < keyRegisters.length; i++) {
            keys.column(i).pick(registers[keyRegisters[i]], resources.allRows, 0, count);
        }
        keys.size(count);
        NotVectorizableException.unless(!keys.isEncoded(0)
                || (keys.column(0).dictionary().isUtf8() && !keys.column(0).hasZero(count)));
        known.add(keys, groups);
        rows += count;
        long[] into = numbers.open(count);
        int added = 0;
        for (int row = 0; row < count; row++) {
            int isNew = groups[row] >> (Integer.SIZE - 1);
            into[row] = groups[row] ^ isNew;
            newRows[added] = row;
            added -= isNew;
        }
        return added;
    }

    private void getAll(Map<?, ?> map, int first, int count) {
        for (int i = 0; i < count; i++) {
            values[first + i] = map.get(newKeys[i]);
        }
    }

    private void check(Map<?, ?> map, int first, int count) {
        for (int i = 0; i < count; i++) {
            Object value = values[first + i];
            if (value == null ? map.containsKey(newKeys[i]) : value.getClass() != valueClass) {
                empty(false); // so that the key is never taken for known
                throw new NotVectorizableException();
            }
        }
    }

    private void findAll(Collection<?> set, int first, int count) {
        for (int i = 0; i < count; i++) {
            values[first + i] = set.contains(newKeys[i]) ? set : null;
        }
    }
}
