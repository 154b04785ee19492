package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.exec.project.TestColumns.isVectorized;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The kernels of decimals return what the JDK does for scales whose trailing zeros are omitted. */
final class LongScalesTest {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);
    private static final BigDecimal LIMIT = new BigDecimal("12.5");

    record Line(BigDecimal price, BigDecimal rate, int count, String text) {}

    private static final List<SerializableFunction<Line, ?>> EXACT = List.of(
            line -> line.price().add(line.rate()),
            line -> line.price().subtract(LIMIT).negate(),
            line -> line.price().multiply(BigDecimal.valueOf(line.count())).abs(),
            line -> line.price().multiply(line.rate()),
            line -> line.price().multiply(line.rate()).setScale(2, RoundingMode.HALF_EVEN),
            line -> line.price().setScale(line.count(), RoundingMode.CEILING),
            line -> line.price().divide(LIMIT, 6, RoundingMode.HALF_UP),
            line -> line.price().divide(HUNDRED),
            line -> Pair.of(line.price().max(line.rate()), line.price().min(LIMIT)),
            line -> line.price().compareTo(line.rate()),
            line -> line.price().compareTo(LIMIT) >= 0
                    ? line.price().longValue()
                    : line.rate().intValue(),
            line -> line.price().doubleValue(),
            line -> Pair.of(line.price().movePointRight(2), line.rate().movePointLeft(line.count())),
            line -> BigDecimal.valueOf(1_000_000L * line.count(), line.count()),
            line -> new BigDecimal(line.text()));

    /** The results of these often have too many digits. */
    private static final List<SerializableFunction<Line, ?>> LONG = List.of(
            line -> line.price().divide(LIMIT, RoundingMode.DOWN),
            line -> line.price().divide(LIMIT, line.count(), RoundingMode.UP),
            line -> line.price().movePointRight(line.count()),
            line -> line.price().multiply(line.rate()).multiply(line.rate()).add(line.price()));

    private static Line line(BigDecimal price, BigDecimal rate, Random random) {
        return new Line(
                price,
                rate,
                random.nextInt(20),
                BigDecimal.valueOf(random.nextInt(9_999), 2)
                        .setScale(random.nextInt(2, 15))
                        .toPlainString());
    }

    @Test
    void amountsOfScale18AreVectorized() {
        Seeds.each("LongScalesTest", 2, seed -> {
            Random random = new Random(seed);
            List<Line> lines = Stream.generate(() -> line(
                            BigDecimal.valueOf(random.nextInt(-99_999, 99_999), 2)
                                    .setScale(18),
                            BigDecimal.valueOf(random.nextInt(300), 3).setScale(18),
                            random))
                    .limit(1_000)
                    .toList();
            for (SerializableFunction<Line, ?> function : EXACT) {
                assertThat(isVectorized(lines, function))
                        .as("function %d", EXACT.indexOf(function))
                        .isTrue();
            }
        });
    }

    /** A function gives up for all rows if one overflows, so each input repeats two rows. */
    @Test
    void anyScalesGiveTheResultsOfTheJdk() {
        Seeds.each("LongScalesTest", 2, seed -> {
            Random random = new Random(seed);
            int vectorized = 0;
            for (int round = 0; round < 150; round++) {
                Line one = line(decimal(random), decimal(random), random);
                Line other = random.nextBoolean() ? one : line(decimal(random), decimal(random), random);
                List<Line> lines = List.of(one, other, one, other, other, one);
                for (var function : Stream.concat(EXACT.stream(), LONG.stream()).toList()) {
                    vectorized += isVectorized(lines, function) ? 1 : 0;
                }
            }
            assertThat(vectorized).isGreaterThan(1_000);
        });
    }

    private static BigDecimal decimal(Random random) {
        int digits = random.nextInt(random.nextBoolean() ? 5 : 14);
        return BigDecimal.valueOf(random.nextLong() >> random.nextInt(20, 64), digits)
                .setScale(digits + random.nextInt(random.nextBoolean() ? 18 : 32));
    }
}
