package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A seeded sequence of transformations, actions and {@link Faults}. Each job must return the expected ids, or fail with a
 * documented message if its rows can change or a local checkpoint was lost. A row is an id and a value; only the value
 * differs when it is recomputed. Confined to the test's thread.
 */
final class RandomHistory {

    private static final int ROWS = 60;
    private static final String ALWAYS_FAILS = "a failure of every attempt";

    /**
     * A dataset and its expected ids, sorted.
     *
     * @param isExact whether every computation returns the same rows
     * @param isStored whether it is cached or a checkpoint
     * @param caches the cached datasets in its lineage
     */
    private record Node(
            String name,
            Dataset<Pair<Long, Double>> rows,
            List<Long> ids,
            boolean isExact,
            boolean isStored,
            List<Cache> caches) {}

    /** A cached dataset; {@code counted} is the number of its rows that were computed, if that is checked. */
    private record Cache(
            String name, Dataset<?> rows, @Nullable LongAccumulator counted, int size) {}

    private final EngineSession session;
    private final Faults faults;
    private final Random random;
    private final Path directory;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Cache> persisted = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private int datasets;
    private int rightResults;

    RandomHistory(EngineSession session, Faults faults, long seed, Path directory) {
        this.session = session;
        this.faults = faults;
        this.random = new Random(seed);
        this.directory = directory;
    }

    /** Runs the history, and returns the number of complete results that were right after a loss. */
    int run() throws TimeoutException {
        try {
            source();
            for (int step = 2 + random.nextInt(3); step > 0; step--) {
                transform();
            }
            for (int round = 0; round < 4; round++) {
                act(round == 3 ? nodes.get(nodes.size() - 1) : recent());
                if (round < 3) {
                    betweenJobs();
                }
            }
            return rightResults;
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(e + "\nafter\n  " + String.join("\n  ", log), e);
        }
    }

    private void betweenJobs() {
        if (random.nextInt(4) == 0 && !persisted.isEmpty()) {
            Cache cache = persisted.remove(random.nextInt(persisted.size()));
            log.add(cache.name() + ".unpersist");
            cache.rows().unpersist();
        }
        if (random.nextInt(5) == 0) {
            Node earlier = nodes.get(random.nextInt(nodes.size()));
            if (!earlier.isStored()) {
                log.add(earlier.name() + ".cache, after its use");
                persisted.add(new Cache(earlier.name(), earlier.rows().cache(), null, 0));
            }
        }
        if (random.nextInt(6) == 0) {
            log.add("drop all datasets but the last");
            nodes.subList(0, nodes.size() - 1).clear();
            persisted.retainAll(nodes.get(0).caches());
            System.gc(); // the session releases the shuffles and caches of unreachable datasets
        }
        if (random.nextInt(5) > 0) {
            log.add(faults.lose());
        }
        if (random.nextInt(3) == 0) {
            transform();
        }
    }

    private Node recent() {
        return nodes.get(random.nextInt(3) > 0 ? nodes.size() - 1 : random.nextInt(nodes.size()));
    }

    private Node add(
            String text, Dataset<Pair<Long, Double>> rows, List<Long> ids, boolean isExact, List<Cache> caches) {
        boolean isStored = text.matches(".*(cache|checkpoint|localCheckpoint)");
        Node node = new Node("d" + datasets, rows, ids, isExact, isStored, caches);
        log.add(node.name() + " = " + text);
        nodes.add(node);
        datasets++;
        return node;
    }

    private void derive(Node input, String operation, Dataset<Pair<Long, Double>> rows) {
        add(input.name() + "." + operation, rows, input.ids(), input.isExact(), input.caches());
    }

    private Node source() {
        long first = 1000L * datasets;
        List<Long> ids = LongStream.range(first, first + ROWS).boxed().toList();
        int kind = random.nextInt(7);
        if (kind == 0) {
            return add(
                    "exact", session.range(first, first + ROWS).map(id -> Pair.of(id, id + 0.3)), ids, true, List.of());
        }
        if (kind < 3) {
            Dataset<Pair<Long, Double>> sums = session.range(0, 2 * ROWS)
                    .mapToPair(n -> Pair.of(first + n % ROWS, n + 0.3))
                    .reduceByKey((a, b) -> a + b + Math.ulp(a + b) * Faults.version())
                    .map(sum -> sum);
            return add("sums", sums, ids, false, List.of());
        }
        Dataset<Pair<Long, Double>> rows = session.range(first, first + ROWS)
                .map(id -> Pair.of(id, id + 0.3 + Faults.version()))
                .indeterminate();
        return kind < 5
                ? add("indeterminate", rows, ids, false, List.of())
                : add("indeterminate.byValue", byValue(rows), ids, false, List.of());
    }

    private static Dataset<Pair<Long, Double>> byValue(Dataset<Pair<Long, Double>> rows) {
        return rows.keyBy(Pair::value).partitionByHash().values();
    }

