package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableBiConsumer;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Decimal;
import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@code flatMap} over a list of a scan returns what its function does, and stays in columns if that only maps and filters. */
@SuppressWarnings("NullAway") // values may be null
final class UnnestTest {
    private static final int ROWS = 6_000;

    private static final Pattern SKU = Pattern.compile("sku-(\\d\\d?)");

    record Item(
            String sku,
            int quantity,
            @Decimal(precision = 9, scale = 2) BigDecimal price) {}

    record Order(long id, String coupon, List<Item> items, List<String> tags) {}

    record Line(
            long id,
            String sku,
            @Decimal(precision = 18, scale = 2) BigDecimal amount) {}

    @TempDir
    private static Path directory;

    private static final LongAdder ROW_WISE = new LongAdder();
    private static final List<Order> ALL = generate();
    private static EngineSession session;
    private static List<Dataset<Order>> scans;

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

    private static Line line(Order order, Item item) {
        return new Line(
                order.id(),
                item.sku().substring(4).concat(Objects.requireNonNullElse(order.coupon(), "")),
                item.price() == null ? null : item.price().multiply(BigDecimal.valueOf(item.quantity())));
    }

    private static <T> List<T> saved(Dataset<T> rows, Class<T> type, boolean inColumns) {
        String output = directory.resolve("output").toString();
        ROW_WISE.reset();
        ParquetFiles.write(rows, output).overwrite(true).saveRecords(type);
        assertThat(ROW_WISE.sum() < ROWS / 2)
                .as("%s rows one at a time", ROW_WISE)
                .isEqualTo(inColumns);
        return ParquetFiles.read(session, output).records(type).collect();
    }

    private static <T> void check(Class<T> type, boolean inColumns, SerializableFunction<Order, List<T>> function)
            throws Exception {
        List<T> expected = new ArrayList<>();
        for (Order order : ALL) {
            expected.addAll(function.apply(order));
        }
        for (Dataset<Order> orders : scans) {
            assertThat(saved(orders.flatMap(function), type, inColumns)).isEqualTo(expected);
        }
    }

