package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Turns states into batches for a shuffle, a spill or the next operator. Primitive states are copied column by column; objects are
 * encoded. Acquires no memory, so that it can run during a spill. Confined to the task's thread.
 */
final class StateEncoder {

    private final @Nullable RowType stateType;
    private final BatchBuilder objects;

    /** @param stateType the type of primitive states, or null */
    StateEncoder(CodecRegistry codecs, @Nullable RowType stateType) {
        this.stateType = stateType;
        this.objects = stateType == null ? BatchBuilder.ofValues(codecs) : BatchBuilder.of(codecs, stateType);
    }

    /**
     * Returns the states of consecutive groups: {@code count} of them, or fewer if they are large. A batch of objects is valid until
     * the next call.
     */
    Batch encode(GroupedAccumulator<Object, Object> states, int first, int count) {
        Batch stored = states.storedRows(first, count);
        if (stored != null) {
            return stored;
        } else if (stateType != null && !states.hasNulls()) {
            Batch columns = new Batch(stateType);
            columns.size(count);
            states.store(first, columns);
            columns.settle();
            return columns;
        }
        objects.clear();
        while (objects.size() < count && !objects.isFull()) {
            objects.add(states.get(first + objects.size()));
        }
        return objects.build();
    }
}
