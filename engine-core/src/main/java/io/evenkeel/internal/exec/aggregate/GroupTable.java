package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.exec.exchange.RawTag;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.hash.KeyKind;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.BatchHasher;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.RowLengths;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The groups of an aggregation in memory: a {@link GroupByHash} for the keys and a {@link GroupedAccumulator} for the states.
 *
 * <p>The table accepts keys of any row type. Its own key type only widens, and groups survive that, so results do not depend on
 * when a null or a key of another class arrives. It reserves no memory; its owner asks {@link #bytes}. Confined to the task's
 * thread.
 */
public final class GroupTable {

    private final Combiner<Object, Object> combiner;
    private final CodecRegistry codecs;
    private final SpareArrays arrays;
    private final StateColumns columns;
    private final RowTypeMatcher keyTypeMatcher = new RowTypeMatcher();
    private final int[] groups = new int[Batch.MAX_ROWS];
    private int[] lengths = {};

    /** The states are renewed after each flush, which must not analyse their functions again. */
    private final IdentityHashMap<Combiner<?, ?>, Optional<SelectionInput>> selections = new IdentityHashMap<>(2);

    /** Null unless a state starts as the first value. */
    private final @Nullable ValueColumns firstValues;

    /** Null unless the combiner consists of functions that may be compiled. */
    private final @Nullable Reduction reduction;

    /** Null unless it may have to merge such rows. */
    private final @Nullable RawInputs raw;

    /** Null until the first key arrives. */
    private @Nullable GroupByHash keys;

    /** Whether the first row was an object. Selected values are then cheaper to keep than to encode at each replacement. */
    private boolean takesObjects;

    private GroupedAccumulator<Object, Object> states;
    private StateSizes sizes;
    private int capacity;

    /** The keys that {@link #transientPairs} has returned last. */
    private @Nullable Batch transientKeys;

    public GroupTable(Combiner<Object, Object> combiner, CodecRegistry codecs) {
        this(combiner, codecs, Compiled.ALL, SpareArrays.NONE);
    }

    /** The functions of a combiner that may be compiled into a {@link Reduction}. */
    enum Compiled {
        NONE,
        ALL,
        /** The one that merges. No values may be added to the table. */
        MERGE
    }

    GroupTable(Combiner<Object, Object> combiner, CodecRegistry codecs, Compiled compiled, SpareArrays arrays) {
        this(combiner, codecs, compiled, arrays, null);
    }

    /** Returns a table that merges states and {@link RawInputs} in any order. */
    static GroupTable withRawInputs(Combiner<Object, Object> combiner, AggregationContext context) {
        return new GroupTable(
                combiner,
                context.codecs(),
                Compiled.NONE,
                context.spills().memory().spareArrays(),
                new RawInputs(combiner, context));
    }

    private GroupTable(
            Combiner<Object, Object> combiner,
            CodecRegistry codecs,
            Compiled compiled,
            SpareArrays arrays,
            @Nullable RawInputs raw) {
        this.arrays = arrays;
        this.combiner = combiner;
        this.codecs = codecs;
        this.raw = raw;
        if (combiner instanceof ObjectCombiner<Object, Object> own) {
            ValueColumns values = new ValueColumns(BatchBuilder.ofValues(codecs), 0);
            boolean folds = compiled == Compiled.ALL && !own.isReduce();
            this.firstValues = own.create() instanceof SameValue ? values : null;
            this.reduction =
                    compiled == Compiled.NONE || comparesRanks(own) ? null : new Reduction(own, folds, values, codecs);
        } else {
            this.firstValues = null;
            this.reduction = null;
        }
        this.states = newStates();
        this.sizes = new StateSizes(states, codecs);
        this.columns = new StateColumns(codecs, states);
    }

    private GroupedAccumulator<Object, Object> newStates() {
        return reduction == null || reduction.hasGivenUp() ? newStates(combiner) : reduction.newStates();
    }

    private GroupedAccumulator<Object, Object> newStates(Combiner<Object, Object> of) {
        if ((Combiner<?, ?>) of instanceof PartsCombiner<?> several) {
            return several.accumulator(this::newStates);
        } else if (raw != null && of instanceof ObjectCombiner) {
            return new GroupedRuns(of);
        }
        Optional<SelectionInput> selection = takesObjects ? Optional.empty() : selectionOf(of);
        if (selection.isPresent()) {
            return (Combiner<?, ?>) of instanceof TopCombiner<?> top
                    ? new GroupedTopRows(top, selection.get(), codecs)
                    : new GroupedSelection(selection.get(), codecs);
        }
        GroupedAccumulator<Object, Object> created = of.accumulator();
        if (!takesObjects && created instanceof GroupedExtrema<?, ?> extrema) {
            extrema.expectColumns(codecs);
        }
        return created;
    }

    private Optional<SelectionInput> selectionOf(Combiner<?, ?> of) {
        return selections.computeIfAbsent(of, SelectionInput::of);
    }

    /**
     * Declares that rows arrive in columns from now on. Returns whether the table should be cleared first, because a few single rows
     * have made it keep objects that it could compare as words.
     */
    boolean expectColumns() {
        boolean hadObjects = takesObjects;
        takesObjects = false;
        return hadObjects && size() <= ColumnRows.SINGLE_ROWS_FIRST && comparesRanks(combiner);
    }

    private boolean comparesRanks(Combiner<?, ?> of) {
        return of instanceof PartsCombiner<?> several
                ? several.parts().stream().anyMatch(part -> comparesRanks(part.combiner()))
                : (of instanceof ObjectCombiner<?, ?> own && own.add() instanceof Extremum)
                        || selectionOf(of).isPresent();
    }

    public int size() {
        return keys == null ? 0 : keys.size();
    }

    /** Returns the type of states that consist of a fixed number of primitives; null for other combiners. */
    @Nullable
    RowType stateType() {
        return columns.primitiveType();
    }

    /** Returns whether merging states of a type is likely to leave the table {@linkplain #isColumnar columnar}. */
    boolean mergesInColumns(RowType type) {
        return columns.isSplit(type) || columns.mergesColumns(states, type) || !type.mayHoldObjects();
    }

    /** Returns whether all current states are stored in columns. */
    boolean isColumnar() {
        return columns.isColumnar(states);
    }

    /** Returns whether the states refer to objects of any size. */
    boolean holdsObjects() {
        return states.holdsObjects();
    }

    /** Returns whether a state consists of several objects when it is encoded. */
    boolean encodesObjects() {
        return states.encodesObjects();
    }

    /** Returns whether the states are values that are copied column by column. */
    boolean storesRows() {
        return states.storesRows();
    }

    /** Returns whether a state is an array whose elements have columns of their own. */
    boolean hasStateParts() {
        return columns.hasParts();
    }

    /** Returns the memory use after adding {@code more} groups, except for their variable-width keys and states. */
    long bytes(int more) {
        long groupBytes = states.groupBytes() + (states.holdsObjects() ? StateSizes.GROUP_BYTES : 0);
        return keys == null ? 0 : keys.bytes(more) + groupBytes * keys.capacity(more) + stateBytes();
    }

    /** Returns the part of {@link #bytes} that variable-width keys take. */
    long keyBytes() {
        return keys == null ? 0 : keys.valueBytes();
    }

    /** Returns the part of {@link #bytes} that states of variable size take. */
    long stateBytes() {
        return states.variableBytes() + objectBytes();
    }

    /** Returns the part of {@link #stateBytes} that objects take. */
    long objectBytes() {
        return states.holdsObjects() ? sizes.bytes(size()) : 0;
    }

    /** Returns whether the states are objects that have grown with their rows, and the keys can be hashed without objects. */
    boolean hasGrowingStates() {
        return keys != null && keys.kind() != KeyKind.OBJECT && sizes.areGrowing();
    }
    /** Returns an estimate of how much the states can grow by merging these pairs. */
    long maxGrowth(Batch pairs) {
        return stateType() != null ? 0 : RowLengths.total(pairs.values());
    }

    private int[] lengths(Batch batch) {
        lengths = lengths.length < batch.size() ? new int[batch.size()] : lengths;
        RowLengths.of(batch, lengths);
        return lengths;
    }

    /** Works like {@link GroupByHash#expect}. */
    void expect(int count) {
        if (keys != null) {
            keys.expect(count);
        }
    }

    /** Widens the key type, if necessary, so that it covers another one. */
    GroupByHash widen(RowType type) {
        GroupByHash table = keys;
        if (table == null) {
            table = GroupByHash.of(type, arrays);
            keys = table;
        } else {
            Optional<RowType> wider = keyTypeMatcher.widened(table.rowType(), type, codecs);
            if (wider.isPresent()) {
                table = table.widened(wider.get());
                keys = table;
            }
        }
        return table;
    }

    /** Returns the keys as a batch of the table's key type. */
    private Batch converted(Batch batch) {
        return keyTypeMatcher.converted(batch, widen(batch.rowType()).rowType());
    }

    private void addKeys(Batch batch) {
        Batch converted = converted(batch);
        Objects.requireNonNull(keys).add(converted, groups);
        ensureCapacity(keys);
    }

    private void ensureCapacity(GroupByHash table) {
        if (capacity < table.size()) {
            capacity = table.capacity(0);
            states.resize(capacity, arrays);
        }
    }

    /** Adds a batch of rows. */
    void add(Batch rowKeys, RowValues values) throws FailedRowException {
        addKeys(rowKeys);
        addToGroups(values);
    }

    private void addToGroups(RowValues values) throws FailedRowException {
        accumulate(states, values);
        for (int row = 0, count = states.holdsObjects() ? values.size() : 0; row < count; row++) {
            sizes.update(GroupedAccumulator.id(groups[row]), 0);
        }
    }

    private void accumulate(GroupedAccumulator<Object, Object> into, RowValues values) throws FailedRowException {
        try {
            into.addAll(groups, values, 0);
        } catch (Exception e) {
            throw values.failed(e);
        }
    }

    /** Adds one row, and returns whether that made it measure a state. Throws what the combiner throws. */
    boolean add(RowType keyType, @Nullable Object key, @Nullable Object value) throws Exception {
        if (keys == null) {
            takesObjects = true;
            resetStates();
        }
        GroupByHash table = widen(keyType);
        int group = table.add(key);
        if (group < 0) {
            ensureCapacity(table);
            states.create(~group, value);
        } else {
            states.add(group, value);
        }
        return states.holdsObjects() && sizes.update(GroupedAccumulator.id(group), 0);
    }

    /** Writes each row with the state that it would have as the only row of its key. The table does not change. */
    void passThrough(Batch rowKeys, RowValues values, PartialOutput output) throws Exception {
        Batch copied = singletons(values);
        if (copied != null) {
            output.write(Batch.pairs(rowKeys, copied));
            return;
        }
        for (int row = 0; row < values.size(); row++) {
            groups[row] = ~row;
        }
        GroupedAccumulator<Object, Object> singletons = newStates(combiner);
        singletons.resize(values.size(), arrays);
        accumulate(singletons, values);
        for (int from = 0, to; from < values.size(); from = to) {
            Batch encoded = columns.encodeTransient(singletons, from, values.size() - from);
            to = from + encoded.size();
            output.write(Batch.pairs(rowKeys.slice(from, to), encoded));
        }
        singletons.release(arrays);
    }

    /** Returns the states of single rows if they are copies of their columns, as for any reduce function; otherwise null. */
    @Nullable
    Batch singletons(RowValues values) {
        return firstValues == null ? null : firstValues.copy(values);
    }

    /**
     * Merges pairs of keys and states, without growing beyond {@code maxGroups}. Throws what the combiner throws.
     *
     * @return the pairs whose keys did not fit, or null if there are none
     */
    public @Nullable Batch merge(Batch pairs, int maxGroups) throws Exception {
        return merge(pairs, null, maxGroups);
    }

    /**
     * Merges in the same way, and may use and modify {@code objects}, which are the decoded states unless they are
     * null.
     */
    @Nullable
    Batch merge(Batch pairs, @Nullable Object @Nullable [] objects, int maxGroups) throws Exception {
        Batch rest = pairs;
        while (size() < maxGroups) {
            int room = maxGroups - size();
            Batch first = rest.slice(0, Math.min(room, rest.size()));
            addKeys(first.keys());
            mergeStates(first, rest == pairs ? objects : null);
            if (first == rest) {
                return null;
            }
            rest = rest.slice(room, rest.size());
        }
        return maxGroups == 0 ? rest : mergeKnownKeys(rest);
    }

    private @Nullable Batch mergeKnownKeys(Batch pairs) throws Exception {
        Batch converted = converted(pairs.keys());
        Objects.requireNonNull(keys).find(converted, groups);
        int[] known = IntStream.range(0, pairs.size())
                .filter(row -> groups[row] != GroupByHash.NONE)
                .toArray();
        int[] others = IntStream.range(0, pairs.size())
                .filter(row -> groups[row] == GroupByHash.NONE)
                .toArray();
        for (int i = 0; i < known.length; i++) {
            groups[i] = groups[known[i]];
        }
        if (known.length > 0) {
            mergeStates(pairs.picked(known, known.length), null);
        }
        return others.length == 0 ? null : pairs.picked(others, others.length);
    }

    private void mergeStates(Batch pairs, @Nullable Object @Nullable [] objects) throws Exception {
        Batch partial = pairs.values();
        if (RawTag.marks(pairs.rowType())) {
            RawInputs inputs = Objects.requireNonNull(raw, "raw inputs in a table of states");
            if (!states.tryAddRaw(groups, RawInputs.tuplesOf(pairs))) {
                inputs.decode(pairs, (rowKeys, values) -> addToGroups(values));
            }
            return;
        } else if (objects == null || columns.mergesColumns(states, partial.rowType())) {
            columns.merge(states, groups, partial);
        } else {
            StateColumns.mergeObjects(states, groups, partial.size(), row -> objects[row]);
        }
        if (states.holdsObjects()) {
            int[] encodedLengths = lengths(partial);
            for (int row = 0; row < partial.size(); row++) {
                sizes.update(GroupedAccumulator.id(groups[row]), encodedLengths[row]);
            }
        }
    }

    /** Returns the keys and states of as many groups from {@code first} on as fit a batch. */
    Batch pairs(int first) {
        Batch encoded = columns.encode(states, first, batchSize(first));
        return Batch.pairs(keys(first, encoded.size()), encoded);
    }

    /** Works like {@link #pairs}, but reuses the vectors of its previous result. */
    @SuppressWarnings("ReferenceEquality") // a new batch is always correct
    Batch transientPairs(int first) {
        RowType type = Objects.requireNonNull(keys).rowType();
        Batch into = transientKeys != null && transientKeys.rowType() == type ? transientKeys : new Batch(type);
        transientKeys = into;
        Batch encoded = columns.encodeTransient(states, first, batchSize(first));
        return Batch.pairs(keys(first, encoded.size(), into), encoded);
    }

    /** Returns the keys of as many groups from {@code first} on as fit a batch. */
    Batch keys(int first) {
        return keys(first, batchSize(first));
    }

    private int batchSize(int first) {
        return Math.min(Math.min(Objects.requireNonNull(keys).rowsAtATime(), states.groupsAtATime()), size() - first);
    }

    private Batch keys(int first, int count) {
        return keys(first, count, new Batch(Objects.requireNonNull(keys).rowType()));
    }

    private Batch keys(int first, int count, Batch into) {
        Positions.ascend(first, count, groups);
        Objects.requireNonNull(keys).keys(groups, count, into);
        return into;
    }

    /** Returns whether the keys of all groups from {@code first} on have the same hash. */
    boolean hasOneHash(int first) {
        BatchHasher hasher = new BatchHasher();
        long hash = hasher.of(keys(first))[0];
        for (int next = first; next < size(); ) {
            Batch batch = keys(next);
            if (Arrays.stream(hasher.of(batch), 0, batch.size()).anyMatch(other -> other != hash)) {
                return false;
            }
            next += batch.size();
        }
        return true;
    }

    /** Returns the states of consecutive groups as objects. */
    List<@Nullable Object> objects(int first, int count) {
        return Arrays.asList(columns.objects(states, first, count));
    }

    /**
     * Removes all groups. The key type stays, and batches that {@link #keys} has returned stay valid.
     *
     * @param keepsCapacity whether the keys may keep their memory for the next groups
     */
    void clear(boolean keepsCapacity) {
        if (keys != null) {
            if (keepsCapacity) {
                keys = keys.cleared();
            } else {
                keys.release();
                keys = GroupByHash.of(keys.rowType(), arrays);
            }
            states.release(arrays);
            resetStates();
        }
    }

    private void resetStates() {
        states = newStates();
        sizes = new StateSizes(states, codecs);
        capacity = 0;
        transientKeys = null; // would retain the dictionaries
    }
}
