package io.evenkeel.perf.skew;

import static io.evenkeel.perf.skew.SkewedData.hash;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializableToLongFunction;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.perf.skew.SkewedData.Table;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;
import java.util.zip.GZIPOutputStream;

/** The jobs of the shapes, written with the public API and without hints. Each returns a digest of its result. Confined to one thread. */
@SuppressWarnings("NullAway") // keys and the values of outer joins may be null
final class ShapeJobs {

    /** The accumulator to which functions add the work that task metrics do not show, such as rows that a join returned. */
    static final String WORK = "work";

    record Sale(long key, long value, long country) implements Serializable {}

    private final EngineSession session;
    private final SkewedData data;
    private final Path directory;
    private final TaskMeter meter;
    private final LongAccumulator work;

    ShapeJobs(EngineSession session, SkewedData data, Path directory, TaskMeter meter) {
        this.session = session;
        this.data = data;
        this.directory = directory;
        this.meter = meter;
        this.work = session.longAccumulator(WORK);
    }

    /** Returns the shapes, with the efficiency that Spark SQL 4.2 with adaptive execution reached on 64 cores. */
    List<Shape> all() {
        List<Shape> shapes = new ArrayList<>(joins());
        shapes.addAll(afterJoins());
        shapes.addAll(aggregations());
        shapes.addAll(withoutKeys());
        return shapes;
    }

    /** A job, and Spark's efficiency on it. */
    record Shape(String name, double spark, LongSupplier job) {}

    private KeyedDataset<Long, Long> table(Table table) {
        SkewedData rows = data;
        return session.range(0, rows.size(table)).keyBy(row -> rows.key(table, row));
    }

    private KeyedDataset<Long, Long> hot() {
        return table(Table.HOT);
    }

    private KeyedDataset<Long, Long> dimension() {
        return table(Table.DIMENSION);
    }

    private KeyedDataset<Long, Long> ids() {
        return session.range(0, data.dimensionRows()).keyBy(row -> row);
    }

    private <T> long digest(Dataset<T> rows, SerializableToLongFunction<T> hash) {
        LongAccumulator produced = work;
        return rows.map(row -> {
                    produced.add(1L);
                    return hash.applyAsLong(row);
                })
                .summarize(Aggregators.sumLong((Long each) -> each))
                .orElse(0L);
    }

    private long pairs(KeyedDataset<Long, Long> rows) {
        return digest(rows, row -> hash(row.key(), row.value(), 0L));
    }

    private long joined(KeyedDataset<Long, Pair<Long, Long>> rows) {
        return digest(
                rows, row -> hash(row.key(), row.value().left(), row.value().right()));
    }

    private List<Shape> joins() {
        SkewedData rows = data;
        return List.of(
                new Shape(
                        "control-even-join",
                        0.96,
                        () -> joined(table(Table.EVEN).join(dimension()))),
                new Shape("inner-hot-left", 0.92, () -> joined(hot().join(dimension()))),
                new Shape("inner-zipf", 0.63, () -> joined(table(Table.ZIPF).join(dimension()))),
                new Shape("inner-hot-both", 0.06, () -> joined(table(Table.WARM).join(table(Table.DIMENSION_40)))),
                new Shape(
                        "inner-few-rows-multiply",
                        0.06,
                        () -> joined(table(Table.TEPID).join(table(Table.DIMENSION_1000)))),
                new Shape("left-hot-left", 0.92, () -> joined(hot().leftOuterJoin(dimension()))),
                new Shape("left-hot-right", 0.12, () -> joined(dimension().leftOuterJoin(hot()))),
                new Shape("right-hot-right", 0.92, () -> joined(dimension().rightOuterJoin(hot()))),
                new Shape(
                        "left-null-keys", 0.91, () -> joined(table(Table.NULLS).leftOuterJoin(dimension()))),
                new Shape("full-hot-left", 0.12, () -> joined(hot().fullOuterJoin(dimension()))),
                new Shape(
                        "full-hot-both",
                        0.06,
                        () -> joined(table(Table.WARM).fullOuterJoin(table(Table.DIMENSION_40)))),
                new Shape(
                        "full-null-keys",
                        0.10,
                        () -> joined(table(Table.NULLS).fullOuterJoin(table(Table.DIMENSION_NULLS)))),
                new Shape("semi-hot-right", 0.20, () -> pairs(dimension().semiJoin(hot()))),
                new Shape("anti-hot-left", 0.90, () -> pairs(hot().antiJoin(table(Table.DIMENSION_NULLS)))),
                new Shape(
                        "bytes-per-row",
                        0.94,
                        () -> digest(
                                table(Table.TEPID).mapValues(rows::text).join(dimension()),
                                row -> hash(
                                        row.key(),
                                        (long) row.value().left().hashCode(),
                                        row.value().right()))),
                new Shape("triangles", 0.23, this::triangles));
    }

