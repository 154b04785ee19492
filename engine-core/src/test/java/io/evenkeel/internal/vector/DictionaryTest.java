package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DictionaryTest {
    private static final Codec<Object> STRINGS = TestBatches.CODECS.forValue("");
    private static final List<String> VALUES =
            List.of("", "a", "eight ch", "thirteen char", "é😀\uD800", "x".repeat(999));

    @Test
    void entriesKeepTheirValuesAndHashesWhenTheyAreCopied() {
        Dictionary original = Dictionary.of(STRINGS);
        VALUES.forEach(original::add);
        Dictionary copy = Dictionary.flat(STRINGS, 0, 0);
        copy.add("first");
        int shift = copy.addAll(original);
        long[] ids =
                LongStream.rangeClosed(1, VALUES.size()).map(id -> id + shift).toArray();
        long[] hashes = new long[ids.length];
        copy.hash(ids, ids.length, hashes);

        assertThat(Arrays.stream(ids).mapToObj(id -> copy.value((int) id))).isEqualTo(VALUES);
        assertThat(hashes)
                .isEqualTo(VALUES.stream().mapToLong(StructuralHash::hash).toArray());
        assertThat(copy.value(0)).isNull();
        assertThat(copy.longest()).isEqualTo(999);
    }

    @Test
    void prefetchingIgnoresWordsThatAreNoIds() {
        Dictionary values = Dictionary.of(STRINGS);
        VALUES.forEach(values::add);

        assertThat(values.prefetchValues(new long[] {-1, 0, values.size(), 1L << 40}, 0, 9))
                .isZero();
    }

    @Test
    void onlyADictionaryThatIsNotFlatRemembersObjects() {
        Dictionary repeated = Dictionary.of(STRINGS);
        Dictionary flat = Dictionary.flat(STRINGS, 0, 0);
        int id = repeated.add("value");
        flat.add("value");

        assertThat(repeated.value(id)).isSameAs(repeated.value(id));
        assertThat(flat.value(id)).isEqualTo("value").isNotSameAs(flat.value(id));
    }

    @Test
    void invalidUtf8AddsNothing() {
        Dictionary strings = Dictionary.flat(STRINGS, 0, 0);
        byte[] bytes = Arrays.copyOf("123456789é".getBytes(StandardCharsets.UTF_8), 32);

        assertThat(strings.addUtf8(bytes, 0, 10)).isEqualTo(-1);
        assertThat(strings.addUtf8(bytes, 0, 11)).isEqualTo(1);
        assertThat(strings.value(1)).isEqualTo("123456789é");
    }

    @Test
    void anObjectMakesItUnencoded() {
        Dictionary strings = Dictionary.of(STRINGS);
        strings.add("encoded");
        assertThat(strings.isEncodedBy(STRINGS)).isTrue();
        Object other = new Object();

        assertThat(strings.value(strings.addObject(other))).isSameAs(other);
        assertThat(strings.isEncodedBy(STRINGS)).isFalse();
        assertThat(strings.value(1)).isEqualTo("encoded");
    }

    @Test
    void appendingLeavesEarlierBytesAloneAndStaysWithinBothArrays() {
        Seeds.each("DictionaryTest.append", 50, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            int longest = 1 << random.nextInt(9);
            List<String> strings = random.ints(30, 0, longest + 1)
                    .mapToObj(length -> Character.toString('a' + length % 26).repeat(length))
                    .toList();
            Dictionary source = Dictionary.flat(STRINGS, 0, 0);
            strings.forEach(source::add);
            source.seal(false);
            byte[] target = new byte[source.length()];

            int end = 0;
            for (int id = 1; id <= strings.size(); id++) {
                end = source.append(id, target, end);
            }

            assertThat(new String(target, 0, end, StandardCharsets.UTF_8)).isEqualTo(String.join("", strings));
        });
    }

    @Test
    void stringsThatAreAddedTogetherMustEachBeValid() {
        Dictionary strings = Dictionary.flat(STRINGS, 0, 0);
        byte[] bytes = "aéb".getBytes(StandardCharsets.UTF_8);
        long[] ids = new long[5];
        assertThat(strings.addUtf8(bytes, new int[] {0, 2, 2}, new int[] {2, 0, 2}, 3, 4, ids, 0))
                .isFalse();
        assertThat(strings.addUtf8(bytes, new int[] {0}, new int[] {2}, 1, 2, ids, 0))
                .isFalse();
        assertThat(strings.size()).isEqualTo(1);
        assertThat(strings.addUtf8(bytes, new int[] {0, 0, 1, 4}, new int[] {1, -1, 3, 0}, 4, 4, ids, 1))
                .isTrue();
        assertThat(Arrays.stream(ids, 1, 5).mapToObj(id -> strings.value((int) id)))
                .containsExactly("a", null, "éb", "");
    }

    @Test
    void anEntryInThePlaceOfARemovedOneIsTestedForAsciiAgain() {
        Dictionary strings = Dictionary.flat(STRINGS, 0, 0);
        assertThat(strings.isAscii(strings.add("ascii"))).isTrue();
        strings.removeLast();
        assertThat(strings.value(strings.add("é"))).isEqualTo("é");
        assertThat(strings.isAscii(strings.add("later"))).isTrue();
        assertThat(strings.flatView().value(1)).isEqualTo("é");
    }
}
