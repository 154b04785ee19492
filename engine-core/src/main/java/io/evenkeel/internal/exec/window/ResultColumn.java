package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import org.jspecify.annotations.Nullable;

/** Collects the results of one window function, as long as they are numbers or times. Confined to the task's thread. */
final class ResultColumn {
    private final BatchBuilder values;

    /** The class of the last result that was not null. */
    private Class<?> known = Long.class;

    ResultColumn(CodecRegistry codecs) {
        this.values = BatchBuilder.ofValues(codecs);
    }

    /** Returns whether a result may be added. Others can be mutable, not serializable, or too large to hold many. */
    boolean accepts(@Nullable Object result) {
        if (values.isFull()) { // a decimal can have any length
            return false;
        } else if (result == null || result.getClass() == known) {
            return true;
        }
        boolean isScalar = Primitives.unbox(result.getClass()).isPrimitive()
                || LogicalType.ofValue(result).isPresent();
        known = isScalar ? result.getClass() : known;
        return isScalar;
    }

    void add(@Nullable Object result) {
        values.add(result);
    }

    void clear() {
        values.clear();
    }

    Batch build() {
        return values.build();
    }
}
