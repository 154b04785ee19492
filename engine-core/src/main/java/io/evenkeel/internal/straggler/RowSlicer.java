package io.evenkeel.internal.straggler;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.exec.operator.InputSlice;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.record.Records;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes slices of any rows by reading them. This is the fallback for input that is not {@link Divisible}. Confined to the
 * task's thread.
 */
public final class RowSlicer implements SubtaskPool.Input<InputSlice> {

    private static final int MAX_DEPTH = 8;

    private final Records<Object> rows;
    private final boolean areUnshared;
    private final LongSupplier sliceRows;
    private final long maxBytes;
    private final ObjectSizes sizes = new ObjectSizes();
    private final List<Object> refused = new ArrayList<>();
    private boolean hasEnded;

    /** @param areUnshared whether the producer never touches a row again; otherwise only immutable rows are taken */
    public RowSlicer(Records<Object> rows, boolean areUnshared, LongSupplier sliceRows, long maxBytes) {
        this.rows = rows;
        this.areUnshared = areUnshared;
        this.sliceRows = sliceRows;
        this.maxBytes = maxBytes;
    }

    @Override
    public @Nullable InputSlice next() throws Exception {
        if (hasEnded || !refused.isEmpty()) {
            return null;
        }
        List<Object> slice = new ArrayList<>();
        long[] bytes = {0};
        long most = sliceRows.getAsLong();
        hasEnded = rows.forEachRemaining(row -> {
            if (!areUnshared && !isImmutable(row, 0)) {
                refused.add(row);
                return false;
            }
            slice.add(row);
            bytes[0] += sizes.of(row);
            return slice.size() < most && bytes[0] < maxBytes;
        });
        return slice.isEmpty() ? null : InputSlice.of(slice);
    }

    /** Returns whether the rows were read to their end. */
    public boolean hasEnded() {
        return hasEnded;
    }

    /** Returns the row that ended the slicing, if any. The task processes it after all slices, before it reads on. */
    public List<Object> refused() {
        return refused;
    }

    /** Returns whether all rows are immutable, so that a copy is indistinguishable from its original. */
    public static boolean areImmutable(List<?> rows) {
        return rows.stream().allMatch(row -> isImmutable(row, 0));
    }

    private static boolean isImmutable(@Nullable Object value, int depth) {
        if (value == null || ConstantClasses.isValue(value.getClass()) || value instanceof Enum<?>) {
            return true;
        } else if (value instanceof Pair<?, ?> pair) {
            return depth < MAX_DEPTH && isImmutable(pair.key(), depth + 1) && isImmutable(pair.value(), depth + 1);
        } else if (depth == MAX_DEPTH || !RecordShape.isPlain(value.getClass()) || !(value instanceof Record)) {
            return false;
        }
        for (RecordShape.Component component : RecordShape.of(value.getClass()).components()) {
            if (!component.type().isPrimitive() && !isImmutable(component.valueOf(value), depth + 1)) {
                return false;
            }
        }
        return true;
    }
}
