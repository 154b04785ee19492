package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DecimalWordsTest {
    @Test
    void zerosAreStrippedAsTheJdkDoes() {
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            BigInteger digits =
                    new BigInteger(random.nextInt(130), random).multiply(BigInteger.TEN.pow(random.nextInt(20)));
            BigDecimal decimal = new BigDecimal(i % 2 == 0 ? digits : digits.negate(), random.nextInt(-2, 30));
            assertThat(DecimalWords.strip(decimal)).isEqualTo(decimal.stripTrailingZeros());
        }
    }

    @Test
    void amountsInSparksDefaultTypeShareOneScaleWord() {
        for (String amount : List.of("0", "0.5", "-0.0001", "1234.56", "99999999999999.9999")) {
            BigDecimal decimal = new BigDecimal(amount).setScale(18);

            assertThat(DecimalWords.scaleWordOf(decimal)).isEqualTo(DecimalWords.scaleWord(4, 18));
            assertThat(DecimalWords.unscaledOf(decimal))
                    .isEqualTo(decimal.movePointRight(4).longValueExact());
        }
    }

    @Test
    void everyConversionGivesTheSameWords() {
        Seeds.each("DecimalWordsTest", 3, seed -> {
            Random random = new Random(seed);
            for (int i = 0; i < 20_000; i++) {
                long digits = random.nextLong() % DecimalWords.powerOfTen(random.nextInt(19));
                int given = random.nextInt(21);
                int scale = given + (random.nextBoolean() ? random.nextInt(20) : random.nextInt(50));
                check(digits, given, BigDecimal.valueOf(digits, given).setScale(scale));
            }
        });
    }

    /** The oracle tries the stored scales in turn. */
    private static void check(long digits, int given, BigDecimal decimal) {
        int scale = decimal.scale();
        int stored = IntStream.of(4, 8, 12, 16)
                .filter(step -> scale > 9
                        && step < scale
                        && decimal.stripTrailingZeros().scale() <= step)
                .findFirst()
                .orElse(scale);
        BigDecimal shortened = decimal.setScale(stored);
        boolean fits = shortened.precision() <= 18 && scale <= 64;
        long[] expected = {shortened.unscaledValue().longValue(), DecimalWords.scaleWord(stored, scale)};
        long padded = DecimalWords.scaleWord(given, scale);
        long[] unscaled = new long[1];
        long[] scaleWord = new long[1];

        assertThat(DecimalWords.toDecimal(digits, padded)).isEqualTo(decimal);
        assertThat(DecimalWords.fits(decimal)).as("%s", decimal).isEqualTo(fits);
        assertThat(DecimalWords.canonicalUnscaled(digits, padded)).isEqualTo(fits ? expected[0] : DecimalWords.NONE);
        assertThat(DecimalWords.store(digits >> 63, digits, given, scale, unscaled, scaleWord, 0))
                .isEqualTo(fits);
        if (fits) {
            assertThat(new long[] {DecimalWords.unscaledOf(decimal), DecimalWords.scaleWordOf(decimal)})
                    .isEqualTo(expected);
            assertThat(new long[] {unscaled[0], scaleWord[0]}).isEqualTo(expected);
            assertThat(DecimalWords.canonicalScaleWord(digits, padded)).isEqualTo(expected[1]);
            assertThat(DecimalWords.hasPrecision(expected[0], expected[1], 38))
                    .isEqualTo(digits == 0 ? scale - stored <= 38 : decimal.precision() <= 38);
        }
    }

    @Test
    void digitsAreCounted() {
        for (int exponent = 0; exponent <= 18; exponent++) {
            long power = BigInteger.TEN.pow(exponent).longValueExact();
            for (long number : new long[] {power - 1, power, Long.MAX_VALUE >> exponent}) {
                assertThat(DecimalWords.digits(number))
                        .isEqualTo(Long.toString(number).length());
            }
        }
    }
}
