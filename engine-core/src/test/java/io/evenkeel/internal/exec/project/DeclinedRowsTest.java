package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.Pair;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A few malformed rows are left to calls, while the others stay vectorised. */
@SuppressWarnings("NullAway") // results may be null
final class DeclinedRowsTest {
    record Line(String text) {}

    private static Object parse(Object line) {
        String[] fields = ((Line) line).text().split(",");
        try {
            return Integer.parseInt(fields[0]) < 3
                    ? Pair.of(fields[1], 0L)
                    : Pair.of(fields[1], Long.parseLong(fields[2]));
        } catch (RuntimeException e) {
            return fields.length == 3 ? Pair.of("bad " + fields[1], -1L) : null;
        }
    }

    /** Checks the results of three batches, and returns the number of calls; -1 if it gave up. */
    private static int calls(int rowsPerBadOne) {
        List<String> bad = List.of("1x,a,1", "5,b,1-", "7", "8,");
        List<Line> lines = IntStream.range(0, 2_000)
                .mapToObj(row -> new Line(
                        row / 2 % rowsPerBadOne == 0
                                ? bad.get(row / 2 / rowsPerBadOne % 4)
                                : row % 7 + ",n," + row % 5))
                .toList();
        ColumnRows rows = TestColumns.columns(lines);
        SerializableFunction<Object, Object> function = DeclinedRowsTest::parse;
        ComputedColumns computed =
                rows.records().computed(function, rows.columns().length).orElseThrow();
        VectorizedFunction vectorized = VectorizedFunction.of(
                rows.records().form(), function, computed.rows().form(), computed.firstColumn());
        int[] calls = {0};
        vectorized.fallBackTo((columns, end, positions, count) -> {
            calls[0] += count;
            return computed.compute(function, columns, end, positions, count, computed.newWriters());
        });
        for (int batch = 0; batch < 3; batch++) {
            Vector[] added = vectorized.compute(
                    rows.columns(), rows.size(), IntStream.range(0, rows.size()).toArray(), rows.size());
            if (added == null) {
                return -1;
            }
            Vector[] all = Stream.of(rows.columns(), added).flatMap(Stream::of).toArray(Vector[]::new);
            assertThat(IntStream.range(0, rows.size())
                            .mapToObj(row -> computed.rows().row(all, row))
                            .toList())
                    .isEqualTo(lines.stream().map(DeclinedRowsTest::parse).toList());
        }
        return calls[0];
    }

    @Test
    void onlyTheBadRowsAreCalled() {
        assertThat(calls(20)).isEqualTo(3 * 100);
    }

    @Test
    void manyBadRowsEndTheEvaluation() {
        assertThat(calls(2)).isEqualTo(-1);
    }
}
