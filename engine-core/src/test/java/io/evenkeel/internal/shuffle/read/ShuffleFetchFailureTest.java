package io.evenkeel.internal.shuffle.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.evenkeel.error.FetchFailedException;
import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.shuffle.Contents;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShuffleBench;
import io.evenkeel.internal.shuffle.ShuffleSettings.Compression;
import io.evenkeel.internal.shuffle.TestRecord;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.FaultyBlockFiles;
import io.evenkeel.internal.storage.FaultyBlockFiles.Effect;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.testing.Scale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Missing and damaged map outputs are read again or reported as fetch failures. */
final class ShuffleFetchFailureTest extends ShuffleReaderFixture {

    /** Failures of any call are made good by reading again as often as the setting says; one more is a fetch failure. */
    @Test
    void triesAgainAsOftenAsItIsTold() throws IOException {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = write(bench, 3);
            int made = 0;
            int failed = 0;
            for (Effect effect : List.of(Effect.NONE, Effect.DONE)) {
                for (int retries : new int[] {0, 1, 3}) {
                    for (int inARow = Math.max(1, retries); inARow <= retries + 1; inARow++) {
                        for (int call = 1; ; call++) {
                            FaultyBlockFiles files = new FaultyBlockFiles(new LocalBlockFiles(), call, inARow, effect);
                            Contents contents = new Contents();
                            try {
                                read(reader(1, statuses, executor -> files, retrying(retries)), 1, contents);
                                contents.assertSame(expectedOf(1));
                                made += files.faults().size();
                            } catch (FetchFailedException e) {
                                failed++;
                                assertThat(inARow).as("failures in a row").isEqualTo(retries + 1);
                                assertThat(e.getCause()).isSameAs(files.faults().get(retries));
                                if (retries > 0) {
                                    assertThat(files.faults().get(retries).getSuppressed())
                                            .contains(files.faults().get(retries - 1));
                                }
                            }
                            assertThat(files.open()).isZero();
                            if (files.faults().isEmpty()) {
                                break;
                            }
                        }
                    }
                }
            }
            System.out.println("ShuffleBlockReaderTest: " + made + " faults made good, " + failed + " fetch failures");
            assertThat(made).isGreaterThan(60);
            assertThat(failed).isGreaterThan(30);
        }
    }

    /** SPARK-34534: what is read again is the block that failed, not the one that was next in line. */
    @Test
    void aBlockReadAgainStandsWhereItBelongs() throws IOException {
        try (ShuffleBench bench = bench(Compression.ZSTD)) {
            List<MapStatus> statuses = write(bench, 5);
            for (int call = 1; call < 40; call++) {
                BlockFiles files = new FaultyBlockFiles(new LocalBlockFiles(), call, 1, Effect.DONE);
                Contents contents = new Contents();
                List<Integer> maps = new ArrayList<>();
                try (ShuffleBlockReader reader = reader(2, statuses, executor -> files, retrying(1))) {
                    for (Chunk chunk = reader.next(); chunk != null; chunk = reader.next()) {
                        maps.add(chunk.map().value());
                        addTo(contents, chunk, 2);
                    }
                }
                assertThat(maps).isSorted();
                contents.assertSame(expectedOf(2));
            }
        }
    }

    /** FLINK-40335: readers share nothing that they write to. */
    @Test
    void missingExecutorIsAFetchFailureAtOnce() throws IOException {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = write(bench, 2);
            AtomicInteger asked = new AtomicInteger();
            ShuffleBlockReader reader = reader(1, statuses, executor -> {
                asked.incrementAndGet();
                throw new IOException(executor + " is gone");
            });
            FetchFailedException e = catchThrowableOfType(FetchFailedException.class, reader::next);
            assertThat(asked).hasValue(1);
            assertThat(e.shuffle()).isEqualTo(ShuffleBench.SHUFFLE);
            assertThat(e.map()).isEqualTo(new MapIndex(0));
            assertThat(e.mapAttempt()).isEqualTo(ShuffleBench.attempt(0, 0));
            assertThat(e.executor()).isEqualTo(ShuffleBench.EXECUTOR);
            assertThat(e).hasMessageContaining("is gone").hasMessageContaining("reducer 1");
        }
    }

    /** FLINK-21788: a lost file is lost data, not an error of the reducer. */
    @Test
    void deletedDataOrIndexIsAFetchFailure() throws IOException {
        for (String suffix : List.of(".data", ".index")) {
            try (ShuffleBench bench = bench(Compression.LZ4)) {
                List<MapStatus> statuses = write(bench, 3);
                Files.delete(fileOf(bench, 1, suffix));
                FetchFailedException e =
                        catchThrowableOfType(FetchFailedException.class, () -> bench.read(2, statuses));
                assertThat(e.map()).isEqualTo(new MapIndex(1));
                assertThat(e).hasMessageContaining("NoSuchFile");
            }
        }
    }

    @Test
    void anotherAttemptsIndexIsAFetchFailure() throws IOException {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = write(bench, 1);
            MapStatus other = bench.write(0, 1, List.of(TestRecord.random(TestRecord.A, 2, 20, new Random(1))));
            Files.copy(
                    Path.of(other.indexFile()),
                    Path.of(statuses.get(0).indexFile()),
                    StandardCopyOption.REPLACE_EXISTING);
            assertThatThrownBy(() -> bench.read(2, statuses))
                    .isInstanceOf(FetchFailedException.class)
                    .hasMessageContaining("not the committed one");
        }
    }

    @Test
    void truncatedIndexIsAFetchFailureAtEveryLength() throws IOException {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = write(bench, 1);
            Path index = Path.of(statuses.get(0).indexFile());
            byte[] bytes = Files.readAllBytes(index);
            for (int length = 0; length < bytes.length; length++) {
                Files.write(index, Arrays.copyOf(bytes, length));
                for (int reducer = 0; reducer < REDUCERS; reducer++) {
                    int wanted = reducer;
                    assertThatThrownBy(() -> bench.read(wanted, statuses))
                            .as("index cut to %d of %d bytes", length, bytes.length)
                            .isInstanceOf(FetchFailedException.class);
                }
            }
            Files.write(index, bytes);
            bench.read(statuses).assertSame(expected);
        }
    }

    @Test
    void truncatedDataIsAFetchFailure() throws IOException {
        try (ShuffleBench bench = bench(Compression.ZSTD)) {
            List<MapStatus> statuses = write(bench, 1);
            Path data = fileOf(bench, 0, ".data");
            byte[] bytes = Files.readAllBytes(data);
            for (int length = 0; length < bytes.length; length += 7) {
                Files.write(data, Arrays.copyOf(bytes, length));
                assertThatThrownBy(() -> bench.read(REDUCERS - 1, statuses))
                        .isInstanceOf(FetchFailedException.class)
                        .hasMessageContaining("EOF");
            }
        }
    }

    /** SPARK-4105, SPARK-38987: a flipped bit anywhere is noticed before a wrong record gets out. */
    @Test
    @Tag("scaled")
    void everyFlippedBitIsNoticed() throws IOException {
        Random random = new Random(3);
        int flips = 0;
        for (Compression compression : Compression.values()) {
            try (ShuffleBench bench = bench(compression)) {
                List<MapStatus> statuses = write(bench, 1);
                Path index = Path.of(statuses.get(0).indexFile());
                long bits = compression == Compression.LZ4 ? 8 * Files.size(index) : 0;
                for (int bit = 0; bit < bits; bit++) {
                    assertNoticed(bench, statuses, index, bit);
                    flips++;
                }
                Path data = fileOf(bench, 0, ".data");
                for (int i = 0; i < Scale.of(300, 2_600); i++) {
                    assertNoticed(bench, statuses, data, random.nextInt((int) (8 * Files.size(data))));
                    flips++;
                }
            }
        }
        System.out.println("ShuffleBlockReaderTest: " + flips + " flipped bits noticed");
        assertThat(flips).isGreaterThan(Scale.of(3_000, 10_000));
    }

    /** Reducers that don't touch the bit have the right answer, and one at least does touch it. */
    private void assertNoticed(ShuffleBench bench, List<MapStatus> statuses, Path file, int bit) throws IOException {
        byte[] good = Files.readAllBytes(file);
        byte[] bad = good.clone();
        bad[bit / 8] ^= (byte) (1 << bit % 8);
        Files.write(file, bad);
        int failures = 0;
        for (int reducer = 0; reducer < REDUCERS; reducer++) {
            try {
                bench.read(reducer, statuses).assertSame(expectedOf(reducer));
            } catch (FetchFailedException e) {
                failures++;
            }
        }
        Files.write(file, good);
        assertThat(failures).as("bit %d of %s", bit, file).isPositive();
    }

    @Test
    void consumerCanReportRecordsThatDoNotAddUp() throws IOException {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = write(bench, 2);
            try (ShuffleBlockReader reader = bench.reader(1, statuses, counters)) {
                Chunk chunk = reader.next();
                assertThat(chunk).isNotNull();
                FetchFailedException e = reader.failure(chunk, "3 records instead of 4", null);
                assertThat(e.map()).isEqualTo(new MapIndex(0));
                assertThat(e).hasMessageContaining("3 records instead of 4");
            }
        }
    }
}
