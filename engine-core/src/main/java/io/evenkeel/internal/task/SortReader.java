package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.Shredding;
import io.evenkeel.internal.column.FlatRecords;
import io.evenkeel.internal.combine.Unspillable;
import io.evenkeel.internal.flat.FlatInput;
import io.evenkeel.internal.flat.FlatRows;
import io.evenkeel.internal.flat.RowsInOrder;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.record.Records;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Opens the values of a shuffle in the order of their keys. Those that came in columns stay so as long as memory holds them, as do
 * all whose keys have to be compared as objects; others are sorted as bytes, and may be spilled. The order is the same. Confined to
 * the task's thread.
 */
final class SortReader implements FlatInput {

    private final MemoryLease memory;
    private FlatInput rows = () -> null;

    private SortReader(MemoryLease memory) {
        this.memory = memory;
    }

    /** Reads the whole share of the reducer and sorts it. */
    static Records<Object> open(ReduceInputs inputs, boolean isDescending) throws IOException {
        Codec<Object> key = inputs.keyCodec().orElse(inputs.codecs().tagged());
        if ((key.ordered() && !inputs.hasBlocks(0)) || inputs.bytes(0) > inputs.heldBytes()) {
            return SortedRows.of(inputs, key, isDescending);
        }
        Shredding pairs = inputs.flatPairs(Shredding.of(key), 0);
        SortReader reader = new SortReader(inputs.spills().memory().lease(new Unspillable("rows in order")));
        try (FlatInput shuffle = inputs.openFlat(0, pairs)) {
            FlatRows refused = reader.fill(shuffle, pairs, inputs.heldBytes(), isDescending);
            if (refused == null) {
                return new FlatRecords(reader);
            }
            return SortedRows.of(inputs, pairs, isDescending, () -> reader.again(refused, shuffle));
        } catch (Throwable e) {
            reader.close();
            throw e;
        }
    }

    /** Takes all pairs and sorts them; where there is no room for some it gives these, and has those before as they came. */
    private @Nullable FlatRows fill(FlatInput shuffle, Shredding pairs, long mostBytes, boolean isDescending)
            throws IOException {
        RowsInOrder held = new RowsInOrder(pairs);
        for (FlatRows more = shuffle.next(); more != null; more = shuffle.next()) {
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
    private @Nullable FlatRows again(FlatRows refused, FlatInput shuffle) throws IOException {
        FlatRows next = rows.next();
        if (next != null || rows == shuffle) {
            return next;
        }
        memory.close();
        rows = shuffle;
        return refused;
    }

    @Override
    public @Nullable FlatRows next() throws IOException {
        FlatRows next = rows.next();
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
