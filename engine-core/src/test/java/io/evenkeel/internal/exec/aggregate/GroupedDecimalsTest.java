package io.evenkeel.internal.exec.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GroupedDecimalsTest {
    private static final int[] SCALES = {0, 2, 2, 2, 4, -1, 18, 25};

    /** The larger the key, the more scales and digits its terms have. */
    private static BigDecimal term(int key, Random random) {
        BigInteger digits = new BigInteger(random.nextInt(4) == 0 ? 0 : random.nextInt(10 + key % 60), random);
        return new BigDecimal(random.nextBoolean() ? digits : digits.negate(), SCALES[random.nextInt(1 + key / 60)]);
    }

    @Test
    void sumsOfColumnsHaveTheValueAndScaleOfExactSums(@TempDir Path directory) {
        Seeds.each("GroupedDecimalsTest", 3, seed -> {
            Random random = new Random(seed);
            List<Pair<Object, Object>> rows = new ArrayList<>();
            Map<Object, BigDecimal> expected = new HashMap<>();
            for (int row = 0; row < 10_000; row++) {
                int key = random.nextInt(60 * SCALES.length);
                BigDecimal term = term(key, random);
                rows.add(Pair.of(key, term));
                expected.merge(key, term, BigDecimal::add);
            }

            Map<Object, BigDecimal> actual = new HashMap<>();
            try (AggregationScene scene = new AggregationScene(directory, AggregationScene.PLENTY)) {
                scene.feedsBatches = true;
                scene.single(Combiners.untyped(new DecimalCombiner()), rows)
                        .forEach(group -> actual.put(group.key(), DecimalCombiner.sum((Object[]) group.value())));
            }
            assertThat(actual).isEqualTo(expected);
        });
    }
}
