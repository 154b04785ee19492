package io.evenkeel.internal.exec.exchange;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.shuffle.sketch.RoutingChecksum;
import io.evenkeel.internal.sort.SortOrder;
import io.evenkeel.internal.sort.Sorter;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.io.IOException;

/**
 * Sorts rows by their encodings before they are distributed round-robin. If a recomputed task produces its rows in another order,
 * each row still goes to the same reducer (SPARK-23207). Confined to the task's thread.
 */
public final class SortedRoundRobinOutput implements RowOutput {

    private final SerializableFunction<Object, Object> value;
    private final ExchangeWriter writer;
    private final BatchBuilder pairs;
    private final Sorter sorter;
    private final RoutingChecksum checksum;
    private final ByteWriter encoded = new ByteWriter(0);

    /** Takes over the writer. */
    public SortedRoundRobinOutput(
            SerializableFunction<Object, Object> value,
            ExchangeWriter writer,
            TaskContext context,
            SpillContext spills) {
        CodecRegistry codecs = context.codecs();
        this.checksum = RoutingChecksum.of(context);
        this.value = value;
        this.writer = writer;
        RowType pairType = RowType.pair(RowType.of(codecs.none()), RowType.of(codecs.tagged()));
        this.pairs = BatchBuilder.of(codecs, pairType);
        this.sorter = new Sorter(spills, SortOrder.byContent(pairType));
    }

    @Override
    @SuppressWarnings("NullAway") // a row has no key
    public boolean accept(Object row) throws Exception {
        pairs.add(new Pair<>(null, DetachedRows.detach(value.apply(row))));
        if (pairs.isFull()) {
            sorter.add(pairs.build());
            pairs.clear();
        }
        return true;
    }

    @Override
    public void finish() throws Exception {
        sorter.add(pairs.build());
        BatchSource sorted = sorter.sorted();
        for (Batch batch = sorted.next(); batch != null; batch = sorted.next()) {
            Batch rows = batch.keys();
            for (int row = 0; row < rows.size(); row++) {
                encoded.reset();
                rows.write(row, encoded);
                checksum.addRouted(0, StructuralHash.hashBytes(encoded.array(), 0, encoded.position()));
            }
            writer.write(rows);
        }
        writer.flush();
    }

    @Override
    public void close() throws IOException {
        writer.close();
        sorter.close();
    }
}
