package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import org.jspecify.annotations.Nullable;

/** A state object per group, for any combiner. */
final class GroupedObjects<V, C> extends GroupedAccumulator<V, C> {

    private final Combiner<V, C> combiner;
    private final CombiningLoops.Finder loops;
    private final ObjectSlots combined = new ObjectSlots();

    GroupedObjects(Combiner<V, C> combiner) {
        this.combiner = combiner;
        this.loops = new CombiningLoops.Finder(combiner);
    }

    @Override
    @SuppressWarnings("NullAway") // values may be null
    void create(int group, @Nullable V value) throws Exception {
        combined.set(group, combiner.create(value));
    }

    @Override
    @SuppressWarnings("NullAway") // values may be null
    void add(int group, @Nullable V value) throws Exception {
        combined.set(group, combiner.add(get(group), value));
    }

    @Override
    void put(int group, @Nullable C of) {
        combined.set(group, of);
    }

    @Override
    @SuppressWarnings("NullAway") // states may be null
    void merge(int group, @Nullable C more) throws Exception {
        combined.set(group, combiner.merge(get(group), more));
    }

    @Override
    @SuppressWarnings("unchecked") // only states are stored
    @Nullable
    C get(int group) {
        return (C) combined.get(group);
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // values are what the combiner takes, and may be null
    int addAll(int[] groups, RowValues rows, int input) throws Exception {
        prefetch(groups, rows.size());
        LateValues late = rows.late(input);
        int row = 0;
        for (; row < rows.size() && (late == null || row == 0); row++) {
            rows.combining(row);
            V value = (V) (late == null ? rows.value(input, row) : CombiningLoops.value(late, rows, row));
            if (groups[row] < 0) {
                combined.set(~groups[row], combiner.create(value));
            } else {
                combined.set(groups[row], combiner.add(get(groups[row]), value));
            }
        }
        while (late != null && row < rows.size()) {
            combined.preferWords(); // the first state determines the class
            row = loops.of(late, combined).combine(rows, row, groups, combined);
        }
        return input + 1;
    }

    @Override
    @Nullable
    Batch tryStore(int first, int count, BatchBuilder types) {
        WordLayout layout = combined.layout();
        if (layout == null || layout.hasStrings()) {
            return null;
        }
        types.widen(get(first));
        return WordColumns.toBatch(
                combined,
                layout,
                first,
                Math.min(count, Batch.maxRows(types.rowType().columns())),
                types.rowType());
    }

    @Override
    void prefetch(int[] groups, int count) {
        combined.fetch(groups, count, 1);
    }

    @Override
    void resize(int groups, SpareArrays arrays) {
        combined.resize(groups);
    }

    @Override
    long groupBytes() {
        return Integer.BYTES;
    }

    @Override
    long variableBytes() {
        return combined.knownBytes();
    }

    @Override
    boolean holdsObjects() {
        return combined.hasObjects();
    }

    @Override
    boolean holdsSmallValues() {
        return !holdsObjects();
    }
}
