package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.memory.SpareArrays;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An {@link AllNumbers} array per group. Their total size is known exactly. */
final class GroupedNumbers<V> extends GroupedAccumulator<V, double[]> {
    private static final double[] NONE = {0};

    private final AllNumbers<V> combiner;
    private double[][] numbers = {};
    private long totalLength;

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private double prefetched;

    GroupedNumbers(AllNumbers<V> combiner) {
        this.combiner = combiner;
    }

    @Override
    void create(int group, @Nullable V value) throws Exception {
        add(group, value);
    }

    @Override
    @SuppressWarnings("NullAway") // values may be null
    void add(int group, @Nullable V value) throws Exception {
        put(group, combiner.add(numbers[group], value));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a state that was changed in place is the same array
    void put(int group, double @Nullable [] all) {
        if (all != numbers[group]) {
            totalLength += Objects.requireNonNull(all).length - numbers[group].length;
            numbers[group] = all;
        }
    }

    @Override
    void merge(int group, double @Nullable [] more) {
        put(group, combiner.merge(numbers[group], Objects.requireNonNull(more)));
    }

    @Override
    double[] get(int group) {
        return Arrays.copyOf(numbers[group], AllNumbers.end(numbers[group]));
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) {
        double[] taken = rows.doubles(input);
        prefetch(groups, rows.size());
        for (int row = 0; row < rows.size(); row++) {
            int group = id(groups[row]);
            put(group, AllNumbers.with(numbers[group], taken[row]));
        }
        return input + 1;
    }

    @Override
    void prefetch(int[] groups, int count) {
        double sum = 0;
        for (int row = 0; row < count && numbers.length > CACHED_GROUPS; row++) {
            sum += numbers[id(groups[row])][0];
        }
        prefetched = sum;
    }

    @Override
    void resize(int groups, SpareArrays arrays) {
        int before = numbers.length;
        numbers = Arrays.copyOf(numbers, groups);
        Arrays.fill(numbers, before, groups, NONE);
    }

    @Override
    long groupBytes() {
        return Integer.BYTES;
    }

    @Override
    long variableBytes() {
        return Double.BYTES * totalLength;
    }
}
