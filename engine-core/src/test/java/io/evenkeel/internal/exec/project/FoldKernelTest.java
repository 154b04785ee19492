package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.format.scan.ScannedColumns;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.Decimal;
import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Loops and streams over the lists of a scan return on vectors what they return in a call. */
@SuppressWarnings("NullAway") // values may be null
final class FoldKernelTest {
    record Item(
            String sku,
            int quantity,
            @Decimal(precision = 9, scale = 2) BigDecimal price,
            double weight,
            LocalDate due,
            boolean gift) {}

    record Order(long id, String coupon, List<Item> items, List<String> tags, List<Integer> codes) {}

    record Line(String sku, long units) {}

    record Summary(long id, int units, BigDecimal total, List<String> skus) {}

    record Price(BigDecimal value) {}

    record Day(LocalDate value) {}

    record Lines(List<Line> lines, List<Item> items) {}

    private static final List<Order> ORDERS = generate();

    private static List<Order> generate() {
        SplittableRandom random = new SplittableRandom(7);
        return IntStream.range(0, 1_500)
                .mapToObj(id -> new Order(
                        id,
                        id % 3 == 0 ? null : "c" + id % 5,
                        Stream.generate(() -> item(random))
                                .limit(id % 100 == 0 ? 40 : random.nextInt(6))
                                .toList(),
                        id % 7 == 0
                                ? null
                                : random.ints(random.nextInt(4), 0, 5)
                                        .mapToObj(tag -> tag == 0 ? null : "é" + tag)
                                        .toList(),
                        random.ints(random.nextInt(4)).boxed().toList()))
                .toList();
    }

    private static Item item(SplittableRandom random) {
        return new Item(
                "sku-" + random.nextInt(30),
                random.nextInt(5),
                BigDecimal.valueOf(random.nextInt(2_000) - 100, 2),
                random.nextDouble() * Math.pow(10, random.nextInt(17)),
                random.nextInt(4) == 0 ? null : LocalDate.ofEpochDay(random.nextInt(50)),
                random.nextInt(6) == 0);
    }

    private static boolean isVectorized(SerializableFunction<Order, ?> function) throws Exception {
        return TestColumns.isVectorized(ORDERS, ScannedColumns.of(ORDERS), function);
    }

    private static void check(SerializableFunction<Order, ?> function) throws Exception {
        assertThat(isVectorized(function)).isTrue();
    }

    private static BigDecimal amount(Item item) {
        return item.price().multiply(BigDecimal.valueOf(item.quantity()));
    }

    @Test
    void sumsAndCounts() throws Exception {
        check(order -> order.items().stream().mapToInt(Item::quantity).sum());
        check(order -> order.codes().stream().mapToInt(code -> code).sum()); // overflows
        check(order -> order.codes().stream().mapToLong(code -> code).sum() + order.id());
        check(order -> order.items().stream().mapToDouble(Item::weight).sum()); // compensated
        check(order -> order.items().stream().filter(Item::gift).count());
        check(order -> order.items().stream().map(FoldKernelTest::amount).reduce(BigDecimal.ZERO, BigDecimal::add));
        check(order -> order.codes().stream().reduce(1, (earlier, code) -> 31 * earlier + code));
        check(order -> order.items().stream().map(Item::sku).reduce("", (earlier, sku) -> sku + earlier));
        check(order -> order.items().stream().map(Item::sku).distinct().count());
    }

    @Test
    void optionalResults() throws Exception {
        check(order -> order.items().stream().mapToInt(Item::quantity).max().orElse(-1));
        check(order -> order.items().stream().mapToDouble(Item::weight).min().orElse(Double.NaN));
        check(order -> order.codes().stream().mapToInt(code -> code).average().orElse(-1));
        check(order ->
                order.items().stream().mapToDouble(Item::weight).average().orElse(-1));
        check(order -> new Price(order.items().stream()
                .map(Item::price)
                .max(Comparator.naturalOrder())
                .orElse(null)));
        check(order -> new Price(order.items().stream() // the first of equal ones, which differ in their scale
                .map(item -> BigDecimal.ONE.setScale(item.quantity()))
                .min(BigDecimal::compareTo)
                .orElse(BigDecimal.TEN)));
        check(order -> new Day(order.items().stream()
                .map(Item::due)
                .filter(Objects::nonNull)
                .reduce((one, other) -> one.isAfter(other) ? one : other)
                .orElse(null)));
        check(order -> new Line(
                order.items().stream()
                        .filter(item -> item.quantity() > 2)
                        .map(Item::sku)
                        .findFirst()
                        .orElse("none"),
                0));
    }

