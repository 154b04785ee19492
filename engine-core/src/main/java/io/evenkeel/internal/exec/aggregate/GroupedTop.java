package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.memory.SpareArrays;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The few largest values of each group, in adjacent slots. */
@SuppressWarnings({"unchecked", "NullAway"}) // only values are put here, which may be null
final class GroupedTop<V> extends GroupedAccumulator<V, List<V>> {
    private final int count;
    private final Comparator<? super V> order;
    private final ObjectSlots slots = new ObjectSlots();
    private final CombiningLoops.Finder loops;
    private byte[] sizes = {};

    GroupedTop(TopCombiner<V> combiner) {
        this.count = combiner.count();
        this.order = combiner.order();
        this.loops = new CombiningLoops.Finder(combiner);
    }

    @Override
    void create(int group, @Nullable V value) {
        add(group, value);
    }

    @Override
    void add(int group, @Nullable V value) {
        int first = group * count;
        int size = sizes[group];
        int rank = size;
        while (rank > 0 && order.compare((V) slots.get(first + rank - 1), value) < 0) {
            rank--;
        }
        if (rank < count) {
            makeRoom(slots, first + rank, first + Math.min(size, count - 1));
            sizes[group] = (byte) Math.min(size + 1, count);
            slots.set(first + rank, ValueCopier.copy(value));
        }
    }

    /** Shifts the values from a slot on by one, which drops the value in the last slot. */
    static void makeRoom(ObjectSlots slots, int from, int last) {
        for (int at = last; at > from; at--) {
            slots.copy(at - 1, at);
        }
    }

    @Override
    void put(int group, @Nullable List<V> values) {
        merge(group, values);
    }

    @Override
    void merge(int group, @Nullable List<V> values) {
        for (V value : values) {
            add(group, value);
        }
    }

    @Override
    List<V> get(int group) {
        List<V> values = new ArrayList<>(count);
        for (int i = 0; i < sizes[group]; i++) {
            values.add((V) slots.get(group * count + i));
        }
        return values;
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) throws Exception {
        slots.fetch(groups, rows.size(), count);
        LateValues late = rows.late(input);
        int row = 0;
        for (; row < rows.size() && (late == null || row == 0); row++) {
            rows.combining(row);
            add(id(groups[row]), (V) (late == null ? rows.value(input, row) : CombiningLoops.value(late, rows, row)));
        }
        while (late != null && row < rows.size()) {
            slots.preferWords(); // the first value determines the class
            row = loops.of(late, slots).keepTop(rows, row, groups, slots, sizes);
        }
        return input + 1;
    }

    @Override
    void resize(int groups, SpareArrays arrays) {
        sizes = Arrays.copyOf(sizes, groups);
        slots.resize(Math.multiplyExact(groups, count));
    }

    @Override
    long groupBytes() {
        return 1 + (long) Long.BYTES * count;
    }

    @Override
    boolean holdsObjects() {
        return slots.hasObjects();
    }

    @Override
    long variableBytes() {
        return slots.knownBytes();
    }
}
