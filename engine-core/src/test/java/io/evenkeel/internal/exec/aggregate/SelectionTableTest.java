package io.evenkeel.internal.exec.aggregate;

import static io.evenkeel.internal.exec.aggregate.AggregationScene.byKey;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.expected;
import static io.evenkeel.internal.exec.project.TestColumns.columns;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.record.Pair;
import io.evenkeel.sort.Ordering;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reduce function that only compares fields is not called, and keeps the rows that it would. */
@SuppressWarnings("NullAway") // components may be null
final class SelectionTableTest {
    @TempDir
    private Path temp;

    private record Version(long id, Integer rank, Instant time, LocalDate day, BigDecimal price, String note) {}

    private static final List<SerializableBiFunction<Version, Version, Version>> COMPARING = List.of(
            (a, b) -> b,
            (a, b) -> a.note().compareTo(b.note()) > 0 ? a : b,
            (a, b) -> a.id() < b.id() || (a.id() == b.id() && b.note().compareTo(a.note()) <= 0) ? a : b,
            (a, b) -> a.id() < b.id() ? a : b,
            (a, b) -> b.time().isAfter(a.time()) ? b : a,
            (a, b) -> a.price().compareTo(b.price()) >= 0 ? a : b,
            (a, b) -> a.rank() == null || (b.rank() != null && b.rank() > a.rank()) ? b : a,
            SelectionTableTest::newer,
            largest(Ordering.descending(Version::day)
                    .then(Ordering.ascending(Version::rank).nullsLast())));

    private static SerializableBiFunction<Version, Version, Version> largest(Ordering<Version> order) {
        return (a, b) -> order.compare(a, b) < 0 ? b : a;
    }

    private static Version newer(Version a, Version b) {
        int order = a.day().compareTo(b.day());
        order = order != 0 ? order : b.time().compareTo(a.time());
        return order > 0 || (order == 0 && a.id() != b.id()) ? a : b;
    }

    private static Combiner<Object, Object> reducing(SerializableBiFunction<Version, Version, Version> function) {
        return Combiners.untyped(Combiners.reducing(function));
    }

    private static SelectionInput analyze(SerializableBiFunction<Version, Version, Version> function) {
        return new SelectionInput(
                Selection.of((ObjectCombiner<?, ?>) reducing(function)).orElseThrow());
    }

    /** From row 9,000 on there are nulls and other scales. */
    private static Version version(int row, Random random) {
        long[] ids = {Long.MIN_VALUE, -1, 0, Long.MAX_VALUE};
        boolean isOdd = row >= 9_000 && random.nextBoolean();
        return new Version(
                ids[random.nextInt(ids.length)],
                isOdd ? null : random.nextInt(-2, 2),
                Instant.ofEpochMilli(500L * random.nextInt(-2, 2)),
                LocalDate.ofEpochDay(random.nextInt(-1, 1)),
                BigDecimal.valueOf(random.nextInt(-5, 30), isOdd ? 1 : 2),
                "é".repeat(random.nextInt(3)) + row);
    }

    @Test
    void theSameRowsAreKeptBeforeAndAfterWordsStopBeingComparable() {
        Seeds.each("SelectionTableTest", 1, seed -> {
            Random random = new Random(seed);
            List<Pair<Object, Object>> rows = IntStream.range(0, 10_000)
                    .mapToObj(row -> new Pair<Object, Object>(random.nextInt(3_000), version(row, random)))
                    .toList();
            for (var function : COMPARING) {
                Combiner<Object, Object> combiner = reducing(function);
                try (AggregationScene scene = new AggregationScene(temp, AggregationScene.PLENTY)) {
                    scene.feedsBatches = true;
                    assertThat(byKey(scene.single(combiner, rows))).isEqualTo(expected(combiner, rows));
                    assertThat(byKey(scene.merge(combiner, rows))).isEqualTo(expected(combiner, rows));
                }
            }
        });
    }

    @Test
    void theComparedFieldsAreReadAsWords() {
        ColumnRows rows = columns(List.of(version(0, new Random(1))));

        assertThat(COMPARING)
                .allMatch(function -> analyze(function).newComparedFields().load(rows, new int[] {0}, 1));
    }

    @Test
    @SuppressWarnings("BigDecimalEquals") // it also compares the scales
    void aFunctionThatDependsOnMoreThanSignsIsCalled() {
        List<SerializableBiFunction<Version, Version, Version>> functions = List.of(
                (a, b) -> a.id() - b.id() < 0 ? a : b,
                (a, b) -> a.id() < b.rank() ? a : b,
                (a, b) -> a.id() > 0 ? a : b,
                (a, b) -> a.price().equals(b.price()) ? a : b,
                (a, b) -> a.note().compareToIgnoreCase(b.note()) > 0 ? a : b);

        assertThat(functions).allMatch(function -> analyze(function).newComparedFields() == null);
    }

    @Test
    void aTableThatBeganWithSingleRowsGoesOnInColumns() throws Exception {
        GroupTable table = new GroupTable(reducing(SelectionTableTest::newer), TestBatches.CODECS);
        table.add(RowType.LONG, 1L, version(0, new Random(1)));
        assertThat(table.storesRows()).isFalse();

        assertThat(table.expectColumns()).isTrue();
        table.clear(false);

        assertThat(table.storesRows()).isTrue();
        assertThat(table.expectColumns()).isFalse();
    }
}
