package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.exec.exchange.RawTag;
import io.evenkeel.internal.exec.exchange.ReadAhead;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.memory.MemoryConsumer;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates rows by key in a {@link GroupTable}, for any key type and any combiner. The {@link Step} selects what the operator
 * consumes and what it does when the table outgrows its memory.
 *
 * <p>The partial step flushes the table to its output and starts again, and stops aggregating if that does not reduce the rows.
 * The other steps spill the table by hash partition, and later merge one partition at a time, recursively. They can be asked to
 * spill at any time, also while their result is read. Once a merge has spilled, the rest of its input follows the table to disk
 * unmerged. The states of a key are therefore merged one by one in their order of arrival, whatever the amount of memory.
 *
 * <p>Repartitioning cannot separate keys that have the same hash. If a spilled table holds only such keys, the next pass merges
 * half as many keys and defers the rows of all others, like a block nested loop.
 *
 * <p>The class is long because all steps share the table and the accounting of its memory. Confined to the task's thread.
 */
final class HashAggregation implements MemoryConsumer, Closeable {

    /** The position of the operator in a plan. */
    enum Step {
        /** Turns rows into states before a shuffle. A key may be emitted several times. */
        PARTIAL,
        /** Merges states after a shuffle. */
        FINAL,
        /** Does the same for a shuffle that also has {@link RawInputs}. */
        FINAL_WITH_RAW_INPUTS,
        /** Turns rows that are already partitioned by key into one state per key. */
        SINGLE
    }

    /** The size limit of a table, which keeps its arrays within the maximum array length. */
    private static final long MAX_TABLE_BYTES = 1L << 30;

    /** A table with fewer groups is not spilled unless they are large, so that recursion ends with any amount of memory. */
    private static final int MIN_SPILLED_GROUPS = 16;

    /** The corresponding minimum for a flush, so that the partial step still reduces rows if it gets no memory. */
    private static final int MIN_FLUSHED_GROUPS = 512;

    private static final long MIN_SPILLED_BYTES = 1 << 15;

    /** A single state that is larger fails the task if its memory is not granted. */
    private static final long MAX_UNRESERVED_STATE_BYTES = 1 << 20;

    /** Single rows check memory after this many rows, or after {@code NEW_GROUPS_PER_CHECK} new groups. */
    private static final int ROWS_PER_CHECK = 1 << 10;

    private static final int NEW_GROUPS_PER_CHECK = 16;

    /** The size of raw inputs says nothing about that of their states, so memory is checked within their batches. */
    private static final int RAW_ROWS_PER_CHECK = 1 << 8;

    /** From this estimated size on, the objects of the states are expected to outlive the young generation. */
    static final long MIN_PARTITIONED_BYTES = 1 << 22;

    private static final int MIN_PARTITIONED_GROUPS = 1 << 8;

    private final Step step;
    private final Combiner<Object, Object> combiner;
    private final GroupTable table;

    /** Null except in the partial step. */
    private final @Nullable PartialOutput output;

    private final SpilledStates spilled;
    private final PartialAggregationController controller = new PartialAggregationController();
    private final TaskMemory taskMemory;
    private final MemoryLease memory;
    private final long maxBytes;
    private final Runnable checkCancelled;

    /** The number of keys that the current merge keeps in memory; rows of other keys are spilled. */
    private int maxGroups = Integer.MAX_VALUE;

    /** The first group of the table that has not been emitted. */
    private int nextGroup;

    /** The input of the final step that has not been merged yet; null unless it is merged by partition. */
    private @Nullable BufferedPartitions buffered;

    /** The rest of its input if that is merged by range. */
    private final Deque<ReduceInputs> ranges = new ArrayDeque<>();

    private boolean gainsFromPartitions;
    private int rowsUntilCheck;
    private boolean isColumnar;

    private HashAggregation(
            Step step,
            Combiner<Object, Object> combiner,
            AggregationContext context,
            @Nullable PartialOutput output,
            long maxBytes) {
        this.step = step;
        this.combiner = combiner;
        GroupTable.Compiled compiled = step == Step.FINAL ? GroupTable.Compiled.MERGE : GroupTable.Compiled.ALL;
        this.table = step == Step.FINAL_WITH_RAW_INPUTS
                ? GroupTable.withRawInputs(combiner, context)
                : new GroupTable(
                        combiner,
                        context.codecs(),
                        context.rules().eliminatesCalls() ? compiled : GroupTable.Compiled.NONE,
                        context.spills().memory().spareArrays());
        this.spilled = new SpilledStates(context.spills());
        this.output = output;
        this.taskMemory = context.spills().memory();
        this.memory = taskMemory.lease(this);
        this.maxBytes = Math.min(maxBytes, MAX_TABLE_BYTES);
        this.checkCancelled = context.checkCancelled();
        this.isColumnar = table.isColumnar();
    }

