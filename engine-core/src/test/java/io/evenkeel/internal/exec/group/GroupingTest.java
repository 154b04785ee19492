package io.evenkeel.internal.exec.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.spill.SpillScene;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups, their order, their keys and the order of their values against a linked hash map. */
final class GroupingTest {

    private static final long PLENTY = 64 << 20;
    private static final RowType STRINGS = TestBatches.typeOf("");

    @TempDir(factory = MemoryDirectory.class)
    Path temp;

    /** Keys with one id are equal although their encodings differ, and many ids share a hash. */
    record Colliding(int id, int hash, int noise) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Colliding key && key.id == id;
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /** A key that does not even equal its copy if its number is NaN. */
    record Irreflexive(double number) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Irreflexive key && key.number == number;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    /** @param key as text, which tells equal keys apart */
    private record Group(String key, List<List<Object>> sides) {}

    private static RowType valueType(int side) {
        return side % 2 == 0 ? RowType.LONG : STRINGS;
    }

    private static Object value(int side, long row) {
        return side % 2 == 0 ? (Object) row : "value " + row;
    }

    @SuppressWarnings("NullAway") // keys may be null
    private static List<Pair<Object, Object>> pairs(int side, int count, IntFunction<@Nullable Object> keys) {
        return IntStream.range(0, count)
                .mapToObj(row -> new Pair<Object, Object>(keys.apply(row), value(side, row)))
                .toList();
    }

    private static List<Group> expected(RowType keyType, List<List<Pair<Object, Object>>> sides) {
        Map<Object, Group> groups = new LinkedHashMap<>();
        IdentityHashMap<Group, Long> hashes = new IdentityHashMap<>();
        for (int side = 0; side < sides.size(); side++) {
            for (Pair<Object, Object> pair : sides.get(side)) {
                Object key = pair.key();
                Group group = groups.computeIfAbsent(
                        key instanceof Double number ? (Object) (number + 0.0) : key,
                        any -> new Group(
                                String.valueOf(key),
                                sides.stream()
                                        .<List<Object>>map(each -> new ArrayList<>())
                                        .toList()));
                hashes.computeIfAbsent(group, any -> hash(keyType.ownCodec(), key));
                group.sides.get(side).add(pair.value());
            }
        }
        return groups.values().stream()
                .sorted(Comparator.comparing(hashes::get, Long::compareUnsigned))
                .toList();
    }

    private static long hash(Codec<Object> codec, Object key) {
        ByteWriter encoded = new ByteWriter(0);
        codec.write(key, encoded);
        return codec.canonical()
                ? StructuralHash.hashBytes(encoded.array(), 0, encoded.position())
                : StructuralHash.hash(key);
    }

    private static GroupSchema schema(RowType keyType, int sides) {
        return GroupSchema.of(
                new GroupHasher(keyType),
                IntStream.range(0, sides)
                        .mapToObj(side -> RowType.pair(keyType, valueType(side)))
                        .toList());
    }

    /** Groups the pairs and reads all groups, while memory is requested from time to time. Returns whether it sorted. */
    private boolean check(
            RowType keyType, List<List<Pair<Object, Object>>> sides, long memory, Random random, List<Group> expected)
            throws IOException {
        GroupSchema schema = schema(keyType, sides.size());
        int rarity = random.nextBoolean() ? Integer.MAX_VALUE : 20;
        List<Group> actual = new ArrayList<>();
        boolean isSorting;
        try (SpillScene scene = new SpillScene(temp, memory, SpillScene.small(8), SpillScene.anyPages(random))) {
            Cleanup.Step disturb = () -> {
                if (random.nextInt(rarity) == 0) {
                    scene.takeAllAndGiveBack();
                }
            };
            try (Grouping grouping = new Grouping(scene.context(), schema, memory / 2, 0)) {
                for (int side = 0; side < sides.size(); side++) {
                    BatchSource source = TestBatches.source(schema.pairType(side), sides.get(side), random);
                    grouping.addAll(side, () -> {
                        disturb.run();
                        return source.next();
                    });
                }
                isSorting = grouping.isSorting();
                GroupCursor groups = grouping.finish();
                while (groups.next()) {
                    List<List<Object>> values = new ArrayList<>();
                    for (int side = 0; side < sides.size(); side++) {
                        values.add(read(groups.values(side), disturb));
                    }
                    actual.add(new Group(String.valueOf(groups.key()), values));
                }
                assertThat(groups.next()).isFalse();
            }
            scene.assertNothingLeft();
        }
        assertThat(actual.equals(expected))
                .as("%d groups of %d", actual.size(), expected.size())
                .isTrue();
        return isSorting;
    }

    /** Reads the values, and half way through reads all of them again in both ways. */
    private static List<Object> read(ValueList list, Cleanup.Step disturb) throws IOException {
        List<Object> values = new ArrayList<>();
        List<Object> nested = new ArrayList<>();
        for (Object value : list) {
            if (values.size() == list.count() / 2) {
                disturb.run();
                list.forEach(nested::add);
            }
            values.add(value);
        }
        assertThat(values.size() == list.count() && values.equals(nested)).isTrue();
        assertThat(values.equals(TestBatches.drain(list.batches()))).isTrue();
        return values;
    }

