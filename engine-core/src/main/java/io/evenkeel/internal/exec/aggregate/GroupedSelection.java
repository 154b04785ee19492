package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.PrunedParts;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.BatchPicker;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.record.Pair;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The value that a {@link Selection} keeps for each group. For columnar rows at most the ranks are created, and the
 * winners are copied column by column. Its states are batches of any row type.
 */
@SuppressWarnings("NullAway") // values and ranks may be null
final class GroupedSelection extends GroupedAccumulator<Object, Object> {

    /** The estimated size of a rank that is an object, without the characters of a string. */
    private static final int RANK_BYTES = 48;

    private final Selection selection;
    private final SerializableFunction<Object, Object> rank;

    /** Null if no value is skipped. */
    private final Selection.@Nullable Extreme extreme;

    /** Whether all values of a group have been skipped, and whether that was ever so for any group. */
    private boolean[] empty = {};

    private boolean hadEmpty;

    /** Whether a value was of a subclass of the bean that the function is pure for. Any call may then change its arguments. */
    private boolean hadSubclass;

    /** The ranks, until one arrives that is not in a {@link RankColumn}. It is then null, and they are in {@link #ranks}. */
    private @Nullable BestRanks words;

    /** The same for a function that has a {@link SelectionTable}. */
    private @Nullable ComparedFields fields;

    /** Null unless the function is proven to return one of its arguments and {@link #ranks} is not in use yet. */
    private @Nullable StoredRivals rivals;

    private final ObjectSlots ranks;
    private final GroupRows stored;
    private final BatchPicker picker = new BatchPicker();
    private final RowTypeMatcher matcher = new RowTypeMatcher();

    /** Winners that arrived as objects and are not stored yet. It also determines the type of columnar winners. */
    private final BatchBuilder pending;

    /** The groups of the pending objects, or of the winners of the current batch. */
    private final int[] targets = new int[Batch.MAX_ROWS];

    /** The positions of those winners in their vectors. */
    private final int[] winners = new int[Batch.MAX_ROWS];

    private boolean[] hasWinner = {};
    private @Nullable BatchView view;
    private @Nullable Batch copied;

    private final SelectionInput analysis;

    GroupedSelection(SelectionInput analysis, CodecRegistry codecs) {
        this.analysis = analysis;
        this.selection = analysis.selection();
        this.rank = selection.rank();
        this.ranks = new ObjectSlots(rank instanceof PrunedParts some ? some.read() : PartsRead.ALL);
        this.extreme = selection instanceof Selection.Extreme skipping ? skipping : null;
        this.words = extreme != null
                ? new BestRanks(extreme.isMax())
                : selection instanceof Selection.Largest ? new BestRanks(true) : null;
        this.fields = analysis.newComparedFields();
        this.stored = new GroupRows(codecs);
        this.rivals = selection instanceof Selection.Proven ? new StoredRivals(stored) : null;
        this.pending = BatchBuilder.ofValues(codecs);
    }

    /** Returns whether a value replaces that of its group, which then has its rank. */
    private boolean wins(int group, Object value) throws Exception {
        Object candidate;
        try {
            candidate = rank.apply(value);
        } catch (Exception e) {
            candidate = new Selection.FailedRank(e);
        }
        if (group >= 0 && !selection.replaces(candidate, ranks.get(group))) {
            return false;
        }
        ranks.set(id(group), candidate);
        return true;
    }

    /** Does the same for an {@link Selection.Extreme}. The whole value is created only if its rank is better. */
    private boolean wins(int group, Object candidate, IntFunction<Object> whole, int position) {
        boolean isEmpty = group < 0 || (hadEmpty && empty[group]);
        if (candidate == null
                || !(isEmpty || extreme.isBetter(candidate, ranks.get(group)))
                || (whole != null && Selection.Extreme.isSkipped(whole.apply(position)))) {
            if (group < 0) {
                empty[~group] = true;
                hadEmpty = true;
            }
            return false;
        }
        if (isEmpty && group >= 0) {
            empty[group] = false;
        }
        ranks.set(id(group), candidate);
        return true;
    }

    @Override
    void create(int group, @Nullable Object value) throws Exception {
        add(~group, value);
    }

    @Override
    void add(int group, @Nullable Object value) throws Exception {
        boxRanks();
        hadSubclass |= isSubclassed(value);
        Object own = selection instanceof Selection.Proven ? ValueCopier.copy(value) : value; // a bean is its own rank
        if (extreme == null ? wins(group, own) : wins(group, copiedRank(value), null, 0)) {
            keep(id(group), own);
        } else if (group < 0) {
            keep(~group, null);
        } else if (hadSubclass && isSubclassed(ranks.get(group))) {
            keep(group, ranks.get(group));
        }
    }

    private boolean isSubclassed(@Nullable Object value) {
        return value != null && mayBeSubclass(value.getClass());
    }

