package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class WideDecimalsTest {
    @Test
    void zerosAreStrippedAsTheJdkDoes() {
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            BigInteger digits =
                    new BigInteger(random.nextInt(130), random).multiply(BigInteger.TEN.pow(random.nextInt(20)));
            BigDecimal decimal = new BigDecimal(i % 2 == 0 ? digits : digits.negate(), random.nextInt(-2, 30));
            assertThat(WideDecimals.strip(decimal)).isEqualTo(decimal.stripTrailingZeros());
        }
        assertThat(WideDecimals.narrow(new BigDecimal("-1234.5").setScale(18)))
                .isEqualTo(new BigDecimal("-1234.5").setScale(14));
    }

    @Test
    void digitsAreCounted() {
        for (int exponent = 0; exponent <= 18; exponent++) {
            long power = BigInteger.TEN.pow(exponent).longValueExact();
            for (long number : new long[] {power - 1, power, Long.MAX_VALUE >> exponent}) {
                assertThat(WideDecimals.digits(number))
                        .isEqualTo(Long.toString(number).length());
            }
        }
    }
}
