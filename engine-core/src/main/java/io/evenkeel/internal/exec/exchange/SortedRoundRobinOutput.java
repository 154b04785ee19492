package io.evenkeel.internal.exec.exchange;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.internal.sort.ExternalSorter;
import io.evenkeel.internal.sort.SortedRecords;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import java.io.IOException;
import java.util.Arrays;

/**
 * Sorts rows by their encodings before they are distributed round-robin. If a recomputed task produces its rows in another order,
 * each row still goes to the same reducer (SPARK-23207). Confined to the task's thread.
 */
public final class SortedRoundRobinOutput implements RowOutput {

    private final SerializableFunction<Object, Object> value;
    private final Codec<Object> codec;
    private final ExchangeWriter writer;
    private final ExternalSorter sorter;
    private final Batch pairs;
    private final ByteWriter encoded = new ByteWriter(256);

    /** Takes over the writer. */
    public SortedRoundRobinOutput(
            SerializableFunction<Object, Object> value,
            ExchangeWriter writer,
            CodecRegistry codecs,
            SpillContext spills) {
        this.value = value;
        this.codec = codecs.tagged();
        this.writer = writer;
        this.pairs = Batch.ofPairs(codecs.none(), codec);
        this.sorter = new ExternalSorter(
                spills,
                (left, leftOffset, leftLength, right, rightOffset, rightLength) -> Arrays.compareUnsigned(
                        left, leftOffset, leftOffset + leftLength, right, rightOffset, rightOffset + rightLength));
    }

    @Override
    @SuppressWarnings("NullAway") // the tagged codec accepts null
    public boolean accept(Object row) throws Exception {
        encoded.reset();
        codec.write(Detachable.detach(value.apply(row)), encoded);
        long prefix = StructuralHash.hashBytes(encoded.array(), 0, encoded.position());
        sorter.insert(prefix, encoded.array(), 0, encoded.position());
        return true;
    }

    @Override
    public void finish() throws Exception {
        ByteReader in = new ByteReader();
        long bytes = 0;
        try (SortedRecords sorted = sorter.sorted()) {
            while (sorted.next()) {
                in.reset(sorted.array(), sorted.offset(), sorted.length());
                pairs.read(in);
                bytes += sorted.length();
                if (pairs.size() == Batch.MOST_ROWS || bytes >= Batch.MOST_BYTES) {
                    writer.write(pairs);
                    pairs.size(0);
                    bytes = 0;
                }
            }
        }
        writer.write(pairs);
        writer.flush();
    }

    @Override
    public void close() throws IOException {
        writer.close();
        sorter.close();
    }
}