    /** Creates the partial step, which uses at most {@code maxBytes} and writes pairs of keys and states to an output. */
    static HashAggregation partial(
            Combiner<Object, Object> combiner, AggregationContext context, PartialOutput output, long maxBytes) {
        return new HashAggregation(Step.PARTIAL, combiner, context, output, maxBytes);
    }

    /** Creates the final or the single step, whose result is read with {@link #nextPairs} or {@link #nextGroups}. */
    static HashAggregation spilling(Step step, Combiner<Object, Object> combiner, AggregationContext context) {
        return new HashAggregation(step, combiner, context, null, MAX_TABLE_BYTES);
    }

    @Override
    public String name() {
        return (step == Step.FINAL_WITH_RAW_INPUTS ? Step.FINAL : step).name().toLowerCase(Locale.ROOT)
                + " aggregation";
    }

    /** Returns whether rows go straight to the output, which may share the dictionaries of their keys. */
    boolean passesThrough() {
        return controller.passesThrough();
    }

    /** Returns whether single rows do so too. An array of states is split into columns only by the table, which then stays small. */
    boolean writesSingleRows() {
        return controller.passesThrough() && !table.hasStateParts();
    }

    /** Returns whether the states are values that are copied column by column. */
    boolean storesRows() {
        return table.storesRows();
    }

    /** Returns whether the rows of the partial step should go through a {@link DeferredRows}. */
    boolean gainsFromPartitions() {
        return gainsFromPartitions;
    }

    /** Returns whether this is the partial step, and its states are many or large objects that are encoded one by one. */
    boolean hasManyObjects() {
        return step == Step.PARTIAL
                && (gainsFromPartitions || controller.hasManyGroups(table.size(), table.encodesObjects()))
                && !table.isColumnar();
    }

    /** Returns the output of the partial step. */
    PartialOutput output() {
        return Objects.requireNonNull(output);
    }

    long maxBytes() {
        return maxBytes;
    }

    /** Returns a buffer for {@link DeferredRows}, or null if there is no memory for it. */
    @Nullable
    BufferedPartitions reservePartitions(RowType type) throws IOException {
        return BufferedPartitions.reserve(type, taskMemory, maxBytes / 2);
    }

    /** Returns the number of groups in memory. */
    int groups() {
        return table.size();
    }

    /**
     * Adds a batch of rows.
     *
     * @throws FailedRowException if the combiner fails
     */
    void add(Batch keys, RowValues values) throws Exception {
        checkCancelled.run();
        if (controller.passesThrough() && table.size() > 0) {
            flush(false); // single rows that arrived earlier
        } else if (step == Step.PARTIAL && values.hasLate() && table.expectColumns()) {
            writeGroups();
            clear(false);
        }
        if (!controller.passesThrough()) {
            makeRoom(keys.size(), 0);
        }
        if (controller.passesThrough()) {
            table.passThrough(keys, values, output());
        } else {
            table.add(keys, values);
            if (keys.hasFlatDictionary()) {
                controller.expectDistinctStrings();
            }
            controller.addRows(keys.size(), table.size());
        }
    }

    /** Adds one row, and does not retain its key. Throws what the combiner throws. */
    @SuppressWarnings("NullAway") // values may be null, and only the partial step passes rows through
    void add(RowType keyType, @Nullable Object key, @Nullable Object value) throws Exception {
        if (rowsUntilCheck <= 0) {
            rowsUntilCheck = ROWS_PER_CHECK;
            makeRoom(NEW_GROUPS_PER_CHECK, 0);
        }
        if (writesSingleRows()) {
            output.write(key, combiner.create(value));
            return;
        }
        int before = table.size();
        boolean isMeasured = table.add(keyType, key, value);
        int groups = table.size();
        rowsUntilCheck -= isMeasured ? ROWS_PER_CHECK : groups > before ? ROWS_PER_CHECK / NEW_GROUPS_PER_CHECK : 1;
        controller.addRows(1, groups);
    }

    /** Merges all pairs of keys and states that an input has. Throws what the combiner throws. */
    void merge(BatchSource input) throws Exception {
        merge(input, () -> 0, 0);
    }

