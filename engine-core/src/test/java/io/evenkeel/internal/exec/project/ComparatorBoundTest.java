package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableComparator;
import io.evenkeel.internal.exec.operator.TopHeap;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.sort.Ordering;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A top-n by a comparator selects the rows that a stable sort does, and creates few others if the comparator is
 * understood.
 */
@SuppressWarnings("NullAway") // components may be null
final class ComparatorBoundTest {
    private static final int BATCHES = 20;
    private static final int BATCH_ROWS = 2_000;
    private static final int TOP = 30;

    record Score(long id, Integer points, double share, String name) {}

    @Test
    void comparisonsOfNumbersRejectRowsOnVectors() throws Exception {
        List<SerializableComparator<Score>> orders = List.of(
                SerializableComparator.comparing(Score::points).thenComparing(Score::name),
                SerializableComparator.comparing(Score::share).reversed(),
                Ordering.descending(Score::points).nullsFirst().then(Ordering.ascending(Score::name)),
                (left, right) -> Long.compare(right.id(), left.id()));
        for (SerializableComparator<Score> order : orders) {
            assertThat(createdRows(order)).as("order %d", orders.indexOf(order)).isLessThan(BATCHES * BATCH_ROWS / 2);
        }
    }

    @Test
    void anyOtherComparatorGetsAllRows() throws Exception {
        assertThat(createdRows((left, right) -> (int) (left.id() % 99 - right.id() % 99)))
                .isEqualTo(BATCHES * BATCH_ROWS);
    }

    @Test
    void anOrderingOfDoublesLeavesItsTiesToTheComparator() throws Exception {
        assertThat(createdRows(Ordering.descending(Score::share))).isEqualTo(BATCHES * BATCH_ROWS);
    }

    private static int createdRows(SerializableComparator<Score> order) throws Exception {
        TopHeap<Score, Score> heap = new TopHeap<>(TOP, order);
        List<Score> created = new ArrayList<>();
        Sink<Score> top = row -> {
            if (heap.admits(row)) {
                heap.add(row, row);
            }
            return created.add(row);
        };
        ColumnSink sink = new CandidateSink(
                top, new DynamicFilter(SameValue.function(), key -> true, new ComparatorBound(order, heap::bound)));
        List<Score> all = new ArrayList<>();
        Random random = new Random(5);
        for (int batch = 0; batch < BATCHES; batch++) {
            List<Score> rows =
                    Stream.generate(() -> score(random)).limit(BATCH_ROWS).toList();
            all.addAll(rows);
            assertThat(sink.acceptAll(TestColumns.columns(rows))).isEqualTo(BATCH_ROWS);
        }
        assertThat(heap.sorted())
                .isEqualTo(all.stream().sorted(order).limit(TOP).toList());
        return created.size();
    }

    private static Score score(Random random) {
        boolean isOdd = random.nextInt(4_000) == 0;
        return new Score(
                random.nextLong(),
                isOdd ? null : random.nextInt(500),
                isOdd ? Double.NaN : random.nextGaussian(),
                "n" + random.nextInt(9));
    }
}
