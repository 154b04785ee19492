package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.EngineEvent.JobEnded;
import io.evenkeel.event.EngineEvent.JobStarted;
import io.evenkeel.event.EngineEvent.StageStarted;
import io.evenkeel.event.EngineEvent.TaskRowsCounted;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A sum, a join and a sort run on the batch operators for every source and every kind of key. Each result is shuffled once more, so
 * that the task metrics of the operator's stage show whether it emitted batches or single rows.
 */
final class OneExecutionCoreTest {

    private static final int ROWS = 4_000;
    private static final int KEYS = 2_000;

    record Sale(long shop, long cents) {
        static Sale of(long number) {
            return new Sale(number * 31 % KEYS, number);
        }
    }

    record Shop(long region, String name) implements Comparable<Shop> {
        @Override
        public int compareTo(Shop other) {
            return Comparator.comparingLong(Shop::region)
                    .thenComparing(Shop::name)
                    .compare(this, other);
        }
    }

    /** Equal keys differ in their bytes. */
    static final class Name implements Comparable<Name>, Serializable {
        private final String text;

        Name(String text) {
            this.text = text;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Name name && text.equalsIgnoreCase(name.text);
        }

        @Override
        public int hashCode() {
            return text.toLowerCase(Locale.ROOT).hashCode();
        }

        @Override
        public int compareTo(Name other) {
            return text.compareToIgnoreCase(other.text);
        }
    }

    enum Source {
        RANGE,
        TEXT,
        CSV,
        PARQUET,
        CACHE,
        OPAQUE_FUNCTION
    }

    private static final Map<String, SerializableFunction<Sale, Object>> KEY_FUNCTIONS = new TreeMap<>(Map.of(
            "long", sale -> sale.shop(),
            "string", sale -> "shop " + sale.shop(),
            "double", sale -> sale.shop() / 8.0,
            "record", sale -> new Shop(sale.shop() % 7, "shop " + sale.shop()),
            "custom equals", sale -> new Name((sale.cents() < KEYS ? "shop " : "SHOP ") + sale.shop())));

    private static final List<Sale> SALES =
            LongStream.range(0, ROWS).mapToObj(Sale::of).toList();

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    private final BlockingQueue<EngineEvent> events = new LinkedBlockingQueue<>();

    @ParameterizedTest
    @EnumSource
    @Tag("scaled")
    void sumJoinAndSortEmitBatches(Source source) throws InterruptedException {
        try (EngineSession session = EngineSession.builder()
                .config("evenkeel.master", "local[2]")
                .config("evenkeel.local.dirs", directory.toString())
                .config("evenkeel.default.parallelism", "2")
                .config("evenkeel.adaptive.enabled", "false")
                .config(
                        "evenkeel.optimizer.excludedRules",
                        "RemoveRedundantExchange,BroadcastSmallSide,AddRuntimeFilter")
                .build()) {
            session.addListener(events::add);
            Dataset<Sale> sales = open(source, session);
            for (Map.Entry<String, SerializableFunction<Sale, Object>> kind :
                    Scale.share(List.copyOf(KEY_FUNCTIONS.entrySet()), 3, source)) {
                SerializableFunction<Sale, Object> key = kind.getValue();
                KeyedDataset<Object, Long> cents = sales.keyBy(key).mapValues(Sale::cents);
                List<Pair<Object, Long>> pairs = new ArrayList<>();
                Map<Object, List<Long>> groups = new HashMap<>();
                for (Sale sale : SALES) {
                    pairs.add(Pair.of(keyOf(key, sale), sale.cents()));
                    groups.computeIfAbsent(keyOf(key, sale), any -> new ArrayList<>())
                            .add(sale.cents());
                }

                Set<Object> sums = new HashSet<>();
                Set<Object> joined = new HashSet<>();
                groups.forEach((shop, values) -> {
                    sums.add(Pair.of(
                            shop, values.stream().mapToLong(Long::longValue).sum()));
                    values.forEach(left -> values.forEach(right -> joined.add(Pair.of(shop, Pair.of(left, right)))));
                });
                pairs.sort(Comparator.comparing(Pair::key, NaturalOrder.nullsFirst()));

                assertThat(Set.copyOf(run(cents.reduceByKey(Long::sum), sums.size(), "sum by " + kind.getKey())))
                        .isEqualTo(sums);
                assertThat(Set.copyOf(run(cents.join(cents), joined.size(), "join on " + kind.getKey())))
                        .isEqualTo(joined);
                assertThat(run(cents.sortByKey(), ROWS, "sort by " + kind.getKey()))
                        .isEqualTo(pairs);
            }
        }
    }

    private static Object keyOf(SerializableFunction<Sale, Object> key, Sale sale) {
        try {
            return key.apply(sale);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private Dataset<Sale> open(Source source, EngineSession session) {
        Dataset<Sale> generated = session.range(0, ROWS).map(Sale::of);
        String files = directory.resolve("sales").toString();
        return switch (source) {
            case RANGE -> generated;
            case TEXT -> {
                generated.map(Sale::cents).writeText(files).save();
                yield session.textFile(files).map(line -> Sale.of(Long.parseLong(line)));
            }
            case CSV -> {
                generated.writeCsv(files).saveRecords(Sale.class);
                yield session.csv(files).records(Sale.class);
            }
            case PARQUET -> {
                ParquetFiles.write(generated, files).saveRecords(Sale.class);
                yield ParquetFiles.read(session, files).records(Sale.class);
            }
            case CACHE -> generated.cache();
            case OPAQUE_FUNCTION -> generated.mapPartitions(rows -> rows);
        };
    }

    /** Collects an operator's result, and asserts that all of its rows left the operator in batches. */
    private List<?> run(KeyedDataset<Object, ?> operator, int rows, String name) throws InterruptedException {
        List<?> result = operator.partitionByHash().withPartitions(1).collect();
        assertThat(result).as(name).hasSize(rows);

        List<EngineEvent> job = eventsOfCollect();
        List<StageId> stages =
                ofType(job, StageStarted.class).map(StageStarted::stage).toList();
        List<TaskRowsCounted> tasks = ofType(job, TaskRowsCounted.class)
                .filter(counted -> counted.task().stage().equals(stages.get(stages.size() - 2)))
                .toList();
        assertThat(tasks.stream().mapToLong(TaskRowsCounted::vectorizedRows).sum())
                .as("vectorized rows of %s: %s", name, tasks)
                .isEqualTo(rows);
        return result;
    }

    private List<EngineEvent> eventsOfCollect() throws InterruptedException {
        EngineEvent event = events.take();
        while (!(event instanceof JobStarted started && started.description().startsWith("collect"))) {
            event = events.take();
        }
        List<EngineEvent> job = new ArrayList<>();
        for (; !(event instanceof JobEnded); event = events.take()) {
            job.add(event);
        }
        return job;
    }

    private static <E> Stream<E> ofType(List<EngineEvent> job, Class<E> type) {
        return job.stream().filter(type::isInstance).map(type::cast);
    }
}
