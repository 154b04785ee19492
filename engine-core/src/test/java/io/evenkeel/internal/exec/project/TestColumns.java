package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Puts objects into columns, and checks a function on those against calling it. */
public final class TestColumns {
    private TestColumns() {}

    public static ColumnRows columns(List<?> rows) {
        BatchBuilder builder = BatchBuilder.ofValues(TestBatches.CODECS);
        rows.forEach(builder::add);
        return new BatchView(builder.rowType()).of(builder.build());
    }

    /** Compares the results for several selections of the rows, and returns whether all were vectorised. */
    static <T> boolean isVectorized(List<T> input, SerializableFunction<T, ?> typed) throws Exception {
        return isVectorized(input, columns(input), typed);
    }

    static <T> boolean isVectorized(List<T> input, ColumnRows rows, SerializableFunction<T, ?> typed) throws Exception {
        evaluates(input, rows, typed, true);
        return evaluates(input, rows, typed, false);
    }

    /** Does the same with or without {@linkplain VectorizedFunction#merging merging} the branches. */
    @CanIgnoreReturnValue
    static <T> boolean evaluates(List<T> input, ColumnRows rows, SerializableFunction<T, ?> typed, boolean merges)
            throws Exception {
        SerializableFunction<Object, Object> function = Projections.untyped(typed);
        ComputedColumns computed = rows.records()
                .computed(function, rows.columns().length)
                .orElseThrow(() -> new AssertionError(
                        LambdaAnalyzer.whyOpaque(function, rows.records().form())
                                .orElse("no column holds its results")));
        RowForm form = rows.records().form();
        VectorizedFunction vectorized = merges
                ? VectorizedFunction.merging(form, function, computed.rows().form(), computed.firstColumn())
                : VectorizedFunction.of(form, function, computed.rows().form(), computed.firstColumn());
        for (IntPredicate selection : List.<IntPredicate>of(
                row -> row < 700, row -> row % 3 == 1, row -> false, row -> row == 5, row -> true)) {
            int[] positions = IntStream.range(0, rows.size()).filter(selection).toArray();
            Vector[] added = vectorized.compute(rows.columns(), rows.size(), positions, positions.length);
            if (added == null) {
                return false;
            }
            Vector[] all = Stream.of(rows.columns(), added).flatMap(Stream::of).toArray(Vector[]::new);
            List<Object> expected = new ArrayList<>();
            for (int row : positions) {
                expected.add(typed.apply(input.get(row)));
            }
            assertThat(IntStream.of(positions)
                            .mapToObj(row -> computed.rows().row(all, row))
                            .toList())
                    .isEqualTo(expected);
        }
        return true;
    }
}
