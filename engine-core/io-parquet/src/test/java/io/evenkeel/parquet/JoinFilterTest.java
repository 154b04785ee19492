package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A filter after joins drops rows before them, and has the results and the exceptions of nested loops. */
@SuppressWarnings("NullAway") // columns and the sides of outer joins may be null
final class JoinFilterTest {

    private static final String RULE = "PushFilterThroughJoin";
    private static final LocalDate MAY = LocalDate.of(2026, 5, 1);
    private static final Set<String> COUNTRIES = Set.of("c1", "c3");

    /** Stands for a constant that executors may not share with the driver. */
    private static final String CONFIGURED = System.getProperty("evenkeel.test.category", "k1");

    record Sale(long id, Integer customer, int product, LocalDate day, BigDecimal price) {}

    record Customer(int id, String country, String note) {}

    record Product(int id, String category) {}

    record Bought(Sale sale, Customer customer) {}

    record Line(Sale sale, Customer customer, String category) {}

    private static final Random RANDOM = new Random(3);
    private static final List<Sale> SALES = LongStream.range(0, 2_000)
            .mapToObj(id -> new Sale(
                    id,
                    id % 7 == 0 ? null : RANDOM.nextInt(70),
                    RANDOM.nextInt(20),
                    MAY.plusDays(RANDOM.nextInt(30)),
                    id % 5 == 0 ? null : BigDecimal.valueOf(RANDOM.nextInt(1_000), 2)))
            .toList();
    private static final List<Customer> CUSTOMERS = IntStream.range(0, 60)
            .mapToObj(id -> new Customer(id, "c" + id % 5, id % 9 == 0 ? null : "note " + id))
            .toList();
    private static final List<Product> PRODUCTS =
            IntStream.range(0, 20).mapToObj(id -> new Product(id, "k" + id % 4)).toList();

    private static final AtomicLong SHUFFLED = new AtomicLong();
    private static EngineSession session;
    private static Path directory;

