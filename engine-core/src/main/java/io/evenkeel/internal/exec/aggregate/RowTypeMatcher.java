package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.RowType;
import org.jspecify.annotations.Nullable;

/** Compares row types by their codecs, which is slow, and remembers the last match. Confined to one thread. */
final class RowTypeMatcher {

    private @Nullable RowType lastExpected;
    private @Nullable RowType lastActual;

    /** Returns whether batches of the two types have the same columns and encoding. */
    @SuppressWarnings("ReferenceEquality") // an operator's input keeps one type object for many batches
    boolean matches(RowType expected, RowType actual) {
        if (expected == actual || (expected == lastExpected && actual == lastActual)) {
            return true;
        } else if (!expected.ownCodec().descriptor().equals(actual.ownCodec().descriptor())) {
            return false;
        }
        lastExpected = expected;
        lastActual = actual;
        return true;
    }
}
