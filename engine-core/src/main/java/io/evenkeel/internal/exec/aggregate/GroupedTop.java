package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A few largest values for each group, side by side. */
@SuppressWarnings({"unchecked", "NullAway"}) // only values are put here, which may be null
final class GroupedTop<V> extends GroupedAccumulator<V, List<V>> {
    private final int count;
    private final Comparator<? super V> order;
    private final ObjectSlots kept = new ObjectSlots();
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
        while (rank > 0 && order.compare((V) kept.get(first + rank - 1), value) < 0) {
            rank--;
        }
        if (rank < count) {
            makeRoom(kept, first + rank, first + Math.min(size, count - 1));
            sizes[group] = (byte) Math.min(size + 1, count);
            kept.set(first + rank, ValueCopier.copy(value));
        }
    }

    /** Moves values one place further, from one on; what was at the last place goes. */
    static void makeRoom(ObjectSlots slots, int place, int last) {
        for (int at = last; at > place; at--) {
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
            values.add((V) kept.get(group * count + i));
        }
        return values;
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) throws Exception {
        kept.fetch(groups, rows.size(), count);
        LateValues late = rows.late(input);
        int row = 0;
        for (; row < rows.size() && (late == null || row == 0); row++) {
            rows.combining(row);
            add(id(groups[row]), (V) (late == null ? rows.value(input, row) : CombiningLoops.value(late, rows, row)));
        }
        while (late != null && row < rows.size()) {
            kept.preferWords(); // the first value shows what they are
            row = loops.of(late, kept).keepTop(rows, row, groups, kept, sizes);
        }
        return input + 1;
    }

    @Override
    void resize(int groups) {
        sizes = Arrays.copyOf(sizes, groups);
        kept.resize(Math.multiplyExact(groups, count));
    }

    @Override
    long groupBytes() {
        return 1 + (long) Long.BYTES * count;
    }

    @Override
    boolean holdsObjects() {
        return kept.hasObjects();
    }

    @Override
    long variableBytes() {
        return kept.wordBytes();
    }
}
