package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.exchange.KeyChecksum;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.hash.KeyKind;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies the key and value functions to rows and passes the results to a {@link HashAggregation}. Confined to the
 * task's thread.
 *
 * <p>Columnar rows are evaluated a batch at a time. Single rows are buffered into batches, whose cache misses overlap,
 * if the combiner takes only primitives from them. Once the table has outgrown the CPU cache, or has got many keys of several fields, they also are if the combiner is
 * pure and takes immutable values. Its failure is then reported with the key and those values, because the input row is gone.
 * Any other row is aggregated before the next one is read. So are all while the table finds the objects of their keys faster than
 * these are encoded.
 *
 * <p>If the states of a partial aggregation grow with its rows, the immutable values of columnar rows are held back in a {@link
 * DeferredRows}, also from an impure combiner. A {@link CombiningBypass} takes precedence.
 */
class AggregationInput implements ColumnSink {

    /** The number of rows per batch, small enough for the intermediate arrays to stay in the CPU cache. */
    private static final int BATCH_ROWS = 1 << 11;

    /** The limit for the objects of buffered rows, whose memory is not reserved. */
    private static final int MAX_BUFFERED_BYTES = 1 << 19;

    /** A table with more groups is not expected to be in the CPU cache. */
    private static final int CACHED_GROUPS = 1 << 12;

    /** A single key of several fields is looked up as a batch of one row, which takes several times as long as in a full one. */
    private static final int MAX_SINGLE_KEYS = 1 << 14;

    final HashAggregation aggregation;
    private final SerializableFunction<Object, Object> keyOf;
    private final SerializableFunction<Object, Object> valueOf;
    private final List<RowWork.Input> inputs;
    private final BatchBuilder keys;
    private final RowValues values;
    private final ColumnKeys columnKeys;

    /** Whether the combiner can neither fail nor retain a value once its inputs have been extracted. */
    private boolean hasPrimitiveInputs;

    private final Combiner<Object, Object> combiner;
    private final AggregationContext context;

    /** Holds back the rows once the states have become many and large; null before that, and after it has declined rows. */
    private @Nullable DeferredRows partitioned;

    /** Takes the rows once the states have become many objects; null before that, and after it has declined rows. */
    private @Nullable CombiningBypass bypass;

    private boolean mayBypass;
    private boolean mayPartition = true;

    private int compositeKeys;

    /** Whether buffering would pay. The combiner is analysed only then. */
    private boolean isLarge;

    private boolean isDeferrable;

    private boolean buffers;
    private @Nullable KeyChecksum checksum;

    /** Whether the checksum has rejected a batch of keys, so that rows are processed one by one. */
    private boolean checksSingleRows;

    /** The type of {@link #keys} as of the last single row that was not buffered; null before the first. */
    private @Nullable RowType keyType;

    private KeyKind keyKind = KeyKind.OBJECT;

    AggregationInput(
            HashAggregation aggregation,
            SerializableFunction<Object, Object> keyOf,
            SerializableFunction<Object, Object> valueOf,
            Combiner<Object, Object> combiner,
            AggregationContext context) {
        CodecRegistry codecs = context.codecs();
        this.combiner = combiner;
        this.context = context;
        this.aggregation = aggregation;
        this.keyOf = keyOf;
        this.valueOf = valueOf;
        this.inputs = CombinerInputs.of(combiner).orElse(List.of());
        RowWork work = new RowWork(List.of(), keyOf, valueOf, inputs);
        this.keys = BatchBuilder.ofKeys(codecs);
        this.values = new RowValues(work, BATCH_ROWS);
        this.columnKeys = new ColumnKeys(work, keys, codecs);
        this.hasPrimitiveInputs = CombinerInputs.arePrimitive(inputs);
        this.mayBypass = context.rules().bypassesCombining() && !inputs.isEmpty() && combiner.mayBuildObjects();
    }

    /** Adds all further rows to a checksum, unless that is null. */
    final void checkWith(@Nullable KeyChecksum keyChecksum) {
        checksum = keyChecksum;
    }

    @Override
    @SuppressWarnings("NullAway") // rows and values may be null
    public boolean accept(Object row) throws Exception {
        Object key = DetachedRows.detach(keyOf.apply(row));
        Object value = DetachedRows.detach(valueOf.apply(row));
        if (checksum != null) {
            checksum.add(key, value);
        }
        if (buffers && keys.tryAdd(key)) {
            buffer(value);
        } else {
            add(key, value);
        }
        return true;
    }

    private void buffer(Object value) throws Exception {
        values.add(value);
        if (values.size() == BATCH_ROWS
                || keys.isFull()
                || (hasPrimitiveInputs ? values.hasOthers(0) : values.hadMutable())
                || values.addedBytes() > MAX_BUFFERED_BYTES) {
            flush();
            buffers &= hasPrimitiveInputs || copiesInputs() || defersObjects();
        }
    }

