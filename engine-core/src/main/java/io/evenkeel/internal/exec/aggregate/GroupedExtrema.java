package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.Vector;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The {@link Extremum} of each group. The states are words or bytes until a value arrives that cannot be either. */
final class GroupedExtrema<V, C> extends GroupedAccumulator<V, C> {

    /** With more single values in succession, converting them costs more than it saves. */
    private static final int MAX_SINGLE_ROWS = 2 * Batch.MAX_ROWS;

    /** Null once the states are strings or objects. */
    private @Nullable BestRanks words;

    /** Null unless the states are strings in UTF-8. */
    private @Nullable GroupStrings strings;

    private final boolean isMax;
    private int capacity;

    private final GroupedObjects<V, C> objects;
    private final RowTypeMatcher matcher = new RowTypeMatcher();
    private @Nullable BatchView view;
    private int[] positions = {};

    /** Turns single values into columns; null if they make the states objects. */
    private @Nullable BatchBuilder singles;

    /** The number of single values since the last columns. */
    private int singleRows;

    GroupedExtrema(Combiner<V, C> combiner, boolean isMax) {
        this.isMax = isMax;
        this.words = new BestRanks(isMax);
        this.objects = new GroupedObjects<>(combiner);
    }

    /** Lets the states stay words or bytes if a few single values come between columns, as at the end of a window's batch. */
    void expectColumns(CodecRegistry codecs) {
        singles = BatchBuilder.ofValues(codecs);
    }

    /** Returns the states as objects, which they then remain. */
    private GroupedObjects<V, C> objects() {
        if (words != null || strings != null) {
            int size = words != null
                    ? words.size()
                    : Objects.requireNonNull(strings).size();
            objects.resize(capacity, SpareArrays.NONE);
            for (int group = 0; group < size; group++) {
                objects.put(group, get(group));
            }
            words = null;
            strings = null;
            singles = null;
        }
        return objects;
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) throws Exception {
        LateValues late = rows.late(input);
        singleRows = late == null ? singleRows : 0;
        boolean isAdded = late == null
                ? addSingles(groups, rows.size(), row -> rows.value(input, row))
                : addColumn(late.copied(), rows.columns(), rows.positions(), groups, rows.size());
        return isAdded ? input + 1 : objects().addAll(groups, rows, input);
    }

    /** Returns false, having added nothing, if the values must be compared as objects. */
    private boolean addSingles(int[] groups, int count, IntFunction<@Nullable Object> values) {
        BatchBuilder builder = singles;
        singleRows += count;
        if (builder == null || singleRows > MAX_SINGLE_ROWS) {
            singles = null;
            return false;
        }
        builder.clear();
        for (int row = 0; row < count; row++) {
            Object value = values.apply(row);
            if (builder.isFull() || (value != null && !ComputedColumns.canHold(value.getClass()))) {
                return false;
            }
            builder.add(value);
        }
        return tryMerge(groups, builder.build());
    }

    private boolean addColumn(@Nullable RowForm form, Vector[] columns, int[] rows, int[] groups, int count) {
        if (words != null && words.size() == 0 && form != null && form.valueType() == String.class) {
            words = null;
            strings = new GroupStrings();
            strings.resize(capacity);
        }
        if (strings != null && strings.load(form, columns, rows, count)) {
            strings.keepExtrema(isMax, groups, count);
            return true;
        }
        Optional<RankColumn> column = RankColumn.of(form, columns);
        if (words == null || column.isEmpty() || !words.accepts(column.get())) {
            return false;
        }
        words.add(column.get(), rows, groups, count);
        return true;
    }

    @Override
    boolean tryMerge(int[] groups, Batch states) {
        if ((words == null && strings == null) || states.size() == 0) {
            return false;
        }
        if (view == null || !matcher.matches(view.rowType(), states.rowType())) {
            view = new BatchView(states.rowType());
        }
        if (positions.length < states.size()) {
            positions = new int[states.size()];
            Positions.ascend(0, positions.length, positions);
        }
        ColumnRows values = view.of(states);
        return addColumn(values.records().form(), values.columns(), positions, groups, states.size());
    }

    @Override
    @Nullable
    Batch tryStore(int first, int count, BatchBuilder types) {
        if (strings != null) {
            return strings.toBatch(first, count, types);
        }
        return words == null ? null : words.toBatch(first, count, types);
    }

    @Override
    void create(int group, @Nullable V value) throws Exception {
        if (singles == null || !addSingles(new int[] {~group}, 1, row -> value)) {
            objects().create(group, value);
        }
    }

    @Override
    void add(int group, @Nullable V value) throws Exception {
        if (singles == null || !addSingles(new int[] {group}, 1, row -> value)) {
            objects().add(group, value);
        }
    }

    @Override
    void put(int group, @Nullable C state) {
        objects().put(group, state);
    }

    @Override
    void merge(int group, @Nullable C state) throws Exception {
        objects().merge(group, state);
    }

    @Override
    @SuppressWarnings("unchecked") // a state is one of the values
    @Nullable
    C get(int group) {
        if (strings != null) {
            return (C) strings.get(group);
        }
        return words == null ? objects.get(group) : (C) words.get(group);
    }

    @Override
    void prefetch(int[] groups, int count) {
        objects().prefetch(groups, count);
    }

    @Override
    void release(SpareArrays arrays) {
        if (words != null) {
            words.resize(0, arrays);
        }
    }

    @Override
    void resize(int groups, SpareArrays arrays) {
        capacity = groups;
        if (strings != null) {
            strings.resize(groups);
        } else if (words == null) {
            objects.resize(groups, arrays);
        } else {
            words.resize(groups, arrays);
        }
    }

    @Override
    long groupBytes() {
        if (strings != null) {
            return GroupStrings.GROUP_BYTES;
        }
        return words == null ? objects.groupBytes() : BestRanks.GROUP_BYTES;
    }

    @Override
    long variableBytes() {
        return strings == null ? objects.variableBytes() : strings.bytes();
    }

    @Override
    boolean holdsObjects() {
        return objects.holdsObjects();
    }

    @Override
    boolean holdsSmallValues() {
        return objects.holdsSmallValues();
    }
}
