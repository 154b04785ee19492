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
