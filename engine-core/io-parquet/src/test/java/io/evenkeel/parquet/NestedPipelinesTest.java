package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.record.Decimal;
import io.evenkeel.testing.Scale;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nested records, lists and optionals pass from a scan to a file in columns. Plain Java is the oracle. */
@SuppressWarnings("NullAway") // values may be null
final class NestedPipelinesTest {
    private static final int ROWS = 6_000;

    record Place(String city, int floor) {}

    record Buyer(Optional<String> name, Place place, List<String> tags) {}

    record Item(
            String sku,
            int quantity,
            @Decimal(precision = 30, scale = 2) BigDecimal price,
            Optional<LocalDate> due,
            Place from) {}

    record Order(
            long id,
            int day,
            Buyer buyer,
            List<Item> items,
            Optional<String> coupon,
            Optional<Place> pickup,
            Optional<List<Long>> codes,
            Map<String, Integer> counts) {}

    record Flat(
            long id,
            Optional<String> text,
            Optional<Integer> number,
            Optional<LocalDate> day,
            Optional<Double> ratio) {}

    record Narrow(@Decimal(precision = 9, scale = 2) BigDecimal price) {}

    record Prices(long id, List<Narrow> items) {}

    @TempDir
    private static Path directory;

    private static final LongAdder ROW_WISE = new LongAdder();
    private static final SplittableRandom RANDOM = new SplittableRandom(5);
    private static final List<Order> ALL =
            IntStream.range(0, ROWS).mapToObj(NestedPipelinesTest::order).toList();
    private static EngineSession session;
    private static List<Dataset<Order>> scans;

    private static <T> T orNull(T value) {
        return RANDOM.nextInt(5) == 0 ? null : value;
    }

    private static <T> Optional<T> maybe(T value) {
        return Optional.ofNullable(orNull(value));
    }

    private static String text() {
        return List.of("", "a", "b \"c\"", "é\uD83D\uDE00", "\uFFFD").get(RANDOM.nextInt(5)) + RANDOM.nextInt(30);
    }

    private static Place place() {
        return orNull(new Place(orNull(text()), RANDOM.nextInt(9)));
    }

    /** Late orders have prices of more than 18 digits. */
    private static Item item(int order) {
        BigDecimal price =
                BigDecimal.valueOf(RANDOM.nextInt(999), 2).multiply(BigDecimal.TEN.pow(order > 5_950 ? 20 : 0));
        return new Item(
                text(), RANDOM.nextInt(4), orNull(price), maybe(LocalDate.ofEpochDay(RANDOM.nextInt(99))), place());
    }

    private static Order order(int id) {
        List<String> tags =
                Stream.generate(() -> orNull(text())).limit(RANDOM.nextInt(3)).toList();
        return new Order(
                id,
                id % 3,
                orNull(new Buyer(maybe(text()), place(), orNull(tags))),
                orNull(Stream.generate(() -> orNull(item(id)))
                        .limit(id == 3_000 ? 9_000 : RANDOM.nextInt(4))
                        .toList()),
                maybe(text()),
                maybe(place()),
                maybe(RANDOM.longs(RANDOM.nextInt(3)).boxed().toList()),
                orNull(Map.of(text(), id)));
    }

