package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.exec.project.WordRows;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The states of a reduce function. They become {@link ReducedRows} with the first batch of columns, and objects again
 * for good when a row needs a call of the function. Either way the rows of a group are reduced one by one and in order.
 */
sealed class GroupedReduction extends GroupedAccumulator<Object, Object> permits GroupedFold {
    /** A scan may begin and end with single rows. With more in succession, converting them costs more than it saves. */
    private static final int MAX_SINGLE_ROWS = 2 * Batch.MAX_ROWS;

    final Reduction reduction;
    private final RowTypeMatcher matcher = new RowTypeMatcher();
    private final BatchBuilder builder;
    private GroupedObjects<Object, Object> objects;

    /** Null while the states are objects. */
    private @Nullable ReducedRows words;

    /** The number of groups that single rows have created as objects. */
    private int objectGroups;

    int singleRows;
    private int capacity;

    GroupedReduction(Reduction reduction) {
        this.reduction = reduction;
        this.builder = BatchBuilder.ofValues(reduction.codecs);
        this.objects = new GroupedObjects<>(reduction.combiner);
    }

    @Override
    void create(int group, @Nullable Object value) throws Exception {
        if (words == null || !reduce(~group, value)) {
            objects.create(group, value);
            objectGroups++;
        }
    }

    @Override
    void add(int group, @Nullable Object value) throws Exception {
        if (words == null || !reduce(group, value)) {
            objects.add(group, value);
        }
    }

    @Override
    void put(int group, @Nullable Object state) throws Exception {
        if (words == null || !reduce(~group, state)) {
            objects.put(group, state);
            objectGroups++;
        }
    }

    @Override
    void merge(int group, @Nullable Object state) throws Exception {
        if (words == null || !reduce(group, state)) {
            objects.merge(group, state);
        }
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) throws Exception {
        if (prefersObjects(rows, input)) {
            reduction.giveUp();
            return objects.addAll(groups, rows, input);
        }
        Batch values = reduction.values.copy(rows);
        if (values == null && words == null) {
            reduction.giveUp();
        }
        singleRows = values == null ? singleRows : 0;
        for (int row = values == null ? 0 : reduce(groups, values); row < rows.size(); row++) {
            addSingle(groups[row], rows, input, row);
        }
        return input + 1;
    }

    /** Adds one of some rows as an object. */
    final void addSingle(int group, RowValues rows, int input, int row) throws Exception {
        LateValues late = rows.late(input);
        rows.combining(row);
        Object value = late == null ? rows.value(input, row) : CombiningLoops.value(late, rows, row);
        if (group < 0) {
            create(~group, value);
        } else {
            add(group, value);
        }
    }

    /** Returns whether some rows are left to the accumulator of objects. */
    final boolean prefersObjects(RowValues rows, int input) {
        return words == null && (reduction.hasGivenUp() || !pays(rows.late(input)));
    }

    /** For primitives alone the JIT eliminates the objects of {@link CombiningLoops}, which copy no values. */
    private static boolean pays(@Nullable LateValues late) {
        return late != null
                && late.copied() != null
                && late.copied().createsObjects(late.copied().columns());
    }

    @Override
    boolean tryMerge(int[] groups, Batch states) throws Exception {
        if (reduction.hasGivenUp()) {
            return false;
        }
        mergeAll(groups, states);
        return true;
    }

    @Override
    void mergeAll(int[] groups, Batch states) throws Exception {
        int merged = reduce(groups, states);
        if (merged < states.size()) {
            IntFunction<@Nullable Object> rest = new BatchDecoder().of(states);
            StateColumns.mergeObjects(
                    objects,
                    Arrays.copyOfRange(groups, merged, states.size()),
                    states.size() - merged,
                    row -> rest.apply(merged + row));
        }
    }

    private boolean reduce(int group, @Nullable Object value) {
        builder.clear();
        if (++singleRows > MAX_SINGLE_ROWS || !tryBuffer(value)) {
            toObjects();
            return false;
        }
        return reduce(new int[] {group}, builder.build()) == 1;
    }

    /** Adds a state to the builder if it can be words. Any other may be large, and is not encoded in vain. */
    private boolean tryBuffer(@Nullable Object state) {
        if (builder.tryAdd(state)) {
            return true;
        }
        builder.widen(state);
        return (state == null || WordRows.supports(builder.rowType())) && builder.tryAdd(state);
    }

