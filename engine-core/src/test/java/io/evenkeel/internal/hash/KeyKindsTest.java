package io.evenkeel.internal.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.testing.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares {@link GroupByHash} with a linear search by {@link StructuralEquality}, for every key kind. */
@SuppressWarnings("NullAway") // keys may be null
final class KeyKindsTest {
    private static final AtomicLong COMPARISONS = new AtomicLong();
    private static final double[] DOUBLES = {
        0.0, -0.0, Double.NaN, Double.longBitsToDouble(0xFFF8000000000123L), Double.NEGATIVE_INFINITY, Double.MIN_VALUE
    };

    record Point(float x, Double y, String name) {}

    record Word(String text) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Word word && text.equalsIgnoreCase(word.text);
        }

        @Override
        public int hashCode() {
            return text.toLowerCase(Locale.ROOT).hashCode() % 5;
        }
    }

    record Colliding(int id) {
        @Override
        public boolean equals(Object other) {
            COMPARISONS.incrementAndGet();
            return other instanceof Colliding colliding && id == colliding.id;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    record Nested(int id, Colliding part) {}

    /** Encoded by Kryo. With NaN it differs from its copy. */
    static final class Measure {
        double value;

        Measure(double value) {
            this.value = value;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Measure measure && value == measure.value;
        }

        @Override
        public int hashCode() {
            return (int) value;
        }
    }

    private static final Schema SCHEMA =
            Schema.of().with("name", ColumnType.STRING).with("size", ColumnType.DOUBLE);

    private record Keys(KeyKind kind, Function<Random, Object> next) {}

    private static final List<Keys> KEYS = List.of(
            new Keys(KeyKind.BINARY, random -> random.nextInt(9) == 0 ? null : "k" + random.nextInt(200)),
            new Keys(KeyKind.BINARY, random -> (long) random.nextInt(200) << 40),
            new Keys(KeyKind.NORMALISED, KeyKindsTest::number),
            new Keys(KeyKind.NORMALISED, random -> random.nextInt(9) == 0 ? null : (Object) (float) number(random)),
            new Keys(
                    KeyKind.NORMALISED,
                    random -> new Point(
                            (float) number(random),
                            random.nextBoolean() ? null : number(random),
                            "n" + random.nextInt(2))),
            new Keys(KeyKind.BINARY, random -> sparseTuple(random, 2)),
            new Keys(KeyKind.BINARY, random -> sparseTuple(random, 7)),
            new Keys(
                    KeyKind.NORMALISED,
                    random -> Row.of(SCHEMA, random.nextInt(9) == 0 ? null : "k" + random.nextInt(3), number(random))),
            new Keys(KeyKind.OBJECT, random -> new Pair<>(random.nextInt(3), mixed(random))),
            new Keys(KeyKind.OBJECT, random -> new Word((random.nextBoolean() ? "w" : "W") + random.nextInt(100))),
            new Keys(KeyKind.OBJECT, random -> new Measure(number(random))),
            new Keys(KeyKind.OBJECT, random -> new double[] {number(random)}),
            new Keys(KeyKind.OBJECT, KeyKindsTest::mixed));

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    /** Returns a compound key whose fields are mostly null. */
    @SuppressWarnings("NullAway") // a pair may hold nulls
    private static Object sparseTuple(Random random, int fields) {
        Object field = random.nextInt(4) > 0 ? null : fields % 2 == 0 ? (Object) "k" : (Object) random.nextInt(3);
        return fields == 1 ? field : new Pair<>(field, sparseTuple(random, fields - 1));
    }

    private static double number(Random random) {
        return random.nextBoolean() ? DOUBLES[random.nextInt(DOUBLES.length)] : random.nextInt(40) / 4.0;
    }

    @SuppressWarnings("JdkObsolete") // equal lists of two classes
    private static Object mixed(Random random) {
        int id = random.nextInt(20);
        Object[] choices = {id, (long) id, (double) id, null, List.of(id), new LinkedList<>(List.of(id))};
        return choices[random.nextInt(choices.length)];
    }

    private static List<Object> some(Random random, Keys keys, int count) {
        return Stream.generate(() -> keys.next().apply(random)).limit(count).toList();
    }

    private RowType widened(Codec<Object> codec, List<Object> keys) {
        for (Object key : keys) {
            codec = codecs.widened(codec, key);
        }
        return RowType.of(codec);
    }

    private static Batch batch(RowType type, List<Object> keys) {
        Batch batch = new Batch(type);
        keys.forEach(key -> batch.add(key, new ByteWriter(0)));
        batch.settle();
        return batch;
    }

    private static int indexOf(List<Object> groups, Object key) {
        return IntStream.range(0, groups.size())
                .filter(group -> StructuralEquality.equals(groups.get(group), key))
                .findFirst()
                .orElse(GroupByHash.NONE);
    }

    private static void add(GroupByHash table, List<Object> keys, boolean asBatch, List<Object> expected) {
        int[] groups = new int[keys.size()];
        if (asBatch) {
            table.add(batch(table.rowType(), keys), groups);
        } else {
            Arrays.setAll(groups, row -> table.add(keys.get(row)));
        }
        for (int row = 0; row < groups.length; row++) {
            int known = indexOf(expected, keys.get(row));
            assertThat(groups[row]).isEqualTo(known == GroupByHash.NONE ? ~expected.size() : known);
            if (known == GroupByHash.NONE) {
                expected.add(keys.get(row));
            }
        }
    }

    private static void assertFinds(GroupByHash table, List<Object> keys, List<Object> expected) {
        assertThat(keys.stream().mapToInt(table::find).toArray())
                .isEqualTo(keys.stream().mapToInt(key -> indexOf(expected, key)).toArray());
        List<Object> accepted =
                keys.stream().filter(table.rowType().ownCodec()::accepts).toList();
        if (!accepted.isEmpty()) {
            int[] groups = new int[accepted.size()];
            table.find(batch(table.rowType(), accepted), groups);
            assertThat(groups)
                    .isEqualTo(accepted.stream()
                            .mapToInt(key -> indexOf(expected, key))
                            .toArray());
        }
    }

    private static void assertKeepsFirstKeys(GroupByHash table, List<Object> expected) {
        Batch keys = new Batch(table.rowType());
        table.keys(IntStream.range(0, table.size()).toArray(), table.size(), keys);
        assertThat(encodings(keys)).isEqualTo(encodings(batch(table.rowType(), expected)));
    }

    private static byte[] encodings(Batch rows) {
        ByteWriter out = new ByteWriter(0);
        IntStream.range(0, rows.size()).forEach(row -> rows.write(row, out));
        return out.toByteArray();
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // a table keeps its codec object until it widens
    void groupsAreThoseOfALinearSearchWhileTheTableWidens() {
        Seeds.each("KeyKindsTest", 90, seed -> {
            Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            Keys kind = KEYS.get(Math.floorMod(seed, KEYS.size()));
            List<Object> first = some(random, kind, 1);
            GroupByHash table = GroupByHash.of(widened(null, first));
            List<Object> expected = new ArrayList<>();
            add(table, first, true, expected);
            for (int round = 0; round < 6; round++) {
                List<Object> keys = some(random, round < 4 ? kind : KEYS.get(random.nextInt(KEYS.size())), 80);
                assertFinds(table, keys, expected);
                RowType type = widened(table.rowType().ownCodec(), keys);
                if (type.codec() != table.rowType().codec()) {
                    table = table.widened(type);
                }
                add(table, keys, random.nextBoolean(), expected);
                assertKeepsFirstKeys(table, expected);
                assertThat(round != 3 || table.kind() == kind.kind()).isTrue();
            }
        });
    }

    @Test
    void aTableOfListsInColumnsFindsListsOfOtherClasses() {
        BatchBuilder keys = BatchBuilder.ofKeys(codecs);
        keys.add(List.of("a", 0.0));
        GroupByHash table = GroupByHash.forAnyProbe(keys.rowType());
        table.add(List.of("a", 0.0));

        assertThat(table.kind()).isEqualTo(KeyKind.NORMALISED);
        assertThat(List.of(
                        List.of("a", -0.0),
                        Arrays.asList("a", 0.0),
                        Stream.of("a", 0.0).toList()))
                .allMatch(key -> table.view().find(key) == 0);
        assertThat(List.of(List.of("a"), List.of("a", 0), Arrays.asList("a", null), Row.of(SCHEMA, "a", 0.0)))
                .allMatch(key -> table.view().find(key) == GroupByHash.NONE);
    }

    @Test
    void aTableForAnyProbeFindsRowsWithOtherColumnNames() {
        Row row = Row.of(SCHEMA, "a", 1.0);
        for (UnaryOperator<Object> wrap : List.<UnaryOperator<Object>>of(key -> key, key -> Pair.of(1, key))) {
            GroupByHash table = GroupByHash.forAnyProbe(widened(null, List.of(wrap.apply(row))));
            table.add(wrap.apply(row));
            assertThat(table.view().find(wrap.apply(row.rename("name", "label"))))
                    .isZero();
            assertThat(table.view().find(wrap.apply(row.with("name", "b")))).isEqualTo(GroupByHash.NONE);
        }
    }

    @Test
    void aBatchThatWasLookedUpCanBeAdded() {
        Batch keys = batch(RowType.of(codecs.forValue("")), List.of("a", "b", "a"));
        GroupByHash table = GroupByHash.of(keys.rowType());
        int[] groups = new int[3];
        table.find(keys, groups);
        assertThat(groups).containsOnly(GroupByHash.NONE);
        table.add(keys, groups);
        assertThat(groups).containsExactly(~0, ~1, 0);
    }

    @Test
    void threadsProbeViewsOfOneTable() {
        for (Keys kind : KEYS) {
            List<Object> keys = some(new Random(1), kind, 150);
            GroupByHash table = GroupByHash.of(widened(null, keys));
            List<Object> expected = new ArrayList<>();
            add(table, keys, true, expected);
            IntStream.range(0, 3)
                    .mapToObj(thread -> CompletableFuture.runAsync(
                            () -> {
                                GroupByHash view = table.view();
                                assertFinds(view, some(new Random(thread + 2), kind, 500), expected);
                                assertKeepsFirstKeys(view, expected);
                            },
                            task -> new Thread(task).start()))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    @Test
    void repeatedKeysOfOneHashAreNotComparedAgain() {
        assertThat(comparisons(200, Colliding::new)).isLessThanOrEqualTo(200 * 199 / 2 + 200);
    }

    @Test
    void aCollidingComponentDoesNotMakeDistinctRecordsCollide() {
        assertThat(comparisons(2000, id -> new Nested(id, new Colliding(id)))).isLessThanOrEqualTo(2000);
    }

    @Test
    void aMissingKeyOfACommonHashIsSearchedOnce() {
        GroupByHash table = GroupByHash.of(RowType.of(codecs.forValue(new Colliding(0))));
        IntStream.range(0, 100).forEach(id -> table.add(new Colliding(id)));
        Batch missing = batch(table.rowType(), Collections.nCopies(50, new Colliding(-1)));
        int[] groups = new int[missing.size()];
        long before = COMPARISONS.get();
        table.find(missing, groups);
        assertThat(groups).containsOnly(GroupByHash.NONE);
        assertThat(COMPARISONS.get() - before).isEqualTo(100);
        table.add(new Colliding(-1));
        table.find(missing, groups);
        assertThat(groups).containsOnly(100);
    }

    private long comparisons(int count, Function<Integer, Object> key) {
        List<Object> keys = IntStream.range(0, count).boxed().map(key).toList();
        Batch batch = batch(widened(null, keys), keys);
        GroupByHash table = GroupByHash.of(batch.rowType());
        long before = COMPARISONS.get();
        for (int round = 0; round < 10; round++) {
            table.add(batch, new int[count]);
        }
        assertThat(table.size()).isEqualTo(count);
        return COMPARISONS.get() - before;
    }

    @Test
    void memoryCoversTheKeys() {
        for (Function<String, Object> key : List.<Function<String, Object>>of(text -> text, Word::new, List::of)) {
            GroupByHash table = GroupByHash.of(RowType.of(codecs.forValue(key.apply(""))));
            IntStream.range(0, 100).forEach(id -> table.add(key.apply(id + "x".repeat(1000))));
            assertThat(table.valueBytes()).isBetween(100_000L, 1_000_000L);
            assertThat(table.bytes(5000)).isGreaterThan(table.bytes(0)).isGreaterThan(table.valueBytes());
        }
    }
}
