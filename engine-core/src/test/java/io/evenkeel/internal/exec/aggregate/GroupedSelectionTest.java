package io.evenkeel.internal.exec.aggregate;

import static io.evenkeel.internal.exec.aggregate.AggregationScene.PLENTY;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.byKey;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.expected;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.Configuration;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Selections that keep their rows in columns agree with the reduce function on objects. */
@SuppressWarnings("NullAway") // values and ranks may be null
@Tag("large")
final class GroupedSelectionTest {

    private record Version(Instant time, String text) {}

    private static final Combiner<Object, Object> LATEST =
            Combiners.largestBy(value -> value instanceof Version version ? version.time() : null);

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    @TempDir
    Path temp;

    /** Times mostly ascend and have ties. The row type widens twice near the end. */
    private static Object value(int row, Random random) {
        if (row > 9_000 && row % 50 == 0) {
            return row > 11_000 ? "other " + row : null;
        }
        Instant time = row % 97 == 0 ? null : Instant.ofEpochSecond(row / 500 + random.nextInt(2));
        return new Version(time, "é".repeat(random.nextInt(60)) + row);
    }

    @Test
    void mergesKeepTheSameRowsWithAndWithoutSpills() {
        Seeds.each("GroupedSelectionTest#mergesKeepTheSameRowsWithAndWithoutSpills", 4, seed -> {
            Random random = new Random(seed);
            int keys = random.nextBoolean() ? 300 : 20_000;
            List<Pair<Object, Object>> rows = IntStream.range(0, 12_000)
                    .mapToObj(row -> new Pair<Object, Object>(random.nextInt(keys), value(row, random)))
                    .toList();
            for (Combiner<Object, Object> combiner : List.of(LATEST, GroupKeys.FIRST_ROW)) {
                assertThat(new GroupTable(combiner, codecs).storesRows()).isTrue();
                try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
                    assertThat(byKey(scene.merge(combiner, rows))).isEqualTo(expected(combiner, rows));
                }
                try (AggregationScene scene = new AggregationScene(temp, 1 << 20, random, 700)) {
                    assertThat(byKey(scene.merge(combiner, rows))).isEqualTo(expected(combiner, rows));
                    assertThat(scene.spills()).isPositive();
                }
            }
        });
    }

    private static Combiner<Object, Object> reducing(SerializableBiFunction<Version, Version, Version> function) {
        return Combiners.untyped(Combiners.reducing(function));
    }

    @Test
    void functionsThatReturnAnArgumentKeepItInColumns() {
        List<Combiner<Object, Object>> combiners = List.of(
                reducing((a, b) -> a.time().isAfter(b.time()) ? a : b),
                reducing((a, b) -> a.time().isBefore(b.time()) ? b : a),
                reducing((a, b) -> a.text().length() <= b.text().length() ? a : b),
                reducing((a, b) -> b));
        Seeds.each("GroupedSelectionTest#functionsThatReturnAnArgumentKeepItInColumns", 2, seed -> {
            Random random = new Random(seed);
            int keys = random.nextBoolean() ? 300 : 20_000;
            List<Pair<Object, Object>> rows = IntStream.range(0, 12_000)
                    .mapToObj(row -> new Pair<Object, Object>(
                            random.nextInt(keys),
                            new Version(
                                    Instant.ofEpochSecond(random.nextInt(4)), "é".repeat(random.nextInt(60)) + row)))
                    .toList();
            for (Combiner<Object, Object> combiner : combiners) {
                assertThat(new GroupTable(combiner, codecs).storesRows()).isTrue();
                try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
                    assertThat(byKey(scene.merge(combiner, rows))).isEqualTo(expected(combiner, rows));
                }
                try (AggregationScene scene = new AggregationScene(temp, 1 << 20, random, 700)) {
                    assertThat(byKey(scene.merge(combiner, rows))).isEqualTo(expected(combiner, rows));
                    assertThat(scene.spills()).isPositive();
                }
            }
        });
    }

    private record Contact(long id, String email, long version) {}

    @Test
    void groupsOfFewRowsKeepNoRanks() throws Exception {
        Combiner<Object, Object> better = Combiners.untyped(
                Combiners.reducing((Contact a, Contact b) -> (a.email() == null) != (b.email() == null)
                        ? (a.email() == null ? b : a)
                        : a.version() < b.version() ? b : a));
        Random random = new Random(1);
        for (int keys : new int[] {40_000, 9_000}) {
            List<Pair<Object, Object>> rows = IntStream.range(0, 30_000)
                    .mapToObj(row -> new Pair<Object, Object>(
                            random.nextInt(keys),
                            new Contact(row, random.nextBoolean() ? null : "é" + row, random.nextInt(3))))
                    .toList();
            try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
                assertThat(byKey(scene.merge(better, rows))).isEqualTo(expected(better, rows));
            }
        }

        GroupedSelection states = new GroupedSelection(
                new SelectionInput(Selection.of((ObjectCombiner<?, ?>) better).orElseThrow()), codecs);
        states.resize(2, SpareArrays.NONE);
        BatchBuilder batch = BatchBuilder.ofValues(codecs);
        List.of(new Contact(0, null, 1), new Contact(1, "a", 1)).forEach(batch::add);
        states.mergeAll(new int[] {~0, ~1}, batch.build());
        long withoutRanks = states.groupBytes();
        states.mergeAll(new int[] {1, 0}, batch.build());
        assertThat(states.groupBytes()).isEqualTo(withoutRanks);
        states.mergeAll(new int[] {1, 0}, batch.build());
        assertThat(states.groupBytes()).isGreaterThan(withoutRanks);
        assertThat(states.get(0)).isEqualTo(new Contact(1, "a", 1));
    }

    private record Sale(
            float weight, long id, String note, boolean isPaid, BigDecimal price, double rate, LocalDate day) {}

    private static Combiner<Object, Object> largest(SerializableComparator<Sale> order) {
        @SuppressWarnings("unchecked") // as in Aggregators.max, whose function does not know the class
        Comparator<Object> untyped = (Comparator<Object>) (Comparator<?>) order;
        return Combiners.reducing((first, second) -> untyped.compare(second, first) > 0 ? second : first);
    }

    @Test
    void ofManyGroupsOnlyTheComparedComponentsAreKeptAsWords() {
        List<Combiner<Object, Object>> combiners = List.of(
                largest(SerializableComparator.comparing(Sale::price)),
                largest(SerializableComparator.comparing(Sale::day).thenComparing(Sale::rate)),
                largest(SerializableComparator.comparing(Sale::isPaid)
                        .thenComparing(Sale::id)
                        .reversed()),
                largest(SerializableComparator.comparing(Sale::weight).thenComparing(Sale::note)));
        Seeds.each("GroupedSelectionTest#ofManyGroupsOnlyTheComparedComponentsAreKeptAsWords", 1, seed -> {
            Random random = new Random(seed);
            List<Pair<Object, Object>> rows = IntStream.range(0, 50_000)
                    .mapToObj(row -> new Pair<Object, Object>(
                            random.nextInt(2 * ObjectSlots.FEW),
                            new Sale(
                                    random.nextInt(3),
                                    random.nextLong(),
                                    row % 7 == 0 ? null : "note " + row,
                                    random.nextBoolean(),
                                    row > 45_000 && row % 9 == 0
                                            ? null
                                            : BigDecimal.valueOf(random.nextInt(9), row % 2),
                                    random.nextGaussian(),
                                    LocalDate.ofEpochDay(random.nextInt(3)))))
                    .toList();
            for (Combiner<Object, Object> combiner : combiners) {
                assertThat(new GroupTable(combiner, codecs).storesRows()).isTrue();
                try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
                    assertThat(byKey(scene.merge(combiner, rows))).isEqualTo(expected(combiner, rows));
                }
            }
        });

        ObjectSlots ranks = new ObjectSlots(PartsRead.of(PartsRead.accessor(Sale.class, "price"), PartsRead.ALL));
        ranks.resize(1);
        ranks.set(0, new Sale(1, 2, "note", true, BigDecimal.TEN, 3, LocalDate.EPOCH));
        ranks.resize(2 * ObjectSlots.FEW);
        assertThat(ranks.get(0)).isEqualTo(new Sale(0, 0, null, false, BigDecimal.TEN, 0, null));
    }

    @Test
    void otherFunctionsKeepObjects() {
        assertThat(List.of(
                        reducing((a, b) -> a.time().isAfter(b.time()) ? a : new Version(b.time(), a.text())),
                        reducing((a, b) -> a.time().equals(b.time()) ? null : a),
                        reducing((a, b) -> a.time().isAfter(Instant.now()) ? a : b),
                        reducing((a, b) -> a.equals(b) ? a : b)))
                .noneMatch(combiner -> new GroupTable(combiner, codecs).storesRows());
    }

    @Test
    void replacedRowsAreFreed() throws Exception {
        GroupedSelection states =
                new GroupedSelection(new SelectionInput(new Selection.Largest(text -> text, null)), codecs);
        states.resize(1, SpareArrays.NONE);
        states.create(0, "");
        for (int row = 10_000; row < 20_000; row++) {
            states.add(0, row + "x".repeat(1_000));
        }
        assertThat(states.variableBytes()).isLessThan(1 << 20);
        assertThat(states.get(0)).isEqualTo(19_999 + "x".repeat(1_000));
    }

    @Test
    void aRankFailsOnlyIfItIsCompared() throws Exception {
        Combiner<Object, Object> strict = Combiners.largestBy((Version version) -> version.time());
        Pair<Object, Object> missing = new Pair<>(1, null);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            assertThat(scene.merge(strict, List.of(missing))).containsExactly(missing);
            assertThatThrownBy(() -> scene.merge(strict, List.of(missing, missing)))
                    .isInstanceOf(NullPointerException.class);
        }
    }

    static class Offer {
        private long price;
        private String seller;

        public long getPrice() {
            return price;
        }

        Offer with(long newPrice, String newSeller) {
            price = newPrice;
            seller = newSeller;
            return this;
        }

        @Override
        public String toString() {
            return getClass().getSimpleName() + price + seller;
        }
    }

    /** Its getter reads a field that the one of its superclass does not. */
    static final class Bargain extends Offer {
        @Override
        public long getPrice() {
            return toString().hashCode() % 50;
        }
    }

    private static final Combiner<Object, Object> CHEAPEST =
            Combiners.untyped(Combiners.reducing((Offer a, Offer b) -> a.getPrice() <= b.getPrice() ? a : b));

    @Test
    void beansAndTheirSubclassesAreSelectedInColumns() throws Exception {
        assertThat(new GroupTable(CHEAPEST, codecs).storesRows()).isTrue();
        Random random = new Random(1);
        for (int firstBargain : new int[] {0, 8_000, Integer.MAX_VALUE}) {
            List<Pair<Object, Object>> rows = IntStream.range(0, 10_000)
                    .mapToObj(row -> new Pair<Object, Object>(
                            random.nextInt(3_000),
                            (row < firstBargain ? new Offer() : new Bargain()).with(random.nextInt(50), "s" + row)))
                    .toList();
            Map<Object, Object> expected = new TreeMap<>();
            for (Pair<Object, Object> row : rows) {
                expected.put(row.key(), CHEAPEST.merge(expected.getOrDefault(row.key(), row.value()), row.value()));
            }
            try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
                Map<Object, Object> actual = new TreeMap<>();
                scene.merge(CHEAPEST, rows)
                        .forEach(row ->
                                assertThat(actual.put(row.key(), row.value())).isNull());
                assertThat(actual).hasToString(expected.toString());
            }
        }
    }

    record Basket(int version, Contact owner, List<String> items, Map<String, Long> counts) {}

    record Opaque(int version, String name, Runnable callback) {}

    private static <T> Optional<Selection> selectionOf(SerializableBiFunction<T, T, T> reduce) {
        return Selection.of((ObjectCombiner<?, ?>) Combiners.reducing(reduce));
    }

    @Test
    void selectedRowsMayHaveCollectionsAndNestedRowsButNoOtherObjects() throws Exception {
        assertThat(selectionOf((Opaque a, Opaque b) -> a.version() < b.version() ? b : a))
                .isEmpty();
        assertThat(selectionOf((Basket a, Basket b) -> a.items().addAll(b.items()) ? a : b))
                .isEmpty();
        GroupedSelection states = new GroupedSelection(
                new SelectionInput(selectionOf((Basket a, Basket b) -> a.version() < b.version() ? b : a)
                        .orElseThrow()),
                codecs);
        List<String> reused = new ArrayList<>(List.of("first"));
        states.resize(1, SpareArrays.NONE);
        states.create(0, new Basket(2, null, reused, Map.of("a", 1L)));
        reused.add("second");
        states.add(0, new Basket(1, null, reused, Map.of()));
        assertThat(states.get(0)).isEqualTo(new Basket(2, null, List.of("first"), Map.of("a", 1L)));
    }

    @Test
    void aBeanMayBeReusedForTheNextValue() throws Exception {
        GroupedSelection states = new GroupedSelection(
                new SelectionInput(Selection.of((ObjectCombiner<?, ?>) CHEAPEST).orElseThrow()), codecs);
        Offer reused = new Offer();
        states.resize(1, SpareArrays.NONE);
        states.create(0, reused.with(5, "a"));
        states.add(0, reused.with(3, "b"));
        states.add(0, reused.with(4, "c"));
        assertThat(states.get(0)).hasToString("Offer3b");
    }

    /** Its getter changes it. */
    static final class Auction extends Offer {
        @Override
        public long getPrice() {
            with(super.getPrice() + 1, "bid");
            return super.getPrice();
        }
    }

    @Test
    void changesByTheGetterOfASubclassAreKept() throws Exception {
        for (long first : new long[] {3, 30}) {
            List<Pair<Object, Object>> rows = LongStream.of(first, 10, 20)
                    .mapToObj(price -> new Pair<Object, Object>(1, new Auction().with(price, "new")))
                    .toList();
            try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
                assertThat(scene.merge(CHEAPEST, rows).get(0).value())
                        .hasToString(first == 3 ? "Auction5bid" : "Auction12bid");
            }
        }
    }
}