    @Test
    void streamsAndLoopsStayInColumns() throws Exception {
        check(Item.class, true, Order::items);
        check(
                Line.class,
                true,
                order -> order.items().stream().map(item -> line(order, item)).toList());
        check(
                Line.class,
                true,
                order -> order.tags() == null
                        ? List.of()
                        : order.tags().stream()
                                .filter(tag -> tag != null || order.id() > 99)
                                .map(tag -> new Line(order.id(), tag, null))
                                .collect(Collectors.toList()));
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>();
            for (Item item : order.items()) {
                if (item.quantity() > 0) {
                    lines.add(line(order, item));
                }
            }
            return lines;
        });
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>(order.items().size());
            order.items().forEach(item -> lines.add(line(order, item)));
            return lines;
        });
    }

    @Test
    @SuppressWarnings("UnnecessaryStringBuilder") // it is the subject
    void anIterationMayFormatBuildAndMatchStrings() throws Exception {
        check(Line.class, true, order -> {
            String prefix = new StringBuilder().append(order.id()).append("/").toString();
            return IntStream.range(0, order.items().size())
                    .mapToObj(i -> new Line(i, String.format("%s%02d", prefix, i + 1), null))
                    .toList();
        });
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>();
            for (Item item : order.items()) {
                Matcher match = SKU.matcher(item.sku());
                if (match.matches()) {
                    lines.add(new Line(
                            0,
                            new StringBuilder()
                                    .append(match.group(1))
                                    .append(order.id())
                                    .toString(),
                            null));
                }
            }
            return lines;
        });
    }

    @Test
    void theListMayFirstBeReduced() throws Exception {
        check(Line.class, true, order -> {
            int total = order.items().stream().mapToInt(Item::quantity).sum();
            return order.items().stream()
                    .map(item -> new Line(total == 0 ? -1 : 100 * item.quantity() / total, item.sku(), null))
                    .toList();
        });
        check(Line.class, true, order -> {
            BigDecimal total = BigDecimal.ZERO;
            for (Item item : order.items()) {
                total = item.price() == null ? total : total.add(item.price());
            }
            boolean hasFree = order.items().stream().anyMatch(item -> item.quantity() == 0);
            List<Line> lines = new ArrayList<>();
            for (int i = 0; i < order.items().size(); i++) {
                lines.add(new Line(hasFree ? i : -i, order.items().get(i).sku(), total.setScale(2)));
            }
            return lines;
        });
    }

    @Test
    void anObjectThatOutlivesAnIterationIsLeftToTheFunction() throws Exception {
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            StringBuilder path = new StringBuilder();
            for (Item item : order.items()) {
                lines.add(new Line(path.append(item.quantity()).toString().length(), "", null));
            }
            return lines;
        });
        check(Line.class, false, order -> {
            Stream<Item> items = order.items().stream();
            StringBuilder path = new StringBuilder();
            return items.map(item ->
                            new Line(path.append(item.quantity()).toString().length(), "", null))
                    .toList();
        });
        check(Line.class, false, order -> {
            Matcher digit = SKU.matcher("sku-1 sku-2" + order.id());
            return order.items().stream()
                    .filter(item -> digit.find())
                    .map(item -> line(order, item))
                    .toList();
        });
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            Object[] last = {"none"};
            for (Item item : order.items()) {
                lines.add(new Line(0, String.format("%s", last), null));
                last[0] = item.sku();
            }
            return lines;
        });
    }

    private static Line numbered(long number, Item item) {
        return new Line(number, item.sku(), item.price());
    }

    @Test
    void elementsAreNumberedInColumns() throws Exception {
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>();
            for (int i = 0; i < order.items().size(); i++) {
                if (order.items().get(i).quantity() > 0) {
                    lines.add(numbered(order.id() * 10 + i, order.items().get(i)));
                }
            }
            return lines;
        });
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>();
            int number = 7;
            for (Item item : order.items()) {
                lines.add(numbered(++number, item));
            }
            return lines;
        });
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>();
            for (Item item : order.items()) {
                lines.add(numbered(lines.size() + 1L, item));
            }
            return lines;
        });
        check(
                Line.class,
                true,
                order -> IntStream.range(0, order.items().size())
                        .filter(i -> i != 1)
                        .mapToObj(i -> numbered(i, order.items().get(i)))
                        .toList());
    }

    @Test
    void aCounterThatIsNoPositionIsLeftToTheFunction() throws Exception {
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            for (Item item : order.items()) {
                if (item.quantity() > 0) {
                    lines.add(numbered(lines.size(), item));
                }
            }
            return lines;
        });
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            int number = 0;
            for (Item item : order.items()) {
                if (item.quantity() > 0) {
                    lines.add(numbered(number++, item));
                }
            }
            return lines;
        });
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            int number = 0;
            for (Item item : order.items()) {
                lines.add(numbered(number++, item));
            }
            return number > 2 ? List.of() : lines;
        });
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            for (int i = 0; i < order.items().size(); i += 2) {
                lines.add(numbered(i, order.items().get(i)));
            }
            return lines;
        });
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            for (int i = 0; i < order.items().size(); i++) {
                lines.add(numbered(i, order.items().get(Math.max(0, i - 1))));
            }
            return lines;
        });
    }

    /** Unnests the lists of some pairs after a shuffle, and returns the number of rows that reach the file one at a time. */
    private static <E> long checkShuffled(
            List<Pair<Long, List<E>>> rows, SerializableFunction<Pair<Long, List<E>>, List<Line>> function)
            throws Exception {
        List<Line> expected = new ArrayList<>();
        for (Pair<Long, List<E>> row : rows) {
            expected.addAll(function.apply(row));
        }
        Dataset<Pair<Long, List<E>>> shuffled = session.of(rows).sortBy(Pair::key);
        String output = directory.resolve("output").toString();
        shuffled.foreach(row -> {}); // runs the map stage, whose rows are objects
        ROW_WISE.reset();
        ParquetFiles.write(shuffled.flatMap(function), output).overwrite(true).saveRecords(Line.class);
        long rowWise = ROW_WISE.sum();
        assertThat(ParquetFiles.read(session, output).records(Line.class).collect())
                .isEqualTo(expected);
        return rowWise;
    }

    private static <E> List<Pair<Long, List<E>>> pairs(Function<Order, List<E>> list) {
        return ALL.stream().map(order -> Pair.of(order.id(), list.apply(order))).toList();
    }

    @Test
    void shuffledListsStayInColumns() throws Exception {
        assertThat(checkShuffled(
                        pairs(order -> order.items().stream()
                                .map(item -> order.id() * item.quantity())
                                .collect(Collectors.toList())),
                        row -> {
                            List<Line> lines = new ArrayList<>();
                            for (long target : row.value()) {
                                lines.add(new Line(target / row.value().size(), null, null));
                            }
                            return lines;
                        }))
                .isLessThan(ROWS / 2);
        assertThat(checkShuffled(
                        pairs(order -> List.of(LocalDate.ofEpochDay(-order.id()), LocalDate.EPOCH)),
                        row -> row.value().stream()
                                .map(day -> new Line(day.toEpochDay(), null, null))
                                .toList()))
                .isLessThan(ROWS / 2);
        assertThat(checkShuffled(
                        pairs(Order::items),
                        row -> row.value().stream()
                                .map(item -> numbered(row.key(), item))
                                .toList()))
                .isLessThan(ROWS / 2);
    }

    @Test
    @SuppressWarnings("JdkObsolete") // a list without random access
    void shuffledListsOfOtherKindsAreUnnestedToo() throws Exception {
        List<Pair<Long, List<String>>> rows = pairs(order -> switch ((int) (order.id() % 500)) {
            case 100 -> null;
            case 200 -> Arrays.asList("é", null);
            case 300 -> Collections.unmodifiableList(new LinkedList<>(List.of("wrapped")));
            default -> order.items().stream().map(Item::sku).toList();
        });

        checkShuffled(
                rows,
                row -> row.value() == null
                        ? List.of()
                        : row.value().stream()
                                .map(sku -> new Line(row.key(), sku, null))
                                .toList());
    }

    @Test
    void aFunctionWithAtMostOneResultStaysInColumns() throws Exception {
        Pattern odd = Pattern.compile("c([13])");
        check(
                Line.class,
                true,
                order -> order.id() % 4 == 0
                        ? List.of()
                        : List.of(new Line(order.items().size(), null, null)));
        check(Line.class, true, order -> {
            Matcher digit = odd.matcher(Optional.ofNullable(order.coupon()).orElse(""));
            return digit.matches()
                    ? Collections.singletonList(new Line(order.id(), digit.group(1), null))
                    : Collections.emptyList();
        });
    }

    @Test
    void soDoesOneWithUpToFourResults() throws Exception {
        check(
                Line.class,
                true,
                order -> List.of(new Line(order.id(), order.coupon(), null), new Line(-order.id(), "back", null)));
        check(Line.class, true, order -> {
            Line line = new Line(order.id(), order.coupon(), null);
            return order.id() < 3_000 ? List.of(line) : Arrays.asList(line, new Line(1, null, null), line);
        });
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>();
            if (order.coupon() == null) {
                lines.add(new Line(order.id(), "no coupon", null));
            }
            if (order.id() > 999) {
                lines.add(new Line(order.id(), "late", null));
            }
            return lines;
        });
        check(Line.class, false, order -> {
            Line line = new Line(order.id(), null, null);
            return List.of(line, line, line, line, line);
        });
        check(Line.class, false, order -> {
            Line[] lines = {new Line(order.id(), null, null), new Line(1, null, null)};
            List<Line> view = Arrays.asList(lines);
            lines[1] = new Line(2, null, null);
            return view;
        });
    }

    @Test
    void mapMultiStaysInColumnsToo() throws Exception {
        List<SerializableBiConsumer<Order, Consumer<Line>>> functions = List.of(
                (order, lines) -> order.items().forEach(item -> lines.accept(line(order, item))), (order, lines) -> {
                    if (Objects.nonNull(order.coupon())) {
                        lines.accept(new Line(order.id(), order.coupon(), null));
                    }
                });
        for (var function : functions) {
            List<Line> expected = new ArrayList<>();
            for (Order order : ALL) {
                function.accept(order, expected::add);
            }
            for (Dataset<Order> orders : scans) {
                assertThat(saved(orders.<Line>mapMulti(function), Line.class, true))
                        .isEqualTo(expected);
                assertThat(orders.<Line>mapMulti(function).limit(2_000).collect())
                        .isEqualTo(expected.subList(0, 2_000));
            }
        }
    }

    @Test
    void aFunctionWhoseResultsDependOnOtherElementsIsCalled() throws Exception {
        check(Item.class, false, order -> order.items().stream().limit(2).toList());
        check(Item.class, false, order -> order.items().isEmpty() ? List.of(new Item("", 0, null)) : order.items());
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            long units = 0;
            for (Item item : order.items()) {
                units += item.quantity();
                lines.add(new Line(units, item.sku(), null));
            }
            return lines;
        });
        check(Item.class, false, order -> {
            List<Item> first = new ArrayList<>();
            for (Item item : order.items()) {
                if (item.quantity() == 0) {
                    break;
                }
                first.add(item);
            }
            return first;
        });
        check(Item.class, false, order -> {
            List<Item> all = new ArrayList<>();
            for (Item item : order.items()) {
                if (item.quantity() == 0) {
                    return List.of();
                }
                all.add(item);
            }
            return all;
        });
        check(Item.class, false, order -> {
            List<Item> twice = new ArrayList<>();
            for (Item item : order.items()) {
                twice.add(item);
                twice.add(item);
            }
            return twice;
        });
    }

    @Test
    void filtersAndLimitsApplyAroundIt() {
        List<Item> expected = ALL.stream()
                .filter(order -> order.items().size() > 1)
                .flatMap(order -> order.items().stream())
                .toList();
        for (Dataset<Order> orders : scans) {
            Dataset<Item> items =
                    orders.filter(order -> order.items().size() > 1).flatMap(Order::items);

            assertThat(saved(items, Item.class, true)).isEqualTo(expected);
            assertThat(items.limit(5_000).collect()).isEqualTo(expected.subList(0, 5_000));
        }
    }

    @Test
    void aNullListFailsAsInTheFunction() {
        assertThatThrownBy(() -> scans.get(0)
                        .filter(order -> order.id() > 0)
                        .flatMap(order -> order.tags().stream().toList())
                        .distinct()
                        .count())
                .hasRootCauseInstanceOf(NullPointerException.class);
    }

    @Test
    void aTaskCanBeSplitWithinABatch() {
        LongAdder subtasks = new LongAdder();
        try (EngineSession splitting = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.stragglers.forcedRows", "300")
                .listener(event -> {
                    if (event instanceof EngineEvent.TaskEnded ended
                            && ended.task().attempt().isSubtask()) {
                        subtasks.increment();
                    }
                })
                .build()) {
            String input = directory.resolve("one-batch").toString();
            List<Order> orders = ALL.subList(0, 1_000);
            ParquetFiles.write(session.of(orders).coalesce(1), input).saveRecords(Order.class);

            assertThat(ParquetFiles.read(splitting, input)
                            .records(Order.class)
                            .flatMap(Order::items)
                            .summarize(Aggregators.sumLong(Item::quantity)))
                    .contains(orders.stream()
                            .flatMap(order -> order.items().stream())
                            .mapToLong(Item::quantity)
                            .sum());
        }
        assertThat(subtasks.sum()).isPositive();
    }
}
