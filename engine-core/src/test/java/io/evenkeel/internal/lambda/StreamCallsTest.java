package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A function's own streams and lists are pure, unless user code with an effect or an unstable order can get into them.
 */
final class StreamCallsTest {
    private static final List<String> WORDS = List.of("a", "b");
    private static final Set<String> UNORDERED = Set.of("a", "b");
    private static final AtomicInteger CALLS = new AtomicInteger();

    record Page(int id, String text, List<String> tags) {}

    /** The JDK calls these methods where no analysed code does. */
    record Counting(String word) implements Comparable<Counting> {
        @Override
        public int compareTo(Counting other) {
            return CALLS.incrementAndGet();
        }

        @Override
        public String toString() {
            return word + CALLS.incrementAndGet();
        }
    }

    private static void assertPurity(boolean isPure, List<SerializableFunction<Page, ?>> functions) {
        for (SerializableFunction<Page, ?> function : functions) {
            assertThat(LambdaAnalyzer.isPure(function))
                    .as("function %d: %s", functions.indexOf(function), LambdaAnalyzer.whyOpaque(function, null))
                    .isEqualTo(isPure);
            assertThat(LambdaAnalyzer.isRemovable(function)).isFalse();
        }
    }

    private static List<Counting> counting(String text) {
        List<Counting> all = new ArrayList<>();
        for (String word : WORDS) {
            all.add(new Counting(word + text));
        }
        return all;
    }

    @Test
    void ownSourcesArePure() {
        assertPurity(
                true,
                List.of(
                        page -> page.text().chars().anyMatch(code -> code > 127),
                        page -> WORDS.stream()
                                .filter(word -> page.text().contains(word))
                                .findFirst()
                                .orElse(""),
                        page -> Arrays.stream(page.text().split(" "))
                                .distinct()
                                .map(Counting::new)
                                .collect(Collectors.toList()),
                        page -> Stream.of(page.text(), "x")
                                .map(String::trim)
                                .sorted()
                                .collect(Collectors.joining(",")),
                        page -> IntStream.range(0, page.id())
                                .flatMap(i -> IntStream.range(0, i))
                                .max()
                                .orElse(0),
                        page -> Arrays.asList(page, new Page(0, "", List.of())),
                        page -> List.of(new Counting(page.text())),
                        page -> counting(page.text())));
    }

    @Test
    void effectsAndUnknownOrdersAreImpure() {
        assertPurity(
                false,
                List.of(
                        page -> page.tags().stream().anyMatch(String::isEmpty),
                        page -> UNORDERED.stream().findFirst(),
                        page -> List.of(page.tags()).contains(new ArrayList<String>()),
                        page -> page.text().chars().parallel().sum(),
                        page -> page.text().chars().anyMatch(code -> CALLS.incrementAndGet() > code),
                        page -> WORDS.stream()
                                .flatMap(word -> UNORDERED.stream())
                                .toList(),
                        page -> WORDS.stream().map(Counting::new).sorted().toList(),
                        page -> WORDS.stream()
                                .map(Counting::new)
                                .map(String::valueOf)
                                .toList(),
                        page -> Stream.of(new Counting("a"), new Counting("b"))
                                .sorted()
                                .toList(),
                        page -> String.format("%s", (Object[]) new Counting[] {new Counting("a")}),
                        page -> counting("").stream().sorted().toList(),
                        page -> counting("").toString()));
    }

    @Test
    void onlyTheFieldsThatItUsesAreRead() {
        SerializableFunction<Page, ?> words =
                page -> WORDS.stream().map(word -> word + page.id()).toList();

        assertThat(LambdaAnalyzer.analyze(words, null).read(PartsRead.ALL).parts())
                .containsOnlyKeys(PartsRead.accessor(Page.class, "id"));
    }
}
