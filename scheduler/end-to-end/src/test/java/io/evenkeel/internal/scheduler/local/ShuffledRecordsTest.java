package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records that are read from files, and so lie in columns, of which only some are read, give through shuffles what the same
 * records give that come one by one from a list.
 */
@Timeout(240)
@SuppressWarnings("NullAway") // functions may give null, which their type does not say
@Tag("large")
class ShuffledRecordsTest {

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    record Row(
            int id,
            @Nullable String word,
            int small,
            long large,
            double ratio,
            @Nullable Integer boxed,
            LocalDate day,
            @Nullable BigDecimal price,
            Kind kind) {

        /** Not the component as it is. */
        @Override
        public Kind kind() {
            return kind == Kind.FIRST ? Kind.SECOND : kind;
        }

        int twice() {
            return 2 * small;
        }
    }

    enum Kind {
        FIRST,
        SECOND,
        THIRD
    }

    record Two(@Nullable String word, long number) {}

    /** A program on two datasets. */
    private interface Program extends BiFunction<Dataset<Row>, Dataset<Row>, Dataset<?>> {}

    private static final List<Program> PROGRAMS = List.of(
            (a, b) -> a.sortBy(Row::id).map(row -> row.id() + row.word()),
            (a, b) -> a.sortBy(row -> row.small() * 100_000L + row.id()).map(Row::large),
            (a, b) -> a.sortByDescending(Row::id),
            (a, b) -> a.filter(row -> row.small() > 3).sortBy(Row::id).map(Row::boxed),
            (a, b) -> a.map(row -> new Two(row.word(), row.large()))
                    .sortBy(Two::number)
                    .map(Two::number),
            (a, b) -> a.keyBy(Row::small).mapValues(Row::ratio).groupByKey().mapValues(ShuffledRecordsTest::count),
            (a, b) -> a.keyBy(Row::word).groupByKey().mapValues(ShuffledRecordsTest::count),
            (a, b) -> a.keyBy(Row::small).groupByKey().mapValues(group -> {
                long sum = 0;
                for (Row row : group) {
                    sum += row.boxed() == null ? row.id() : row.day().toEpochDay();
                }
                return sum;
            }),
            (a, b) -> a.keyBy(Row::day).groupByKey().map(row -> {
                Row last = null;
                for (Row next : row.value()) {
                    last = last == null || next.id() > last.id() ? next : last;
                }
                return row.key() + " " + last;
            }),
            (a, b) -> a.union(b).keyBy(Row::kind).groupByKey().values().map(group -> {
                int count = 0;
                for (Row row : group) {
                    count += row.word() == null ? 1 : 0;
                }
                for (Row row : group) {
                    count += row.small();
                }
                return count;
            }),
            (a, b) -> a.keyBy(Row::id).join(b.keyBy(Row::id)),
            (a, b) -> a.keyBy(Row::id)
                    .join(b.keyBy(Row::id))
                    .values()
                    .map(both -> both.left().large()),
            (a, b) -> a.keyBy(Row::id)
                    .join(b.keyBy(Row::small))
                    .values()
                    .map(both -> both.left().word() + both.right().ratio()),
            (a, b) -> a.keyBy(Row::boxed)
                    .join(b.keyBy(Row::id))
                    .map(row -> row.value().left().twice()),
            (a, b) -> a.keyBy(Row::id).leftOuterJoin(b.keyBy(Row::boxed)).map(row -> {
                Row left = row.value().left();
                Row right = row.value().right();
                return right == null ? left.word() : left.small() + ":" + right.large();
            }),
            (a, b) -> a.keyBy(Row::id)
                    .rightOuterJoin(b.keyBy(Row::boxed))
                    .mapValues(both -> (both.left() == null ? both.right() : both.left()).ratio())
                    .mapValues(ratio -> ratio + "!"),
            (a, b) -> a.keyBy(Row::id)
                    .fullOuterJoin(b.keyBy(Row::boxed))
                    .filter(row -> row.value().left() != null)
                    .values()
                    .map(both -> Objects.requireNonNull(both.left()).id()),
            (a, b) -> a.keyBy(Row::id)
                    .join(b.keyBy(Row::id))
                    .values()
                    .keyBy(both -> both.left().word())
                    .aggregate(Aggregators.both(
                            Aggregators.count(),
                            Aggregators.sumLong(both -> both.right().small()))),
            (a, b) -> a.keyBy(Row::id)
                    .join(b.keyBy(Row::id))
                    .values()
                    .mapToPair(both -> new Pair<>(both.right().word(), both.left()))
                    .aggregate(Aggregators.maxLong(Row::large)),
            (a, b) -> a.keyBy(Row::id)
                    .join(b.keyBy(Row::id))
                    .values()
                    .keyBy(both -> both.right().boxed())
                    .join(a.keyBy(Row::id))
                    .values()
                    .map(row -> row.left().left().word() + row.right().small()),
            (a, b) -> a.keyBy(Row::id)
                    .semiJoin(b.keyBy(Row::small))
                    .map(row -> row.value().word()),
            (a, b) -> a.keyBy(Row::id).antiJoin(b.keyBy(Row::small)).values().map(Row::boxed),
            (a, b) -> a.keyBy(Row::id)
                    .join(b.keyBy(Row::id))
                    .values()
                    .distinct()
                    .map(both -> both.left().small()),
            (a, b) -> a.union(b)
                    .keyBy(Row::id)
                    .join(b.keyBy(Row::id))
                    .map(row -> row.value().right().id()),
            (a, b) -> a.keyBy(Row::id).cogroup(b.keyBy(Row::boxed)).mapValues(groups -> count(groups.second())),
            (a, b) -> a.keyBy(Row::id).partitionByHash().map(row -> row.value().large()),
            (a, b) -> a.keyBy(Row::small).cogroup(b.keyBy(Row::boxed)).mapValues(groups -> {
                long sum = 0;
                for (Row row : groups.first()) {
                    sum += row.large();
                }
                for (Row row : groups.second()) {
                    sum += String.valueOf(row.word()).length();
                }
                return sum;
            }),
            (a, b) -> a.keyBy(Row::small)
                    .cogroup(b.keyBy(Row::id))
                    .mapValues(groups -> groups.detached().toString()),
            (a, b) -> a.keyBy(Row::small)
                    .sortedGroups(SerializableComparator.comparing(Row::day)
                            .thenComparing(Row::large)
                            .reversed())
                    .mapValues(group -> group.iterator().next().id()),
            (a, b) -> a.keyBy(Row::id)
                    .join(b.keyBy(Row::small))
                    .map(row -> row.value().right().price())
                    .cache(),
            (a, b) -> a.keyBy(Row::day)
                    .aggregateByKey(Sum::new, Sum::add, Sum::merge)
                    .mapValues(Sum::total),
            (a, b) -> a.keyBy(Row::day)
                    .aggregateByKey(Sum::new, Sum::addOnce, Sum::merge)
                    .mapValues(Sum::total),
            (a, b) -> a.repartition(3).map(Row::word));

