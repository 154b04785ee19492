package io.evenkeel.internal.exec.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableBiFunction;
import java.math.BigDecimal;
import java.math.MathContext;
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
}