    @Test
    void groupsEveryKeyKindInOneOrderWithAnyMemory() {
        int[] sortedAndNot = new int[2];
        Seeds.each("GroupingTest", 40, seed -> {
            Random random = new Random(seed);
            int hashes = 1 + random.nextInt(random.nextBoolean() ? 5 : 500);
            List<IntFunction<Object>> kinds = List.of(
                    number -> number - 3L,
                    number -> "key" + number + "x".repeat(number % 37),
                    number -> number == 1 && random.nextBoolean() ? -0.0 : number - 1.0,
                    number -> new Colliding(number % 700, number % 700 % hashes, random.nextInt(2)));
            IntFunction<Object> kind = kinds.get(random.nextInt(kinds.size()));
            boolean hasNulls = random.nextInt(3) == 0;
            RowType present = TestBatches.typeOf(kind.apply(0));
            int distinct = 1 + random.nextInt(random.nextInt(4) == 0 ? 4 : 2000);
            int hotPercent = random.nextBoolean() ? random.nextInt(90) : 0;
            boolean isOrdered = random.nextInt(5) == 0;
            List<List<Pair<Object, Object>>> sides = new ArrayList<>();
            for (int side = 0, count = 1 + random.nextInt(3); side < count; side++) {
                int rows = random.nextInt(5) == 0 ? random.nextInt(3) : random.nextInt(hotPercent > 0 ? 12_000 : 3000);
                sides.add(pairs(side, rows, row -> {
                    int number = random.nextInt(100) < hotPercent
                            ? random.nextInt(2)
                            : isOrdered ? row * 5 / rows : random.nextInt(distinct);
                    return hasNulls && number == 0 ? null : kind.apply(number);
                }));
            }
            RowType keyType = hasNulls ? RowType.nullable(present) : present;
            long memory = random.nextInt(3) == 0 ? PLENTY : 30_000L + random.nextInt(600_000);
            sortedAndNot[check(keyType, sides, memory, random, expected(keyType, sides)) ? 0 : 1]++;
        });
        assertThat(Seeds.isReplay() || Math.min(sortedAndNot[0], sortedAndNot[1]) > 2)
                .isTrue();
    }

    @Test
    void groupsMoreKeysOfOneHashThanFitIntoMemory() throws IOException {
        Random random = new Random(1);
        RowType keyType = TestBatches.typeOf(new Colliding(0, 0, 0));
        List<List<Pair<Object, Object>>> sides = List.of(
                pairs(0, 6000, row -> new Colliding(row / 10, 7, 0)),
                pairs(1, 2000, row -> new Colliding(random.nextInt(900), 7, 0)));
        assertThat(check(keyType, sides, 40_000, random, expected(keyType, sides)))
                .isTrue();
    }

    @Test
    void aKeyThatEqualsNoKeyIsAGroupOfItsOwn() throws IOException {
        RowType keyType = TestBatches.typeOf(new Irreflexive(0));
        List<List<Pair<Object, Object>>> sides =
                List.of(pairs(0, 5000, row -> new Irreflexive(row % 20 == 0 ? Double.NaN : row % 3)));
        List<Group> expected = expected(keyType, sides);
        assertThat(expected).hasSize(253);
        assertThat(check(keyType, sides, 40_000, new Random(1), expected)).isTrue();
        assertThat(check(keyType, sides, PLENTY, new Random(2), expected)).isFalse();
    }

    @Test
    void aGroupMayBeMuchLargerThanMemory() throws IOException {
        for (Object key : List.of("hot", new Colliding(1, 1, 1))) {
            RowType keyType = TestBatches.typeOf(key);
            List<List<Pair<Object, Object>>> sides = List.of(pairs(0, 60_000, row -> key));
            assertThat(check(keyType, sides, 50_000, new Random(1), expected(keyType, sides)))
                    .isTrue();
        }
    }

    @Test
    void onlyHotKeysAreDivertedAndNotOthersWithTheirHash() throws IOException {
        GroupSchema schema = schema(STRINGS, 1);
        int[] rest = new int[Batch.MAX_ROWS];
        long[] hashes = new long[1000];
        try (SpillScene scene = new SpillScene(temp, 1 << 20, SpillScene.small(8));
                HotKeyLists hot = new HotKeyLists(scene.context(), schema)) {
            Batch distinct = TestBatches.batch(schema.pairType(0), pairs(0, 1000, row -> "key" + row));
            Arrays.setAll(hashes, row -> row);
            for (int batch = 0; batch < 20; batch++) {
                assertThat(hot.divert(0, distinct, hashes, rest)).isEqualTo(1000);
            }
            Batch skewed =
                    TestBatches.batch(schema.pairType(0), pairs(0, 1000, row -> row < 900 ? "hot" : "key" + row));
            Arrays.fill(hashes, 0, 901, 5);
            int remaining = 1000;
            for (int batch = 0; batch < 30; batch++) {
                remaining = hot.divert(0, skewed, hashes, rest);
            }
            assertThat(remaining).isEqualTo(100);
            assertThat(rest[0]).isEqualTo(900);
        }
    }
}
