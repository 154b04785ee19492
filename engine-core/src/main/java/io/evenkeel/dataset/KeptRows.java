package io.evenkeel.dataset;

import io.evenkeel.stats.LongAccumulator;
import java.util.List;

/**
 * The result of dropping the rows of some keys. Immutable.
 *
 * @param rows the remaining rows
 * @param keys the dropped keys, as strings
 * @param dropped the number of rows dropped by all jobs that have computed {@code rows}; zero before the first job
 */
public record KeptRows<K, V>(KeyedDataset<K, V> rows, List<String> keys, LongAccumulator dropped) {

    /** Copies the keys. */
    public KeptRows {
        keys = List.copyOf(keys);
    }
}
