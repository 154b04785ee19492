package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.function.SerializableFunction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@code flatMap} stays in columns if it reduces the lists within each element, or other lists of the row, to single values. */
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
        for (Dataset<Order> scan : scans) {
            assertThat(rowWise(scan, ALL, function) < ROWS / 2).isEqualTo(inColumns);
        }
    }

    /** Compares the results with plain Java, and returns the number of rows that were processed one at a time. */
    private static long rowWise(
            Dataset<Order> scan, List<Order> orders, SerializableFunction<Order, List<Line>> function)
            throws Exception {
        List<Line> expected = new ArrayList<>();
        for (Order order : orders) {
            expected.addAll(function.apply(order));
        }
        String output = directory.resolve("output").toString();
        ROW_WISE.reset();
        ParquetFiles.write(scan.flatMap(function), output).overwrite(true).saveRecords(Line.class);
        long rowWise = ROW_WISE.sum();
        assertThat(ParquetFiles.read(session, output).records(Line.class).collect())
                .isEqualTo(expected);
        return rowWise;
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
    void eitherListOfTheRowMayBeReducedForTheElementsOfTheOther() throws Exception {
        check(
                true,
                order -> order.items().stream()
                        .map(item -> new Line(
                                order.id(),
                                order.tags().contains("é" + item.position() % 6) ? 1 : 0,
                                String.join("|", order.tags())))
                        .toList());
        check(true, order -> {
            List<Line> lines = new ArrayList<>();
            long sum = 0;
            for (Item item : order.items()) {
                sum += item.position();
            }
            for (String tag : order.tags()) {
                lines.add(new Line(order.id(), sum, tag));
            }
            return lines;
        });
        check(true, order -> {
            int total = order.items().stream().mapToInt(Item::position).sum();
            long gifts = order.tags().stream().filter("é1"::equals).count();
            return order.items().stream()
                    .map(item -> new Line(order.id(), gifts * total - item.position(), null))
                    .toList();
        });
    }

    @Test
    void aLoopOverAnotherListThatAddsResultsIsLeftToTheFunction() throws Exception {
        check(false, order -> {
            List<Line> lines = new ArrayList<>();
            for (Item item : order.items()) {
                for (String tag : order.tags()) {
                    lines.add(new Line(order.id(), item.position(), tag));
                }
            }
            return lines;
        });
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
    void aLongListOfTheRowIsNotReducedOncePerElement() throws Exception {
        SerializableFunction<Order, List<Line>> function = order -> {
            String tags = String.join(",", order.tags());
            return order.items().stream()
                    .map(item -> new Line(order.id(), item.position(), tags))
                    .toList();
        };
        check(true, function);

        Order large = new Order(0, Collections.nCopies(200, "t"), Collections.nCopies(3, new Item(1, null, null)));
        List<Order> orders = new ArrayList<>(ALL);
        orders.addAll(ROWS / 2, Collections.nCopies(100, large));
        String input = directory.resolve("long").toString();
        ParquetFiles.write(session.of(orders).coalesce(1), input).saveRecords(Order.class);
        assertThat(rowWise(ParquetFiles.read(session, input).records(Order.class), orders, function))
                .isBetween(100L, ROWS / 4L);
    }
}
