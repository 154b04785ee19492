package io.evenkeel.internal.shuffle.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.FetchFailedException;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.shuffle.Contents;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShuffleBench;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.ShuffleSettings.Compression;
import io.evenkeel.internal.shuffle.TestRecord;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.FaultyBlockFiles;
import io.evenkeel.internal.storage.LocalBlockFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ShuffleBlockReaderTest extends ShuffleReaderFixture {

    @Test
    void readsInMapOrderAndCounts() throws IOException {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = write(bench, 40);
            bench.read(statuses).assertSame(expected);
            int last = -1;
            long records = 0;
            try (ShuffleBlockReader reader = bench.reader(2, statuses, counters)) {
                for (Chunk chunk = reader.next(); chunk != null; chunk = reader.next()) {
                    assertThat(chunk.map().value()).isGreaterThanOrEqualTo(last);
                    last = chunk.map().value();
                    records += chunk.records();
                }
            }
            assertThat(last).isEqualTo(39);
            assertThat(counters.snapshot(0).shuffleRecordsRead()).isEqualTo(records);
            assertThat(counters.snapshot(0).shuffleBytesRead())
                    .isEqualTo(statuses.stream()
                            .mapToLong(status -> status.sizes().bytes(2))
                            .sum());
        }
    }

    @Test
    void detachedSlicesHaveEachChunkOnceAndInOrder() throws IOException {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = write(bench, 6);
            List<String> whole = new ArrayList<>();
            describe(bench.reader(2, statuses, counters), whole);
            for (long bytes = 1; bytes < 1 << 18; bytes *= 3) {
                for (boolean copies : new boolean[] {false, true}) {
                    List<ChunkReader> slices = new ArrayList<>();
                    try (ChunkReader reader = bench.reader(2, statuses, counters)) {
                        ChunkReader slice;
                        while ((slice = copies
                                        ? CopiedChunks.of(reader, bytes, Long.MAX_VALUE)
                                        : reader.detach(bytes, Long.MAX_VALUE, counters))
                                != null) {
                            slices.add(slice);
                        }
                    }
                    List<String> sliced = new ArrayList<>();
                    slices.forEach(slice -> describe(slice, sliced));
                    assertThat(sliced).isEqualTo(whole);
                    assertThat(bytes > 1 || slices.size() > statuses.size()).isTrue();
                }
            }
        }
    }

    @Test
    void theRestOfASliceBeginsAtItsFirstLargeChunk() throws IOException {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = write(bench, 6);
            List<String> whole = new ArrayList<>();
            describe(bench.reader(2, statuses, counters), whole);
            int largest = 0;
            try (ChunkReader reader = bench.reader(2, statuses, counters)) {
                for (Chunk chunk = reader.next(); chunk != null; chunk = reader.next()) {
                    largest = Math.max(largest, chunk.length());
                }
            }
            for (long bytes = 1; bytes < 1 << 18; bytes *= 7) {
                for (int limit : new int[] {0, largest - 1, largest}) {
                    for (boolean copies : new boolean[] {false, true}) {
                        List<String> sliced = new ArrayList<>();
                        boolean hasRest = false;
                        try (ChunkReader reader = bench.reader(2, statuses, counters)) {
                            ChunkReader slice;
                            while ((slice = copies
                                            ? CopiedChunks.of(reader, bytes, limit)
                                            : reader.detach(bytes, limit, counters))
                                    != null) {
                                describe(slice, sliced);
                                ChunkReader rest = slice.rest(counters);
                                if (rest != null) {
                                    hasRest = true;
                                    describe(rest, sliced);
                                }
                            }
                        }
                        assertThat(sliced).isEqualTo(whole);
                        assertThat(hasRest).isEqualTo(limit < largest);
                    }
                }
            }
        }
    }

    private static void describe(ChunkReader reader, List<String> into) {
        try (reader) {
            for (Chunk chunk = reader.next(); chunk != null; chunk = reader.next()) {
                into.add(chunk.map() + " "
                        + ByteBuffer.wrap(chunk.bytes(), chunk.offset(), chunk.length())
                                .hashCode());
            }
        }
    }

    @Test
    void opensOneFileAtATimeAndNoneForEmptyBlocks() throws IOException {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = write(bench, 10);
            List<TestRecord> onlyFirst = List.of(TestRecord.random(TestRecord.A, 0, 20, new Random(1)));
            for (int map = 10; map < 30; map++) {
                statuses.add(bench.write(map, 0, onlyFirst));
            }
            FaultyBlockFiles files = FaultyBlockFiles.counting();
            drain(reader(1, statuses, executor -> files));
            assertThat(files.mostOpen()).isEqualTo(1);
            assertThat(files.open()).isZero();
            FaultyBlockFiles tenMaps = FaultyBlockFiles.counting();
            drain(reader(1, statuses.subList(0, 10), executor -> tenMaps));
            assertThat(files.calls()).isEqualTo(tenMaps.calls());
        }
    }

    @Test
    void closesItsFileWhenItIsClosedEarly() throws IOException {
        try (ShuffleBench bench = bench(Compression.ZSTD)) {
            List<MapStatus> statuses = write(bench, 3);
            FaultyBlockFiles files = FaultyBlockFiles.counting();
            ShuffleBlockReader reader = reader(1, statuses, executor -> files);
            assertThat(reader.next()).isNotNull();
            assertThat(files.open()).isEqualTo(1);
            reader.close();
            reader.close();
            assertThatThrownBy(reader::next).isInstanceOf(IllegalStateException.class);
            assertThat(files.open()).isZero();
        }
    }

    @Test
    void manyReadersAtATimeReadWhatIsTheirs() throws Exception {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = write(bench, 8);
            ExecutorService threads = Executors.newFixedThreadPool(8);
            try {
                List<Future<?>> readers = new ArrayList<>();
                for (int i = 0; i < 400; i++) {
                    int reducer = i % REDUCERS;
                    readers.add(
                            threads.submit(() -> bench.read(reducer, statuses).assertSame(expectedOf(reducer))));
                }
                for (Future<?> reader : readers) {
                    reader.get();
                }
            } finally {
                threads.shutdownNow();
            }
        }
    }

    @Test
    void readsThoughAFunctionHasLeftItsThreadInterrupted() throws IOException {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = write(bench, 2);
            Thread.currentThread().interrupt();
            try {
                bench.read(1, statuses).assertSame(expectedOf(1));
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
        }
    }

    @Test
    void opensAnIndexOnceForAllReducersAndAgainWhenItWasDamaged() throws IOException {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = write(bench, 3);
            FaultyBlockFiles files = FaultyBlockFiles.counting();
            KnownIndexes indexes = new KnownIndexes();
            Path first = Path.of(statuses.get(0).indexFile());
            byte[] written = Files.readAllBytes(first);
            byte[] damaged = written.clone();
            damaged[damaged.length / 3] ^= 1;

            Files.write(first, damaged);
            assertThatThrownBy(() -> drainAll(statuses, files, indexes)).isInstanceOf(FetchFailedException.class);
            Files.write(first, written);
            long before = files.calls();
            drainAll(statuses, files, indexes);
            long calls = files.calls() - before;
            drainAll(statuses, files, indexes);
            assertThat(files.calls() - before - calls)
                    .as("calls when the indexes are known")
                    .isLessThan(calls);
            assertThat(files.open()).isZero();
        }
    }

    @Test
    void opensTheTinyOutputsOfManyMapsOnceForAllReducers() throws IOException {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = new ArrayList<>();
            Random random = new Random(1);
            for (int map = 0; map < 256; map++) {
                statuses.add(bench.write(
                        map,
                        0,
                        IntStream.range(0, REDUCERS)
                                .mapToObj(reducer -> TestRecord.random(TestRecord.A, reducer, 10, random))
                                .toList()));
            }
            expected = bench.read(statuses);
            FaultyBlockFiles once = FaultyBlockFiles.counting();
            drain(reader(0, statuses, executor -> once));
            KnownIndexes indexes = new KnownIndexes();
            long fewest = Long.MAX_VALUE;
            for (int pass = 0; pass < 3; pass++) { // a garbage collection may come between two of them
                FaultyBlockFiles files = FaultyBlockFiles.counting();
                drainAll(statuses, files, indexes);
                fewest = Math.min(fewest, files.calls());
                assertThat(files.open()).isZero();
            }
            assertThat(fewest).isLessThanOrEqualTo(once.calls());
        }
    }

    private void drainAll(List<MapStatus> statuses, BlockFiles files, KnownIndexes indexes) throws IOException {
        Contents contents = new Contents();
        for (int reducer = 0; reducer < REDUCERS; reducer++) {
            read(
                    new ShuffleBlockReader(
                            ShuffleBench.SHUFFLE,
                            ShufflePartitionSpec.of(reducer),
                            statuses,
                            executor -> files,
                            indexes,
                            retrying(0),
                            counters),
                    reducer,
                    contents);
        }
        contents.assertSame(expected);
    }

    @Test
    void refusesStatusesOutOfOrderOrOfAnotherShuffle() throws IOException {
        try (ShuffleBench bench = bench(Compression.LZ4)) {
            List<MapStatus> statuses = write(bench, 2);
            assertThatThrownBy(() -> bench.reader(0, List.of(statuses.get(1), statuses.get(0)), counters))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> new ShuffleBlockReader(
                            new ShuffleId(99),
                            ShufflePartitionSpec.of(0),
                            statuses,
                            executor -> new LocalBlockFiles(),
                            new KnownIndexes(),
                            SETTINGS,
                            counters))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
