package io.evenkeel.internal.sort;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class KeyNormalizerTest {

    /** The limits of each length in UTF-8, and surrogates, which pair up by chance. */
    private static final String CHARACTERS =
            "\0a\u007f\u0080\u00ff\u07ff\u0800\ud7ff\ud800\udbff\udc00\udfff\ue000\uffff";

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(5), 0, CHARACTERS.length()).forEach(at -> text.append(CHARACTERS.charAt(at)));
        return text.toString();
    }

    /** Has up to 25 digits, many of them zeros, so that equal numbers are stored both as words and as objects. */
    private static BigDecimal decimal(Random random) {
        BigDecimal number = new BigDecimal(
                new BigInteger(random.nextInt(66), random), random.nextInt(random.nextBoolean() ? 3 : 160) - 80);
        return (random.nextBoolean() ? number : number.negate()).setScale(number.scale() + random.nextInt(6));
    }

    private static <T extends Comparable<T>> void check(Function<Random, T> generator) {
        Seeds.each("KeyNormalizerTest", 2, seed -> {
            Random random = new Random(seed);
            List<T> values = IntStream.range(0, 3_000)
                    .mapToObj(row -> generator.apply(random))
                    .toList();
            BatchBuilder builder = BatchBuilder.ofKeys(new RecordedTask(0, 0).codecs());
            values.forEach(builder::add);
            Batch keys = builder.build();
            for (KeyOrder order : List.of(KeyOrder.ASCENDING, KeyOrder.DESCENDING)) {
                KeyNormalizer normalizer = Objects.requireNonNull(KeyNormalizer.of(keys.rowType(), order, Map.of()));
                byte[][] normalized = new byte[values.size()][];
                Arrays.setAll(normalized, row -> {
                    ByteWriter out = new ByteWriter(0);
                    normalizer.write(keys, row, out);
                    return out.toByteArray();
                });
                assertThat(IntStream.range(0, values.size())
                                .boxed()
                                .sorted(Comparator.comparing(row -> normalized[row], Arrays::compareUnsigned))
                                .map(values::get))
                        .isEqualTo(values.stream().sorted(order).toList());
            }
        });
    }

    @Test
    void theBytesOfStringsHaveTheOrderOfTheirChars() {
        check(KeyNormalizerTest::text);
    }

    @Test
    void theBytesOfDecimalsHaveTheOrderOfTheirValues() {
        check(KeyNormalizerTest::decimal);
    }
}