    private boolean mayBeSubclass(Class<?> type) {
        return selection instanceof Selection.Proven proven
                && type != proven.rows()
                && !proven.rows().isRecord();
    }

    private void boxRanks() {
        if (rivals != null) {
            flush();
            useRowsAsRanks(stored.groups(), hasWinner.length);
            fields = null;
            rivals = null;
        }
        if (words != null) {
            ranks.resize(words.capacity());
            for (int group = 0; group < words.size(); group++) {
                if (!empty[group]) {
                    ranks.set(group, words.get(group));
                }
            }
            words = null;
        }
    }

    private void useRowsAsRanks(int groups, int capacity) {
        if (groups > 0) { // the slots choose their layout when they grow
            ranks.resize(1);
            ranks.set(0, get(0));
        }
        ranks.resize(capacity);
        BatchDecoder decoder = new BatchDecoder();
        for (int group = 0; group < groups; ) {
            Batch rows = storedRows(group, groups - group);
            IntFunction<@Nullable Object> values = decoder.of(rows);
            for (int row = 0; row < rows.size(); row++) {
                ranks.set(group++, values.apply(row));
            }
        }
    }

    private static Object copiedRank(Object value) {
        return Selection.Extreme.isSkipped(value) ? null : ValueCopier.copy(((Pair<?, ?>) value).key());
    }

    @Override
    void put(int group, @Nullable Object state) throws Exception {
        create(group, state);
    }

    @Override
    void merge(int group, @Nullable Object state) throws Exception {
        add(group, state);
    }

    private void keep(int group, Object value) {
        targets[pending.size()] = group;
        pending.add(value);
        if (pending.isFull()) {
            flush();
        }
    }

    private void flush() {
        if (pending.size() > 0) {
            stored.put(pending.build(), targets);
            pending.clear();
        }
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) throws Exception {
        LateValues late = rows.late(input);
        if (late == null
                || late.copied() == null
                || hadSubclass
                || mayBeSubclass(late.copied().valueType())) {
            for (int row = 0; row < rows.size(); row++) {
                rows.combining(row);
                add(groups[row], late == null ? rows.value(input, row) : CombiningLoops.value(late, rows, row));
            }
            return input + 1;
        }
        int[] positions = rows.positions();
        ColumnRows values = analysis.valuesOf(rows, late.copied());
        boolean maySkip = extreme != null
                && (!(late.copied() instanceof RowForm.Struct pair)
                        || pair.parts().get(1).isNullable());
        int count =
                select(values, maySkip ? values.byPosition() : null, positions, groups, rows.size(), rows::combining);
        if (count > 0) {
            storeWinners(values, count);
        }
        return input + 1;
    }

    /** Returns a reused batch of the values at some positions, or null if they have to be copied as objects. */
    @SuppressWarnings("ReferenceEquality") // the builder keeps its type object until it widens
    private @Nullable Batch copy(ColumnRows values, int[] positions, int count) {
        pending.widen(values.row(positions[0]));
        copied = copied != null && copied.rowType() == pending.rowType() ? copied : new Batch(pending.rowType());
        return analysis.copy(values, positions, count, copied) ? copied : null;
    }

    private void storeWinners(ColumnRows values, int count) {
        Batch batch = copy(values, winners, count);
        if (batch != null) {
            stored.put(batch, targets);
            return;
        }
        int[] groups = Arrays.copyOf(targets, count);
        for (int i = 0; i < count; i++) {
            keep(groups[i], values.row(winners[i]));
        }
    }

    @Override
    void mergeAll(int[] groups, Batch states) throws Exception {
        if (hadSubclass || mayBeSubclass(states.rowType().withoutNull().type())) {
            for (int row = 0; row < states.size(); row++) {
                add(groups[row], states.value(row));
            }
            return;
        }
        if (view == null || !matcher.matches(view.rowType(), states.rowType())) {
            view = new BatchView(states.rowType());
        }
        Positions.ascend(0, states.size(), winners);
        int count = select(view.of(states), null, winners, groups, states.size(), row -> {});
        if (count > 0) {
            stored.put(count == states.size() ? states : picker.pick(states, winners, count), targets);
        }
    }

    /**
     * Finds the rows of a batch that their groups keep, and returns their number.
     *
     * @param whole creates the values if one may be skipped although it has a rank; otherwise null
     */
    private int select(
            ColumnRows values,
            IntFunction<Object> whole,
            int[] positions,
            int[] groups,
            int size,
            IntConsumer onFailure)
            throws Exception {
        flush();
        analysis.prepare(values);
        if (fields != null && size > 0 && fields.load(values, positions, size)) {
            return withoutReplaced(fields.select(positions, groups, size, winners, targets));
        }
        Optional<RankColumn> column =
                words == null ? Optional.empty() : rankColumn(values).filter(words::accepts);
        int count = column.isPresent()
                ? selectByWords(column.get(), positions, groups, size)
                : selectByObjects(values, whole, positions, groups, size, onFailure);
        storeNulls(groups, size);
        return withoutReplaced(count);
    }

