package io.evenkeel.internal.exec.sort;

import static io.evenkeel.function.SerializableComparator.comparing;
import static io.evenkeel.sort.Ordering.ascending;
import static io.evenkeel.sort.Ordering.descending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.function.SerializableComparator;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.sort.OrderSource;
import io.evenkeel.internal.sort.Sorter;
import io.evenkeel.internal.spill.SpillScene;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sorts by comparators against {@link List#sort}, and whether they are replaced by normalized keys. */
@SuppressWarnings("NullAway") // components may be null
final class InferredOrderTest {
    private static final RowType INTS = TestBatches.typeOf(0);
    private static final int ROWS = 1_500;
    private static final int BATCH_ROWS = 250;
    private static final long[] IDS = {Long.MIN_VALUE, -1, 0, (1L << 53) + 1, 1L << 53, Long.MAX_VALUE};
    private static final double[] SCORES = {0.0, -0.0, Double.NaN, Double.NEGATIVE_INFINITY, 1.5};
    private static final String[] NAMES = {"", "a", "A", "a\0", "ab", "é", "\uFFFD", "😀", "\uD800"};

    @TempDir(factory = MemoryDirectory.class)
    Path temp;

    enum Level {
        LOW,
        HIGH,
        CRITICAL
    }

    record Place(String city, short floor) {}

    record Item(
            long id,
            String name,
            Integer rank,
            double score,
            boolean isOpen,
            Level level,
            BigDecimal price,
            Instant time,
            Place place) {}

    record Release(LocalDate day, String label, int build) implements Comparable<Release> {
        private static final Comparator<Release> ORDER =
                Comparator.comparing(Release::day).reversed().thenComparing(Release::label);

        @Override
        public int compareTo(Release other) {
            return ORDER.compare(this, other);
        }
    }

    private static final Comparator<Item> UNNAMED_LAST = Comparator.comparing(
                    Item::name, Comparator.nullsLast(Comparator.<String>reverseOrder()))
            .thenComparing(Item::rank, Comparator.nullsFirst(Comparator.naturalOrder()));

    private static final List<SerializableComparator<Item>> NULL_SAFE = List.of(
            (a, b) -> UNNAMED_LAST.compare(a, b),
            comparing(Item::name).thenComparing(Item::time),
            ascending(Item::rank).nullsLast().then(descending(Item::name)).then(descending(Item::id)),
            descending(Item::level).nullsFirst().then(ascending(Item::price)).reversed(),
            comparing(Item::price).reversed().thenComparing(Item::level).thenComparing(Item::id),
            comparing(Item::rank)
                    .thenComparing(comparing(Item::name).reversed())
                    .thenComparing(Item::score),
            (a, b) -> a.rank() == null
                    ? b.rank() == null ? 0 : 1
                    : b.rank() == null ? -1 : a.rank().compareTo(b.rank()));

    @SuppressWarnings("CompareToZero") // users negate comparisons
    private static final List<SerializableComparator<Item>> BY_FIELDS = List.of(
            (a, b) -> Long.compare(b.id(), a.id()),
            (a, b) -> a.id() < b.id() ? -7 : a.id() > b.id() ? 7 : Double.compare(a.score(), b.score()),
            (a, b) -> a.name().equals(b.name())
                    ? -a.price().compareTo(b.price())
                    : a.name().compareTo(b.name()),
            (a, b) -> a.level() != b.level() ? b.level().compareTo(a.level()) : Long.compare(a.rank(), b.rank()),
            (a, b) -> a.time().isBefore(b.time()) ? 1 : a.time().isAfter(b.time()) ? -1 : 0,
            (a, b) -> -1 * Integer.signum(a.place().city().compareTo(b.place().city())),
            (a, b) -> {
                int open = Boolean.compare(a.isOpen(), b.isOpen());
                int floors = Integer.compare(a.place().floor(), b.place().floor());
                return open != 0 ? open : floors;
            });

    private static final List<SerializableComparator<Item>> OTHERS = List.of(
            (unusedLeft, unusedRight) -> 0,
            ascending(Item::score),
            (a, b) -> a.rank() - b.rank(),
            (a, b) -> a.name().compareToIgnoreCase(b.name()),
            (a, b) -> Long.compareUnsigned(a.id(), b.id()),
            (a, b) -> Double.compare((double) a.id(), (double) b.id()),
            (a, b) -> Integer.compare((int) a.id(), (int) b.id()),
            (a, b) -> Integer.compare(a.name().length(), b.name().length()),
            (a, b) -> a.isOpen() != b.isOpen()
                    ? Boolean.compare(a.isOpen(), b.isOpen())
                    : a.isOpen() ? Long.compare(a.id(), b.id()) : Long.compare(b.id(), a.id()));

    private static Item item(Random random, boolean hasNulls) {
        return new Item(
                IDS[random.nextInt(IDS.length)],
                hasNulls && random.nextInt(5) == 0 ? null : NAMES[random.nextInt(NAMES.length)],
                hasNulls && random.nextInt(5) == 0 ? null : random.nextInt(-2, 3),
                SCORES[random.nextInt(SCORES.length)],
                random.nextBoolean(),
                hasNulls && random.nextInt(5) == 0 ? null : Level.values()[random.nextInt(3)],
                hasNulls && random.nextInt(5) == 0
                        ? null
                        : BigDecimal.valueOf(random.nextInt(-2, 3)).setScale(15 * random.nextInt(3)),
                Instant.ofEpochMilli(500L * random.nextInt(-3, 3)),
                new Place(NAMES[random.nextInt(NAMES.length)], (short) random.nextInt(-2, 2)));
    }

    private static List<Item> items(Random random, int firstWithNulls) {
        return IntStream.range(0, ROWS)
                .mapToObj(row -> item(random, row >= firstWithNulls))
                .toList();
    }

    /** Checks the result of a sort, and returns whether it ended with normalized keys. */
    @SuppressWarnings("unchecked") // the keys have the comparator's type
    private <K> boolean sort(List<K> keys, RowType type, Comparator<? super K> order, Random random)
            throws IOException {
        OrderSource source = InferredOrder.of(type, (Comparator<Object>) order);
        List<Integer> positions = IntStream.range(0, keys.size()).boxed().toList();
        try (SpillScene scene = new SpillScene(temp, random.nextBoolean() ? 8 << 20 : 200_000, SpillScene.small(3));
                Sorter sorter = new Sorter(scene.context(), source, INTS)) {
            for (int from = 0; from < keys.size(); from += BATCH_ROWS) {
                sorter.add(
                        TestBatches.batch(type, keys.subList(from, from + BATCH_ROWS)),
                        TestBatches.batch(INTS, positions.subList(from, from + BATCH_ROWS)));
            }
            assertThat(TestBatches.drain(sorter.sortedValues()))
                    .isEqualTo(positions.stream()
                            .sorted(Comparator.comparing(keys::get, order))
                            .toList());
        }
        return source.current().objects() == null;
    }

    private void assertSorts(List<SerializableComparator<Item>> orders, int firstWithNulls, boolean isReplaced) {
        Seeds.each("InferredOrderTest", 2, seed -> {
            Random random = new Random(seed);
            List<Item> items = items(random, firstWithNulls);
            for (SerializableComparator<Item> order : orders) {
                assertThat(sort(items, TestBatches.typeOf(items.get(0)), order, random))
                        .as("comparator %d is replaced", orders.indexOf(order))
                        .isEqualTo(isReplaced);
            }
        });
    }

    @Test
    void aComparatorOfFieldsIsReplaced() {
        assertSorts(BY_FIELDS, ROWS, true);
    }

    @Test
    void itsOrderOfNullsIsKeptWheneverTheyArrive() {
        assertSorts(NULL_SAFE, 0, true);
        assertSorts(NULL_SAFE, ROWS / 2, true);
    }

    @Test
    void anyOtherComparatorIsCalled() {
        assertSorts(OTHERS, ROWS, false);
    }

    @Test
    void aComparatorIsCalledFromTheFirstNullThatItTreatsAsAValue() {
        assertSorts(
                List.of(
                        (a, b) -> Integer.compare(a.rank() == null ? 0 : a.rank(), b.rank() == null ? 0 : b.rank()),
                        (a, b) -> a.rank() == null && b.rank() == null
                                ? Long.compare(a.id(), b.id())
                                : comparing(Item::rank).compare(a, b)),
                ROWS / 2,
                false);
    }

    @Test
    void aComparatorThatFailsOnNullStillFails() {
        Random random = new Random(1);
        List<Item> items = items(random, ROWS - BATCH_ROWS);
        SerializableComparator<Item> order = (a, b) -> a.name().compareTo(b.name());
        assertThatThrownBy(() -> sort(items, TestBatches.typeOf(items.get(0)), order, random))
                .isInstanceOf(NullPointerException.class)
                .hasStackTraceContaining(Sorter.class.getName());
    }

    @Test
    void theCompareToOfAKeyOrItsPartIsReplaced() {
        Seeds.each("InferredOrderTest", 2, seed -> {
            Random random = new Random(seed);
            List<Release> releases = IntStream.range(0, ROWS)
                    .mapToObj(row -> new Release(
                            LocalDate.ofEpochDay(random.nextInt(-2, 2)), NAMES[random.nextInt(NAMES.length)], row))
                    .toList();
            RowType type = TestBatches.typeOf(releases.get(0));
            assertThat(sort(releases, type, KeyOrder.DESCENDING, random)).isTrue();
            assertThat(sort(releases, type, Comparator.reverseOrder(), random)).isTrue();

            List<Pair<Integer, Release>> pairs = releases.stream()
                    .map(release -> Pair.of(random.nextInt(3), release))
                    .toList();
            assertThat(sort(pairs, RowType.pair(INTS, type), KeyOrder.ASCENDING, random))
                    .isTrue();
        });
    }

    @Test
    void theReverseOrderOfSingleValuesIsReplaced() throws IOException {
        Random random = new Random(1);
        List<Item> items = items(random, ROWS);
        List<String> names = items.stream().map(Item::name).toList();
        List<Long> ids = items.stream().map(Item::id).toList();

        assertThat(sort(names, TestBatches.typeOf(""), Comparator.reverseOrder(), random))
                .isTrue();
        assertThat(sort(ids, RowType.LONG, Comparator.reverseOrder(), random)).isTrue();
    }
}
