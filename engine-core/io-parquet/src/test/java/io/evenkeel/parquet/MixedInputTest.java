package io.evenkeel.parquet;

import static io.evenkeel.aggregate.FieldAggregators.count;
import static io.evenkeel.aggregate.FieldAggregators.countDistinct;
import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.max;
import static io.evenkeel.aggregate.FieldAggregators.sumDecimal;
import static io.evenkeel.aggregate.FieldAggregators.sumLong;
import static io.evenkeel.dataset.WindowFunctions.rowNumber;
import static io.evenkeel.sort.Ordering.descending;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One task gets batches, batches whose rows a filter has all dropped, and single rows, in every succession. */
@SuppressWarnings("NullAway.Init") // set before all tests
final class MixedInputTest {
    private static final int STORED = 20_000;
    private static final int LISTED = 100;
    private static final int KEYS = 7_001;

    record Sale(long id, long key, BigDecimal price, String note) {}

    @TempDir
    private static Path directory;

    private static EngineSession session;

    @BeforeAll
    static void writeInput() {
        session = EngineSession.builder().master("local[1]").build();
        ParquetFiles.write(session.of(sales(0, STORED)).coalesce(1), input()).saveRecords(Sale.class);
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    private static String input() {
        return directory.resolve("sales").toString();
    }

    private static List<Sale> sales(long from, long to) {
        return LongStream.range(from, to)
                .mapToObj(id -> new Sale(id, id % KEYS, BigDecimal.valueOf(id, 2), "note " + id))
                .toList();
    }

    private static Dataset<Sale> stored(long from, long to) {
        return ParquetFiles.read(session, input())
                .records(Sale.class)
                .filter(sale -> sale.id() * 2 >= from * 2 && sale.id() * 2 < to * 2); // no page is skipped
    }

    private static Dataset<Sale> mixed() {
        return stored(0, STORED / 2)
                .union(session.of(sales(STORED, STORED + LISTED)))
                .union(stored(0, 0))
                .union(session.of(sales(STORED + LISTED, STORED + 2 * LISTED)))
                .union(stored(STORED / 2, STORED))
                .union(session.of(sales(STORED + 2 * LISTED, STORED + 3 * LISTED)))
                .coalesce(1);
    }

    private static List<Sale> all() {
        return sales(0, STORED + 3 * LISTED);
    }

    private static long sum(Iterable<Sale> group) {
        return StreamSupport.stream(group.spliterator(), false)
                .mapToLong(Sale::id)
                .sum();
    }

    private static long cents(BigDecimal amount) {
        return amount.unscaledValue().longValueExact();
    }

    /** Each returns the sum of the ids of each key. */
    static Stream<Function<Dataset<Sale>, Dataset<Pair<Long, Long>>>> sums() {
        return Stream.of(
                sales -> sales.keyBy(Sale::key).aggregateByKey(() -> 0L, (sum, sale) -> sum + sale.id(), Long::sum),
                sales -> sales.keyBy(Sale::key)
                        .aggregateByKey(() -> BigDecimal.ZERO, (sum, sale) -> sum.add(sale.price()), BigDecimal::add)
                        .mapValues(MixedInputTest::cents),
                sales -> sales.keyBy(Sale::key)
                        .reduceByKey((a, b) -> new Sale(a.id() + b.id(), a.key(), a.price(), b.note()))
                        .mapValues(Sale::id),
                sales -> sales.aggregateBy(key(Sale::key), sumLong(Sale::id), Pair::of),
                sales -> sales.aggregateBy(
                        key(sale -> "k" + sale.key()),
                        sumDecimal(Sale::price),
                        (key, price) -> Pair.of(Long.valueOf(key.substring(1)), cents(price))),
                sales -> sales.keyBy(Sale::key).groupByKey().mapValues(MixedInputTest::sum),
                sales -> sales.cache().aggregateBy(key(Sale::key), sumLong(Sale::id), Pair::of),
                sales -> sales.distinct().aggregateBy(key(Sale::key), sumLong(Sale::id), Pair::of));
    }

    @ParameterizedTest
    @MethodSource("sums")
    void eachRowIsAggregatedWithItsOwnValues(Function<Dataset<Sale>, Dataset<Pair<Long, Long>>> sums) {
        Map<Long, Long> found = new TreeMap<>();
        sums.apply(mixed())
                .collect()
                .forEach(pair -> assertThat(found.put(pair.key(), pair.value())).isNull());

        assertThat(found)
                .isEqualTo(all().stream().collect(Collectors.groupingBy(Sale::key, Collectors.summingLong(Sale::id))));
    }

    @Test
    void selectionsSeeEachRow() {
        List<Sale> last = all().subList(all().size() - KEYS, all().size());

        assertThat(mixed().keyBy(Sale::key)
                        .reduceByKey((a, b) -> a.id() > b.id() ? a : b)
                        .values()
                        .orderBy(descending(sale -> -sale.id()))
                        .collect())
                .isEqualTo(last);
        assertThat(mixed().aggregateBy(key(Sale::key), max(Sale::price), Pair::of)
                        .map(highest -> cents(highest.value()))
                        .reduce(Long::sum))
                .contains(sum(last));
        assertThat(mixed().window(Sale::key, descending(Sale::id))
                        .select(rowNumber(), Pair::of)
                        .filter(ranked -> ranked.value() <= 1)
                        .map(ranked -> ranked.key().id())
                        .reduce(Long::sum))
                .contains(sum(last));
        assertThat(mixed().orderBy(descending(Sale::id)).first()).isEqualTo(last.get(KEYS - 1));
        assertThat(mixed().aggregateBy(key(Sale::key), countDistinct(Sale::note), count(), (key, notes, rows) -> notes)
                        .reduce(Long::sum))
                .contains((long) all().size());
    }

    @Test
    void eachRowIsWritten() {
        String output = directory.resolve("copy").toString();
        ParquetFiles.write(mixed(), output).saveRecords(Sale.class);

        assertThat(ParquetFiles.read(session, output)
                        .records(Sale.class)
                        .orderBy(descending(sale -> -sale.id()))
                        .collect())
                .isEqualTo(all());
    }
}
