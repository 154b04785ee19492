package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code explain()} says whether a function that streams a scanned list after a join is called for every row. */
final class JoinedListsTest {
    private static final int ROWS = 12_000;
    private static final int SHOPS = 10;
    private static final String CALLED = "is called for every row";

    record Item(String sku, int quantity) {}

    record Order(int shop, List<Item> items) {}

    record Shop(int id, long rate) {}

    private EngineSession session;
    private KeyedDataset<Integer, Order> orders;
    private KeyedDataset<Integer, Shop> shops;

    @BeforeEach
    void start(@TempDir Path directory) {
        session = EngineSession.builder()
                .master("local[1]")
                .config("evenkeel.join.broadcast.minOtherFiles", "0b")
                .build();
        List<Order> allOrders = IntStream.range(0, ROWS)
                .mapToObj(id -> new Order(id % SHOPS, List.of(new Item("sku-" + id, 1), new Item("gift", 2))))
                .toList();
        List<Shop> allShops =
                IntStream.range(0, SHOPS).mapToObj(id -> new Shop(id, 5)).toList();
        orders = scan(allOrders, Order.class, directory).keyBy(Order::shop);
        shops = scan(allShops, Shop.class, directory).keyBy(Shop::id);
    }

    private <T> Dataset<T> scan(List<T> rows, Class<T> type, Path directory) {
        String path = directory.resolve(type.getSimpleName()).toString();
        ParquetFiles.write(session.of(rows).coalesce(1), path).saveRecords(type);
        return ParquetFiles.read(session, path).records(type);
    }

    @AfterEach
    void stop() {
        session.close();
    }

    private static long units(Order order) {
        return order.items().stream().mapToLong(Item::quantity).sum();
    }

    private static void check(Dataset<Long> amounts, long each, boolean inColumns) {
        assertThat(amounts.summarize(Aggregators.sumLong(amount -> amount))).contains(each * ROWS);
        String plan = amounts.explain();
        assertThat(plan.contains(CALLED)).as("%s", plan).isEqualTo(!inColumns);
    }

    @Test
    void aStreamOnTheProbeSideIsNotReported() {
        check(
                orders.join(shops)
                        .values()
                        .map(pair -> units(pair.left()) * pair.right().rate()),
                15,
                true);
        check(
                shops.join(orders)
                        .mapValues(pair -> units(pair.right()) * pair.left().rate())
                        .values(),
                15,
                true);
        check(orders.semiJoin(shops).values().map(JoinedListsTest::units), 3, true);
    }

    @Test
    void aStreamAfterAShuffleJoinIsReported() {
        check(orders.fullOuterJoin(shops).values().map(pair -> units(pair.left())), 3, false);
    }

    @Test
    void anImpureFunctionIsReported() {
        check(orders.join(shops).values().map(pair -> Math.random() < 1 ? units(pair.left()) : 0), 3, false);
    }
}
