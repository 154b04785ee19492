package io.evenkeel.internal.exec.aggregate;

import static io.evenkeel.internal.exec.project.TestColumns.columns;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.project.ColumnRows;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Only a function that adds its two decimals is replaced. */
final class DecimalAdditionsTest {
    private static boolean isReplaced(SerializableBiFunction<BigDecimal, BigDecimal, BigDecimal> function) {
        return DecimalAdditions.canReplace(Combiners.reducing(function));
    }

    @Test
    void anAdditionIsRecognized() {
        assertThat(isReplaced(BigDecimal::add)).isTrue();
        assertThat(isReplaced((sum, next) -> next.add(sum))).isTrue();
    }

    @Test
    void otherFunctionsAreCalled() {
        assertThat(isReplaced(BigDecimal::subtract)).isFalse();
        assertThat(isReplaced((sum, next) -> sum.add(sum))).isFalse();
        assertThat(isReplaced((sum, next) -> sum.add(next.abs()))).isFalse();
        assertThat(isReplaced((sum, next) -> sum.add(next, MathContext.DECIMAL32)))
                .isFalse();
        assertThat(isReplaced((sum, next) -> next.signum() < 0 ? sum : sum.add(next)))
                .isFalse();
        assertThat(isReplaced((sum, next) -> next.signum() >= 0 ? sum.add(next) : sum))
                .isFalse();
    }

    @Test
    void rowsAreAddedUpToTheFirstThatNeedsTheFunction() {
        for (String last : List.of("0.5", "9999999999999999.99")) {
            ColumnRows decimals = columns(
                    Stream.of("1.50", "7", "-0.25", last).map(BigDecimal::new).toList());
            RowValues rows = new RowValues(RowWork.ofSteps(List.of()), 4);
            rows.takeAll(0, 4);
            rows.leave(Map.of(), decimals.columns());
            long[] states = new long[4];

            assertThat(DecimalAdditions.addAll(decimals.records().form(), rows, 0, new int[] {~0, ~1, 0, 0}, states))
                    .isEqualTo(3);
            assertThat(states).containsExactly(125, 2, 7, 0);
        }
    }
}