    record Choice(long id, Item item, Optional<Line> line) {}

    @Test
    void aRecordMayBeSelectedOrReduced() throws Exception {
        check(order -> new Line(
                order.items().stream()
                        .max(Comparator.comparing(Item::price))
                        .map(Item::sku)
                        .orElse(null),
                0));
        check(order -> new Choice(
                order.id(),
                order.items().stream()
                        .min(Comparator.comparingInt(Item::quantity))
                        .orElse(null), // the first of equal ones
                order.items().stream()
                        .filter(Item::gift)
                        .map(item -> new Line(item.sku(), item.quantity()))
                        .findFirst()));
        check(order -> new Choice(
                0,
                order.items().stream().reduce((earlier, item) -> item).orElse(null),
                order.items().stream()
                        .map(item -> new Line(item.sku(), item.quantity()))
                        .reduce((one, other) -> new Line(one.sku(), one.units() + other.units()))));
    }

    @Test
    void anElementIsReadByItsIndex() throws Exception {
        check(order ->
                new Day(order.items().isEmpty() ? null : order.items().get(0).due()));
        check(order ->
                order.codes().isEmpty() ? 0 : order.codes().get(order.codes().size() - 1) + 1);
        check(order -> order.items().stream()
                .filter(item -> item.quantity() > order.items().get(0).quantity())
                .count());
        assertThat(isVectorized(order -> order.codes().get(2) + 1)).isFalse();
        assertThat(isVectorized(
                        order -> order.codes().isEmpty() ? 0 : order.codes().get(-1) + 1))
                .isFalse();
    }

    @Test
    void aListIsSearchedOrJoined() throws Exception {
        check(order -> order.tags() != null && order.tags().contains("é2"));
        check(order -> order.tags() != null && order.tags().contains("é" + order.id() % 5));
        check(order ->
                order.tags() != null && order.coupon() != null && order.tags().contains(order.coupon()));
        check(order ->
                !order.codes().isEmpty() && order.codes().contains(order.codes().get(0) + (int) (order.id() % 2)));
        check(order -> order.tags() == null ? "" : String.join(", ", order.tags()));
    }

    record Amounts(List<BigDecimal> values, List<String> skus) {}

    @Test
    void sortingIsStableAndDuplicatesAreThoseOfTheJdk() throws Exception {
        check(order -> new Amounts(
                order.items().stream()
                        .map(item -> BigDecimal.valueOf(item.quantity() % 2).setScale(item.gift() ? 1 : 2))
                        .sorted()
                        .distinct()
                        .toList(),
                order.items().stream()
                        .map(item -> item.sku() + "é")
                        .distinct()
                        .sorted()
                        .toList()));
        assertThat(isVectorized(order -> order.tags() == null
                        ? ""
                        : order.tags().stream().sorted().collect(Collectors.joining())))
                .isFalse();
    }

    private static VectorizedFunction vectorize(ColumnRows rows, SerializableFunction<Order, ?> typed) {
        SerializableFunction<Object, Object> function = Projections.untyped(typed);
        ComputedColumns computed =
                rows.records().computed(function, rows.columns().length).orElseThrow();
        return VectorizedFunction.of(
                rows.records().form(), function, computed.rows().form(), computed.firstColumn());
    }

    private static Vector[] compute(VectorizedFunction function, ColumnRows rows) {
        return Objects.requireNonNull(
                function.compute(rows.columns(), rows.size(), function.resources.allRows, rows.size()));
    }

    @Test
    void theListsOfSeveralPathsStayInChildVectors() throws Exception {
        SerializableFunction<Order, Lines> lines = order -> new Lines(
                order.id() % 2 == 0
                        ? order.items().stream()
                                .map(item -> new Line(item.sku(), 1))
                                .toList()
                        : order.tags() == null
                                ? null
                                : order.tags().stream()
                                        .map(tag -> new Line(tag + "!", order.id()))
                                        .toList(),
                order.items().stream().filter(Item::gift).collect(Collectors.toList()));
        ColumnRows rows = ScannedColumns.of(ORDERS);

        check(lines);
        Vector[] lists = compute(vectorize(rows, lines), rows);

        assertThat(lists).hasSize(2).allMatch(column -> column.dictionary().listElements() != null);
        assertThat(lists[0].value(2)).isExactlyInstanceOf(Stream.of(1).toList().getClass());
        assertThat(lists[1].value(2)).isExactlyInstanceOf(ArrayList.class);
    }