    /** Programs that join what conditions leave. */
    private static final List<Program> FILTERED = List.of(
            (a, b) -> some(a).keyBy(Row::id).join(b.keyBy(Row::boxed)),
            (a, b) -> a.keyBy(Row::word)
                    .join(some(b).keyBy(Row::word))
                    .map(row -> row.value().left().large()),
            (a, b) ->
                    some(a).keyBy(Row::boxed).leftOuterJoin(b.keyBy(Row::boxed).mapValues(Row::twice)),
            (a, b) -> a.keyBy(Row::boxed).leftOuterJoin(some(b).keyBy(Row::boxed)),
            (a, b) -> a.keyBy(Row::boxed).rightOuterJoin(some(b).keyBy(Row::boxed)),
            (a, b) -> some(a).keyBy(Row::boxed).fullOuterJoin(some(b).keyBy(Row::id)),
            (a, b) -> some(a).keyBy(Row::id).semiJoin(b.keyBy(Row::boxed)),
            (a, b) -> a.keyBy(Row::price).semiJoin(some(b).keyBy(Row::price)),
            (a, b) -> some(a).keyBy(Row::boxed).antiJoin(b.keyBy(Row::boxed)),
            (a, b) -> a.keyBy(Row::boxed).antiJoin(some(b).keyBy(Row::boxed)),
            (a, b) -> some(a).map(Row::boxed).subtract(b.map(Row::boxed)),
            (a, b) -> some(a).keyBy(row -> new Two(row.word(), row.id() % 2))
                    .join(b.keyBy(row -> new Two(row.word(), row.id() % 2))),
            (a, b) -> some(a).keyBy(row -> row.ratio() * row.id() + row.id()).semiJoin(b.keyBy(row -> row.id() * 2.5)),
            (a, b) -> a.filter(row -> row.id() < 0).keyBy(Row::id).join(b.keyBy(Row::id)),
            (a, b) -> some(a).keyBy(Row::id)
                    .join(b.keyBy(Row::id))
                    .values()
                    .keyBy(both -> both.right().boxed())
                    .join(a.keyBy(Row::id))
                    .mapValues(row -> row.left().left().word() + row.right().small()));

