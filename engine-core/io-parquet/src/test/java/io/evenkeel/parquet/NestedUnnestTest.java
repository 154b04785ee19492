package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.function.SerializableFunction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@code flatMap} stays in columns if it reduces the lists within each element to single values. */
@SuppressWarnings("NullAway") // values may be null
final class NestedUnnestTest {

    private static final int ROWS = 4_000;

    record Item(int position, List<String> badges, List<Long> fees) {}

    record Order(long id, List<String> tags, List<Item> items) {}

    record Line(long id, long number, String text) {}

    @TempDir
    private static Path directory;

    private static final LongAdder ROW_WISE = new LongAdder();
    private static final List<Order> ALL = generate();
    private static EngineSession session;
    private static List<Dataset<Order>> scans;

    private static List<Order> generate() {
        SplittableRandom random = new SplittableRandom(1);
        return LongStream.range(0, ROWS)
                .mapToObj(id -> new Order(
                        id,
                        strings(random),
                        random.ints(random.nextInt(4), 0, 50)
                                .mapToObj(position -> new Item(
                                        position,
                                        position % 7 == 0 ? null : strings(random),
                                        random.longs(random.nextInt(4), -9, 99)
                                                .boxed()
                                                .toList()))
                                .toList()))
                .toList();
    }

    private static List<String> strings(SplittableRandom random) {
        return random.ints(random.nextInt(4), 0, 6).mapToObj(i -> "é" + i).toList();
    }

    @BeforeAll
    static void start() {
        session = CountingSession.start(ROW_WISE);
        String parquet = directory.resolve("parquet").toString();
        String json = directory.resolve("json").toString();
        ParquetFiles.write(session.of(ALL).coalesce(1), parquet).saveRecords(Order.class);
        session.of(ALL).coalesce(1).writeJson(json).saveRecords(Order.class);
        scans = List.of(
                ParquetFiles.read(session, parquet).records(Order.class),
                session.json(json).records(Order.class));
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    private static void check(boolean inColumns, SerializableFunction<Order, List<Line>> function) throws Exception {
        List<Line> expected = new ArrayList<>();
        for (Order order : ALL) {
            expected.addAll(function.apply(order));
        }
        String output = directory.resolve("output").toString();
        for (Dataset<Order> orders : scans) {
            ROW_WISE.reset();
            ParquetFiles.write(orders.flatMap(function), output).overwrite(true).saveRecords(Line.class);
            assertThat(ROW_WISE.sum() < ROWS / 2)
                    .as("%s rows one at a time", ROW_WISE)
                    .isEqualTo(inColumns);
            assertThat(ParquetFiles.read(session, output).records(Line.class).collect())
                    .isEqualTo(expected);
        }
    }

    @Test
    void streamsOfAnElementStayInColumns() throws Exception {
        check(
                true,
                order -> order.items().stream()
                        .filter(item -> item.badges() == null || !item.badges().contains("é1"))
                        .map(item -> new Line(
                                order.id(),
                                item.fees().stream()
                                        .filter(fee -> fee > order.id() % 50)
                                        .mapToLong(fee -> fee)
                                        .sum(),
                                item.badges() == null
                                        ? null
                                        : item.badges().stream().collect(Collectors.joining("|"))))
                        .collect(Collectors.toList()));
    }

    @Test
    void loopsOverAnElementStayInColumns() throws Exception {
        check(true, order -> {
            List<Line> lines = new ArrayList<>();
            for (Item item : order.items()) {
                long sum = item.position();
                for (long fee : item.fees()) {
                    if (fee < 0) {
                        break;
                    }
                    sum += fee;
                }
                lines.add(new Line(order.id(), sum, "#" + lines.size()));
            }
            return lines;
        });
    }

    @Test
    void anInnerLoopThatOutlivesItsIterationIsLeftToTheFunction() throws Exception {
        check(false, order -> {
            List<Line> lines = new ArrayList<>();
            int count = 0;
            for (Item item : order.items()) {
                for (long fee : item.fees()) {
                    if (fee > 0) {
                        count++;
                    }
                }
                lines.add(new Line(order.id(), count, null));
            }
            return lines;
        });
        check(false, order -> {
            List<Line> lines = new ArrayList<>();
            for (Item item : order.items()) {
                for (long fee : item.fees()) {
                    lines.add(new Line(order.id(), fee, null));
                }
            }
            return lines;
        });
        check(false, order -> {
            List<Line> lines = new ArrayList<>();
            items:
            for (Item item : order.items()) {
                for (long fee : item.fees()) {
                    if (fee < 0) {
                        break items;
                    }
                }
                lines.add(new Line(order.id(), item.position(), null));
            }
            return lines;
        });
    }

    @Test
    void aListOfTheRowIsNotReducedOncePerElement() throws Exception {
        check(false, order -> {
            String tags = String.join(",", order.tags());
            return order.items().stream()
                    .map(item -> new Line(order.id(), item.position(), tags))
                    .toList();
        });
    }
}
