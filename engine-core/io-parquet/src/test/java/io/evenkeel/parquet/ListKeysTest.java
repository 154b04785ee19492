package io.evenkeel.parquet;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys such as {@code List.of(a, b)} are stored in columns, and still equal other lists. Plain Java is the oracle. */
@SuppressWarnings("NullAway") // values may be null
final class ListKeysTest {
    private static final int ROWS = 10_000;

    record Sale(int id, int shop, String product, LocalDate day, String note) {}

    @TempDir
    private static Path directory;

    private static final LongAdder ROW_WISE = new LongAdder();
    private static final List<Sale> ALL = generate();
    private static EngineSession session;

    private static List<Sale> generate() {
        SplittableRandom random = new SplittableRandom(2);
        return IntStream.range(0, ROWS)
                .mapToObj(id -> new Sale(
                        id,
                        random.nextInt(40),
                        "p" + random.nextInt(30),
                        LocalDate.ofEpochDay(random.nextInt(5)),
                        id == 8_000 ? null : "n"))
                .toList();
    }

    @BeforeAll
    static void start() {
        session = CountingSession.start(ROW_WISE);
        ParquetFiles.write(
                        session.of(ALL).coalesce(1), directory.resolve("sales").toString())
                .saveRecords(Sale.class);
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    private static Dataset<Sale> sales() {
        return ParquetFiles.read(session, directory.resolve("sales").toString()).records(Sale.class);
    }

    private static List<Object> key(Sale sale) {
        return List.of(sale.shop(), sale.product().substring(1), sale.day());
    }

    private static KeyedDataset<List<Object>, Long> counts(SerializableFunction<Sale, List<Object>> key) {
        return sales().mapToPair(sale -> Pair.of(key.apply(sale), 1L))
                .reduceByKey(Long::sum)
                .withPartitions(3);
    }

    private static Map<List<Object>, Long> expected() {
        return ALL.stream().collect(groupingBy(ListKeysTest::key, counting()));
    }

    @Test
    void aJoinAndAnAggregationCreateNoRows() {
        KeyedDataset<List<Object>, Sale> keyed = sales().keyBy(ListKeysTest::key);
        ROW_WISE.reset();

        Map<Integer, Long> matches = keyed.join(keyed)
                .withPartitions(3)
                .mapToPair(pair -> Pair.of(pair.value().left().shop(), 1L))
                .reduceByKey(Long::sum)
                .collectAsMap();

        assertThat(ROW_WISE.sum()).isLessThan(ROWS / 4);
        Map<List<Object>, Long> sizes = expected();
        assertThat(matches).isEqualTo(ALL.stream().collect(toMap(Sale::shop, sale -> sizes.get(key(sale)), Long::sum)));
        assertThat(counts(ListKeysTest::key).collectAsMap()).isEqualTo(sizes);
    }

    @Test
    void listsOfOtherClassesAndShapesMayFollow() throws Exception {
        List<SerializableFunction<Sale, List<Object>>> keys = List.of(
                sale -> sale.id() < 6_000 ? key(sale) : new ArrayList<>(key(sale)),
                sale -> sale.id() < 6_000 ? key(sale) : List.of(sale.shop()),
                sale -> sale.id() < 6_000 ? List.of(sale.shop(), 0.5) : List.of((long) sale.shop(), 0.5),
                sale -> sale.id() % 5_000 == 0 ? null : key(sale),
                sale -> sale.note() == null ? Arrays.asList(sale.shop(), null) : List.of(sale.shop(), sale.note()));
        for (var key : keys) {
            Map<List<Object>, Long> sizes = new HashMap<>();
            for (Sale sale : ALL) {
                sizes.merge(key.apply(sale), 1L, Long::sum);
            }
            assertThat(counts(key).collectAsMap())
                    .as("key %d", keys.indexOf(key))
                    .isEqualTo(sizes);
        }
    }

    @Test
    void theyMatchListsOfOtherClassesInEveryKindOfJoin() {
        KeyedDataset<List<Object>, Long> tuples = counts(ListKeysTest::key);
        KeyedDataset<List<Object>, Long> lists = counts(sale -> new ArrayList<>(key(sale)));
        for (var joined : List.of(
                tuples.join(lists),
                lists.join(tuples).withPartitions(5),
                tuples.withSkew(Skew.broadcast()).join(lists),
                lists.withSkew(Skew.broadcast()).join(tuples))) {
            assertThat(joined.mapValues(Pair::left).collectAsMap()).isEqualTo(expected());
        }
    }

    record Tagged(int id, List<Object> tags) {}

    @Test
    void aListWhoseElementsArePrunedIsStillAList() {
        Dataset<Tagged> tagged = sales().map(sale -> new Tagged(sale.id(), key(sale)));

        assertThat(sales().map(ListKeysTest::key).filter(Objects::nonNull).count())
                .isEqualTo(ROWS);
        assertThat(sales().map(sale -> (Object) key(sale))
                        .filter(key -> key instanceof List)
                        .count())
                .isEqualTo(ROWS);
        assertThat(tagged.map(row -> Optional.ofNullable(row.tags()).isPresent())
                        .countByValue())
                .isEqualTo(Map.of(true, (long) ROWS));
        assertThat(counts(ListKeysTest::key)
                        .filter(pair -> pair.key() != null)
                        .values()
                        .reduce(Long::sum))
                .contains((long) ROWS);
        assertThat(tagged.keyBy(row -> 0)
                        .reduceByKey((a, b) -> a.tags() == null || a.id() > b.id() ? a : b)
                        .values()
                        .collect())
                .containsExactly(new Tagged(ROWS - 1, key(ALL.get(ROWS - 1))));
    }

    @Test
    void aNullElementStillFails() {
        assertThatThrownBy(
                        () -> counts(sale -> List.of(sale.shop(), sale.note())).count())
                .hasRootCauseInstanceOf(NullPointerException.class);
    }
}
