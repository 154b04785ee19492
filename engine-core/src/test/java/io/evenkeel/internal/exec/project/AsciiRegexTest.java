package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.lambda.MatchMode;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random patterns find the same groups as in the JDK. */
final class AsciiRegexTest {
    private static final List<String> CHARACTERS = List.of(
            "a",
            "a",
            "b",
            "B",
            "1",
            " ",
            ".",
            "]",
            "\\]",
            "\\d",
            "\\S",
            "\\w",
            "\\s",
            "[ab]",
            "[^a]",
            "[^]]",
            "[]a]",
            "[a-z&&b]",
            "\\p{Lower}");
    private static final List<String> COUNTS = List.of(
            "", "", "", "", "?", "*", "+", "??", "*?", "+?", "?+", "*+", "{2}", "{0}", "{1,}", "{0,2}", "{1,3}?");

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String pattern(Random random, int depth) {
        StringBuilder syntax = new StringBuilder();
        for (int terms = random.nextInt(5); terms > 0; terms--) {
            syntax.append(
                    switch (random.nextInt(depth < 2 ? 8 : 5)) {
                        case 0 -> pick(random, List.of("|", "|", "^", "$"));
                        case 5, 6, 7 ->
                            pick(random, List.of("(", "(", "(?:"))
                                    + pattern(random, depth + 1)
                                    + pick(random, List.of(")", ")", ")", ")?", ")?", "){2}"));
                        default -> pick(random, CHARACTERS) + pick(random, COUNTS);
                    });
        }
        return syntax.toString();
    }

    private static void compare(AsciiRegex regex, Pattern pattern, MatchMode mode, String text) {
        Matcher matcher = pattern.matcher(text);
        int[] expected = IntStream.range(0, mode.run(matcher) ? matcher.groupCount() + 1 : 0)
                .flatMap(group -> IntStream.of(matcher.start(group), matcher.end(group)))
                .toArray();
        byte[] bytes = ("a" + text + "a").getBytes(StandardCharsets.US_ASCII);
        assertThat(regex.match(bytes, 1, bytes.length - 1, 1) ? regex.bounds : new int[0])
                .as("%s of %s in '%s'", mode, pattern, text)
                .isEqualTo(expected);
    }

    @Test
    @Tag("scaled")
    void groupsAreThoseOfTheJdk() {
        Seeds.each("AsciiRegexTest", Scale.of(4, 400), seed -> {
            Random random = new Random(seed);
            int supported = 0;
            for (int round = 0; round < 500; round++) {
                Pattern pattern = Pattern.compile(
                        pick(random, List.of("", "", "(?i)", "(?s)")) + pattern(random, 0),
                        round % 7 == 0 ? Pattern.CASE_INSENSITIVE : 0);
                MatchMode mode = pick(random, List.of(MatchMode.values()));
                Optional<AsciiRegex> regex = AsciiRegex.of(pattern, mode);
                supported += regex.isPresent() ? 1 : 0;
                for (int texts = 0; texts < 20 && regex.isPresent(); texts++) {
                    compare(
                            regex.get(),
                            pattern,
                            mode,
                            Stream.generate(() -> pick(random, List.of("a", "a", "b", "B", "1", " ", "]", "\na")))
                                    .limit(random.nextInt(7))
                                    .collect(Collectors.joining()));
                }
            }
            assertThat(supported).isGreaterThan(300);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(a)+",
                "(a){2}",
                "(?:a?){2}",
                "(a)\\1",
                "a(?=b)",
                "(?<!a)b",
                "\\ba",
                "(?m)^a",
                "a(?i)b",
                "\\Qa\\E",
                "[a[b]]",
                "é",
                "^*",
                "a{2}{3}",
                "(?:a){600}"
            })
    void otherSyntaxIsLeftToTheJdk(String syntax) {
        assertThat(AsciiRegex.of(Pattern.compile(syntax), MatchMode.ANYWHERE)).isEmpty();
    }
}