    @Test
    void aCollectedListHasASize() throws Exception {
        check(order -> {
            List<String> gifts =
                    order.items().stream().filter(Item::gift).map(Item::sku).collect(Collectors.toList());
            return new Summary(order.id(), gifts.isEmpty() ? -1 : order.items().size() - gifts.size(), null, gifts);
        });
        check(order ->
                order.items().stream().map(Item::quantity).distinct().toList().size());
    }

    record Twice(List<String> one, List<String> other) {}

    @Test
    void aListInTwoComponentsIsOneObject() throws Exception {
        ColumnRows rows = ScannedColumns.of(ORDERS);
        SerializableFunction<Order, Twice> twice = order -> {
            List<String> skus = order.id() % 2 == 0
                    ? order.items().stream().map(Item::sku).collect(Collectors.toList())
                    : order.codes().stream().map(code -> "c" + code).collect(Collectors.toList());
            return new Twice(skus, skus);
        };

        Vector[] lists = compute(vectorize(rows, twice), rows);

        assertThat(lists[0].value(3)).isSameAs(lists[1].value(3));
    }

    @Test
    void aSearchStopsAtItsFirstMatch() throws Exception {
        check(order -> order.items().stream().anyMatch(item -> item.sku().endsWith("7")));
        check(order -> order.items().stream().noneMatch(Item::gift));
        check(order -> order.items().stream().allMatch(item -> item.quantity() > order.id() % 2));
        List<Order> orders = ORDERS.stream() // the second element would fail
                .map(order -> new Order(order.id(), null, List.of(), List.of(), List.of(1, 0)))
                .toList();
        assertThat(TestColumns.isVectorized(
                        orders,
                        ScannedColumns.of(orders),
                        order -> order.codes().stream().anyMatch(code -> 1 / code == 1)))
                .isTrue();
    }

    @Test
    void collectedValues() throws Exception {
        check(order -> new Summary(
                order.id(),
                order.items().stream().mapToInt(Item::quantity).sum(),
                order.items().stream().map(FoldKernelTest::amount).reduce(BigDecimal.ZERO, BigDecimal::add),
                order.items().stream().map(Item::sku).distinct().sorted().toList()));
        check(order -> new Summary(
                order.id(),
                0,
                null,
                order.tags() == null
                        ? null
                        : order.coupon() == null
                                ? order.tags().stream().collect(Collectors.toList())
                                : order.tags().stream().map(tag -> tag + "!").toList()));
        check(order -> new Lines(
                order.items().stream()
                        .map(item -> item.gift() ? null : new Line(item.sku(), item.quantity() + order.id()))
                        .toList(),
                order.items().stream().filter(item -> item.quantity() > 1).toList()));
        check(order -> order.items().stream().map(Item::sku).collect(Collectors.joining(", ", "[", "]")));
        check(order -> order.tags() == null ? "" : order.tags().stream().collect(Collectors.joining()));
    }

    private static String firstGift(Order order) {
        for (Item item : order.items()) {
            if (item.quantity() == 0) {
                break;
            } else if (item.gift()) {
                return item.due() == null ? null : item.sku();
            }
        }
        return order.coupon();
    }

    @Test
    void loops() throws Exception {
        check(FoldKernelTest::firstGift);
        check(order -> {
            boolean isOdd = false;
            for (Item item : order.items()) {
                isOdd ^= item.gift();
            }
            return isOdd;
        });
        check(order -> {
            BigDecimal total = BigDecimal.ZERO;
            int units = 0;
            for (Item item : order.items()) {
                if (item.gift()) {
                    continue;
                }
                total = total.add(amount(item));
                units += item.quantity();
            }
            return new Summary(order.id(), units, total, null);
        });
        check(order -> {
            BigDecimal highest = null;
            String sku = order.coupon();
            boolean isGift = false;
            double weight = 0;
            for (Item item : order.items()) {
                weight += item.weight();
                if (highest == null || item.price().compareTo(highest) > 0) {
                    highest = item.price();
                    sku = item.sku();
                    isGift = item.gift();
                }
            }
            return Pair.of(Pair.of(highest, sku), Pair.of(isGift, weight));
        });
    }