    @BeforeAll
    static void start(@TempDir Path temporary) {
        directory = temporary;
        session = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.optimizer.poisonPrunedColumns", "true")
                .listener(event -> {
                    if (event instanceof EngineEvent.TaskEnded end) {
                        SHUFFLED.addAndGet(end.metrics().shuffleRecordsWritten());
                    }
                })
                .build();
        ParquetFiles.write(session.of(SALES), path(Sale.class)).saveRecords(Sale.class);
        ParquetFiles.write(session.of(CUSTOMERS), path(Customer.class)).saveRecords(Customer.class);
        ParquetFiles.write(session.of(PRODUCTS), path(Product.class)).saveRecords(Product.class);
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    private static String path(Class<?> type) {
        return directory.resolve(type.getSimpleName()).toString();
    }

    private static <T> Dataset<T> read(Class<T> type) {
        return ParquetFiles.read(session, path(type)).records(type);
    }

    private static Dataset<Bought> bought(boolean isOuter) {
        return isOuter
                ? read(Sale.class).leftOuterJoin(read(Customer.class), Sale::customer, Customer::id, Bought::new)
                : read(Sale.class).join(read(Customer.class), Sale::customer, Customer::id, Bought::new);
    }

    private static Dataset<Line> lines(boolean isOuter) {
        return bought(isOuter)
                .join(
                        read(Product.class),
                        b -> b.sale().product(),
                        Product::id,
                        (b, p) -> new Line(b.sale(), b.customer(), p.category()));
    }

    private static List<Line> expected(boolean isOuter, SerializablePredicate<Line> predicate) throws Exception {
        List<Line> lines = new ArrayList<>();
        for (Sale sale : SALES) {
            Integer id = sale.customer();
            Customer customer = id != null && id < CUSTOMERS.size() ? CUSTOMERS.get(id) : null;
            Line line = new Line(sale, customer, PRODUCTS.get(sale.product()).category());
            if ((isOuter || customer != null) && predicate.test(line)) {
                lines.add(line);
            }
        }
        return lines;
    }

    /** Returns the number of filters in a plan that were not written by the program, which has one. */
    private static long pushedFilters(Dataset<?> rows) {
        String plan = rows.explain();
        long filters =
                plan.lines().filter(line -> line.matches(" *filter +\\[.*")).count();
        assertThat(plan.contains(RULE)).as(plan).isEqualTo(filters > 1);
        return filters - 1;
    }

    private static void check(boolean isOuter, int inputs, SerializablePredicate<Line> predicate) throws Exception {
        Dataset<Line> rows = lines(isOuter).filter(predicate);
        assertThat(pushedFilters(rows)).isEqualTo(inputs);
        assertThat(rows.collect()).isNotEmpty().containsExactlyInAnyOrderElementsOf(expected(isOuter, predicate));
    }

    @Test
    void eachInputGetsItsConjuncts() throws Exception {
        check(false, 1, l -> l.category().equals("k1"));
        check(false, 1, l -> l.sale().id() >= 1_500 && l.sale().product() != 3);
        check(false, 1, l -> l.customer().note() == null);
        check(false, 2, l -> !l.category().endsWith("1") && l.customer().id() < 9);
        check(
                false,
                3,
                l -> COUNTRIES.contains(l.customer().country())
                        && l.category().startsWith("k2")
                        && l.sale().day().isAfter(MAY.plusDays(9))
                        && l.sale().price() != null
                        && l.sale().price().compareTo(BigDecimal.ONE) >= 0);
    }

    @Test
    void aDisjunctionIsPushedAsFarAsEveryBranchTestsAnInput() throws Exception {
        check(false, 0, l -> l.category().equals("k1") || l.customer().id() < 9);
        check(
                false,
                2,
                l -> (l.category().equals("k1") && l.customer().id() < 9)
                        || (l.category().equals("k2") && l.customer().id() > 50));
        check(false, 0, l -> l.sale().product() < l.customer().id());
    }

    @Test
    void theSideThatAnOuterJoinMayLackIsNotFiltered() throws Exception {
        check(true, 0, l -> l.customer() == null || l.customer().country().equals("c1"));
        check(true, 1, l -> l.sale().id() < 700 && l.customer() == null);
        check(true, 0, l -> l.customer() == null);
    }

    @Test
    void theRejectedRowsAreNotShuffled() {
        SHUFFLED.set(0);
        long rows = bought(false).filter(b -> b.sale().id() < 100).count();
        assertThat(rows).isPositive();
        assertThat(SHUFFLED.get()).isBetween(rows, 100L + CUSTOMERS.size());
    }

    /** Its copies accept every row. */
    private static final class TransientBound implements SerializablePredicate<Line> {
        private static final long serialVersionUID = 1L;

        private final transient int bound;

        TransientBound(int bound) {
            this.bound = bound;
        }

        @Override
        public boolean test(Line line) {
            return line.sale().id() >= bound;
        }
    }

    /** Each copy has a lower bound than its original. */
    record HalvedBound(int bound) implements Serializable {
        HalvedBound {
            bound /= 2;
        }
    }

    enum Tier {
        GOLD;

        final int bound = Integer.getInteger("evenkeel.test.bound", 5);
    }

    @Test
    void valuesThatMayDifferInTasksAreNotPushed() throws Exception {
        check(false, 0, l -> CONFIGURED.equals(l.category()));
        Tier tier = Tier.GOLD;
        check(false, 0, l -> l.sale().id() < tier.bound);
        HalvedBound halved = new HalvedBound(1_000);
        assertThat(lines(false).filter(l -> l.sale().id() >= halved.bound()).count())
                .isEqualTo(expected(false, l -> l.sale().id() >= 250).size());

        Dataset<Line> rows = lines(false).filter(new TransientBound(1_000));
        assertThat(pushedFilters(rows)).isZero();
        assertThat(rows.count()).isEqualTo(expected(false, l -> true).size());
    }

    @Test
    void otherReadersOfAJoinShareItsShuffles() {
        Dataset<Bought> all = bought(false);
        assertThat(all.filter(b -> b.sale().id() < 100).union(all).explain()).doesNotContain(RULE);

        long few = all.filter(b -> b.sale().id() < 100).count();
        assertThat(all.filter(b -> b.sale().id() < 200).count()).isGreaterThan(few);
        SHUFFLED.set(0);
        assertThat(all.filter(b -> b.sale().id() < 300).count()).isGreaterThan(few);
        assertThat(SHUFFLED.get()).isZero();
    }

    @Test
    void aChainOfRulesIsPlannedInBoundedTime() throws Exception {
        SerializablePredicate<Line> rules = line -> false;
        for (int i = 0; i < 16; i++) {
            String category = "k" + i;
            int bound = i;
            SerializablePredicate<Line> others = rules;
            rules = l -> category.equals(l.category())
                    ? l.sale().id() > bound
                            && l.sale().product() > bound
                            && l.sale().id() < 900 + bound
                    : others.test(l);
        }
        assertThat(lines(false).filter(rules).collect()).containsExactlyInAnyOrderElementsOf(expected(false, rules));
    }

    @Test
    void compositeAndConvertedKeysDoNotStopTheRule() {
        Dataset<Customer> customers = read(Customer.class);
        List<Dataset<Pair<Customer, Customer>>> joins = List.of(
                customers.join(
                        customers, c -> Pair.of(c.id(), c.country()), c -> Pair.of(c.id(), c.country()), Pair::of),
                customers.join(customers, Customer::id, c -> (long) c.id(), Pair::of));
        for (Dataset<Pair<Customer, Customer>> join : joins) {
            Dataset<?> rows = join.filter(p -> p.key().id() < 9 && p.value().id() > 2);
            assertThat(pushedFilters(rows)).isEqualTo(2);
            assertThat(rows.count()).isEqualTo(6);
        }
    }

    @Test
    void anExceptionIsNotHiddenByALaterTest() {
        List<Dataset<?>> failing = List.of(
                lines(false)
                        .filter(l ->
                                l.customer().note().contains("1") && l.sale().id() < 0),
                lines(true).filter(l -> l.customer().id() > 5 && l.sale().id() < 0),
                bought(false)
                        .map(b -> Pair.of(b.sale(), b.customer().note().length()))
                        .filter(p -> p.key().id() < 0),
                bought(false)
                        .filter(b -> b.customer().note().isEmpty())
                        .filter(b -> b.sale().id() < 0),
                read(Customer.class)
                        .join(read(Product.class), c -> c.note().length(), Product::id, Pair::of)
                        .filter(p -> p.key().id() < 0));
        for (Dataset<?> rows : failing) {
            assertThatThrownBy(rows::count).hasRootCauseInstanceOf(NullPointerException.class);
        }
    }

    @Test
    void anImpureFunctionSeesEveryRow() throws Exception {
        var calls = session.longAccumulator("calls");
        Dataset<Line> counted = lines(false).map(line -> {
            calls.add(1);
            return line;
        });

        assertThat(counted.filter(l -> l.sale().id() < 0).count()).isZero();
        assertThat(calls.value()).isEqualTo(expected(false, l -> true).size());
    }

    @Test
    void theSidesOfASelfJoinAreFilteredSeparately() {
        Dataset<Product> products = read(Product.class);
        Dataset<Pair<Product, Product>> pairs = products.join(products, Product::category, Product::category, Pair::of)
                .filter(p -> p.key().id() == 1 && p.value().id() > 12);

        assertThat(pushedFilters(pairs)).isEqualTo(2);
        assertThat(pairs.map(p -> p.value().id()).collect()).containsExactlyInAnyOrder(13, 17);
    }

    @Test
    void theColumnsOfRowsAreFollowed() {
        Dataset<Row> customers =
                ParquetFiles.read(session, path(Customer.class)).records();
        Dataset<Pair<Sale, Row>> rows = read(Sale.class)
                .join(customers, Sale::product, row -> row.getInt("id"), Pair::of)
                .filter(p -> p.value().getString("country").equals("c2"));

        assertThat(pushedFilters(rows)).isEqualTo(1);
        assertThat(rows.count())
                .isEqualTo(SALES.stream().filter(s -> s.product() % 5 == 2).count());
    }

    /** Null keys are distributed round-robin, so dropping some rows would move others to another partition. */
    @Test
    void rowsThatAreNumberedKeepTheirPartitions() {
        List<Long> numbers = bought(true)
                .filter(b -> b.sale().product() < 7)
                .zipWithIndex()
                .map(Pair::value)
                .collect();

        assertThat(numbers)
                .containsExactlyInAnyOrderElementsOf(LongStream.range(
                                0, SALES.stream().filter(s -> s.product() < 7).count())
                        .boxed()
                        .toList());
    }
}
