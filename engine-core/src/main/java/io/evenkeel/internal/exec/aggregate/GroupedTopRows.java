package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.BatchPicker;
import io.evenkeel.internal.vector.Positions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The largest records of each group, for a {@link TopCombiner} whose comparator is proven to compare fields. It creates
 * no objects before the states are read: the {@link TopSlots} compare the fields, and the retained rows are copied column by
 * column. Batches of objects are first put into columns. The combiner's own accumulator takes over at the first single
 * row, and at the first whose fields cannot be compared in this way, such as one with a null.
 */
@SuppressWarnings({"unchecked", "NullAway"}) // states are lists of values, which may be null
final class GroupedTopRows extends GroupedAccumulator<Object, Object> {
    private static final int DECODED_ROWS = 1 << 9;

    private final Combiner<Object, Object> combiner;
    private final SelectionInput analysis;

    /** Null once {@link #objects} has taken over. */
    private @Nullable TopSlots slots;

    /** The row in each slot. */
    private final GroupRows stored;

    /** Puts objects into columns, and determines the type of columnar winners. Empty between calls. */
    private final BatchBuilder builder;

    /** The groups of the objects in the builder. */
    private final int[] buffered = new int[Batch.MAX_ROWS];

    /** The positions of the rows of a batch that got a slot, and these slots. */
    private final int[] winners = new int[Batch.MAX_ROWS];

    private final int[] targets = new int[Batch.MAX_ROWS];
    private final BatchPicker picker = new BatchPicker();
    private final BatchDecoder decoder = new BatchDecoder();
    private final RowTypeMatcher matcher = new RowTypeMatcher();
    private @Nullable BatchView view;
    private @Nullable Batch copied;

    /** The states of the groups from {@link #nextDecoded} on, since they are read in order. */
    private final Deque<List<Object>> decoded = new ArrayDeque<>();

    private int nextDecoded;

    /** Null until it has taken over. */
    private @Nullable GroupedAccumulator<Object, Object> objects;

    /** The number of groups in {@link #objects}. */
    private int objectGroups;

    private SpareArrays arrays = SpareArrays.NONE;
    private int capacity;

    /** @param analysis that of {@link TopCombiner#selection}, which has compared fields */
    GroupedTopRows(TopCombiner<?> combiner, SelectionInput analysis, CodecRegistry codecs) {
        this.combiner = Combiners.untyped(combiner);
        this.analysis = analysis;
        this.slots = new TopSlots(combiner.count(), analysis.newComparedFields());
        this.stored = new GroupRows(codecs);
        this.builder = BatchBuilder.ofValues(codecs);
    }

    @Override
    void create(int group, @Nullable Object value) throws Exception {
        add(group, value);
    }

    @Override
    void add(int group, @Nullable Object value) throws Exception {
        takeOver();
        if (group < objectGroups) {
            objects.add(group, value);
        } else {
            objects.create(objectGroups++, value);
        }
    }

    @Override
    void put(int group, @Nullable Object state) throws Exception {
        merge(group, state);
    }

    @Override
    void merge(int group, @Nullable Object state) throws Exception {
        for (Object value : (List<Object>) state) {
            add(group, value);
        }
    }

    @Override
    boolean tryMerge(int[] groups, Batch states) throws Exception {
        if (objects != null) {
            return false;
        }
        IntFunction<@Nullable Object> lists = new BatchDecoder().of(states);
        for (int row = 0; row < states.size(); row++) {
            for (Object value : (List<Object>) lists.apply(row)) {
                buffer(groups[row], value);
            }
        }
        flush();
        return true;
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) throws Exception {
        LateValues late = rows.late(input);
        if (objects == null && (late == null || late.copied() == null)) {
            for (int row = 0; row < rows.size(); row++) {
                rows.combining(row);
                buffer(groups[row], late == null ? rows.value(input, row) : CombiningLoops.value(late, rows, row));
            }
            flush();
            return input + 1;
        } else if (objects == null) {
            ColumnRows values = analysis.valuesOf(rows, late.copied());
            if (slots.load(values, rows.positions(), rows.size())) {
                store(values, slots.add(rows.positions(), groups, rows.size(), winners, targets));
                return input + 1;
            }
            takeOver();
        }
        for (int row = 0; row < rows.size(); row++) {
            objectGroups += groups[row] < 0 ? 1 : 0;
        }
        return objects.addAll(groups, rows, input);
    }

    @Override
    boolean tryAddRaw(int[] groups, Batch inputs) {
        return objects == null && tryAdd(groups, inputs.part(0));
    }

