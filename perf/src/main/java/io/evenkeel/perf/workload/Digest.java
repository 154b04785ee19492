package io.evenkeel.perf.workload;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.stats.LongAccumulator;
import java.io.BufferedReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An order-independent checksum for comparing results: the row count and the sum of the row hashes. Immutable.
 *
 * @param rows the row count
 * @param hash the sum of the row hashes
 */
public record Digest(long rows, long hash) {

    /** A constant that is not close to a simple fraction. */
    private static final double ODD = 1.2360679774997896;

    /** Computes a dataset and returns the digest of its rows. */
    static <T> Digest of(EngineSession session, Dataset<T> result, SerializableFunction<? super T, Long> hash) {
        LongAccumulator rows = session.longAccumulator("rows");
        LongAccumulator sum = session.longAccumulator("hash");
        result.filter(row -> {
                    rows.add(1);
                    sum.add(hash.apply(row));
                    return false;
                })
                .count();
        return new Digest(rows.value(), sum.value());
    }

    /** Returns the digest of the lines of all files in a directory whose names start with {@code part-}. */
    public static Digest ofLines(Path directory) throws IOException {
        long rows = 0;
        long hash = 0;
        try (Stream<Path> files = Files.list(directory)) {
            for (Path part : files.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .toList()) {
                try (BufferedReader lines = Files.newBufferedReader(part)) {
                    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                        rows++;
                        hash += hash(line);
                    }
                }
            }
        }
        return new Digest(rows, hash);
    }

    /** Returns the digest of local rows. */
    public static <R> Digest ofRows(Iterable<R> rows, Function<? super R, Long> hash) {
        long count = 0;
        long sum = 0;
        for (R row : rows) {
            count++;
            sum += hash.apply(row);
        }
        return new Digest(count, sum);
    }

    /** Returns the combined digest of both results. */
    public Digest with(Digest other) {
        return new Digest(rows + other.rows, hash + other.hash);
    }

    /**
     * Returns an engine-independent hash of a row's values. Doubles are rounded to hide differences from summation
     * order, and NaN hashes like null.
     */
    public static long hashOf(@Nullable Object... values) {
        long hash = 0;
        for (Object value : values) {
            hash = hash(hash, number(value));
        }
        return hash;
    }

    private static long number(@Nullable Object value) {
        if (value == null) {
            return 0;
        }
        if (value instanceof Double || value instanceof Float || value instanceof BigDecimal) {
            return rounded(((Number) value).doubleValue());
        }
        if (value instanceof Number whole) {
            return whole.longValue();
        }
        return value instanceof LocalDate date
                ? date.toEpochDay()
                : value.toString().hashCode();
    }

    /**
     * Returns a number rounded to 24 bits. The rounding boundaries avoid values that results are likely to have, so
     * that numbers that differ only in the last bits round to the same value.
     */
    private static long rounded(double value) {
        double unit = Math.scalb(1.0, Math.max(0, Math.getExponent(value * ODD)) - 24);
        return Double.isNaN(value) ? 0 : (long) Math.floor(value / unit + 1 / ODD);
    }

    /** Returns the hash of a line of text. */
    public static long hash(String line) {
        return Mixing.mix(line.hashCode());
    }

    /** Returns the hash of a pair of numbers. */
    public static long hash(long first, long second) {
        return Mixing.mix(first * 31 + Mixing.mix(second));
    }
}
