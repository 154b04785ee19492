package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import org.jspecify.annotations.Nullable;

/** A value that is compared as keys are. Immutable. */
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
