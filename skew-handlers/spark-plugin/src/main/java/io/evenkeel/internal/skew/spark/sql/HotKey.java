package io.evenkeel.internal.skew.spark.sql;

import java.util.List;
import org.apache.spark.sql.catalyst.expressions.UnsafeRow;

/**
 * A key that gets tasks of its own. Immutable.
 *
 * @param rows for each input, a lower bound of the key's rows
 * @param slices for each input, the parts in which its rows are read; a single one if the input is not split
 */
record HotKey(UnsafeRow key, int reducer, List<Long> rows, List<List<Slice>> slices) {

    /** The properties that keys must share to use one copy of the operators. A split input has rows with the key. */
    record Shape(boolean hasNull, List<Boolean> isSplit) {}

    Shape shape() {
        return new Shape(
                key.anyNull(), slices.stream().map(parts -> parts.size() > 1).toList());
    }
}
