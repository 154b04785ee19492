package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.aggregate.AggregatedRecords;
import io.evenkeel.internal.exec.aggregate.CombineGauge;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.GroupTable;
import io.evenkeel.internal.exec.aggregate.SeparateRows;
import io.evenkeel.internal.exec.exchange.ExchangeWriter;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnWork;
import io.evenkeel.internal.exec.project.RowPart;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.vector.Batch;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Combines values of equal keys to numbers before they are written, in a {@link GroupTable}: neither keys nor results are objects.
 * When its memory is used up it is emptied into the writer. When combining turns out not to reduce the rows, those that follow
 * are written as they come. Keys with other bytes are other groups here; reducers know better. Confined to the task's thread.
 */
final class TableCombiningOutput implements Closeable {
    /** So many rows are gone through at a time; what is known of them stays near the processor. */
    private static final int MOST_ROWS = 1 << 11;

    private final RowWork described;
    private final Combiner<Object, Object> combiner;
    private final CodecRegistry codecs;
    private final Codec<Object> numbers;
    private final RecordEncoder encoder;
    private final ExchangeWriter output;
    private final MemoryLease memory;
    private final long mostBytes;
    private final CombineGauge gauge = new CombineGauge();
    private final SeparateRows<Object, Object> separate;
    private final ByteWriter scratch = new ByteWriter(0);

    /** The rows at hand: as they are written where they are not combined, their keys, and what is taken from their values. */
    private Batch pairs;

    private Batch keys;
    private final RowValues values;
    private long keyBytes;

    /** Null once combining was given up. */
    private @Nullable GroupTable table;

    /** What is done with rows such as came last, and their keys if these are in the columns. */
    private @Nullable ColumnRows last;

    private @Nullable ColumnWork work;
    private @Nullable RowPart keyPart;

    /**
     * Opens one.
     *
     * @param described without steps
     * @param mostBytes how much memory the table may take
     */
    TableCombiningOutput(
            RowWork described,
            Combiner<Object, Object> combiner,
            CodecRegistry codecs,
            ExchangeWriter output,
            TaskMemory memory,
            long mostBytes) {
        this.described = described;
        this.combiner = combiner;
        this.codecs = codecs;
        this.numbers = GroupTable.codecOf(combiner, codecs).orElseThrow();
        this.encoder = new RecordEncoder(codecs, false, true);
        this.output = output;
        this.memory = memory.lease(new Unspillable("aggregation of numbers"));
        this.mostBytes = Math.min(mostBytes, GroupTable.MOST_BYTES);
        this.separate = new SeparateRows<>(combiner);
        this.values = new RowValues(described, MOST_ROWS);
        this.pairs = Batch.ofPairs(codecs.none(), numbers);
        this.keys = pairs.keys();
        this.table = new GroupTable(combiner, keys);
    }

    /** Takes over what was combined as objects, before any row comes here. */
    void takeOver(AggregatedRecords<Object, Object> combined, CombineGauge ofThese) throws Exception {
        List<Object> some = new ArrayList<>();
        for (boolean hasMore = combined.next(); hasMore; ) {
            addKey(combined.key());
            some.add(combined.combined());
            hasMore = combined.next();
            if (!hasMore || isFull()) {
                if (!reserve(keys.size())) {
                    empty();
                }
                Objects.requireNonNull(table).merge(keys, some);
                some.clear();
                clearRows();
            }
        }
        gauge.add(ofThese);
    }

    void combine(@Nullable Object key, Object value) throws Exception {
        addKey(key);
        values.add(described.inputs(), value);
        if (isFull() || values.hasOthers(0)) {
            combineRows();
        }
    }

    private boolean isFull() {
        return keys.size() == MOST_ROWS || keyBytes > Batch.MOST_BYTES;
    }

