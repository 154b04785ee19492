package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.RowType;
import org.jspecify.annotations.Nullable;

/**
 * A {@link BatchBuilder} for pairs that takes key and value separately, and widens their types separately. Confined to the
 * task's thread.
 */
public final class PairBatchBuilder {

    private final BatchBuilder keys;
    private final BatchBuilder values;
    private @Nullable RowType rowType;

    /** Takes ownership of two empty builders. */
    public PairBatchBuilder(BatchBuilder keys, BatchBuilder values) {
        this.keys = keys;
        this.values = values;
    }

    /** Adds a pair, widening the row type if necessary. */
    public void add(@Nullable Object key, @Nullable Object value) {
        keys.add(key);
        values.add(value);
    }

    /** Adds a pair if the current row type accepts it, and returns whether it did. */
    public boolean tryAdd(@Nullable Object key, @Nullable Object value) {
        if (!keys.tryAdd(key)) {
            return false;
        }
        if (!values.tryAdd(value)) {
            keys.removeLast();
            return false;
        }
        return true;
    }

    /** Widens the row type so that it accepts a pair. */
    public void widen(@Nullable Object key, @Nullable Object value) {
        keys.widen(key);
        values.widen(value);
    }

    /** Sets the type of the pairs of an empty builder. */
    public void begin(RowType pairs) {
        keys.begin(pairs.parts().get(0));
        values.begin(pairs.parts().get(1));
    }

    public boolean hasRowType() {
        return keys.hasRowType() && values.hasRowType();
    }

    /** Returns the current type of the pairs: the same object until it widens. */
    @SuppressWarnings("ReferenceEquality") // builders keep their row type object until they widen
    public RowType rowType() {
        RowType known = rowType;
        if (known == null
                || known.parts().get(0) != keys.rowType()
                || known.parts().get(1) != values.rowType()) {
            known = RowType.pair(keys.rowType(), values.rowType());
            rowType = known;
        }
        return known;
    }

    public int size() {
        return keys.size();
    }

    public boolean isFull() {
        return keys.isFull() || values.isFull();
    }

    /** Returns the pairs added since the last {@link #clear}. The batch is read-only, and valid until the builder changes. */
    public Batch build() {
        return Batch.pairs(rowType(), keys.build(), values.build());
    }

    /** See {@link BatchBuilder#recycle}. */
    public void recycle() {
        keys.recycle();
        values.recycle();
    }

    public void clear() {
        keys.clear();
        values.clear();
    }
}