    /**
     * Does the same, given an estimate of the number of pairs, by which the table grows in fewer steps up to a size.
     */
    void merge(BatchSource input, LongSupplier totalRows, long maxForecastBytes) throws Exception {
        GroupForecast forecast = new GroupForecast(totalRows);
        for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
            checkCancelled.run();

            table.widen(pairs.keys().rowType());
            int expected = forecast.next(table.size(), pairs.size());
            table.expect(expected);
            if (expected > 0 && table.bytes(pairs.size()) > maxForecastBytes) {
                table.expect(0);
            }
            boolean isMerged = RawTag.marks(pairs.rowType())
                    ? mergeRaw(pairs)
                    : merge(pairs, input instanceof ReadAhead.Source ahead ? ahead.valueObjects() : null);
            if (isMerged) {
                input.recycle();
            }
        }
    }

    /** Returns false if some of the pairs were spilled instead. */
    private boolean merge(Batch pairs, @Nullable Object @Nullable [] states) throws Exception {
        if (maxGroups > 0) {
            makeRoom(pairs.size(), table.maxGrowth(pairs));
        }
        Batch deferred = table.merge(pairs, states, maxGroups);
        isColumnar &= table.mergesInColumns(pairs.values().rowType());
        if (deferred != null) {
            spilled.add(deferred);
        }
        return deferred == null;
    }

    private boolean mergeRaw(Batch pairs) throws Exception {
        boolean isMerged = true;
        for (int from = 0; from < pairs.size(); from += RAW_ROWS_PER_CHECK) {
            isMerged &= merge(pairs.slice(from, Math.min(pairs.size(), from + RAW_ROWS_PER_CHECK)), null);
        }
        return isMerged;
    }

    /**
     * Works like {@link #merge} for the whole input, which has one row type. If that fits into {@code maxBufferBytes}, each of its
     * {@link BufferedPartitions} is merged only when the result of the previous one has been read. That excludes an input with a large
     * partition: the state of a hot key cannot be spilled, so it must get its memory before the next operator does.
     */
    void mergeByPartition(BatchSource input, RowType type, long maxBufferBytes) throws Exception {
        BufferedPartitions buffer =
                table.storesRows() ? null : BufferedPartitions.reserve(type, taskMemory, maxBufferBytes);
        buffered = buffer;
        for (boolean hasRoom = true; buffer != null && hasRoom; ) {
            checkCancelled.run();
            Batch pairs = input.next();
            if (pairs == null) {
                isColumnar = false;
                if (StateSizes.OBJECT_FACTOR * buffer.largestPartitionBytes() > maxBufferBytes / 2) {
                    mergeBuffered();
                }
                return;
            }
            hasRoom = buffer.add(pairs);
        }
        mergeBuffered();
        merge(input);
    }

    /**
     * Merges the first of some {@linkplain ReduceInputs#byKeyRange ranges of keys}, and each other one when the result
     * of the previous one has been read.
     */
    void mergeByRange(List<ReduceInputs> all) throws Exception {
        ranges.addAll(all);
        mergeRange(ranges.remove());
    }

    private void mergeRange(ReduceInputs range) throws Exception {
        try (BatchSource pairs = range.batches(0)) {
            merge(pairs, () -> range.estimatedRows(0), range.heldBytes() / 2);
        }
    }

    private void mergeBuffered() throws Exception {
        for (BatchSource partition = nextBuffered(); partition != null; partition = nextBuffered()) {
            merge(partition);
        }
    }

    private @Nullable BatchSource nextBuffered() throws IOException {
        return buffered == null ? null : buffered.next();
    }

    /** Reserves memory for more rows, or else empties the table. A table that is not worth emptying takes them regardless. */
    private void makeRoom(int rows, long growth) throws Exception {
        if (step == Step.PARTIAL) {
            boolean hasMemory = memory.growWithin(roundedUp(table.bytes(rows)), maxBytes);
            if (controller.wantsFlush(table.size()) || (!hasMemory && isWorthEmptying())) {
                flush(hasMemory);
            }
            gainsFromPartitions = controller.allowsGrowth()
                    && table.size() >= MIN_PARTITIONED_GROUPS
                    && table.objectBytes() >= MIN_PARTITIONED_BYTES
                    && table.hasGrowingStates();
            return;
        }

        long needed = roundedUp(table.bytes(rows) + growth);
        if (needed > memory.bytes() && (needed > maxBytes || !memory.grow(needed - memory.bytes()))) {
            spill(needed);
            if (table.stateBytes() > MAX_UNRESERVED_STATE_BYTES && table.bytes(0) > memory.bytes()) {
                memory.require(table.bytes(0) - memory.bytes());
            }
        }
        memory.shrinkTo(roundedUp(table.bytes(rows) + growth));
    }

    /** Rounds up by at most a sixteenth, so that a growing table seldom calls the memory manager. */
    private static long roundedUp(long bytes) {
        return bytes | Math.max(0, (Long.highestOneBit(bytes) >> 4) - 1);
    }

    private boolean isWorthEmptying() {
        int groups = table.size() - nextGroup;
        boolean isLarge = table.keyBytes() + table.stateBytes() > MIN_SPILLED_BYTES;
        return step == Step.PARTIAL
                ? groups >= MIN_FLUSHED_GROUPS || isLarge
                : groups >= MIN_SPILLED_GROUPS || (groups > 1 && isLarge);
    }

    /** The partial step cannot react, because its output may acquire memory; it is bounded by its own limit instead. */
    @Override
    public void spill(long wantedBytes) throws IOException {
        if (step == Step.PARTIAL) {
            return;
        } else if (nextGroup == table.size()) {
            clear(false);
        } else if (isWorthEmptying()) {
            spillTable();
        }
    }

    private void spillTable() throws IOException {
        int groups = table.size() - nextGroup;
        if (groups > 1 && table.hasOneHash(nextGroup)) {
            spilled.limitGroups(groups / 2);
        }
        isColumnar &= table.isColumnar();
        while (nextGroup < table.size()) {
            spilled.add(taken(table.pairs(nextGroup))); // the next operator may still read the transient ones
        }
        clear(false);
        spilled.flush();
        maxGroups = 0;
    }

    /**
     * Writes and removes the groups of the partial step.
     *
     * @param mayRefill whether the table may keep its memory for the next groups
     */
    void flush(boolean mayRefill) throws Exception {
        controller.flushed(table.size());
        writeGroups();
        clear(mayRefill && !controller.passesThrough());
    }

    /** Flushes the table early, which does not count against the reduction of the rows. */
    void restart() throws Exception {
        controller.restart();
        writeGroups();
        clear(false);
    }

    private void writeGroups() throws Exception {
        while (nextGroup < table.size()) {
            output().write(takePairs());
        }
    }

    private Batch takePairs() {
        return taken(table.transientPairs(nextGroup));
    }

    private Batch taken(Batch pairs) {
        nextGroup += pairs.size();
        return pairs;
    }

    private void clear(boolean keepsCapacity) {
        table.clear(keepsCapacity);
        nextGroup = 0;
        memory.shrinkTo(keepsCapacity ? table.bytes(0) : 0);
    }

    /** Ends the input. The partial step writes all that it holds. */
    void finish() throws Exception {
        isColumnar &= table.isColumnar();
        if (step == Step.PARTIAL) {
            flush(false);
        } else if (!spilled.isWriting()) {
            makeRoom(0, 0);
        } else if (table.size() > 0) {
            spillTable();
        }
    }

    /**
     * Returns whether all states so far are stored in columns, so that the result is best read as pairs. Spilled states may yet
     * become objects when they are merged.
     */
    boolean isColumnar() {
        return isColumnar;
    }

    /** Moves on to a table that has groups left, and returns false at the end. Throws what the combiner throws. */
    private boolean hasGroups() throws Exception {
        while (nextGroup == table.size()) {
            ReduceInputs range = ranges.peek();
            clear(range != null && spilled.isEmpty() && range.mayReuseTable());
            BatchSource partition = spilled.nextPartition();
            maxGroups = partition == null ? Integer.MAX_VALUE : spilled.maxGroups();
            partition = partition == null ? nextBuffered() : partition;
            if (partition != null) {
                merge(partition);
            } else if (!ranges.isEmpty()) {
                mergeRange(ranges.remove());
            } else {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the next keys and states of the result, or null at the end. They are valid until the next call, even if
     * the table is spilled.
     */
    @Nullable
    Batch nextPairs() throws Exception {
        return hasGroups() ? takePairs() : null;
    }

    /** Works like {@link #nextPairs}, but does not encode the states. */
    @Nullable
    Groups nextGroups() throws Exception {
        if (!hasGroups()) {
            return null;
        }
        Batch keys = table.keys(nextGroup);
        nextGroup += keys.size();
        return new Groups(keys, table.objects(nextGroup - keys.size(), keys.size()));
    }

    /** Some groups of the result. */
    record Groups(Batch keys, List<@Nullable Object> states) {}

    /** Frees the memory and deletes the spill files. Idempotent. */
    @Override
    public void close() throws IOException {
        clear(false);
        ranges.clear();
        if (buffered != null) {
            buffered.close();
        }
        spilled.close();
    }
}
