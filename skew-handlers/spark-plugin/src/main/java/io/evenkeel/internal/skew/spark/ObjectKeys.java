package io.evenkeel.internal.skew.spark;

import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.record.RowText;
import scala.Product2;

/** Reads the keys of RDDs, where each record carries its key. Immutable. */
final class ObjectKeys implements KeyReader {

    @Override
    public long hash(Product2<?, ?> record) {
        Object key = record._1();
        if (key instanceof String text) {
            return StructuralHash.hash(text);
        }
        // Spark selects the reducer by the same hash code, so it is the same on every executor.
        return key instanceof Long number ? StructuralHash.ofLong(number) : StructuralHash.ofInteger(key.hashCode());
    }

    @Override
    public String text(Product2<?, ?> record) {
        return RowText.of(record._1());
    }
}
