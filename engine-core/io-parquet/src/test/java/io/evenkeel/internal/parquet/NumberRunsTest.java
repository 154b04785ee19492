package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.format.scan.Slices;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.column.values.rle.RunLengthBitPackingHybridEncoder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Decodes what the Parquet library encoded. */
final class NumberRunsTest {

    private static final int ROWS = 20_000;

    private static NumberRuns encoded(int[] ids, int width) throws IOException {
        try (RunLengthBitPackingHybridEncoder encoder =
                new RunLengthBitPackingHybridEncoder(width, 64, 1 << 20, new HeapByteBufferAllocator())) {
            for (int id : ids) {
                encoder.writeInt(id);
            }
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            encoder.toBytes().writeAllTo(out);
            byte[] padded = Arrays.copyOf(out.toByteArray(), out.size() + Slices.SLACK);
            return new NumberRuns(new PageBytes(padded, 0, out.size()), width);
        }
    }

    /** Most ids are below the bound, some repeat for long, and the others use all bits. */
    private static int[] ids(SplittableRandom random, int width, int bound) {
        int[] ids = new int[ROWS];
        for (int row = 0; row < ROWS; ) {
            int id = random.nextInt(200) == 0 ? (int) random.nextLong(1L << width) : random.nextInt(bound);
            int end = Math.min(ROWS, row + (random.nextInt(100) == 0 ? random.nextInt(60) : 1));
            Arrays.fill(ids, row, end, id);
            row = end;
        }
        return ids;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 7, 8, 13, 14, 15, 20, 31, 32})
    void aLookupStopsAtTheFirstIdOutOfRangeAndReadingContinuesThere(int width) throws IOException {
        SplittableRandom random = new SplittableRandom(width);
        int bound = (int) Math.max(1, Math.min(50_000, (1L << width) - 1));
        long[] entries = random.longs(bound + 1).toArray();
        int[] ids = ids(random, width, bound);
        NumberRuns runs = encoded(ids, width);
        long[] words = new long[ROWS];
        int[] next = new int[1];
        for (int row = 0; row < ROWS; ) {
            int count = Math.min(ROWS - row, random.nextInt(700));
            long[] expected = Arrays.stream(ids, row, row + count)
                    .takeWhile(id -> id >= 0 && id < bound)
                    .mapToLong(id -> entries[id])
                    .toArray();
            int stored = runs.lookUp(entries, bound, words, row, count);
            assertThat(Arrays.copyOfRange(words, row, row + stored)).isEqualTo(expected);
            row += stored;
            if (stored < count) {
                runs.read(next, 1);
                assertThat(next[0]).isEqualTo(ids[row++]);
            }
        }
    }
}
