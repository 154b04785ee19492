package io.evenkeel.internal.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.testing.Seeds;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Groups against a hash map, while the ranges of keys move and grow. */
@SuppressWarnings("NullAway") // texts may be null
final class GroupByHashTest {
    record Key(long first, int second, String text, long third) {}

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    /** Numbers around some place, which may drift, also over the ends of all longs. */
    private static LongSupplier numbers(Random random) {
        long[] at = {
            List.of(0L, -40L, Long.MAX_VALUE - 500, Long.MIN_VALUE + 500, random.nextLong())
                    .get(random.nextInt(5))
        };
        long drift = random.nextInt(3) == 0 ? random.nextInt(5) - 2 : 0;
        int different = random.nextBoolean() ? 1 : 1 << random.nextInt(12);
        int shift = random.nextInt(3) == 0 ? random.nextInt(64) : 0;
        return () -> {
            at[0] += drift;
            return at[0] + ((long) random.nextInt(different) << shift);
        };
    }

    private static Supplier<Key> keys(Random random) {
        List<LongSupplier> parts = List.of(numbers(random), numbers(random), numbers(random), numbers(random));
        return () -> {
            long text = parts.get(2).getAsLong();
            return new Key(
                    parts.get(0).getAsLong(),
                    (int) parts.get(1).getAsLong(),
                    text % 7 == 0 ? null : text % 7 == 1 ? "" : "text " + text,
                    parts.get(3).getAsLong());
        };
    }

    private static List<Key> fill(Batch rows, Random random, Supplier<Key> keys) {
        List<Key> all = Stream.generate(keys)
                .limit(1 + random.nextInt(1 << random.nextInt(12)))
                .toList();
        rows.size(0);
        all.forEach(key -> rows.add(key, new ByteWriter(0)));
        rows.settle();
        return all;
    }

    @Test
    void aClearedTableStartsAgainAndLeavesItsKeysValid() {
        Seeds.each("GroupByHashTest#clear", 10, seed -> {
            Random random = new Random(seed);
            RowType type = RowType.of(codecs.forValue(new Key(0, 0, "", 0)));
            GroupByHash table = GroupByHash.of(type, new SpareArrays());
            Batch rows = new Batch(type);
            int[] groups = new int[Batch.MAX_ROWS];
            Supplier<Key> keys = keys(random);
            for (int round = 0; round < 4; round++) {
                Map<Key, Integer> expected = new HashMap<>();
                Key first = null;
                for (int batch = 0; batch < 3; batch++) {
                    List<Key> added = fill(rows, random, keys);
                    first = first == null ? added.get(0) : first;
                    table.add(rows, groups);
                    int[] ids = added.stream()
                            .mapToInt(key -> {
                                Integer known = expected.putIfAbsent(key, expected.size());
                                return known == null ? ~(expected.size() - 1) : known;
                            })
                            .toArray();
                    assertThat(Arrays.copyOf(groups, ids.length)).isEqualTo(ids);
                }
                Batch emitted = new Batch(type);
                table.keys(new int[] {0}, 1, emitted);
                int capacity = table.capacity(0);
                table = table.cleared();
                assertThat(table.size()).isZero();
                assertThat(table.capacity(0)).isEqualTo(capacity);
                assertThat(emitted.value(0)).isEqualTo(first);
            }
        });
    }

    /** Phases of few and of many distinct strings, so that the cache of recent ones hits, collides and pauses. */
    @Test
    void stringsThatArriveAsObjectsKeepTheirGroups() {
        Random random = new Random(3);
        GroupByHash table = GroupByHash.of(RowType.of(codecs.forValue("")));
        Map<String, Integer> expected = new HashMap<>();
        int[] wanted = new int[180_000];
        int[] groups = new int[wanted.length];
        for (int row = 0; row < wanted.length; row++) {
            int number = random.nextInt(row < 20_000 || row > 40_000 ? 600 : 1 << 20);
            String key = (random.nextBoolean() ? "Aa" : "BB") + number + "é".repeat(number % 7 == 0 ? 40 : 0);
            Integer known = expected.putIfAbsent(key, expected.size());
            wanted[row] = known == null ? ~(expected.size() - 1) : known;
            groups[row] = table.add(key);
        }
        assertThat(Arrays.mismatch(groups, wanted)).isEqualTo(-1);
    }