    private void transform() {
        Node input = recent();
        Dataset<Pair<Long, Double>> rows = input.rows();
        switch (random.nextInt(17)) {
            case 0, 1, 2, 11 -> derive(input, "byValue", byValue(rows));
            case 3 ->
                derive(
                        input,
                        "byId",
                        rows.keyBy(row -> row.key() % 7).groupByKey().values().flatMap(all -> all));
            case 4 -> derive(input, "repartition", rows.map(Faults::mayFail).repartition(3));
            case 12 -> derive(input, "sortBy", rows.sortBy(Pair::value));
            case 5 -> derive(input, "coalesce", rows.coalesce(2));
            case 6, 7 -> union(input, random.nextBoolean() ? source() : nodes.get(random.nextInt(nodes.size())));
            case 8 -> checkpoint(input, false);
            case 9, 10 -> checkpoint(input, true);
            default -> cache(input);
        }
    }

    private void union(Node left, Node right) {
        add(
                left.name() + ".union(" + right.name() + ")",
                left.rows().union(right.rows()),
                Stream.concat(left.ids().stream(), right.ids().stream())
                        .sorted()
                        .toList(),
                left.isExact() && right.isExact(),
                Stream.concat(left.caches().stream(), right.caches().stream()).toList());
    }

    private void checkpoint(Node input, boolean isLocal) {
        try {
            if (isLocal) {
                add(
                        input.name() + ".localCheckpoint",
                        input.rows().localCheckpoint(),
                        input.ids(),
                        input.isExact(),
                        List.of());
            } else {
                String path = directory.resolve("d" + datasets).toString();
                add(input.name() + ".checkpoint", input.rows().checkpoint(path), input.ids(), true, List.of());
            }
        } catch (EngineException e) {
            requireDocumented(input, e);
        }
    }

    private void cache(Node input) {
        LongAccumulator counted = session.longAccumulator("cached");
        Dataset<Pair<Long, Double>> rows = counting(input.rows(), counted).cache();
        // A partition counts when it is first computed, so the sum is only known if no row moves.
        Cache cache = new Cache(
                "d" + datasets,
                rows,
                input.isExact() ? counted : null,
                input.ids().size());
        persisted.add(cache);
        List<Cache> caches =
                Stream.concat(input.caches().stream(), Stream.of(cache)).toList();
        add(input.name() + ".cache", rows, input.ids(), input.isExact(), caches);
    }

    private static Dataset<Pair<Long, Double>> counting(Dataset<Pair<Long, Double>> rows, LongAccumulator counted) {
        return rows.map(row -> {
            counted.add(1);
            return Faults.mayFail(row);
        });
    }

    private void act(Node node) throws TimeoutException {
        if (random.nextInt(3) == 0) {
            log.add("with faults:");
            faults.arm();
        }
        try {
            switch (random.nextInt(10)) {
                case 0 -> {
                    log.add(node.name() + ".first");
                    assertThat(node.rows().first().key()).isIn(node.ids());
                }
                case 1 -> failAtFirstRow(node);
                case 2 -> iterate(node);
                default -> collect(node);
            }
        } catch (EngineException e) {
            requireDocumented(node, e);
        } finally {
            faults.disarm();
        }
    }

    /** Spark keeps what the failing tasks have cached. */
    private void failAtFirstRow(Node node) {
        log.add(node.name() + ".fail");
        try {
            node.rows().foreach(row -> {
                throw new IllegalStateException(ALWAYS_FAILS);
            });
            throw new AssertionError("the job has succeeded");
        } catch (EngineException e) {
            if (!String.valueOf(e.getMessage()).contains(ALWAYS_FAILS)) {
                throw e;
            }
        }
    }

    private void iterate(Node node) {
        log.add(node.name() + ".toLocalIterator");
        Iterator<Pair<Long, Double>> iterator = node.rows().toLocalIterator();
        List<Pair<Long, Double>> rows = new ArrayList<>(List.of(iterator.next()));
        log.add("  " + faults.lose());
        iterator.forEachRemaining(rows::add);
        check(node, rows);
    }

    private void collect(Node node) {
        log.add(node.name() + ".collect");
        LongAccumulator counted = session.longAccumulator("collected");
        check(node, counting(node.rows(), counted).collect());
        assertThat(counted.value())
                .as("rows counted by the action")
                .isEqualTo(node.ids().size());
    }

    private void check(Node node, List<Pair<Long, Double>> rows) {
        List<Long> ids = rows.stream().map(Pair::key).sorted().toList();
        assertThat(ids.equals(node.ids()))
                .as(
                        "%d rows with %d ids, of %d",
                        ids.size(), ids.stream().distinct().count(), node.ids().size())
                .isTrue();
        for (Cache cache : node.caches()) {
            LongAccumulator counted = cache.counted();
            if (counted != null && persisted.contains(cache)) {
                assertThat(counted.value())
                        .as("rows counted by " + cache.name())
                        .isEqualTo(cache.size());
            }
        }
        rightResults += faults.losses() > 0 ? 1 : 0;
    }

    private void requireDocumented(Node node, EngineException failure) {
        log.add("  failed: " + failure.getMessage());
        String message = String.valueOf(failure.getMessage());
        boolean isLostCheckpoint = faults.losses() > 0 && message.contains("a local checkpoint was lost");
        if (!isLostCheckpoint && (node.isExact() || !message.contains("indeterminate"))) {
            throw failure;
        }
    }
}
