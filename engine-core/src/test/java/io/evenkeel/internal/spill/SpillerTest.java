package io.evenkeel.internal.spill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.ByteSize;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A spill file returns what was written, or fails. */
final class SpillerTest {

    private static final RowType STRINGS = TestBatches.typeOf("");

    @TempDir
    Path temp;

    private static SpillSettings settings(int blockBytes, boolean compress, int batchSize) {
        return new SpillSettings(2, new ByteSize(64), new ByteSize(blockBytes), compress, batchSize);
    }

    @Test
    void returnsTheRowsOfEachPartitionInOrder() {
        Seeds.each("SpillerTest", 15, seed -> {
            Random random = new Random(seed);
            SpillSettings settings = settings(64 + random.nextInt(9000), random.nextBoolean(), 1 + random.nextInt(300));
            List<List<String>> expected = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            try (SpillScene scene = new SpillScene(temp, 1000, settings)) {
                try (Spiller spiller = new Spiller(scene.context(), STRINGS, expected.size())) {
                    for (int batch = random.nextInt(9); batch > 0; batch--) {
                        int partition = random.nextInt(expected.size());
                        List<String> rows = TestBatches.strings(random, random.nextInt(300), 20_000);
                        spiller.write(partition, TestBatches.batch(STRINGS, rows));
                        expected.get(partition).addAll(rows);
                    }
                    for (int partition : new int[] {2, 0, 1, 2}) {
                        assertThat(TestBatches.drain(spiller.read(partition))).isEqualTo(expected.get(partition));
                    }
                }
                scene.assertNothingLeft();
            }
        });
    }

    @Test
    void detectsEveryFlippedBitAndEveryTruncation() throws IOException {
        for (boolean compress : new boolean[] {true, false}) {
            try (SpillScene scene = new SpillScene(temp, 1000, settings(256, compress, 100));
                    Spiller spiller = new Spiller(scene.context(), STRINGS, 1)) {
                spiller.write(0, TestBatches.batch(STRINGS, TestBatches.strings(new Random(11), 20, 30)));
                spiller.finish();
                Path file = scene.filesLeft().get(0);
                byte[] good = Files.readAllBytes(file);
                assertThat(good.length < spiller.size(0) - 20 * Long.BYTES).isEqualTo(compress);
                for (int at = 0; at < good.length; at += compress ? 1 : 7) {
                    byte[] bad = good.clone();
                    bad[at] ^= (byte) (1 << at % 8);
                    assertCorrupt(spiller, file, bad);
                    assertCorrupt(spiller, file, Arrays.copyOf(good, at));
                }
            }
        }
    }

    @Test
    void detectsSwappedBlocks() throws IOException {
        try (SpillScene scene = new SpillScene(temp, 1000, settings(256, false, 1));
                Spiller spiller = new Spiller(scene.context(), STRINGS, 1)) {
            spiller.write(0, TestBatches.batch(STRINGS, List.of("first", "other")));
            spiller.finish();
            Path file = scene.filesLeft().get(0);
            byte[] good = Files.readAllBytes(file);
            byte[] swapped = new byte[good.length];
            System.arraycopy(good, 0, swapped, good.length / 2, good.length / 2);
            System.arraycopy(good, good.length / 2, swapped, 0, good.length / 2);
            assertCorrupt(spiller, file, swapped);
        }
    }

    private static void assertCorrupt(Spiller spiller, Path file, byte[] bytes) throws IOException {
        Files.write(file, bytes);
        assertThatThrownBy(() -> TestBatches.drain(spiller.read(0)))
                .isInstanceOfSatisfying(
                        EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CORRUPT_DATA))
                .hasMessageContaining(file.toString());
    }

    @Test
    void aBlockHoldsAtMostTheBatchSize() throws IOException {
        for (int batchSize : new int[] {1, 2, 10, 1000}) {
            try (SpillScene scene = new SpillScene(temp, 1000, settings(1 << 20, false, batchSize));
                    Spiller spiller = new Spiller(scene.context(), STRINGS, 1)) {
                spiller.write(0, TestBatches.batch(STRINGS, TestBatches.strings(new Random(1), 95, 30)));
                int blocks = 0;
                for (BatchSource reader = spiller.read(0); reader.next() != null; ) {
                    blocks++;
                }
                assertThat(blocks).isEqualTo((95 + batchSize - 1) / batchSize);
            }
        }
    }
}
