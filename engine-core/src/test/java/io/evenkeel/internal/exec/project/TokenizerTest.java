package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.testing.Seeds;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link String#split} is the oracle. */
final class TokenizerTest {
    private static final List<String> PIECES =
            List.of(" ", " ", "\t", ",", "+", "a", "Word", "7", "é", "\u00A0", "😀", "\uD800");

    @ParameterizedTest
    @ValueSource(strings = {" ", " +", "\\+", "\\++", "\\s", "\\s+", "\\W+", "\\S", "[ ,é]", "[^a-z]+", "\\P{L}+"})
    void thePartsAreThoseOfTheJdk(String regex) {
        Seeds.each("TokenizerTest", 1, seed -> {
            Random random = new Random(seed);
            for (int limit : new int[] {0, -1}) {
                Tokenizer tokenizer = new Tokenizer(Pattern.compile(regex), limit);
                Dictionary strings = Dictionary.flat(Concatenation.STRINGS, 0, 0);
                for (int row = 0; row < 500; row++) {
                    String text = random.ints(random.nextInt(6), 0, PIECES.size())
                            .mapToObj(PIECES::get)
                            .collect(Collectors.joining());
                    List<String> expected = List.of(text.split(regex, limit));
                    Dictionary parts = Dictionary.flat(Concatenation.STRINGS, 0, 0);
                    int id = strings.add(text);

                    assertThat(expected.size() > 1 && tokenizer.split(strings, id, expected.size() - 1, parts))
                            .isFalse();
                    assertThat(tokenizer.split(strings, id, Batch.MAX_ROWS, parts))
                            .isTrue();
                    assertThat(IntStream.range(1, parts.size())
                                    .mapToObj(parts::decode)
                                    .toList())
                            .as("'%s', limit %d", text, limit)
                            .isEqualTo(expected);
                }
            }
        });
    }
}