    @BeforeAll
    static void start() {
        session = CountingSession.start(ROW_WISE);
        scans = Stream.of(FileFormat.PARQUET, FileFormat.JSON)
                .map(format -> {
                    String input = directory.resolve(format.name()).toString();
                    format.write(session.of(ALL).coalesce(1), Order.class, input);
                    return format.read(session, Order.class, input);
                })
                .toList();
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    private static String newDirectory() {
        return directory.resolve("output" + RANDOM.nextLong()).toString();
    }

    /** Writes rows, most of which must stay in columns, and reads them back. */
    private static <T> void check(
            FileFormat format, Dataset<T> rows, Class<T> type, List<T> expected, String... partitionColumns) {
        String output = newDirectory();
        ROW_WISE.reset();

        format.write(rows, type, output, partitionColumns);

        assertThat(ROW_WISE.sum()).isLessThan(ROWS / 2);
        assertThat(texts(format.read(session, type, output).collect())).isEqualTo(texts(expected));
    }

    private static List<String> texts(List<?> rows) {
        return rows.stream().map(String::valueOf).sorted().toList();
    }

    @Test
    @Tag("scaled")
    void scannedRowsAreWrittenAsTheyAre() {
        List<Order> expected = ALL.stream().filter(order -> order.id() % 7 != 0).toList();
        for (Dataset<Order> orders : Scale.share(scans, 2, 0)) {
            Dataset<Order> some = orders.filter(order -> order.id() % 7 != 0);
            check(FileFormat.PARQUET, some, Order.class, expected);
            check(FileFormat.PARQUET, some, Order.class, expected, "day");
            check(FileFormat.JSON, some, Order.class, expected);
        }
    }

    record Delivery(long id, Optional<String> coupon, Optional<Place> pickup, Place from, Optional<LocalDate> due) {}

    private static List<Delivery> deliveries(Order order) {
        return order.items().stream()
                .filter(Objects::nonNull)
                .map(item -> new Delivery(order.id(), order.coupon(), order.pickup(), item.from(), item.due()))
                .toList();
    }

    @Test
    void anUnnestPassesOnRecordsAndOptionals() {
        List<Delivery> expected = ALL.stream()
                .filter(order -> order.items() != null && order.id() != 3_000)
                .flatMap(order -> deliveries(order).stream())
                .toList();
        for (Dataset<Order> orders : scans) {
            check(
                    FileFormat.PARQUET,
                    orders.filter(order -> order.items() != null && order.id() != 3_000)
                            .flatMap(NestedPipelinesTest::deliveries),
                    Delivery.class,
                    expected);
        }
    }

    record Stop(String sku, Optional<LocalDate> due, Place from) {}

    record Route(long id, int day, List<Stop> stops, List<String> skus) {}

    private static Route route(Order order) {
        return order.items() == null
                ? new Route(order.id(), order.day(), null, null)
                : new Route(
                        order.id(),
                        order.coupon().isPresent() ? order.day() : 7,
                        order.items().stream()
                                .filter(Objects::nonNull)
                                .map(item -> new Stop(item.sku() + "/" + item.quantity(), item.due(), item.from()))
                                .toList(),
                        order.items().stream()
                                .filter(Objects::nonNull)
                                .map(Item::sku)
                                .sorted()
                                .distinct()
                                .collect(Collectors.toList()));
    }

    @Test
    @Tag("scaled")
    void collectedListsAreWrittenAndShuffled() {
        List<Route> expected = ALL.stream().map(NestedPipelinesTest::route).toList();
        for (Dataset<Order> orders : Scale.share(scans, 2, 1)) {
            Dataset<Route> routes = orders.map(NestedPipelinesTest::route);
            check(FileFormat.PARQUET, routes, Route.class, expected);
            check(FileFormat.PARQUET, routes, Route.class, expected, "day");
            check(FileFormat.JSON, routes, Route.class, expected, "day");
            List<Route> shuffled = routes.sortBy(Route::id).collect();
            assertThat(shuffled).isEqualTo(expected);
            assertThat(shuffled)
                    .filteredOn(route -> route.skus() != null)
                    .allMatch(
                            route -> route.skus() instanceof ArrayList<?> && !(route.stops() instanceof ArrayList<?>));
        }
    }

    private static Flat swap(Flat row) {
        return new Flat(
                row.id(),
                row.number().map(number -> "n" + number),
                row.text().map(String::length),
                row.day(),
                row.ratio());
    }

    @Test
    void allFormatsReadAndWriteOptionals() {
        List<Flat> rows = IntStream.range(0, ROWS)
                .mapToObj(id -> new Flat(
                        id, maybe(text()), maybe(id % 50), maybe(LocalDate.ofEpochDay(id % 99)), maybe(id / 4.0)))
                .toList();
        for (FileFormat format : FileFormat.values()) {
            String input = newDirectory();
            format.write(session.of(rows).coalesce(1), Flat.class, input);
            Dataset<Flat> scan = format.read(session, Flat.class, input);

            check(
                    format,
                    scan.map(NestedPipelinesTest::swap),
                    Flat.class,
                    rows.stream().map(NestedPipelinesTest::swap).toList());
            assertThat(scan.filter(row ->
                                    row.number().orElse(99) > 40 && row.text().isPresent())
                            .collect())
                    .isEqualTo(rows.stream()
                            .filter(row ->
                                    row.number().orElse(99) > 40 && row.text().isPresent())
                            .toList());
        }
    }

    @Test
    void aRefusedElementNamesItsRow() {
        int first = (int) ALL.stream()
                .filter(order -> order.items() != null
                        && order.items().stream()
                                .anyMatch(item -> item != null
                                        && item.price() != null
                                        && item.price().precision() > 9))
                .findFirst()
                .orElseThrow()
                .id();
        Dataset<Prices> prices = ParquetFiles.read(
                        session, directory.resolve("PARQUET").toString())
                .records(Prices.class);

        assertThatThrownBy(() -> FileFormat.PARQUET.write(prices, Prices.class, newDirectory()))
                .hasMessageContaining("row " + first + " of the partition")
                .hasMessageContaining("items[].price");
    }
}
