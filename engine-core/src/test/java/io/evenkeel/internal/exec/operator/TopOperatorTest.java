package io.evenkeel.internal.exec.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A top-n with little memory passes on more rows, whose stable sort still begins with the best ones. */
class TopOperatorTest {
    private static final int COUNT = 100;
    private static final Comparator<Object> ORDER = Comparator.comparing(key -> (Integer) key);

    private static List<Pair<Object, Object>> best(List<Pair<Object, Object>> rows) {
        return rows.stream()
                .sorted(Comparator.comparing(Pair::key, ORDER))
                .limit(COUNT)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"1, 5000, 5000", "20000, 200, 1000", "1000000, 100, 100"})
    void rowsBeyondTheLimitArePassedOn(long maxBytes, int fewest, int most) throws Exception {
        Random random = new Random(1);
        List<Pair<Object, Object>> rows = IntStream.range(0, 5_000)
                .mapToObj(row -> new Pair<Object, Object>(random.nextInt(300), row + "x".repeat(500)))
                .toList();
        List<Pair<Object, Object>> selected = new ArrayList<>();
        try (var top =
                new TopOperator(COUNT, ORDER).open(new IteratorRecords<>(rows.iterator()), maxBytes, bytes -> true)) {
            assertThat(top.tryAdvance(selected::add)).isTrue();
            assertThat(top.forEachRemaining(selected::add)).isTrue();
        }
        assertThat(selected.size()).isBetween(fewest, most);
        assertThat(best(selected)).isEqualTo(best(rows));
    }
}
