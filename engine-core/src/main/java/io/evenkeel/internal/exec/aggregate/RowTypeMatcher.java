package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compares row types by their codecs, which is slow, and remembers the last match. Confined to one thread. */
final class RowTypeMatcher {

    private @Nullable RowType lastExpected;
    private @Nullable RowType lastActual;

    /** Returns whether batches of the two types have the same columns and encoding. */
    @SuppressWarnings("ReferenceEquality") // an operator's input keeps one type object for many batches
    boolean matches(RowType expected, RowType actual) {
        return expected == actual || (expected == lastExpected && actual == lastActual) || compare(expected, actual);
    }

    private boolean compare(RowType expected, RowType actual) {
        if (!expected.ownCodec().descriptor().equals(actual.ownCodec().descriptor())) {
            return false;
        }
        lastExpected = expected;
        lastActual = actual;
        return true;
    }

    /** Returns the narrowest type that accepts the rows of both; empty if the current one does. */
    Optional<RowType> widened(RowType current, RowType other, CodecRegistry codecs) {
        if (matches(current, other)) {
            return Optional.empty();
        }
        Codec<Object> covering =
                codecs.covering(current.ownCodec(), other.ownCodec()).orElse(codecs.tagged());
        return covering.descriptor().equals(current.ownCodec().descriptor())
                ? Optional.empty()
                : Optional.of(RowType.of(covering));
    }

    /** Returns rows as a batch of a type that accepts them: the same batch if it has that type. */
    Batch converted(Batch rows, RowType type) {
        if (matches(type, rows.rowType())) {
            return rows;
        }
        Batch wider = new Batch(type);
        wider.recode(rows);
        return wider;
    }
}