    /**
     * Reduces the first rows of a batch on words, and returns their number. Unless that is all, the states are objects
     * afterwards.
     */
    private int reduce(int[] groups, Batch values) {
        if (words == null && objectGroups > 0 && (!WordRows.supports(values.rowType()) || toWords() == null)) {
            toObjects();
            return 0;
        }
        ReducedRows fitting = fit(words, values);
        int added = 0;
        if (fitting != null) {
            use(fitting);
            added = fitting.merge(matcher.converted(values, fitting.rowType()), groups);
        }
        if (added < values.size()) {
            toObjects();
        }
        return added;
    }

    private void use(ReducedRows states) {
        objects = words == null ? new GroupedObjects<>(reduction.combiner) : objects;
        words = states;
    }

    /** Returns the states as words. Returns null if there are none yet, or if they stay objects for good. */
    final @Nullable ReducedRows toWords() {
        if (words == null && objectGroups > 0) {
            ReducedRows all = objectGroups <= MAX_SINGLE_ROWS ? fromObjects() : null;
            if (all == null) {
                reduction.giveUp();
            } else {
                use(all);
            }
        } else if (words != null && words.needsCompaction()) {
            words = Objects.requireNonNull(fit(words, words.get(0, 1)));
        }
        return words;
    }

    /** Returns the same states in a layout that also holds some values, or null if there is none. */
    private @Nullable ReducedRows fit(@Nullable ReducedRows current, Batch values) {
        RowType type = current == null
                ? values.rowType()
                : matcher.widened(current.rowType(), values.rowType(), reduction.codecs)
                        .orElse(current.rowType());
        boolean keepsType = current != null && matcher.matches(current.rowType(), type);
        if (!keepsType && !WordRows.supports(type)) {
            return null;
        }
        RowForm form = reduction.formOf(matcher.converted(values, type));
        if (current != null && keepsType && form.equals(current.form()) && !current.needsCompaction()) {
            return current;
        }
        ReducedRows copy = reduction.newRows(type, form);
        if (copy != null) {
            copy.resize(capacity, SpareArrays.NONE);
        }
        while (current != null && copy != null && copy.size() < current.size()) {
            copy = append(copy, current.get(copy.size(), current.size() - copy.size()));
        }
        return copy;
    }

    /** Returns the states followed by further ones, or null if they cannot be words. */
    private @Nullable ReducedRows append(@Nullable ReducedRows current, Batch states) {
        ReducedRows all = fit(current, states);
        if (all == null) {
            return null;
        }
        int[] groups = new int[states.size()];
        Arrays.setAll(groups, row -> ~(all.size() + row));
        return all.merge(matcher.converted(states, all.rowType()), groups) == groups.length ? all : null;
    }

    private @Nullable ReducedRows fromObjects() {
        ReducedRows all = null;
        for (int group = 0; group < objectGroups; ) {
            builder.clear();
            while (group < objectGroups && !builder.isFull()) {
                if (!tryBuffer(objects.get(group++))) {
                    return null;
                }
            }
            all = append(all, builder.build());
            if (all == null) {
                return null;
            }
        }
        return all;
    }

    final void toObjects() {
        reduction.giveUp();
        ReducedRows all = words;
        if (all == null) {
            return;
        }
        words = null;
        if (all.size() > 0) { // the slots choose their layout when they grow
            objects.resize(1, SpareArrays.NONE);
            objects.put(0, all.get(0, 1).value(0));
        }
        objects.resize(capacity, SpareArrays.NONE);
        BatchDecoder decoder = new BatchDecoder();
        for (int group = 0; group < all.size(); ) {
            Batch batch = all.get(group, all.size() - group);
            IntFunction<@Nullable Object> states = decoder.of(batch);
            for (int row = 0; row < batch.size(); row++) {
                objects.put(group++, states.apply(row));
            }
        }
    }

    @Override
    @Nullable
    Object get(int group) {
        return words == null ? objects.get(group) : words.get(group, 1).value(0);
    }

    @Override
    boolean storesRows() {
        return words != null;
    }

    @Override
    Batch storedRows(int first, int count) {
        return Objects.requireNonNull(words).get(first, count);
    }

    @Override
    @Nullable
    Batch tryStore(int first, int count, BatchBuilder types) {
        return objects.tryStore(first, count, types);
    }

    @Override
    void prefetch(int[] groups, int count) {
        objects.prefetch(groups, count);
    }

    @Override
    void resize(int groups, SpareArrays arrays) {
        capacity = groups;
        if (words == null) {
            objects.resize(groups, arrays);
        } else {
            words.resize(groups, arrays);
        }
    }

    @Override
    void release(SpareArrays arrays) {
        if (words != null) {
            words.resize(0, arrays);
        }
    }

    @Override
    long groupBytes() {
        return words == null ? objects.groupBytes() : words.groupBytes();
    }

    @Override
    long variableBytes() {
        return words == null ? objects.variableBytes() : words.variableBytes();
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