    private void buffer(int group, @Nullable Object value) throws Exception {
        buffered[builder.size()] = id(group);
        builder.add(value);
        if (builder.isFull()) {
            flush();
        }
    }

    private void flush() throws Exception {
        if (builder.size() == 0) {
            return;
        }
        Batch values = builder.build();
        if (objects != null || !tryAdd(buffered, values)) {
            IntFunction<@Nullable Object> value = new BatchDecoder().of(values);
            for (int row = 0; row < values.size(); row++) {
                add(buffered[row], value.apply(row));
            }
        }
        builder.clear();
    }

    private boolean tryAdd(int[] groups, Batch values) {
        if (view == null || !matcher.matches(view.rowType(), values.rowType())) {
            view = new BatchView(values.rowType());
        }
        Positions.ascend(0, values.size(), winners);
        if (!slots.load(view.of(values), winners, values.size())) {
            return false;
        }
        int count = slots.add(winners, groups, values.size(), winners, targets);
        if (count > 0) {
            put(count == values.size() ? values : picker.pick(values, winners, count), targets);
        }
        return true;
    }

    @SuppressWarnings("ReferenceEquality") // the builder keeps its type object until it widens
    private void store(ColumnRows values, int count) {
        if (count == 0) {
            return;
        }
        analysis.prepare(values);
        builder.widen(values.row(winners[0]));
        copied = copied != null && copied.rowType() == builder.rowType() ? copied : new Batch(builder.rowType());
        if (analysis.copy(values, winners, count, copied)) {
            put(copied, targets);
            return;
        }
        for (int first = 0; first < count; ) {
            while (first + builder.size() < count && !builder.isFull()) {
                builder.add(values.row(winners[first + builder.size()]));
            }
            put(builder.build(), Arrays.copyOfRange(targets, first, first + builder.size()));
            first += builder.size();
            builder.clear();
        }
    }

    private void put(Batch rows, int[] into) {
        decoded.clear();
        if (stored.capacity() < slots.capacity()) {
            stored.resize(slots.capacity(), arrays);
        }
        stored.put(rows, into);
    }

    /** Moves all states to the combiner's own accumulator, unless they are there. */
    private void takeOver() throws Exception {
        if (objects != null) {
            return;
        }
        GroupedAccumulator<Object, Object> own = combiner.accumulator();
        own.resize(capacity, arrays);
        for (; objectGroups < slots.groups(); objectGroups++) {
            own.put(objectGroups, get(objectGroups));
        }
        objects = own;
        stored.release();
        slots = null;
    }

    @Override
    Object get(int group) {
        if (objects != null) {
            return objects.get(group);
        } else if (decoded.isEmpty() || group != nextDecoded) {
            decode(group);
        }
        nextDecoded = group + 1;
        return decoded.remove();
    }

    private void decode(int first) {
        int[] wanted = new int[DECODED_ROWS + TopSlots.MAX_COUNT];
        int limit = Math.min(DECODED_ROWS, stored.rowsAtATime());
        int count = 0;
        int end = first;
        while (end < slots.groups() && count < limit) {
            count += slots.list(end++, wanted, count);
        }
        List<Object> values = new ArrayList<>(count);
        while (values.size() < count) {
            int size = Math.min(limit, count - values.size());
            IntFunction<@Nullable Object> value =
                    decoder.of(stored.pick(Arrays.copyOfRange(wanted, values.size(), values.size() + size), size));
            for (int row = 0; row < size; row++) {
                values.add(value.apply(row));
            }
        }
        decoded.clear();
        for (int group = first, from = 0; group < end; from += slots.size(group++)) {
            decoded.add(new ArrayList<>(values.subList(from, from + slots.size(group))));
        }
    }

    @Override
    void resize(int groups, SpareArrays pool) {
        capacity = groups;
        arrays = pool;
        if (objects == null) {
            slots.resize(groups);
        } else {
            objects.resize(groups, pool);
        }
    }

    @Override
    void release(SpareArrays pool) {
        stored.release();
    }

    @Override
    long groupBytes() {
        return objects == null ? slots.groupBytes() : objects.groupBytes();
    }

    @Override
    int groupsAtATime() {
        return objects == null ? Math.max(1, stored.rowsAtATime() / slots.count()) : objects.groupsAtATime();
    }

    /** The rows count as much as their objects would, since any batch can turn them into those. */
    @Override
    long variableBytes() {
        return objects == null ? slots.bytes() + StateSizes.OBJECT_FACTOR * stored.bytes() : objects.variableBytes();
    }

    @Override
    boolean holdsObjects() {
        return objects != null && objects.holdsObjects();
    }

    @Override
    boolean encodesObjects() {
        return true;
    }
}
