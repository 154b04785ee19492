package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import org.jspecify.annotations.Nullable;

/** Wraps a value so that it is compared like a key. Immutable. */
public record DistinctValue(@Nullable Object value) {

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DistinctValue that && StructuralEquality.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(StructuralHash.hash(value));
    }
}
