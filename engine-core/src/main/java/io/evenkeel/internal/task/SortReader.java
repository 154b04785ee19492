package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.project.BatchReader;
import io.evenkeel.internal.hash.RowsInOrder;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Opens the values of a shuffle in the order of their keys. Those that came in columns stay so as long as memory holds them, as do
 * all whose keys have to be compared as objects; others are sorted as bytes, and may be spilled. The order is the same. Confined to
 * the task's thread.
 */
final class SortReader implements BatchSource {

    private final MemoryLease memory;
    private BatchSource rows = () -> null;

    private SortReader(MemoryLease memory) {
        this.memory = memory;
    }

    /** Reads the whole share of the reducer and sorts it. */
    static Records<Object> open(ReduceInputs inputs, boolean isDescending) throws IOException {
        Codec<Object> key = inputs.keyCodec().orElse(inputs.codecs().tagged());
        if ((key.ordered() && !inputs.hasBlocks(0)) || inputs.bytes(0) > inputs.heldBytes()) {
            return SortedRows.of(inputs, key, isDescending);
        }
        RowType pairs = inputs.flatPairs(RowType.of(key), 0);
        SortReader reader = new SortReader(inputs.spills().memory().lease(new Unspillable("rows in order")));
        try (BatchSource shuffle = inputs.openFlat(0, pairs)) {
            Batch refused = reader.fill(shuffle, pairs, inputs.heldBytes(), isDescending);
            if (refused == null) {
                return new BatchReader(reader);
            }
            return SortedRows.of(inputs, pairs, isDescending, () -> reader.again(refused, shuffle));
        } catch (Throwable e) {
            reader.close();
            throw e;
        }
    }

    /** Takes all pairs and sorts them; where there is no room for some it gives these, and has those before as they came. */
    private @Nullable Batch fill(BatchSource shuffle, RowType pairs, long mostBytes, boolean isDescending)
            throws IOException {
        RowsInOrder held = new RowsInOrder(pairs);
        for (Batch more = shuffle.next(); more != null; more = shuffle.next()) {
            if (!memory.growWithin(held.bytes(more), mostBytes)) {
                rows = held.pairs();
                return more;
            }
            held.add(more);
        }
        rows = held.sorted(isDescending);
        return null;
    }

    /** The next of all pairs, as they came. */
    private @Nullable Batch again(Batch refused, BatchSource shuffle) throws IOException {
        Batch next = rows.next();
        if (next != null || rows == shuffle) {
            return next;
        }
        memory.close();
        rows = shuffle;
        return refused;
    }

    @Override
    public @Nullable Batch next() throws IOException {
        Batch next = rows.next();
        if (next == null) {
            close();
        }
        return next;
    }

    @Override
    public void close() {
        rows = () -> null;
        memory.close();
    }
}