    private static Dataset<Row> some(Dataset<Row> rows) {
        return rows.filter(row -> row.small() < 5);
    }

    /** An accumulator that changes. */
    static class Sum implements Serializable {
        private static final long serialVersionUID = 1L;

        long total;

        Sum add(Row row) {
            total += row.small();
            return this;
        }

        /** From the second row on another class adds, which looks at another component. */
        Sum addOnce(Row row) {
            Sum next = new OtherSum();
            next.total = total;
            return next;
        }

        Sum merge(Sum other) {
            total += other.total;
            return this;
        }

        long total() {
            return Long.signum(total) * (this instanceof OtherSum ? 1 : total);
        }
    }

    static final class OtherSum extends Sum {
        private static final long serialVersionUID = 1L;

        @Override
        Sum addOnce(Row row) {
            total += row.id();
            return this;
        }
    }

    /** Programs whose second dataset has room in memory. */
    private static final List<Program> BROADCASTS = List.of(
            (a, b) -> broadcast(a.keyBy(Row::id)).join(b.keyBy(Row::id)),
            (a, b) -> broadcast(a.filter(row -> row.small() > 3).keyBy(Row::boxed))
                    .join(b.keyBy(Row::small))
                    .values()
                    .filter(both -> both.right().ratio() > 0)
                    .mapToPair(both -> new Pair<>(both.right().word(), both.left()))
                    .aggregate(Aggregators.both(Aggregators.maxLong(Row::large), Aggregators.count())),
            (a, b) -> broadcast(a.keyBy(row -> new Two(row.word(), row.small())))
                    .leftOuterJoin(b.keyBy(row -> new Two(row.word(), row.small())))
                    .map(row -> row.value().left().id() + ":"
                            + (row.value().right() == null
                                    ? ""
                                    : row.value().right().price())),
            (a, b) -> broadcast(a.keyBy(Row::word))
                    .join(b.keyBy(Row::word).mapValues(Row::day))
                    .values()
                    .keyBy(Pair::right)
                    .aggregate(Aggregators.count()),
            (a, b) -> broadcast(a.keyBy(Row::small))
                    .rightOuterJoin(b.keyBy(Row::id))
                    .mapValues(Pair::right),
            (a, b) -> broadcast(broadcast(a.keyBy(Row::id))
                            .join(b.keyBy(Row::id))
                            .values()
                            .keyBy(both -> both.left().small()))
                    .join(b.filter(row -> row.id() % 7 == 0).keyBy(Row::small))
                    .map(row -> row.value().left().right().large()
                            + row.value().right().id()),
            (a, b) -> broadcast(a.keyBy(Row::day))
                    .semiJoin(b.filter(row -> row.id() < 20).keyBy(Row::day)),
            (a, b) -> broadcast(a.keyBy(Row::price))
                    .antiJoin(b.keyBy(Row::price))
                    .values()
                    .map(Row::id),
            (a, b) -> broadcast(a.keyBy(row -> row.small() % 5))
                    .join(b.keyBy(Row::id))
                    .keys());

