package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.hash.RowsByKey;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Takes flat pairs into memory, by their keys, as far as there is room. Where there was not for all, it gives them again, and
 * the rest behind them; those of a key keep their order. Nothing is spilled from here. Confined to the task's thread.
 */
final class HeldInput implements BatchSource {
    private final MemoryLease memory;
    private final long mostBytes;
    private final BatchSource input;
    private @Nullable RowsByKey held;
    private @Nullable BatchSource again;
    private @Nullable Batch refused;

    /** Closing it gives the memory back, and leaves the input open. */
    HeldInput(BatchSource input, RowType pairs, TaskMemory memory, long mostBytes) {
        this.input = input;
        this.held = new RowsByKey(pairs);
        this.memory = memory.lease(new Unspillable("rows by their keys"));
        this.mostBytes = mostBytes;
    }

    /** Reads the input; false if there was no room for all. */
    boolean fill() throws IOException {
        RowsByKey rows = rows();
        for (refused = input.next(); refused != null; refused = input.next()) {
            if (!memory.growWithin(rows.bytes(refused), mostBytes)) {
                return false;
            }
            rows.add(refused);
        }
        rows.finish();
        return true;
    }

    /** What is in memory, until that is given again. */
    RowsByKey rows() {
        return Objects.requireNonNull(held);
    }

    @Override
    public @Nullable Batch next() throws IOException {
        if (held == null) {
            return input.next();
        }
        again = again == null ? held.pairs(group -> true) : again;
        Batch rows = again.next();
        if (rows != null) {
            return rows;
        }
        close();
        return refused;
    }

    @Override
    public void close() {
        held = null;
        again = null;
        memory.close();
    }
}