    private void add(@Nullable Object key, Object value) throws Exception {
        if (keyType == null || !keyType.ownCodec().accepts(key)) {
            flush();
            keys.widen(key);
            keyType = keys.rowType();
            keyKind = KeyKind.of(keyType);
        }
        int groups = aggregation.passesThrough() ? Integer.MAX_VALUE : aggregation.groups();
        if (!isLarge
                && (groups > CACHED_GROUPS
                        || (keyType.kind() == RowType.Kind.PARTS && ++compositeKeys > MAX_SINGLE_KEYS))) {
            isLarge = true;
            isDeferrable = !inputs.isEmpty() && combiner.isDeferrable();
        }
        bypassIfDue();
        buffers = copiesInputs()
                || ((hasPrimitiveInputs || defersObjects()) && !GroupByHash.prefersObject(keyKind, key, groups));
        if (buffers) {
            keys.add(key);
            buffer(value);
        } else {
            flush();
            keys.check(key);
            aggregation.add(keyType, key, value);
        }
    }

    private void bypassIfDue() {
        if (mayBypass && partitioned == null && aggregation.hasManyObjects()) {
            mayBypass = false;
            bypass = new CombiningBypass(combiner, aggregation, context);
        }
    }

    private void endBypass() {
        if (bypass != null) {
            bypass.close();
            bypass = null;
        }
    }

    /** Returns whether the inputs are copied into columns, and aggregated later. */
    private boolean copiesInputs() {
        return bypass != null || partitioned != null;
    }

    /** Only for columnar rows. Their functions are pure, so they share no state with the combiner. */
    private void partitionIfDue() {
        if (mayPartition && bypass == null && aggregation.gainsFromPartitions()) {
            mayPartition = false;
            if (!hasPrimitiveInputs && CombiningLoops.takes(combiner)) {
                partitioned = new DeferredRows(aggregation, combiner, context);
            }
        }
    }

    private boolean defersObjects() {
        return isDeferrable && !values.hadMutable() && !aggregation.writesSingleRows();
    }

    /** Ends the input of the aggregation. */
    void finish() throws Exception {
        flush();
        if (partitioned != null) {
            partitioned.drain();
        }
        endBypass();
        aggregation.finish();
    }

    /** Frees the memory of the aggregation, and of the rows that were held back. */
    final void release() throws IOException {
        if (partitioned != null) {
            partitioned.close();
        }
        endBypass();
        aggregation.close();
    }

    private void flush() throws Exception {
        if (values.size() > 0) {
            boolean onlyLastCanFail = hasPrimitiveInputs;
            Batch rowKeys = keys.build();
            try {
                add(rowKeys);
            } catch (FailedRowException e) {
                throw onlyLastCanFail ? e.reason() : context.reported(rowKeys, values, e);
            }
        }
    }

    private void add(Batch rowKeys) throws Exception {
        if (hasPrimitiveInputs && values.hasOthers(0)) {
            // Where a Long is expected, a null becomes a state that makes the next value of its key fail.
            hasPrimitiveInputs = false;
            buffers = false;
        }
        bypassIfDue();
        if (bypass != null && !bypass.add(rowKeys, values)) {
            endBypass();
            buffers = false;
        }
        if (partitioned != null && !partitioned.add(rowKeys, values)) {
            partitioned = null;
            buffers = false;
        }
        if (!copiesInputs()) {
            aggregation.add(rowKeys, values);
        }
        if (copiesInputs() || aggregation.passesThrough()) {
            keys.clear();
        } else {
            keys.recycle();
        }
        values.clear();
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        if (inputs.isEmpty() || checksSingleRows || !columnKeys.prepare(rows)) {
            return rows.push(this);
        }
        flush();
        for (int start = 0, count; start < rows.size(); start += count) {
            count = Math.min(values.rowsAtATime(), rows.size() - start);
            Batch rowKeys = columnKeys.evaluate(rows, start, count, values);
            checksSingleRows = rowKeys != null && checksum != null && !checksum.tryAdd(rowKeys);
            if (rowKeys == null || checksSingleRows) {
                // Also without rows, the values refer to these vectors, which single rows must not be read from.
                keys.clear();
                values.clear();
            } else {
                bypassIfDue();
                partitionIfDue();
                add(rowKeys);
            }
            if (checksSingleRows || columnKeys.hasHugeKeys()) {
                return start; // functions that run on columns are pure, so they may run again
            }
        }
        return rows.size();
    }

    /** Keys are always encoded, and values unless a function of the combiner takes them as objects. */
    @Override
    public boolean encodesStrings() {
        return hasPrimitiveInputs || aggregation.storesRows() || bypass != null;
    }

    @Override
    public @Nullable BitSet componentsRead(ComponentReads reads) {
        return ComponentReads.union(reads.components(keyOf), CombinerInputs.componentsRead(reads, valueOf, inputs));
    }

    @Override
    public PartsRead partsRead() {
        return FunctionReads.of(keyOf).read(PartsRead.ALL).and(CombinerInputs.partsRead(valueOf, inputs));
    }
}
