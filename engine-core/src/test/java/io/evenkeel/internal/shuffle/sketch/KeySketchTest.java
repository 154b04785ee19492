package io.evenkeel.internal.shuffle.sketch;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.record.RowText;
import io.evenkeel.testing.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Sketches against exact counts. */
final class KeySketchTest {

    private static final double[] EXPONENTS = {0.8, 1.0, 1.2, 1.5, 2.0};

    /** Every bound holds, of tracked and of untracked keys, for both weights. */
    private static void assertBounds(KeySketch sketch, Map<Long, KeyStream.Count> exact) {
        Set<Long> tracked = new HashSet<>();
        List<Object> wrong = new ArrayList<>();
        for (KeyEntry entry : sketch.entries()) {
            KeyStream.Count count = exact.get(entry.hash());
            boolean holds = count != null
                    && tracked.add(entry.hash())
                    && entry.recordsAtLeast() <= count.records
                    && entry.recordsAtMost() >= count.records
                    && entry.bytesAtLeast() <= count.bytes
                    && entry.bytesAtMost() >= count.bytes;
            if (!holds) {
                wrong.add(entry);
            }
        }
        exact.forEach((hash, count) -> {
            boolean holds = tracked.contains(hash)
                    || (count.records <= sketch.untrackedRecords() && count.bytes <= sketch.untrackedBytes());
            if (!holds) {
                wrong.add(hash);
            }
        });
        assertThat(wrong).isEmpty();
        assertThat(sketch.records())
                .isEqualTo(exact.values().stream().mapToLong(c -> c.records).sum());
        assertThat(sketch.bytes())
                .isEqualTo(exact.values().stream().mapToLong(c -> c.bytes).sum());
    }

    @Test
    void boundsHoldOnZipfAndNoLargeKeyIsMissed() {
        Seeds.each("KeySketchTest", 2, seed -> {
            for (double exponent : EXPONENTS) {
                for (boolean uneven : new boolean[] {false, true}) {
                    Map<Long, KeyStream.Count> exact = new HashMap<>();
                    KeySketch sketch = KeyStream.zipf(20_000, exponent, seed).draw(100_000, 256, uneven, exact);
                    assertBounds(sketch, exact);
                    assertThat(sketch.untrackedRecords()).isLessThanOrEqualTo(100_000 * 2 / 256);
                    assertThat(sketch.untrackedBytes()).isLessThanOrEqualTo(sketch.bytes() * 4 / 256);
                }
            }
        });
    }

    /** Keys made to share a set of counters: bounds are wide then, and still hold. */
    @Test
    void boundsHoldForKeysThatCollide() {
        Map<Long, KeyStream.Count> exact = new HashMap<>();
        KeySketcher sketcher = new KeySketcher(16);
        Random random = new Random(5);
        for (int i = 0; i < 50_000; i++) {
            long hash = (long) (Math.pow(random.nextDouble(), 3) * 9) << 33;
            int bytes = hash == 0 ? 1 : 300;
            exact.computeIfAbsent(hash, h -> new KeyStream.Count()).add(bytes);
            if (sketcher.add(hash, bytes)) {
                sketcher.sample(new KeySample.Shortened("k"));
            }
        }
        assertBounds(sketcher.finish(), exact);
    }

    @Test
    void oneKeyOfHalfToNearlyAllIsNarrowlyBounded() {
        for (double share : new double[] {0.5, 0.75, 0.9, 0.99}) {
            KeyStream stream = KeyStream.oneHot(10_000, share, 7);
            Map<Long, KeyStream.Count> exact = new HashMap<>();
            KeySketch sketch = stream.draw(200_000, 256, false, exact);
            assertBounds(sketch, exact);
            KeyEntry first = sketch.entries().get(0);
            assertThat(first.hash()).isEqualTo(stream.hash(0));
            assertThat(first.recordsAtMost() - first.recordsAtLeast()).isLessThanOrEqualTo(200_000 / 256);
            assertThat(first.recordsAtLeast() / 200_000.0).isBetween(share - 0.01, share + 0.01);
            assertThat(first.sample()).isEqualTo(new KeySample.Shortened("key 0"));
        }
    }

    @Test
    void mergedBoundsHoldAndDontDependOnTheOrder() {
        Seeds.each("KeySketchTest", 3, seed -> {
            Map<Long, KeyStream.Count> exact = new HashMap<>();
            List<KeySketch> parts = new ArrayList<>();
            for (int map = 0; map < 20; map++) {
                // Some maps don't know a key that others have many of.
                KeyStream stream = map % 3 == 0
                        ? KeyStream.oneHot(3_000, 0.6, seed)
                        : KeyStream.zipf(3_000, EXPONENTS[map % EXPONENTS.length], seed);
                parts.add(stream.draw(5_000 + map, 64, map % 2 == 0, exact));
            }
            KeySketch merged = KeySketch.merge(parts);
            assertBounds(merged, exact);
            List<KeySketch> shuffled = new ArrayList<>(parts);
            Collections.shuffle(shuffled, new Random(seed));
            assertThat(KeySketch.merge(shuffled)).isEqualTo(merged);
            KeySketch nested = KeySketch.merge(List.of(
                    KeySketch.merge(shuffled.subList(0, 7)), KeySketch.merge(shuffled.subList(7, shuffled.size()))));
            assertThat(nested).isEqualTo(merged);
        });
    }

