package io.evenkeel.avro;

import java.io.Serializable;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The common type of the values at one position of the rows, so that equal values are {@code equals} whichever file
 * they come from. It refers to nested positions by their index in the list that {@link CommonTypes} returns, because a
 * record may contain itself. Immutable.
 *
 * @param number {@code Long} or {@code Double} if numbers are widened
 * @param scale the largest scale of decimals
 * @param element the position of the elements of arrays
 * @param value the position of the values of maps
 * @param fields the position of each property of a row, or of each key of a record that is read as a map
 * @param keys the keys of a record that is read as a map, by the record's full name
 */
record CommonType(
        @Nullable Class<?> number,
        int scale,
        int element,
        int value,
        Map<String, Integer> fields,
        Map<String, List<String>> keys)
        implements Serializable {

    /** The index of {@link #AS_STORED}. */
    static final int UNCHANGED = 0;

    /** The index of the row. */
    static final int ROW = 1;

    /** Leaves a scalar as its file has it. */
    static final CommonType AS_STORED = new CommonType(null, 0, UNCHANGED, UNCHANGED, Map.of(), Map.of());
}