    @Test
    void singleIntegersAreFoundWhateverTheirRange() {
        Seeds.each("GroupByHashTest#single", 100, seed -> {
            Random random = new Random(seed);
            LongSupplier numbers = numbers(random);
            boolean hasNull = random.nextBoolean();
            GroupByHash table = GroupByHash.of(RowType.of(codecs.widened(codecs.forValue(0L), hasNull ? null : 0L)));
            Map<Long, Integer> expected = new LinkedHashMap<>();
            for (int row = random.nextInt(200); row > 0; row--) {
                Long key = hasNull && random.nextInt(50) == 0 ? null : numbers.getAsLong();
                table.add(key);
                expected.putIfAbsent(key, expected.size());
            }
            Stream.concat(
                            expected.keySet().stream(),
                            Stream.generate(numbers::getAsLong).limit(50))
                    .forEach(
                            key -> assertThat(table.find(key)).isEqualTo(expected.getOrDefault(key, GroupByHash.NONE)));
            assertThat(table.find(0L)).isEqualTo(expected.getOrDefault(0L, GroupByHash.NONE));
        });
    }

    @Test
    void groupsAreThoseOfAHashMap() {
        Seeds.each("GroupByHashTest", 200, seed -> {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            Supplier<Key> keys = keys(random);
            Batch rows = new Batch(RowType.of(codecs.forValue(keys.get())));
            GroupByHash table = GroupByHash.of(rows.rowType());
            Map<Key, Integer> expected = new LinkedHashMap<>();
            int[] groups = new int[Batch.MAX_ROWS];
            for (int round = 0; round < 25; round++) {
                int[] wanted = fill(rows, random, keys).stream()
                        .mapToInt(key -> {
                            Integer known = expected.putIfAbsent(key, expected.size());
                            return known == null ? ~expected.get(key) : known;
                        })
                        .toArray();
                table.add(rows, groups);
                assertThat(Arrays.copyOf(groups, rows.size())).isEqualTo(wanted);
            }
            List<Key> known = List.copyOf(expected.keySet());
            List<Supplier<Key>> asked = List.of(keys, keys(random), () -> known.get(random.nextInt(known.size())));
            for (int round = 0; round < 5; round++) {
                int[] wanted = fill(
                                rows, random, () -> asked.get(random.nextInt(3)).get())
                        .stream()
                        .mapToInt(key -> expected.getOrDefault(key, GroupByHash.NONE))
                        .toArray();
                table.find(rows, groups);
                assertThat(Arrays.copyOf(groups, rows.size())).isEqualTo(wanted);
            }
            int[] some = random.ints(50, 0, known.size()).toArray();
            table.keys(some, some.length, rows);
            for (int row = 0; row < some.length; row++) {
                assertThat(rows.value(row)).isEqualTo(known.get(some[row]));
            }
        });
    }

    @Test
    void largeTablesThatShareAPoolKeepTheirGroups() {
        SpareArrays pool = new SpareArrays();
        Batch rows = new Batch(RowType.LONG);
        int[] groups = new int[Batch.MAX_ROWS];
        rows.size(groups.length);
        for (long stride : new long[] {1, 1_001, 0x9E3779B97F4A7C15L, 3}) {
            GroupByHash table = GroupByHash.of(RowType.LONG, pool);
            table.expect(stride == 3 ? 600_000 : 0);
            for (int mask : new int[] {-1, 0}) { // new groups are complemented
                for (int first = 0; first < 700_000; first += groups.length) {
                    int start = first;
                    Arrays.setAll(rows.column(0).open(groups.length), row -> stride * (start + row));
                    table.add(rows, groups);
                    assertThat(Arrays.mismatch(
                                    groups,
                                    IntStream.range(first, first + groups.length)
                                            .map(id -> id ^ mask)
                                            .toArray()))
                            .isEqualTo(-1);
                    assertThat(table.capacity(0)).isGreaterThanOrEqualTo(stride == 3 ? 600_000 : table.size());
                }
            }
            table.release();
            table.release();
        }
    }
}