    private long triangles() {
        SkewedData rows = data;
        long size = rows.vertices();
        Dataset<Long> edges = session.range(0, rows.edges())
                .map(rows::edge)
                .filter(edge -> edge / size != edge % size)
                .distinct();
        KeyedDataset<Long, Long> paths = edges.keyBy(edge -> edge % size)
                .join(edges.keyBy(edge -> edge / size))
                .mapToPair(row ->
                        Pair.of(row.value().left() / size * size + row.value().right() % size, row.key()));
        return digest(
                paths.join(edges.keyBy(edge -> edge)),
                row -> hash(row.key(), row.value().left(), 0L));
    }

    private List<Shape> afterJoins() {
        SkewedData rows = data;
        LongAccumulator produced = work;
        return List.of(
                new Shape(
                        "join-then-sum",
                        0.18,
                        () -> pairs(hot().join(dimension())
                                .mapValues(both -> both.left() + both.right())
                                .reduceByKey(Long::sum))),
                new Shape("join-then-foreach", 0.92, () -> {
                    LongAccumulator sum = session.longAccumulator("sum");
                    hot().join(dimension()).foreach(row -> {
                        sum.add(hash(row.key(), row.value().left(), row.value().right()) >>> 32);
                        produced.add(1L);
                    });
                    return sum.value();
                }),
                new Shape(
                        "join-then-reduce",
                        0.92,
                        () -> hot().join(dimension())
                                .map(row -> {
                                    produced.add(1L);
                                    return hash(
                                            row.key(),
                                            row.value().left(),
                                            row.value().right());
                                })
                                .reduce(Long::sum)
                                .orElseThrow()),
                new Shape("join-then-cache", 0.92, () -> {
                    KeyedDataset<Long, Pair<Long, Long>> cached =
                            hot().join(dimension()).cache();
                    try {
                        return joined(cached);
                    } finally {
                        cached.unpersist();
                    }
                }),
                new Shape("join-then-parquet", 0.09, () -> {
                    String output = directory.resolve("sales").toString();
                    ParquetFiles.write(
                                    hot().join(dimension())
                                            .map(row -> new Sale(
                                                    row.key(),
                                                    row.value().left(),
                                                    rows.country(row.value().left()))),
                                    output)
                            .overwrite(true)
                            .partitionBy("country")
                            .saveRecords(Sale.class);
                    meter.stop();
                    return sales(output);
                }),
                new Shape(
                        "chain-same-key",
                        0.14,
                        () -> joined(hot().join(dimension())
                                .mapValues(both -> both.left() + both.right())
                                .join(ids()))),
                new Shape(
                        "chain-other-key",
                        0.92,
                        () -> joined(hot().join(dimension())
                                .map(row -> row.value().left())
                                .keyBy(rows::secondKey)
                                .join(ids()))));
    }

    private long sales(String paths) {
        return digest(
                ParquetFiles.read(session, paths).records(Sale.class),
                sale -> hash(sale.key(), sale.value(), sale.country()));
    }

