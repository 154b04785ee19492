package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.exec.project.TestColumns.columns;
import static io.evenkeel.internal.exec.project.TestColumns.isVectorized;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Loops and streams over constant lists are evaluated on vectors, with the results of calling them. */
final class UnrolledLoopsTest {
    private static final List<String> KEYWORDS = List.of("ab", "cd", "é", "ba");
    private static final List<String> NONE = List.of();
    private static final List<Integer> LIMITS = List.of(-5, 0, 7);
    private static final List<Band> BANDS = List.of(new Band("low", BigDecimal.ONE), new Band("high", BigDecimal.TEN));

    record Band(String name, BigDecimal below) {}

    record Hit(String url, int millis, BigDecimal amount) {}

    private static List<Hit> hits(long seed) {
        Random random = new Random(seed);
        return IntStream.range(0, 1_500)
                .mapToObj(row -> new Hit(
                        Long.toHexString(random.nextLong() >>> random.nextInt(64)) + (row % 20 == 0 ? "é" : ""),
                        random.nextInt(-10, 10),
                        BigDecimal.valueOf(random.nextInt(1_500), 2)))
                .toList();
    }

    private static void assertPath(boolean expected, List<SerializableFunction<Hit, ?>> functions) {
        Seeds.each("UnrolledLoopsTest", 1, seed -> {
            List<Hit> hits = hits(seed);
            ColumnRows rows = columns(hits);
            for (SerializableFunction<Hit, ?> function : functions) {
                assertThat(isVectorized(hits, rows, function))
                        .as("function %d", functions.indexOf(function))
                        .isEqualTo(expected);
            }
        });
    }

    @Test
    void streamsSearchInOrder() {
        List<String> captured = List.of("1", "f");
        assertPath(
                true,
                List.of(
                        hit -> KEYWORDS.stream().anyMatch(hit.url()::contains),
                        hit -> captured.stream().noneMatch(word -> hit.url().startsWith(word)),
                        hit -> LIMITS.stream().allMatch(limit -> hit.millis() != limit),
                        hit -> NONE.stream().allMatch(hit.url()::contains) ? hit.millis() + 1 : 0,
                        hit -> new Band(
                                KEYWORDS.stream()
                                        .filter(hit.url()::contains)
                                        .findFirst()
                                        .orElse("other"),
                                hit.amount()),
                        hit -> new Band(
                                BANDS.stream()
                                        .filter(band -> hit.amount().compareTo(band.below()) < 0)
                                        .map(Band::name)
                                        .findFirst()
                                        .orElse("top"),
                                hit.amount()),
                        hit -> LIMITS.stream()
                                .map(limit -> hit.millis() - limit)
                                .anyMatch(difference -> difference == 1)));
    }

    private static String firstKeyword(Hit hit) {
        for (String word : KEYWORDS) {
            if (hit.url().contains(word)) {
                return word;
            }
        }
        return "none";
    }

    private static long score(Hit hit) {
        long score = hit.millis();
        for (int limit : LIMITS) {
            if (hit.millis() < limit) {
                break;
            }
            for (int factor : LIMITS) {
                if (factor != 0) {
                    score = 3 * score + (long) factor * limit;
                }
            }
        }
        return score;
    }

    @Test
    void loopsMayNestAndEndEarly() {
        assertPath(true, List.of(UnrolledLoopsTest::firstKeyword, UnrolledLoopsTest::score));
    }

    @Test
    void longListsAndFailuresAreLeftToTheFunction() {
        List<Integer> many = List.copyOf(IntStream.range(0, 33).boxed().toList());
        assertPath(
                false,
                List.of(
                        hit -> many.stream().anyMatch(number -> hit.millis() == number),
                        hit -> LIMITS.stream().anyMatch(limit -> 100 / (hit.millis() - limit) > 200)));
    }
}
