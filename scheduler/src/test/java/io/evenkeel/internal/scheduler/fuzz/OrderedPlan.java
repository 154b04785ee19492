package io.evenkeel.internal.scheduler.fuzz;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * A random pipeline whose result includes the order and partitions of its rows, its part files and an accumulator. Sessions
 * that split stragglers must return exactly what one that does not returns. Confined to one thread.
 */
public final class OrderedPlan {

    private static final int FILE_ROWS = 700;

    /** A row of the CSV input. */
    public record Line(long number, String text) implements Serializable {}

    private final EngineSession session;
    private final Path inputs;
    private final Random random;
    private final LongAccumulator calls;
    private final List<Dataset<?>> cached = new ArrayList<>();

    private OrderedPlan(EngineSession session, Path inputs, long seed) {
        this.session = session;
        this.inputs = inputs;
        this.random = new Random(seed);
        this.calls = session.longAccumulator("calls");
    }

    /** Writes the files that plans read. The CSV file has quoted line breaks, and neither has a final one. */
    public static void writeInputs(Path inputs) throws IOException {
        gzip(inputs.resolve("lines.txt.gz"), "", i -> i + (i % 5 == 0 ? "\r" : ""));
        gzip(inputs.resolve("rows.csv.gz"), "number,text\n", i -> i + (i % 37 == 9 ? ",\"a\n\"\"b\"\",\"" : ",t" + i));
    }

    private static void gzip(Path file, String header, LongFunction<String> line) throws IOException {
        String text =
                LongStream.rangeClosed(1, FILE_ROWS + 1).mapToObj(line).collect(Collectors.joining("\n", header, ""));
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
        }
    }

    /** Runs the plan of a seed, and returns its result followed by its accumulator. */
    public static List<Object> run(EngineSession session, Path inputs, long seed) throws IOException {
        OrderedPlan plan = new OrderedPlan(session, inputs, seed);
        Dataset<Long> rows = plan.source();
        for (int left = 1 + plan.random.nextInt(5); left > 0; left--) {
            rows = plan.next(rows);
        }
        Object result = plan.result(rows);
        plan.cached.forEach(Dataset::unpersist);
        return List.of(result, plan.calls.value());
    }

    private Dataset<Long> source() {
        return switch (random.nextInt(4)) {
            case 0 -> session.range(0, random.nextInt(900));
            case 1 ->
                session.of(random.longs(random.nextInt(400), 0, 1000).boxed().toList());
            case 2 ->
                session.textFile(inputs.resolve("lines.txt.gz").toString()).map(Long::valueOf);
            default ->
                session.csv(inputs.resolve("rows.csv.gz").toString())
                        .records(Line.class)
                        .map(line -> line.number() + line.text().length());
        };
    }

    private Dataset<Long> next(Dataset<Long> rows) {
        LongAccumulator counted = calls;
        int modulus = 2 + random.nextInt(5);
        return switch (random.nextInt(12)) {
            case 0 -> rows.filter(n -> n % modulus != 0);
            case 1 ->
                rows.flatMap(n -> {
                    List<Long> made = new ArrayList<>();
                    for (long i = n % 397 == 17 ? 300 : n % 2; i > 0; i--) {
                        made.add(n + i);
                    }
                    return made;
                });
            case 2 -> rows.sample(false, 0.7, random.nextLong());
            case 3 -> rows.zipWithIndex().map(pair -> pair.key() + 3 * pair.value());
            case 4 -> {
                Dataset<Long> kept = rows.cache();
                cached.add(kept);
                yield kept;
            }
            case 5 -> rows.coalesce(1);
            case 6 -> {
                long[] previous = {0};
                yield rows.map(n -> previous[0] = (previous[0] + n) % 1000);
            }
            case 7 -> {
                long[] reused = {0};
                yield rows.map(n -> {
                            reused[0] = n;
                            return Pair.of(n, reused);
                        })
                        .map(pair -> pair.key() + 1);
            }
            case 8 ->
                rows.mapMulti((n, out) -> {
                    out.accept(n);
                    if (n % 11 == 0) {
                        out.accept(n + 2);
                    }
                });
            case 9 -> rows.union(source());
            default ->
                rows.map(n -> {
                    counted.add(n);
                    return 3 * n + modulus;
                });
        };
    }

    @SuppressWarnings("NullAway") // values may be null
    private Object result(Dataset<Long> rows) throws IOException {
        LongAccumulator counted = calls;
        return switch (random.nextInt(9)) {
            case 0 -> rows.count();
            case 1 -> rows.summarize(Aggregators.sumDouble((Long n) -> 1.0 / (n + 1)));
            case 2 -> rows.map(n -> n % 10 + "").reduce((first, second) -> first + second);
            case 3 ->
                new TreeMap<>(rows.keyBy(n -> n % 13).reduceByKey(Long::sum).collectAsMap());
            // rare nulls and strings change the layout of the shuffle on the way
            case 4 ->
                rows.mapToPair(n ->
                                Pair.<Long, Object>of(n % 3, n % 41 == 40 ? null : n % 173 == 172 ? "s" : (Object) n))
                        .partitionByHash()
                        .glom()
                        .collect();
            case 5 -> rows.repartition(2).glom().collect();
            case 6 -> partFiles(rows);
            case 7 -> {
                rows.foreach(n -> counted.add(7 * n));
                yield "";
            }
            default -> rows.collect();
        };
    }

    private List<String> partFiles(Dataset<Long> rows) throws IOException {
        Path output = Files.createTempDirectory(inputs, "output").resolve("rows");
        rows.saveAsTextFile(output.toString());
        List<String> contents = new ArrayList<>();
        try (Stream<Path> files = Files.list(output)) {
            for (Path file : files.sorted().toList()) {
                if (file.getFileName().toString().startsWith("part-")) {
                    contents.add(Files.readString(file));
                }
            }
        }
        return contents;
    }
}