    private List<Shape> aggregations() {
        SkewedData rows = data;
        return List.of(
                new Shape(
                        "count-distinct",
                        0.98,
                        () -> pairs(hot().mapValues(rows::item).aggregate(Aggregators.countDistinct()))),
                new Shape(
                        "median",
                        0.39,
                        () -> pairs(hot().aggregate(Aggregators.median((Long value) -> value))
                                .mapValues(median -> Math.round(2 * median)))),
                new Shape(
                        "collect-list",
                        0.44,
                        () -> pairs(hot().aggregate(Aggregators.<Long>collectToList())
                                .mapValues(list -> (long) list.size()))),
                new Shape(
                        "top-3",
                        0.95,
                        () -> pairs(hot().aggregate(Aggregators.top(3, (Long value) -> value))
                                .flatMapValues(top -> top))),
                new Shape("distinct", 0.98, () -> digest(hot().keys().distinct(), key -> hash(key, 0L, 0L))),
                new Shape("group-sum", 0.95, () -> pairs(hot().groupByKey().mapValues(SkewedData::sum))),
                new Shape(
                        "group-size",
                        0.98,
                        () -> pairs(hot().groupByKey()
                                .mapValues(group -> StreamSupport.stream(group.spliterator(), false)
                                        .count()))),
                new Shape(
                        "cogroup",
                        0.19,
                        () -> joined(hot().cogroup(dimension())
                                .mapValues(groups ->
                                        Pair.of(SkewedData.sum(groups.first()), SkewedData.sum(groups.second()))))),
                new Shape(
                        "sorted-groups",
                        0.15,
                        () -> pairs(hot().sortedGroups((SerializableFunction<Long, Long>) value -> value)
                                .mapValues(SkewedData::weighted))),
                new Shape(
                        "sessions",
                        0.16,
                        () -> digest(
                                hot().sessions(Instant::ofEpochSecond, Duration.ofSeconds(SkewedData.GAP))
                                        .aggregate(Aggregators.count()),
                                row -> hash(row.key().left(), row.key().right().getEpochSecond(), row.value()))),
                new Shape("latest-by-key", 0.96, () -> pairs(hot().latestByKey(value -> value))),
                new Shape("sort-one-value", 0.13, () -> pairs(hot().sortByKey())));
    }

    private List<Shape> withoutKeys() {
        SkewedData rows = data;
        LongAccumulator turns = work;
        return List.of(
                new Shape(
                        "flatmap-explodes",
                        0.17,
                        () -> digest(
                                session.range(0, rows.rows())
                                        .<Pair<Long, Long>>flatMap(row -> LongStream.range(0, rows.fanOut(row))
                                                .mapToObj(copy -> Pair.of(row, copy))
                                                .toList()),
                                pair -> hash(pair.key(), pair.value(), 0L))),
                new Shape(
                        "huge-gzip",
                        0.03,
                        () -> pairs(session.textFile(gzipFiles(data, directory, 0.5))
                                .map(Long::valueOf)
                                .keyBy(row -> rows.key(Table.HOT, row)))),
                new Shape("huge-row-group", 0.03, () -> sales(rowGroups())),
                new Shape(
                        "time-per-row",
                        0.06,
                        () -> digest(session.range(0, rows.rows()), row -> {
                            turns.add((long) rows.turns(row));
                            return hash(row, rows.costly(row), 0L);
                        })));
    }

    /** Writes a share of the rows to one file, and the others to 127. */
    static String gzipFiles(SkewedData data, Path directory, double share) {
        Path input = directory.resolve("gzip");
        if (Files.exists(input)) {
            return input.toString();
        }
        try {
            Files.createDirectories(input);
            long large = Math.round(share * data.rows());
            long row = 0;
            for (long file = 0; file < 128; file++) {
                OutputStream bytes = Files.newOutputStream(input.resolve(file + ".txt.gz"));
                try (Writer out = new BufferedWriter(
                        new OutputStreamWriter(new GZIPOutputStream(bytes), StandardCharsets.UTF_8))) {
                    for (; row < large + file * (data.rows() - large) / 127; row++) {
                        out.write(row + "\n");
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return input.toString();
    }

    /** Writes half of the rows to one row group, and the others to many files. */
    private String rowGroups() {
        SkewedData rows = data;
        meter.stop();
        List<String> paths = new ArrayList<>();
        for (long half = 0; half < 2; half++) {
            Dataset<Sale> sales = session.range(half * rows.rows() / 2, (half + 1) * rows.rows() / 2)
                    .map(row -> new Sale(rows.key(Table.HOT, row), row, 0));
            String path = directory.resolve("groups-" + half).toString();
            ParquetFiles.write(half == 1 ? sales.coalesce(1) : sales, path)
                    .overwrite(true)
                    .rowGroupSize(ByteSize.ofMib(128))
                    .saveRecords(Sale.class);
            paths.add(path);
        }
        meter.start();
        return String.join(",", paths);
    }
}
