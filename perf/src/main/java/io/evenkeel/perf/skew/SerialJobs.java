package io.evenkeel.perf.skew;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.perf.skew.SkewedData.Table;
import java.nio.file.Path;
import java.util.List;

/**
 * The shapes that have a serial part, with a function that does some work for each value. Confined to one thread.
 *
 * @param hasText whether the values are strings and the hot key has 90 % of them, instead of numbers and 30 %
 * @param hotKey decides the hot partition, and so when it starts without mitigation
 */
record SerialJobs(
        EngineSession session,
        SkewedData data,
        Path directory,
        SerializableFunction<Object, Long> work,
        boolean hasText,
        long hotKey) {

    static final List<String> NAMES =
            List.of("group-sum", "group-size", "cogroup", "sorted-groups", "collect-list", "huge-gzip");

    /** Two cores are busy to the end anyway unless the large file has more than half of the rows. */
    private static final double GZIP_SHARE = 0.9;

    /** Runs the job with one of the {@link #NAMES}, and returns a digest of its result. */
    long run(String name) {
        SerializableFunction<Object, Long> each = work;
        KeyedDataset<Long, Object> hot = table(hasText ? Table.DOMINANT : Table.HOT);
        return switch (name) {
            case "group-sum" -> digest(hot.groupByKey().mapValues(values -> fold(values, each, 1)));
            case "group-size" -> digest(hot.groupByKey().mapValues(values -> count(values, each)));
            case "cogroup" ->
                digest(hot.cogroup(table(Table.DIMENSION))
                        .mapValues(both -> fold(both.first(), each, 1) - fold(both.second(), each, 1)));
            case "sorted-groups" -> digest(hot.sortedGroups(sortField()).mapValues(values -> fold(values, each, 31)));
            case "collect-list" ->
                digest(hot.aggregate(Aggregators.<Object>collectToList()).mapValues(values -> fold(values, each, 1)));
            case "huge-gzip" ->
                sum(session.textFile(ShapeJobs.gzipFiles(data, directory, GZIP_SHARE))
                        .map(Long::valueOf)
                        .map(each));
            default -> throw new IllegalArgumentException("no serial shape is named " + name);
        };
    }

    private SerializableFunction<Object, Long> sortField() {
        return hasText ? value -> SkewedData.mix(((String) value).hashCode()) : value -> SkewedData.mix((Long) value);
    }

    private KeyedDataset<Long, Object> table(Table table) {
        SkewedData rows = data;
        long offset = hotKey;
        SerializableFunction<Long, Object> value = hasText ? row -> "customers/" + row + "/orders" : row -> row;
        return session.range(0, rows.size(table))
                .keyBy(row -> rows.key(table, row) + offset)
                .mapValues(value);
    }

    /** A factor other than 1 makes the result depend on the order. */
    private static long fold(Iterable<Object> values, SerializableFunction<Object, Long> work, long factor)
            throws Exception {
        long result = 0;
        for (Object value : values) {
            result = factor * result + work.apply(value);
        }
        return result;
    }

    private static long count(Iterable<Object> values, SerializableFunction<Object, Long> work) throws Exception {
        long count = 0;
        for (Object value : values) {
            count += work.apply(value) == 1 ? 0 : 1;
        }
        return count;
    }

    private static long digest(KeyedDataset<Long, Long> rows) {
        return sum(rows.map(row -> SkewedData.hash(row.key(), row.value(), 0L)));
    }

    private static long sum(Dataset<Long> numbers) {
        return numbers.reduce(Long::sum).orElseThrow();
    }
}