    /** Combines rows that lie in columns; false if they have to come one by one. */
    boolean combineAll(ColumnRows rows) throws Exception {
        if (!rows.isLike(last)) {
            last = rows;
            keyPart = RowPart.of(rows, described.key()).orElse(null);
            RowWork all = described.behind(rows.steps());
            work = (keyPart == null ? ColumnWork.of(rows, all, false) : ColumnWork.withoutKeys(rows, all)).orElse(null);
        }
        ColumnWork known = work;
        if (known == null) {
            return false;
        }
        combineRows();
        for (int start = 0; start < rows.size(); start += MOST_ROWS) {
            known.run(rows, start, Math.min(MOST_ROWS, rows.size() - start), values);
            if (values.size() > 0) {
                takeKeys(rows);
                try {
                    combineRows();
                } catch (NullPointerException | ClassCastException e) {
                    throw values.failed(e); // a value was no long
                }
            }
        }
        return true;
    }

    private void takeKeys(ColumnRows rows) throws Exception {
        int row = 0;
        try {
            if (encoder.isFresh()) {
                adopt(key(rows, 0));
            }
            if (keyPart == null
                    ? !values.flattenKeys(keys)
                    : !keyPart.flatten(rows, values.places(), values.size(), keys)) {
                for (; row < values.size(); row++) {
                    addKey(key(rows, row));
                }
            }
        } catch (Exception e) {
            throw rows.failedAt(values.places()[row], e);
        }
    }

    private @Nullable Object key(ColumnRows rows, int row) throws Exception {
        return keyPart == null ? values.key(row) : keyPart.make(rows, values.places()[row]);
    }

    private void addKey(@Nullable Object key) throws Exception {
        if (!encoder.fits(key, 0L)) {
            adopt(key);
        }
        keys.add(key, scratch);
        keyBytes += scratch.position();
    }

    /** Goes on with a codec that takes this key, too. Groups stay, so that what is rounded off does not depend on when. */
    private void adopt(@Nullable Object key) throws Exception {
        encoder.adopt(key, 0L);
        Batch wider = Batch.ofPairs(encoder.keyCodec(), numbers);
        Batch widerKeys = wider.keys();
        widerKeys.recode(keys);
        if (table != null && !table.widen(keys.rowType(), widerKeys.rowType())) {
            empty();
            table = new GroupTable(combiner, widerKeys);
        }
        pairs = wider;
        keys = widerKeys;
    }

    private void combineRows() throws Exception {
        int count = keys.size();
        if (count == 0) {
            return;
        }
        if (table != null && !reserve(count)) {
            look(table.size(), true); // an empty table takes the rows at hand in any case
        }
        if (table != null) {
            table.add(keys, values);
            if (gauge.countRows(count)) {
                look(table.size(), false);
            }
        } else {
            separate.take(values);
            pairs.size(count);
            write(pairs, separate.store(pairs.values()) ? null : separate::combined);
        }
        clearRows();
    }

    private void clearRows() {
        keys.size(0);
        keyBytes = 0;
        values.clear();
    }

    /** Looks whether combining is worth it, and makes room. */
    private void look(int groups, boolean isFull) throws Exception {
        boolean givesUp = gauge.isInVain(groups, isFull);
        if (givesUp || isFull) {
            empty();
        }
        table = givesUp ? null : table;
    }

    private boolean reserve(int more) throws IOException {
        return memory.growWithin(Objects.requireNonNull(table).bytes(more), mostBytes);
    }

    private void empty() throws Exception {
        GroupTable full = Objects.requireNonNull(table);
        Batch groups = new Batch(pairs.rowType());
        for (int next = 0; next < full.size(); next += groups.size()) {
            int first = next;
            write(groups, full.store(first, groups) ? null : row -> full.combined(first + row));
        }
        table = new GroupTable(combiner, keys);
        memory.close();
        gauge.reset();
    }

    /** @param objects what the rows are combined to, where that is not all numbers */
    private void write(Batch groups, @Nullable IntFunction<@Nullable Object> objects) throws Exception {
        Batch written = groups;
        if (objects != null) {
            written = Batch.ofPairs(keys.codec(), codecs.tagged());
            written.keys().append(groups.keys());
            Batch combined = written.values();
            for (int row = 0; row < groups.size(); row++) {
                combined.add(objects.apply(row), scratch);
            }
            written.size(groups.size());
        }
        written.settle();
        output.write(written);
    }

    /** Writes all that it holds. */
    void finish() throws Exception {
        combineRows();
        if (table != null) {
            empty();
        }
        output.flush();
    }

    @Override
    public void close() {
        table = null;
        memory.close();
        output.close();
    }
}
