package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Decimal;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Orders with lists in Parquet and JSON files, and the comparison of a {@code flatMap} over them with plain Java. */
@SuppressWarnings("NullAway") // values may be null
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class UnnestFixture {
    static final int ROWS = 6_000;

    record Item(
            String sku,
            int quantity,
            @Decimal(precision = 9, scale = 2) BigDecimal price) {}

    record Order(long id, String coupon, List<Item> items, List<String> tags) {}

    record Line(
            long id,
            String sku,
            @Decimal(precision = 18, scale = 2) BigDecimal amount) {}

    static final List<Order> ALL = generate();

    final LongAdder rowWise = new LongAdder();
    Path directory;
    EngineSession session;
    List<Dataset<Order>> scans;

    /** One order has more items than a batch has rows. */
    private static List<Order> generate() {
        SplittableRandom random = new SplittableRandom(1);
        return LongStream.range(0, ROWS)
                .mapToObj(id -> new Order(
                        id,
                        id % 3 == 0 ? null : "c" + id % 5,
                        random.ints(id == 5_000 ? 4_200 : random.nextInt(5), 0, 500)
                                .mapToObj(sku -> new Item(
                                        "sku-" + sku, sku % 4, sku % 9 == 0 ? null : BigDecimal.valueOf(sku, 2)))
                                .toList(),
                        id % 7 == 0 ? null : Arrays.asList("é" + id, null)))
                .toList();
    }

    @BeforeAll
    void start(@TempDir Path temporary) {
        directory = temporary;
        session = CountingSession.start(rowWise);
        String parquet = directory.resolve("parquet").toString();
        String json = directory.resolve("json").toString();
        ParquetFiles.write(session.of(ALL).coalesce(1), parquet).saveRecords(Order.class);
        session.of(ALL).coalesce(1).writeJson(json).saveRecords(Order.class);
        scans = List.of(
                ParquetFiles.read(session, parquet).records(Order.class),
                session.json(json).records(Order.class));
    }

    @AfterAll
    void stop() {
        session.close();
    }

    static Line line(Order order, Item item) {
        return new Line(
                order.id(),
                item.sku().substring(4).concat(Objects.requireNonNullElse(order.coupon(), "")),
                item.price() == null ? null : item.price().multiply(BigDecimal.valueOf(item.quantity())));
    }

    static Line numbered(long number, Item item) {
        return new Line(number, item.sku(), item.price());
    }

    <T> List<T> saved(Dataset<T> rows, Class<T> type, boolean inColumns) {
        String output = directory.resolve("output").toString();
        rowWise.reset();
        ParquetFiles.write(rows, output).overwrite(true).saveRecords(type);
        assertThat(rowWise.sum() < ROWS / 2)
                .as("%s rows one at a time", rowWise)
                .isEqualTo(inColumns);
        return ParquetFiles.read(session, output).records(type).collect();
    }

    <T> void check(Class<T> type, boolean inColumns, SerializableFunction<Order, List<T>> function) throws Exception {
        List<T> expected = new ArrayList<>();
        for (Order order : ALL) {
            expected.addAll(function.apply(order));
        }
        for (Dataset<Order> orders : scans) {
            assertThat(saved(orders.flatMap(function), type, inColumns)).isEqualTo(expected);
        }
    }
}
