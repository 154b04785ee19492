package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.vector.VectorWriter.Usage;
import io.evenkeel.testing.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class StringMatcherTest {
    private static String text(SplittableRandom random, int length) {
        return random.ints(random.nextInt(length + 1), 0, 4)
                .mapToObj(List.of("a", "b", "é", "😀")::get)
                .collect(Collectors.joining());
    }

    @Test
    void aFlatDictionaryIsNotSearchedForRowsThatAreNotNeeded() {
        VectorWriter writer = new VectorWriter(String.class, Usage.FLAT, new ObjectSizes());
        long[] needed = new long[100];
        for (int row = 0; row < needed.length; row++) {
            writer.set(row, "page " + row);
        }
        needed[7] = 1;
        long[] found = new long[needed.length];

        new StringMatcher("age", false, false).match(writer.vector(), found.length, needed, found);

        assertThat(found).isEqualTo(needed);
    }

    @Test
    void agreesWithStringsInSharedAndFlatDictionaries() {
        Seeds.each("StringMatcherTest", 100, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            String constant = text(random, 2);
            int kind = random.nextInt(4);
            BiPredicate<String, String> oracle = List.<BiPredicate<String, String>>of(
                            String::contains, String::startsWith, String::endsWith, String::equals)
                    .get(kind);
            StringMatcher matcher = new StringMatcher(constant, (kind & 1) != 0, (kind & 2) != 0);
            VectorWriter writer =
                    new VectorWriter(String.class, random.nextBoolean() ? Usage.SCAN : Usage.FLAT, new ObjectSizes());
            for (int batch = 0; batch < 4; batch++) {
                long[] expected = new long[1 + random.nextInt(50)];
                for (int row = 0; row < expected.length; row++) {
                    String value = random.nextInt(9) == 0 ? null : text(random, 4);
                    writer.set(row, value);
                    expected[row] = value != null && oracle.test(value, constant) ? 1 : 0;
                }
                long[] found = new long[expected.length];
                int rarity = 1 + random.nextInt(12);
                long[] needed = random.longs(expected.length, 0, rarity)
                        .map(draw -> draw == 0 ? 1 : 0)
                        .toArray();
                matcher.match(writer.vector(), found.length, needed, found);
                for (int row = 0; row < found.length; row++) {
                    assertThat(found[row]).isBetween(needed[row] & expected[row], (1 - needed[row]) | expected[row]);
                }
                matcher.match(writer.vector(), found.length, found);
                assertThat(found).isEqualTo(expected);
                writer.nextBatch(found.length);

                Vector nulls = new Vector();
                matcher.match(nulls, found.length, found);
                assertThat(found).containsOnly(0);
            }
        });
    }
}
