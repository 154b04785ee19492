package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Rows that are kept as they are. Confined to one thread. */
final class OpenObjects extends OpenBatch {

    private static final long REFERENCE_BYTES = ObjectSizes.ofField(Object.class);

    private final RowSizes sizes;
    private @Nullable Object[] rows;

    OpenObjects(RowSizes sizes, int capacity) {
        super(capacity);
        this.sizes = sizes;
        this.rows = new Object[capacity];
    }

    @Override
    boolean takes(@Nullable Object row) {
        return true;
    }

    @Override
    void put(int at, @Nullable Object row) {
        rows[at] = row;
        sizes.add(row);
    }

    @Override
    void resize(int capacity) {
        rows = Arrays.copyOf(rows, capacity);
    }

    @Override
    RowBatch batch() {
        return new ObjectBatch(rows, size());
    }

    @Override
    long rowBytes() {
        return REFERENCE_BYTES;
    }

    @Override
    void finishShared() {}

    @Override
    long sharedBytes() {
        return 0;
    }

    @Override
    OpenBatch next(int capacity) {
        return new OpenObjects(sizes, capacity);
    }
}
