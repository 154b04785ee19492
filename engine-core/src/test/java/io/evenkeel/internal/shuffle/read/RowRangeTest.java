package io.evenkeel.internal.shuffle.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.shuffle.MapSizes;
import io.evenkeel.internal.shuffle.MapSpan;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class RowRangeTest {

    @Test
    void spansHoldEveryRowOnceAndInOrderWhateverTheEstimates() {
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            int maps = 1 + random.nextInt(50);
            int parts = 2 + random.nextInt(40);
            List<MapSpan> spans = new MapSizes(sizes(random, maps), sizes(random, maps)).spans(parts, 1, 1.0 / 16);
            long[] rows = sizes(random, seed % 10 == 0 ? 1 + random.nextInt(50) : maps);
            long[] read = new long[rows.length];
            boolean isInOrder = true;
            int lastMap = 0;
            for (int part = 0; part < parts; part++) {
                RowRange[] ranges = RowRange.of(ShufflePartitionSpec.of(0, 1, part, parts, spans), rows);
                for (int map = 0; map < rows.length; map++) {
                    if (!ranges[map].isEmpty()) {
                        isInOrder &= map >= lastMap && ranges[map].from() == read[map];
                        read[map] = ranges[map].to();
                        lastMap = map;
                    }
                }
            }
            assertThat(isInOrder).as("seed %d", seed).isTrue();
            assertThat(read).as("seed %d", seed).isEqualTo(rows);
        }
    }

    @Test
    void eachLargeRowGetsAPartOfItsOwn() {
        long[] rows = {900, 1, 1, 1, 1, 1, 900};
        MapSizes sizes = new MapSizes(rows, new long[] {900, 1 << 20, 1 << 20, 1 << 20, 1 << 20, 1 << 20, 900});
        assertThat(sizes.skewOfEqualParts(5, 1, 1)).isGreaterThan(4.9);

        List<MapSpan> spans = sizes.spans(5, 1, 1);
        for (int part = 0; part < 5; part++) {
            RowRange[] ranges = RowRange.of(ShufflePartitionSpec.of(0, 1, part, 5, spans), rows);
            assertThat(Arrays.stream(ranges, 1, 6).filter(range -> !range.isEmpty()))
                    .hasSize(1);
        }
    }

    /** Returns zeros, ones and numbers of all magnitudes. */
    private static long[] sizes(Random random, int maps) {
        return LongStream.generate(() -> random.nextLong(1L << Math.max(1, random.nextInt(60) - 20)))
                .limit(maps)
                .toArray();
    }
}
