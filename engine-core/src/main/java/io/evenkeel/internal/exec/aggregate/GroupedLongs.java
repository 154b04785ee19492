package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.EncodedLongs;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A long per group, which starts as the identity of the combiner's operation. */
final class GroupedLongs<V> extends GroupedAccumulator<V, Long> {

    private final LongCombiner.Kind kind;
    private long[] combined = {};

    /** Groups whose only value is null. */
    private final BitSet nulls = new BitSet(0);

    GroupedLongs(LongCombiner.Kind kind) {
        this.kind = kind;
    }

    @Override
    void create(int group, @Nullable V value) {
        put(group, kind == LongCombiner.Kind.COUNT ? (Long) 1L : (Long) value);
    }

    @Override
    void add(int group, @Nullable V value) {
        merge(group, kind == LongCombiner.Kind.COUNT ? (Long) 1L : (Long) value);
    }

    @Override
    void put(int group, @Nullable Long of) {
        if (of == null) {
            nulls.set(group);
        } else {
            combined[group] = of;
        }
    }

    @Override
    @SuppressWarnings("NullAway") // fails, as the function does
    void merge(int group, @Nullable Long more) {
        long present = nulls.isEmpty() ? combined[group] : (long) get(group);
        combined[group] = kind.merge(present, (long) more);
    }

    @Override
    @Nullable
    Long get(int group) {
        return !nulls.isEmpty() && nulls.get(group) ? null : (Long) combined[group];
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) {
        if (kind == LongCombiner.Kind.COUNT) {
            count(combined, groups, rows.size());
        } else if (rows.hasOthers(input) || !nulls.isEmpty()) {
            addObjects(groups, rows, input);
        } else {
            addLongs(groups, rows.size(), rows.longs(input));
        }
        return input + 1;
    }

    @Override
    boolean deferTo(LateSums sums, int[] groups, RowValues rows, int input) {
        return kind == LongCombiner.Kind.COUNT && sums.includeCounts(combined);
    }

    static void count(long[] all, int[] groups, int rows) {
        for (int row = 0; row < rows; row++) {
            all[id(groups[row])]++;
        }
    }

    private void addLongs(int[] groups, int rows, long[] numbers) {
        if (kind == LongCombiner.Kind.MIN || kind == LongCombiner.Kind.MAX) {
            minOrMax(combined, groups, rows, numbers, kind == LongCombiner.Kind.MIN ? 0 : -1);
        } else {
            sum(combined, groups, rows, numbers);
        }
    }

    private static void sum(long[] all, int[] groups, int rows, long[] numbers) {
        for (int row = 0; row < rows; row++) {
            all[id(groups[row])] += numbers[row];
        }
    }

    /** @param inversion -1 for the maximum, which is the complement of the minimum of complements; otherwise 0 */
    private static void minOrMax(long[] all, int[] groups, int rows, long[] numbers, long inversion) {
        for (int row = 0; row < rows; row++) {
            int group = id(groups[row]);
            all[group] = Math.min(all[group] ^ inversion, numbers[row] ^ inversion) ^ inversion;
        }
    }

    /** Adds rows one by one, so that a null or a value of another class behaves as it does in the combiner. */
    @SuppressWarnings("unchecked")
    private void addObjects(int[] groups, RowValues rows, int input) {
        for (int row = 0; row < rows.size(); row++) {
            int group = groups[row];
            rows.combining(row);
            V value = (V) rows.value(input, row);
            if (group < 0) {
                create(~group, value);
            } else {
                add(group, value);
            }
        }
    }

    @Override
    void release(SpareArrays arrays) {
        combined = arrays.resize(combined, 0);
    }

    @Override
    void resize(int groups, SpareArrays arrays) {
        int before = combined.length;
        combined = arrays.resize(combined, groups);
        if (kind == LongCombiner.Kind.MIN || kind == LongCombiner.Kind.MAX) {
            Arrays.fill(combined, before, groups, kind == LongCombiner.Kind.MIN ? Long.MAX_VALUE : Long.MIN_VALUE);
        }
    }

    @Override
    long groupBytes() {
        return Long.BYTES;
    }

    @Override
    Optional<String> stateDescriptor() {
        return Optional.of(EncodedLongs.DESCRIPTOR);
    }

    @Override
    boolean hasNulls() {
        return !nulls.isEmpty();
    }

    @Override
    void store(int first, Batch into) {
        System.arraycopy(combined, first, into.column(0).open(into.size()), 0, into.size());
    }

    @Override
    void mergeAll(int[] groups, Batch rows) {
        addLongs(groups, rows.size(), rows.column(0).words(rows.size()));
    }
}
