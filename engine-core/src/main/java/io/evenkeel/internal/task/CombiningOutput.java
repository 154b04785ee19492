package io.evenkeel.internal.task;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.CombinerInputs;
import io.evenkeel.internal.exec.aggregate.GroupTable;
import io.evenkeel.internal.exec.aggregate.LongCombiner;
import io.evenkeel.internal.exec.exchange.ExchangeWriter;
import io.evenkeel.internal.exec.exchange.KeyTracker;
import io.evenkeel.internal.exec.exchange.PartitionFunction;
import io.evenkeel.internal.exec.exchange.RowOutput;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.RowPart;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.internal.shuffle.ShuffleRecords;
import io.evenkeel.internal.shuffle.ShuffleWriter;
import io.evenkeel.internal.spill.SpillContext;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Combines rows of equal keys before they are written. Where values are combined to numbers, that is done in a table without
 * objects as soon as keys come in columns, or are many. Rows that come one by one are combined on bytes where the combiner works
 * on longs, up to the first that does not fit. All else is combined as objects. The reducer takes what each of them wrote.
 * Confined to the task's thread.
 */
final class CombiningOutput implements RowOutput, ColumnSink {

    private final SerializableFunction<Object, Object> key;
    private final SerializableFunction<Object, Object> value;
    private final ObjectCombiningOutput objects;

    /** What is taken from values; null if all of them may be looked at. */
    private final @Nullable List<RowWork.Input> inputs;

    private @Nullable LongCombiningOutput longs;

    /** Opens the table; null where values are not combined to numbers. */
    private final @Nullable Supplier<TableCombiningOutput> tables;

    private @Nullable TableCombiningOutput table;
    private @Nullable ColumnRows last;

    /** @param combineBytes how much memory combining without objects may take: the rest is the writer's */
    CombiningOutput(
            StageOutput.ToShuffle output,
            Combiner<Object, Object> combiner,
            ExchangeWriter flat,
            PartitionFunction partitioner,
            ShuffleWriter shuffle,
            CodecRegistry codecs,
            SpillContext spills,
            long combineBytes,
            KeyTracker keys) {
        ShuffleRecords writer = PlainOutput.asBatches(shuffle);
        this.key = output.key();
        this.value = output.value();
        this.inputs = CombinerInputs.of(combiner).orElse(null);
        Optional<Codec<Object>> numbers = GroupTable.codecOf(combiner, codecs);
        RecordEncoder encoder = new RecordEncoder(codecs, false, true);
        numbers.ifPresent(encoder::prefer);
        this.objects = new ObjectCombiningOutput(
                combiner, codecs.tagged(), spills, new PlainOutput(partitioner, encoder, writer, keys));
        this.longs = (Combiner<?, ?>) combiner instanceof LongCombiner<?> known && !partitioner.isCustom()
                ? new LongCombiningOutput(
                        known.kind(),
                        partitioner,
                        new RecordEncoder(codecs, false, true),
                        writer,
                        spills,
                        combineBytes,
                        keys)
                : null;
        if (inputs == null || numbers.isEmpty() || partitioner.isCustom()) {
            this.tables = null;
            return;
        }
        RowWork work = new RowWork(List.of(), key, value, inputs, RowWork.NO_COMPONENT);

        this.tables = () -> new TableCombiningOutput(work, combiner, codecs, flat, spills.memory(), combineBytes);
    }

    @Override
    @SuppressWarnings("NullAway") // null is a value like others
    public boolean accept(Object row) throws Exception {
        Object keyOfRow = key.apply(row);
        Object valueOfRow = Detachable.detach(value.apply(row));
        LongCombiningOutput onBytes = longs;
        if (onBytes != null) {
            if (onBytes.takes(keyOfRow, valueOfRow)) {
                onBytes.combine(keyOfRow, valueOfRow);
                return true;
            }
            leaveBytes(onBytes);
        }
        combine(keyOfRow, valueOfRow);
        return true;
    }

    private void combine(Object keyOfRow, Object valueOfRow) throws Exception {
        if (table != null) {
            table.combine(keyOfRow, valueOfRow);
            return;
        }
        objects.combine(keyOfRow, valueOfRow);
        if (tables != null && objects.hasManyKeys()) {
            moveTo(tables.get());
        }
    }

    private void moveTo(TableCombiningOutput opened) throws Exception {
        table = opened;
        if (longs != null) {
            leaveBytes(longs);
        }
        objects.moveTo(opened);
    }

    private void leaveBytes(LongCombiningOutput onBytes) throws Exception {
        onBytes.empty();
        onBytes.close();
        longs = null;
    }

    @Override
    public @Nullable BitSet componentsRead(ComponentReads reads) {
        return ComponentReads.union(
                reads.components(key), inputs == null ? null : RowWork.componentsRead(reads, value, inputs));
    }

    @Override
    public PartsRead partsRead() {
        PartsRead ofValue = inputs == null ? PartsRead.ALL : PartsRead.NOTHING;
        for (RowWork.Input input : inputs == null ? List.<RowWork.Input>of() : inputs) {
            ofValue = ofValue.and(input.partsRead());
        }
        return FunctionReads.of(key)
                .read(PartsRead.ALL)
                .and(FunctionReads.of(value).read(ofValue));
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        if (table == null
                && tables != null
                && (objects.hasManyKeys()
                        || (!rows.isLike(last)
                                && RowPart.of(rows, key)
                                        .filter(part -> !part.makesObjects())
                                        .isPresent()))) {
            moveTo(tables.get());
        }
        last = rows;
        if (table != null) {
            return table.combineAll(rows) ? rows.size() : rows.push(this);
        }
        int taken = objects.combineAll(rows, key, value);
        if (taken == 0) {
            return rows.push(this);
        }
        LongCombiningOutput onBytes = longs;
        if (taken > 0 && onBytes != null) {
            leaveBytes(onBytes);
        }
        return taken;
    }

    @Override
    public void finish() throws Exception {
        if (longs != null) {
            longs.empty();
        }
        objects.finish();
        if (table != null) {
            table.finish();
        }
    }

    @Override
    public void close() throws IOException {
        if (longs != null) {
            longs.close();
        }
        if (table != null) {
            table.close();
        }
        objects.close();
    }
}
