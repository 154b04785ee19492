package io.evenkeel.internal.format.jdbc;

import java.io.Serializable;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.LongFunction;

/**
 * The partitioning of a query's rows. Immutable.
 *
 * @param ranges the range of each partition
 */
public record QueryCut(List<KeyRange> ranges) implements Serializable {

    /** The days that all databases know; those outside belong to the first and the last range. */
    private static final LocalDate FIRST_DAY = LocalDate.of(1, 1, 1);

    private static final LocalDate LAST_DAY = LocalDate.of(9999, 12, 31);

    /** Copies the ranges. */
    public QueryCut {
        ranges = List.copyOf(ranges);
    }

    /** Returns a single partition. */
    public static QueryCut none() {
        return new QueryCut(List.of(new KeyRange(null, null, null)));
    }

    /** Returns ranges of a numeric column, which the query must select. */
    public static QueryCut of(String column, long lower, long upper, int partitions) {
        return of(column, lower, upper, partitions, Long::valueOf);
    }

    /** Returns ranges of a column of dates, or of times without a time zone. */
    public static QueryCut of(String column, LocalDate lower, LocalDate upper, int partitions) {
        return of(column, day(lower), day(upper), partitions, LocalDate::ofEpochDay);
    }

    /** Returns ranges of a column of times without a time zone. */
    public static QueryCut of(String column, LocalDateTime lower, LocalDateTime upper, int partitions) {
        long first = second(lower.toEpochSecond(ZoneOffset.UTC));
        long last = second(upper.toEpochSecond(ZoneOffset.UTC));
        return of(column, first, last, partitions, time -> LocalDateTime.ofEpochSecond(time, 0, ZoneOffset.UTC));
    }

    /** Returns ranges of a column of times with a time zone. */
    public static QueryCut of(String column, Instant lower, Instant upper, int partitions) {
        long first = second(lower.getEpochSecond());
        long last = second(upper.getEpochSecond());
        return of(
                column,
                first,
                last,
                partitions,
                time -> Instant.ofEpochSecond(time).atOffset(ZoneOffset.UTC));
    }

    private static QueryCut of(
            String column, long lower, long upper, int partitions, LongFunction<? extends Serializable> bound) {
        return new QueryCut(KeyRange.cut(column, lower, upper, partitions, bound));
    }

    private static long day(LocalDate date) {
        return Math.max(FIRST_DAY.toEpochDay(), Math.min(LAST_DAY.toEpochDay(), date.toEpochDay()));
    }

    private static long second(long second) {
        long first = FIRST_DAY.toEpochSecond(LocalTime.MIN, ZoneOffset.UTC);
        long last = LAST_DAY.toEpochSecond(LocalTime.MAX, ZoneOffset.UTC);
        return Math.max(first, Math.min(last, second));
    }
}
