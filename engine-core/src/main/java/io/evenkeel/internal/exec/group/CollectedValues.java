package io.evenkeel.internal.exec.group;

import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Copies the values of a group into the list that {@code collectToList} returns. A large list takes execution memory
 * until the next key, so that a list that is too large fails its own task instead of exhausting the heap. Stateless.
 */
public final class CollectedValues {

    /** The reservation runs ahead of the list by up to this much, so that the memory manager is seldom called. */
    private static final long STEP_BYTES = 256 << 10;

    private CollectedValues() {}

    /** Returns a new list with a copy of each value. */
    public static List<@Nullable Object> of(Iterable<?> group) throws IOException {
        if (group instanceof GroupValues values && values.isLarge()) {
            return reserved(values);
        }
        List<@Nullable Object> list = new ArrayList<>(1);
        for (Object value : group) {
            list.add(ValueCopier.copy(value));
        }
        return list;
    }

    private static List<@Nullable Object> reserved(GroupValues values) throws IOException {
        MemoryLease memory = values.listMemory();
        memory.require(values.count() * ObjectSizes.ofField(Object.class));
        long otherBytes = memory.bytes();
        List<@Nullable Object> list = new ArrayList<>(Math.toIntExact(values.count()));
        RowSizes sizes = new RowSizes(new ObjectSizes());
        for (Object value : values) {
            sizes.add(value);
            long missing = otherBytes + sizes.bytes() - memory.bytes();
            if (missing > 0) {
                memory.require(missing + STEP_BYTES);
            }
            list.add(ValueCopier.copy(value));
        }
        return list;
    }
}
