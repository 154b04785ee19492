package io.evenkeel.perf.workload;

import java.nio.file.Path;
import java.util.Locale;

/**
 * One run of a workload and its data sizes, which are the same for every engine. Immutable.
 *
 * @param workload the workload's name, such as {@code W2}
 * @param variant the workload's variant, such as {@code hot50}
 * @param scale the factor applied to the default record count
 * @param directory the directory for inputs and outputs
 */
public record RunRequest(String workload, String variant, double scale, Path directory) {

    private static final long SUMMED = 50_000_000;
    private static final long RECORDS = 20_000_000;
    private static final long TABLE_ROWS = 10_000_000;
    private static final long READINGS = 100_000_000;
    private static final long ORDERS = 4_500_000;
    private static final long DIMENSIONS = 100_000;
    private static final long MANY_DIMENSIONS = 2_000_000;
    private static final long TEXT_BYTES = 1_000_000_000;
    private static final long TINY_TEXT_BYTES = 1_000;

    /** Returns the number of pairs, rows or facts. */
    public long records() {
        return scaled(
                switch (workload) {
                    case "W2" -> SUMMED;
                    case "W9", "W10" -> TABLE_ROWS;
                    case "W11" -> READINGS;
                    case "W12" -> ORDERS;
                    default -> RECORDS;
                });
    }

    /** Returns whether the input is a text sized in bytes instead of records. */
    boolean isOfText() {
        return workload.equals("W1") || workload.equals("W8");
    }

    /** Returns the size of the word count input. */
    public long textBytes() {
        return scaled(workload.equals("W8") ? TINY_TEXT_BYTES : TEXT_BYTES);
    }

    /** Returns the number of dimension rows that facts are joined with, independent of the scale. */
    public long dimensions() {
        return isBigJoin() ? MANY_DIMENSIONS : DIMENSIONS;
    }

    /**
     * Returns the key distribution.
     *
     * @throws IllegalArgumentException if the workload has no keys
     */
    public KeyDistribution keys() {
        if (workload.equals("W5")) {
            return isBigJoin() ? KeyDistribution.FACT2M : KeyDistribution.FACT100K;
        }
        return KeyDistribution.valueOf(variant.toUpperCase(Locale.ROOT));
    }

    private boolean isBigJoin() {
        return variant.startsWith("big-");
    }

    /**
     * Returns the path of a table with this run's record count: a directory of Parquet files for the variant
     * {@code parquet}, otherwise of CSV files.
     */
    public Path table(String name) {
        return directory.resolve(name + "-" + records() + (variant.equals("parquet") ? ".parquet" : ".csv"));
    }

    private long scaled(long usual) {
        return Math.max(1, Math.round(usual * scale));
    }
}