    private Optional<RankColumn> rankColumn(ColumnRows values) {
        return extreme == null
                ? RankColumn.of(analysis.rankForm(), values.columns())
                : RankColumn.ofCompletePairs(values.records().form(), values.columns());
    }

    private int selectByWords(RankColumn column, int[] positions, int[] groups, int size) {
        int found = words.add(column, positions, groups, size);
        int count = 0;
        for (int i = 0; i < found; i++) {
            int row = words.winner(i);
            int group = id(groups[row]);
            // If the group is not empty, a first row that is skipped has been replaced by a later winner.
            boolean isEmpty = extreme != null && words.isNull(group);
            hadEmpty |= isEmpty;
            if (hadEmpty) {
                empty[group] = isEmpty;
            }
            winners[count] = positions[row];
            targets[count] = group;
            count += isEmpty ? 0 : 1;
        }
        return count;
    }

    private int selectByObjects(
            ColumnRows values,
            IntFunction<Object> whole,
            int[] positions,
            int[] groups,
            int size,
            IntConsumer onFailure)
            throws Exception {
        IntFunction<@Nullable Object> pruned = values.of(analysis.rankColumns()).byPosition();
        fields = null;
        if (rivals == null || !rivals.load(pruned, positions, groups, size)) {
            boxRanks();
            ranks.fetch(groups, size, 1);
        }
        int count = 0;
        for (int row = 0; row < size; row++) {
            try {
                int position = positions[row];
                winners[count] = position;
                targets[count] = id(groups[row]);
                boolean wins = rivals != null
                        ? rivals.wins(selection, groups[row], position)
                        : winsAt(groups[row], pruned, whole, position);
                count += wins ? 1 : 0;
            } catch (Exception e) {
                onFailure.accept(row);
                throw e;
            }
        }
        return count;
    }

    private boolean winsAt(int group, IntFunction<@Nullable Object> pruned, IntFunction<Object> whole, int position)
            throws Exception {
        Object value = pruned.apply(position);
        return extreme == null
                ? wins(group, value)
                : wins(group, value == null ? null : ((Pair<?, ?>) value).key(), whole, position);
    }

    /** Initializes the state of a batch's new groups that are still empty. */
    private void storeNulls(int[] groups, int size) {
        if (!hadEmpty) {
            return;
        }
        int[] added = Arrays.stream(groups, 0, size)
                .filter(group -> group < 0 && empty[~group])
                .map(group -> ~group)
                .toArray();
        if (added.length > 0) {
            pending.widen(null);
            Batch nulls = new Batch(pending.rowType());
            nulls.size(added.length);
            stored.put(nulls, added);
        }
    }

    /** Keeps the last winner of each group. If the rows arrive in the order of their ranks, each one is a winner. */
    private int withoutReplaced(int count) {
        int first = count;
        for (int i = count - 1; i >= 0; i--) {
            if (!hasWinner[targets[i]]) {
                hasWinner[targets[i]] = true;
                targets[--first] = targets[i];
                winners[first] = winners[i];
            }
        }
        for (int i = first; i < count; i++) {
            hasWinner[targets[i]] = false;
            targets[i - first] = targets[i];
            winners[i - first] = winners[i];
        }
        return count - first;
    }

    @Override
    @Nullable
    Object get(int group) {
        return storedRows(group, 1).value(0);
    }

    @Override
    boolean storesRows() {
        return true;
    }

    @Override
    Batch storedRows(int first, int count) {
        flush();
        return stored.get(first, count);
    }

    @Override
    Batch transientRows(int first, int count) {
        flush();
        return stored.getTransient(first, count);
    }

    @Override
    void release(SpareArrays arrays) {
        stored.release();
        if (words != null) {
            words.resize(0, arrays);
        }
    }

    @Override
    void resize(int groups, SpareArrays arrays) {
        hasWinner = new boolean[groups];
        empty = Arrays.copyOf(empty, groups);
        if (fields != null) {
            fields.resize(groups);
        } else if (words != null) {
            words.resize(groups, arrays);
        } else if (rivals == null) {
            ranks.resize(groups);
        }
        stored.resize(groups, arrays);
    }

    @Override
    long groupBytes() {
        return 2L * Integer.BYTES
                + 2
                + (fields == null ? 0 : fields.groupBytes())
                + (words != null ? BestRanks.GROUP_BYTES : ranks.hasObjects() ? RANK_BYTES : 0);
    }

    @Override
    long variableBytes() {
        // A rank that is an object can be as large as its row.
        return ranks.knownBytes()
                + (ranks.hasObjects() ? 2 : 1) * stored.bytes()
                + (fields == null ? 0 : fields.stringBytes());
    }
}