    @Test
    void laterAndNestedLoopsUseEarlierResults() throws Exception {
        check(order -> {
            long units = 0;
            for (Item item : order.items()) {
                units += item.quantity();
            }
            long mean = units / Math.max(1, order.items().size());
            return order.items().stream().filter(item -> item.quantity() > mean).count();
        });
        check(order -> {
            int pairs = 0;
            for (Item one : order.items()) {
                for (Item other : order.items()) {
                    if (one.quantity() < other.quantity()) {
                        pairs++;
                    }
                }
            }
            return pairs;
        });
        check(order -> {
            int seen = 0;
            search:
            for (Item item : order.items()) {
                for (int code : order.codes()) {
                    if (code % 5 == item.quantity()) {
                        break search;
                    }
                    seen++;
                }
                seen += 10;
            }
            return seen;
        });
    }

    @Test
    void anyOtherUseIsLeftToTheFunction() throws Exception {
        assertThat(isVectorized(
                        order -> { // fails for a null, although nothing uses the result
                            long unused = order.items().stream()
                                    .map(Item::due)
                                    .sorted()
                                    .filter(due -> true)
                                    .count();
                            return order.id();
                        }))
                .isFalse();
        assertThat(isVectorized(order -> {
                    int unused = order.items().stream()
                            .mapToInt(item -> 1 / item.quantity())
                            .sum();
                    return order.id();
                }))
                .isFalse();
        assertThat(isVectorized(order -> {
                    int sum = 0;
                    Iterator<Item> items = order.items().iterator();
                    while (items.hasNext()) {
                        sum += items.next().quantity();
                        sum -= items.hasNext() ? items.next().quantity() : 0;
                    }
                    return sum;
                }))
                .isFalse();
        assertThat(isVectorized(order -> {
                    StringBuilder skus = new StringBuilder();
                    for (Item item : order.items()) {
                        skus.append(item.sku());
                    }
                    return skus.toString();
                }))
                .isFalse();
        assertThat(isVectorized(order -> {
                    Item best = null;
                    for (Item item : order.items()) {
                        best = item.gift() ? item : best;
                    }
                    return best == null ? 0 : best.quantity();
                }))
                .isFalse();
    }

    @Test
    void stringsThatGrowWithEachElementAreLimited() throws Exception {
        SerializableFunction<Order, Integer> length =
                order -> order.tags().stream().reduce("", String::concat).length();
        List<Order> orders = IntStream.range(0, 400) // a list ends in each round
                .mapToObj(id -> new Order(
                        id, null, List.of(), Collections.nCopies(id, "tag " + id + "-".repeat(60)), List.of()))
                .toList();
        List<Order> shorter = orders.subList(0, 100);

        assertThat(TestColumns.isVectorized(shorter, ScannedColumns.of(shorter), length))
                .isTrue();
        assertThat(TestColumns.isVectorized(orders, ScannedColumns.of(orders), length))
                .isFalse();
    }

    @Test
    void aListThatHasEndedDoesNotRetainTheStringsOfItsRound() throws Exception {

        List<Order> orders = IntStream.range(0, 200) // a list of short strings ends in each of 100 rounds
                .mapToObj(id -> new Order(
                        id,
                        null,
                        List.of(),
                        Collections.nCopies(Math.min(id, 100), id + (id < 100 ? "" : "-".repeat(20))),
                        List.of()))
                .toList();
        ColumnRows rows = ScannedColumns.of(orders);
        VectorizedFunction function = vectorize(
                rows, order -> order.tags().stream().reduce("", String::concat).length());

        assertThat(compute(function, rows)).hasSize(1);

        assertThat(new ObjectSizes().of(function)).isBetween(100_000L, 5_000_000L); // all rounds have 12 MB
    }

    @Test
    void onlyAScannedListIsKnownToBeRead() throws Exception {
        SerializableFunction<Order, Long> count =
                order -> order.items().stream().count();
        List<Order> modifiable = List.of(new Order(1, null, new ArrayList<>(), List.of(), List.of()));

        assertThat(LambdaAnalyzer.analyze(
                                count, ScannedColumns.of(ORDERS).records().form())
                        .isPure())
                .isTrue();
        assertThat(LambdaAnalyzer.analyze(
                                count, TestColumns.columns(modifiable).records().form())
                        .isPure())
                .isFalse();
    }
}
