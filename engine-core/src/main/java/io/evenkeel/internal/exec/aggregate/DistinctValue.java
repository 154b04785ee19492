package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a value so that it is compared like a key. Immutable.
 *
 * @param hash that of the value before it was serialised, if it was
 */
public record DistinctValue(@Nullable Object value, int hash) {

    /** Rejects a value that has lost a transient field which is part of its hash. */
    public DistinctValue {
        StructuralEquality.checkHashOfCopy(value, hash);
    }

    public DistinctValue(@Nullable Object value) {
        this(value, Long.hashCode(StructuralHash.hash(value)));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DistinctValue that && StructuralEquality.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