    private static <K, V> KeyedDataset<K, V> broadcast(KeyedDataset<K, V> rows) {
        return rows.withSkew(Skew.broadcast());
    }

    private static int count(Iterable<?> values) {
        int count = 0;
        for (Object value : values) {
            count += value == null ? 0 : 1;
        }
        return count;
    }

    private static List<Row> rows(Random random, int count) {
        double[] ratios = {0.0, -0.0, Double.NaN, 1.5, -2, 1e300};
        String[] words = {null, "a,b", "\"", "wört", "line\nline", "w"};
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String word = words[random.nextInt(words.length)];
            rows.add(new Row(
                    i,
                    word == null ? null : word + random.nextInt(count),
                    random.nextInt(50),
                    random.nextLong(),
                    ratios[random.nextInt(ratios.length)],
                    random.nextInt(5) == 0 ? null : (Integer) random.nextInt(count),
                    LocalDate.ofEpochDay(random.nextInt(40)),
                    random.nextInt(9) == 0 ? null : BigDecimal.valueOf(random.nextInt(900), 2),
                    Kind.values()[random.nextInt(3)]));
        }
        return rows;
    }

    private static List<String> texts(Dataset<?> rows) {
        return rows.map(String::valueOf).collect();
    }

    private Dataset<Row> written(EngineSession session, List<Row> rows, String name) {
        String file = directory.resolve(name).toString();
        session.of(rows).coalesce(1).writeCsv(file).saveRecords(Row.class);
        return session.csv(file).records(Row.class);
    }

    private void compare(String test, int seeds, String... settings) {
        Seeds.each("ShuffledRecordsTest#" + test, seeds, seed -> {
            Random random = new Random(seed);
            ExecutorSize size = new ExecutorSize(1, 2, ByteSize.ofMib(settings.length == 0 ? 512 : 64));
            List<String> all = new ArrayList<>(List.of("evenkeel.default.parallelism", "2")); // rows enough for columns
            all.addAll(List.of("evenkeel.join.keyFilter.minOtherFiles", "0b"));
            all.addAll(List.of(settings));
            try (TestCluster cluster = TestCluster.of(size, directory, all.toArray(String[]::new))) {
                EngineSession session = cluster.session();
                int extraRows = random.nextInt(settings.length == 0 ? Scale.of(100, 8_000) : 8_000);
                Dataset<Row> a = written(session, rows(random, 4_000 + extraRows), test + "a" + seed);
                Dataset<Row> b = written(session, rows(random, 5_000), test + "b" + seed);
                Dataset<Row> first = session.of(a.collect());
                Dataset<Row> second = session.of(b.collect());
                List<Program> programs = new ArrayList<>(PROGRAMS);
                programs.addAll(settings.length == 0 ? BROADCASTS : List.of());
                programs.addAll(FILTERED);
                int step = settings.length == 0 ? 1 : Scale.of(3, 1);
                for (int program = 0; program < programs.size(); program += step) {
                    if (Scale.of(settings.length == 0, false) && program < PROGRAMS.size() && program % 3 == 0) {
                        continue; // littleMemory runs these
                    }
                    List<String> found = texts(programs.get(program).apply(a, b));
                    List<String> expected = texts(programs.get(program).apply(first, second));
                    if (program < 5) {
                        assertThat(found).as("sorted, program %s", program).isEqualTo(expected);
                    }
                    assertThat(found.stream().sorted().toList())
                            .as("program %s", program)
                            .isEqualTo(expected.stream().sorted().toList());
                }
                assertThat(settings.length > 0).as("whether it spilled").isEqualTo(cluster.spills() > 0);
            }
        });
    }

    @Test
    @Tag("scaled")
    void plentyOfMemory() {
        compare("plentyOfMemory", 1);
    }

    @Test
    @Tag("scaled")
    void littleMemory() {
        compare(
                "littleMemory",
                1,
                "evenkeel.memory.fraction",
                "0.1",
                "evenkeel.sort.pageSize",
                "2k",
                "evenkeel.spill.blockSize",
                "1k",
                "evenkeel.shuffle.chunkSize",
                "4k");
    }
}