    @Test
    void fewKeysAreCountedExactlyAndUniformOnesNotKept() {
        KeySketcher few = new KeySketcher(64);
        for (int i = 0; i < 1000; i++) {
            few.add(i % 10 == 0 ? 1 : 2L << 40, 10);
        }
        KeySketch exact = few.finish();
        assertThat(exact.untrackedRecords()).isZero();
        assertThat(exact.entries()).extracting(KeyEntry::recordsAtLeast).containsExactly(900L, 100L);
        assertThat(exact.entries()).extracting(KeyEntry::recordsAtMost).containsExactly(900L, 100L);
        assertThat(KeyStream.oneHot(50_000, 0, 3).draw(100_000, 256, false).entries())
                .isEmpty();
    }

    /** Many records of one key, few but large ones of another. */
    @Test
    void aKeyOfFewLargeRecordsIsFoundByItsBytes() {
        KeySketcher sketcher = new KeySketcher(256);
        for (int i = 0; i < 100_000; i++) {
            sketcher.add(mixed(i), 30);
            if (i % 1000 == 0 && sketcher.add(-1, 1 << 20)) {
                sketcher.sample(new KeySample.Shortened("large"));
            }
        }
        KeyEntry large = sketcher.finish().entries().stream()
                .filter(entry -> entry.hash() == -1)
                .findFirst()
                .orElseThrow();
        assertThat(large.bytesAtLeast()).isGreaterThan(90L << 20);
        assertThat(large.sample()).isNotNull();
    }

    private static long mixed(long number) {
        return number * 0x9FB21C651E98DF25L;
    }

    @Test
    void samplesAreKeysAndTheirText() {
        CodecRegistry codecs =
                new CodecRegistry(KeySketchTest.class.getClassLoader(), CodecSettings.from(Configuration.empty()));
        assertThat(new KeySample.Shortened("abc…").text(codecs)).isEqualTo("abc…");
        assertThat(KeySample.textOf(new Object[] {1, new int[] {2, 3}})).isEqualTo("[1, [2, 3]]");
        assertThat(KeySample.textOf(null)).isEqualTo("null");
        assertThat(KeySample.textOf("x".repeat(500))).hasSize(RowText.MAX_CHARACTERS + 1);
        assertThat(KeySample.textOf(new Object() {
                    @Override
                    public String toString() {
                        throw new IllegalStateException("no text");
                    }
                }))
                .contains("can't be printed");
    }

    /** The last of 25 batches may hold a late key, and the others a key with 0.6 % of the rows, one with 60 % or a wide one. */
    @Test
    void batchesKeepTheBoundsAndSkipUniformKeys() {
        int size = 4_096;
        for (int kinds = 0; kinds < 16; kinds++) {
            Random random = new Random(kinds);
            KeySketcher sketcher = new KeySketcher(256);
            Map<Long, long[]> truth = new HashMap<>();
            long competed = 0;
            for (int batch = 0; batch < 25; batch++) {
                long[] hashes = new long[size];
                int[] lengths = new int[size];
                int[] partitions = new int[size];
                for (int row = 0; row < size; row++) {
                    int draw = random.nextInt(1_000);
                    int kind = draw < 6 ? 0 : draw < 7 ? 1 : draw < 607 ? 2 : batch == 24 ? 3 : 4;
                    long key = (kinds >> kind & 1) == 1 ? kind : 4 + random.nextInt(20_000);
                    hashes[row] = StructuralHash.finish(key + 1);
                    lengths[row] = key == 1 ? 4_000 : 16;
                    partitions[row] = random.nextInt(20) - 1;
                    long[] sums = truth.computeIfAbsent(hashes[row], hash -> new long[2]);
                    sums[0] += partitions[row] < 0 ? 0 : 1;
                    sums[1] += partitions[row] < 0 ? 0 : lengths[row];
                }
                int[] selected = new int[size];
                int count = sketcher.select(hashes, lengths, partitions, size, selected);
                for (int next = 0; next < count; next++) {
                    boolean unused = sketcher.compete(hashes[selected[next]], lengths[selected[next]]);
                }
                competed += count;
            }
            KeySketch sketch = sketcher.finish();
            assertThat(kinds > 0 || competed < sketch.records() / 8)
                    .as("%d competed", competed)
                    .isTrue();
            Map<Long, KeyEntry> found = new HashMap<>();
            sketch.entries().forEach(entry -> found.put(entry.hash(), entry));
            truth.forEach((hash, sums) -> {
                KeyEntry entry = found.getOrDefault(
                        hash, new KeyEntry(hash, 0, sketch.untrackedRecords(), 0, sketch.untrackedBytes(), null));
                boolean isFrequent = sums[0] > sketch.records() / 256 || sums[1] > sketch.bytes() / 256;
                long least = isFrequent ? sums[0] * 3 / 4 : 0;
                if (entry.recordsAtLeast() < least
                        || entry.recordsAtLeast() > sums[0]
                        || entry.recordsAtMost() < sums[0]
                        || entry.bytesAtLeast() > sums[1]
                        || entry.bytesAtMost() < sums[1]) {
                    throw new AssertionError(entry + " has " + sums[0] + " records and " + sums[1] + " bytes");
                }
            });
        }
    }

    @Test
    void rareKeysOfAFirstBatchDoNotCompete() {
        long[] hashes = new SplittableRandom(7).longs(4096).toArray();
        for (int row = 0; row < hashes.length; row += 128) {
            hashes[row] = 42;
        }
        int[] selected = new int[hashes.length];

        int count = new KeySketcher(256).select(hashes, 16, hashes.length, selected);

        assertThat(Arrays.stream(selected, 0, count).filter(row -> hashes[row] == 42))
                .hasSize(32);
        assertThat(count).isLessThan(200); // the sets that stand out have about 700 records
    }
}
