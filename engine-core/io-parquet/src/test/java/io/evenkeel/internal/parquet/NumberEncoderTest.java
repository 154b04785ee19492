package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.Seeds;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.junit.jupiter.api.Test;

final class NumberEncoderTest {
    @Test
    void equalValuesKeepTheirIdWhileTheRangeOfAChunkChanges() {
        Seeds.each("NumberEncoderTest", 50, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            NumberEncoder encoder = new NumberEncoder(PrimitiveTypeName.INT64);
            Map<Long, Integer> ids = new HashMap<>();
            for (int page = 0; page < 20; page++) {
                int shift = random.nextInt(12) == 0 ? 0 : 63 - random.nextInt(14);
                long[] values = random.longs(random.nextInt(3) * 150L)
                        .map(value -> value >> shift)
                        .toArray();
                Arrays.stream(values).forEach(encoder::add);
                encoder.completeDictionary();
                assertThat(Arrays.copyOf(encoder.ids(), values.length))
                        .isEqualTo(Arrays.stream(values)
                                .mapToInt(value -> ids.computeIfAbsent(value, unused -> ids.size()))
                                .toArray());
                encoder.clearPage();
                if (random.nextInt(6) == 0) {
                    encoder.reset();
                    ids.clear();
                }
            }
        });
    }
}
