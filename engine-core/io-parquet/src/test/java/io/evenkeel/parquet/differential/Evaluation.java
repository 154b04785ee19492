package io.evenkeel.parquet.differential;

import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/** One way to run a program. Results are strings that are equal if and only if the results are. */
interface Evaluation extends AutoCloseable {

    /** How many rows {@link Program.Result#TOP} takes. */
    int TOP = 7;

    String run(Program.Action action) throws Exception;

    @Override
    default void close() {}

    /** Depends on all fields of all rows, but not on their order. */
    static String digest(Collection<Object> rows) {
        long sum = 0;
        for (Object row : rows) {
            sum += mix(((LongSupplier) row).getAsLong());
        }
        return rows.size() + " rows with hash " + sum;
    }

    static String digest(Map<Object, Long> counts) {
        long sum = 0;
        for (Map.Entry<Object, Long> entry : counts.entrySet()) {
            sum += mix(mix(Objects.hashCode(entry.getKey())) + entry.getValue());
        }
        return counts.size() + " keys with hash " + sum;
    }

    private static long mix(long value) {
        long product = value * 0x9E3779B97F4A7C15L;
        return (product ^ (product >>> 29)) * 0xBF58476D1CE4E5B9L;
    }
}
