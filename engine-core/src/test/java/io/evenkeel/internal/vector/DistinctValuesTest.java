package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.testing.Seeds;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Ids against a hash map, for values on both sides of the length that the index stores inline. */
final class DistinctValuesTest {

    private final Codec<Object> strings =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty())).forValue("");

    /** Values differ in one character at any position, or only in trailing zeros. */
    private static String value(Random random) {
        char[] chars = new char[random.nextInt(20)];
        for (int changes = random.nextInt(3); changes > 0 && chars.length > 0; changes--) {
            chars[random.nextInt(chars.length)] = (char) (random.nextInt(12) * 23);
        }
        return new String(chars);
    }

    private static Vector column(Dictionary from, long... ids) {
        Vector column = new Vector();
        column.use(from);
        System.arraycopy(ids, 0, column.open(ids.length), 0, ids.length);
        return column;
    }

    @Test
    void idsAreNotTranslatedWhileBothDictionariesHaveOneOrder() {
        DistinctValues distinct = new DistinctValues(strings);
        Dictionary from = Dictionary.of(strings);
        from.add("a");
        from.add("b");
        Vector both = column(from, 1, 0, 2);
        assertThat(distinct.ids(both, 3, true).words(3)).startsWith(1, 0, 2);
        assertThat(distinct.ids(both, 3, true)).isSameAs(both);

        from.add("c");
        from.add("d");
        assertThat(distinct.ids(column(from, 3, 2), 2, false).words(2)).startsWith(-1, 2);
        Vector others = column(from, 4, 3, 1);
        assertThat(distinct.ids(others, 3, true).words(3)).startsWith(3, 4, 1);
        assertThat(distinct.ids(others, 3, true).words(3)).startsWith(3, 4, 1);

        Dictionary reversed = Dictionary.of(strings);
        reversed.add("b");
        reversed.add("a");
        assertThat(distinct.ids(column(reversed, 1, 2), 2, true).words(2)).startsWith(2, 1);
    }

    @Test
    void aLargeDictionaryGetsTranslationsOnlyIfItReturnsAtOnce() {
        DistinctValues distinct = new DistinctValues(strings);
        Dictionary left = Dictionary.of(strings);
        Dictionary right = Dictionary.of(strings);
        for (int i = 1; i <= 2 * Batch.MAX_ROWS; i++) {
            left.add("s" + i);
            right.add("s" + (i + 1));
        }
        for (int round = 0; round < 2; round++) {
            assertThat(distinct.ids(column(left, 2, 0, 1, 2), 4, true).words(4)).startsWith(1, 0, 2, 1);
            assertThat(distinct.ids(column(right, 2, 1), 2, true).words(2)).startsWith(3, 1);
        }
        int[] indexes = new int[2];
        assertThat(distinct.knownIndexes(column(right, 2, 1), 2, indexes)).isFalse();

        assertThat(distinct.ids(column(right, 2, 1), 2, true).words(2)).startsWith(3, 1);
        assertThat(distinct.knownIndexes(column(right, 2, 1), 2, indexes)).isTrue();
        assertThat(indexes).containsExactly(2, 0);
    }

    @Test
    void equalValuesGetOneIdInOrderOfArrival() {
        Seeds.each("DistinctValuesTest", 10, seed -> {
            Random random = new Random(seed);
            DistinctValues distinct = new DistinctValues(strings);
            Map<Object, Integer> expected = new HashMap<>();
            Dictionary shared = Dictionary.of(strings);
            for (int batch = 0; batch < 40; batch++) {
                Dictionary from = random.nextBoolean() ? shared : Dictionary.flat(strings, 2, 0);
                int rows = 1 + random.nextInt(1500);
                Vector column = new Vector();
                column.use(from);
                long[] ids = column.open(rows);
                for (int row = 0; row < rows; row++) {
                    ids[row] = random.nextInt(4) == 0 ? random.nextInt(from.size()) : from.add(value(random));
                }
                boolean adds = random.nextInt(4) > 0;
                Vector found = adds && random.nextInt(3) == 0 ? null : distinct.ids(column, rows, adds);
                for (int row = 0; row < rows; row++) {
                    Object value = from.decode((int) ids[row]);
                    if (adds && value != null) {
                        expected.putIfAbsent(value, expected.size() + 1);
                    }
                    long id = found == null ? distinct.add(from, (int) ids[row]) : found.get(row);
                    if (id != (value == null ? 0 : expected.getOrDefault(value, -1))) {
                        throw new AssertionError("row " + row + " of batch " + batch + " has the id " + id);
                    }
                }
            }
            expected.forEach(
                    (value, id) -> assertThat(distinct.dictionary().decode(id)).isEqualTo(value));
        });
    }

    @Test
    void everyByteOfALongValueIsHashedAndCompared() {
        for (int length = Long.BYTES; length < 150; length++) {
            byte[] zeros = new byte[length];
            for (int changed = 0; changed < length + 2; changed++) {
                byte[] other = new byte[length + 2];
                other[changed] = 1;
                boolean isOutside = changed == 0 || changed > length;
                assertThat(Words.areEqual(zeros, 0, other, 1, length)).isEqualTo(isOutside);
                assertThat(Words.hash(zeros, 0, length) == Words.hash(other, 1, length))
                        .isEqualTo(isOutside);
            }
        }
    }

    /** So many values have some equal hashes. */
    @Test
    void longValuesAreFoundAgainInALargeIndex() {
        DistinctValues distinct = new DistinctValues(strings);
        for (boolean adds : List.of(true, false)) {
            for (int first = 0; first < 300_000; first += 3_000) {
                Dictionary from = Dictionary.flat(strings, 2, 0);
                long[] ids = IntStream.range(first, first + 3_000)
                        .mapToLong(value -> from.add("https://shop.example/" + value))
                        .toArray();
                assertThat(Arrays.copyOf(
                                distinct.ids(column(from, ids), ids.length, adds)
                                        .words(ids.length),
                                ids.length))
                        .isEqualTo(LongStream.rangeClosed(first + 1L, first + 3_000L)
                                .toArray());
            }
        }
    }
}
