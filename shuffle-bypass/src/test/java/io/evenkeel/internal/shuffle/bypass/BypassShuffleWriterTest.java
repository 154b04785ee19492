package io.evenkeel.internal.shuffle.bypass;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.shuffle.Contents;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.RawQuota;
import io.evenkeel.internal.shuffle.ShuffleBench;
import io.evenkeel.internal.shuffle.ShuffleBench.Attempt;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleSettings.Compression;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriterContract;
import io.evenkeel.internal.shuffle.ShuffleWriterFactory;
import io.evenkeel.internal.shuffle.Suitability;
import io.evenkeel.internal.shuffle.TestRecord;
import io.evenkeel.internal.shuffle.read.ShuffleBlockReader;
import io.evenkeel.internal.storage.FaultyBlockFiles;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.stats.TaskCounters;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class BypassShuffleWriterTest extends ShuffleWriterContract {

    @Override
    protected boolean spillsLargeRecords() {
        return false;
    }

    @Override
    protected ShuffleWriterFactory factory() {
        return new BypassShuffleWriterFactory();
    }

    @Test
    void isFoundAsAService() {
        assertThat(ServiceLoader.load(ShuffleWriterFactory.class))
                .anyMatch(found -> found instanceof BypassShuffleWriterFactory);
    }

    @Test
    void suitsUpToTheThreshold() {
        assertThat(suitability("auto", 2_000).suitable()).isTrue();
        assertThat(suitability("auto", 2_001))
                .isEqualTo(Suitability.no(
                        "2001 reducers are more than evenkeel.shuffle.sort.bypassMergeThreshold (2000)"));
        assertThat(suitability("sort", 200).suitable()).isTrue();
        assertThat(suitability("tungsten-sort", 201).suitable()).isFalse();
    }

    private Suitability suitability(String manager, int reducers) {
        return factory()
                .suitability(
                        new ShuffleSpec(new ShuffleId(0), reducers),
                        ShuffleSettings.from(Configuration.empty().with(ShuffleSettings.MANAGER.key(), manager)));
    }

    @Test
    @Tag("scaled")
    void spillsAndKeepsTheOrderOfEachReducer() {
        Seeds.each("BypassShuffleWriterTest#spillsAndKeepsTheOrderOfEachReducer", Scale.of(2, 6), seed -> {
            Random random = new Random(seed);
            int reducers = 20 + random.nextInt(180);
            List<TestRecord> records = randomRecords(random, 30_000, reducers, 200);
            FaultyBlockFiles files = FaultyBlockFiles.counting();
            try (ShuffleBench bench = bench(reducers, Compression.LZ4, 320 << 10, files)) {
                MapStatus status;
                try (Attempt task = bench.begin(0, 0)) {
                    task.writeAll(records);
                    status = task.commit();
                    assertThat(task.spills()).isGreaterThan(5);
                }
                bench.assertOnlyFilesOf(status);
                assertThat(files.open()).isZero();
                bench.read(List.of(status)).assertSame(Contents.of(0, records));
            }
        });
    }

    /**
     * Rows of several layouts, some very large and some of them for one reducer only, in memory that is plenty
     * for some tasks and is taken away from others while rows are buffered.
     */
    @Test
    @Tag("scaled")
    void stagesRowsOfManyReducers() {
        Seeds.each("BypassShuffleWriterTest#stagesRowsOfManyReducers", Scale.of(2, 4), seed -> {
            Random random = new Random(seed);
            int reducers = 64 + random.nextInt(2_000);
            List<TestRecord> records = new ArrayList<>();
            for (int i = 0; i < 60_000; i++) {
                boolean isOther = random.nextInt(20_000) == 0;
                int reducer = random.nextInt(4) == 0 ? 7 : random.nextInt(reducers);
                int length = random.nextInt(20_000) == 0 ? 2 << 20 : random.nextInt(1_200);
                records.add(TestRecord.random(isOther ? TestRecord.B : TestRecord.A, reducer, length, random));
            }
            FaultyBlockFiles files = FaultyBlockFiles.counting();
            try (ShuffleBench bench =
                    bench(reducers, Compression.LZ4, random.nextBoolean() ? PLENTY : 20L << 20, files)) {
                MapStatus status;
                try (Attempt task = bench.begin(0, 0)) {
                    task.writeAll(records.subList(0, 40_000));
                    if (random.nextBoolean()) {
                        squeeze(task);
                    }
                    task.writeAll(records.subList(40_000, records.size()));
                    status = task.commit();
                }
                assertThat(bench.heldBytes()).isZero();
                bench.assertOnlyFilesOf(status);
                bench.read(List.of(status)).assertSame(Contents.of(0, records));
            }
        });
    }

    /** A task of a few rows for each reducer takes little memory. */
    @Test
    void smallTasksTakeLittleMemory() throws IOException {
        try (ShuffleBench bench = new ShuffleBench(
                        root,
                        factory(),
                        200,
                        ShuffleBench.settings(Compression.LZ4, 64 << 10, 32 << 10),
                        PLENTY,
                        FaultyBlockFiles.counting());
                Attempt task = bench.begin(0, 0)) {
            task.writeAll(randomRecords(new Random(14), 400, 200, 50));
            assertThat(task.memory().heldBytes()).isLessThan(400 << 10);
            task.commit();
        }
    }

    /** The next task of a shuffle begins with buffers as large as those of the last one got, unless it has less memory. */
    @Test
    void beginsWithTheBuffersThatFilledLastTime() throws IOException {
        ShuffleSettings settings = ShuffleBench.settings(Compression.LZ4, 64 << 10, 2048);
        List<TestRecord> records = randomRecords(new Random(20), 40_000, 50, 100);
        try (ShuffleBench bench =
                new ShuffleBench(root, factory(), 50, settings, PLENTY, FaultyBlockFiles.counting())) {
            List<MapStatus> written = new ArrayList<>();
            List<Long> heldByOne = new ArrayList<>();
            for (int map = 0; map < 3; map++) {
                try (Attempt task = bench.begin(map, 0)) {
                    task.write(records.get(0));
                    heldByOne.add(task.memory().heldBytes());
                    MemoryLease other = task.memory().lease(new Greedy());
                    other.growUpTo(map == 2 ? PLENTY - (1 << 20) : 0);
                    task.writeAll(records.subList(1, records.size()));
                    assertThat(task.spills() > 0).isEqualTo(map == 2);
                    written.add(task.commit());
                    other.close();
                }
                bench.read(List.of(written.get(map))).assertSame(Contents.of(map, records));
            }
            assertThat(heldByOne.get(1)).isGreaterThan(heldByOne.get(0) + (40 << 10));
            assertThat(chunks(bench, written.get(2)))
                    .as("chunks of %d rows, written with little memory", records.size())
                    .isLessThan(records.size() / 4);
        }
    }

    private static int chunks(ShuffleBench bench, MapStatus output) {
        int chunks = 0;
        for (int reducer = 0; reducer < output.sizes().reducers(); reducer++) {
            try (ShuffleBlockReader reader = bench.reader(reducer, List.of(output), new TaskCounters())) {
                while (reader.next() != null) {
                    chunks++;
                }
            }
        }
        return chunks;
    }

    @Test
    void writesNothingBeforeTheEndWhileThereIsMemory() throws IOException {
        FaultyBlockFiles files = FaultyBlockFiles.counting();
        try (ShuffleBench bench = bench(50, Compression.LZ4, PLENTY, files);
                Attempt task = bench.begin(0, 0)) {
            List<TestRecord> records = randomRecords(new Random(15), 20_000, 40, 300);
            task.writeAll(records);
            assertThat(files.calls()).isZero();
            bench.read(List.of(task.commit())).assertSame(Contents.of(0, records));
            assertThat(task.spills()).isZero();
        }
    }

    /** What is left as it is takes no memory: a full chunk has its place in the data file. */
    @Test
    void writesFullChunksAtOnceWhileTheyAreLeftAsTheyAre() throws IOException {
        FaultyBlockFiles files = FaultyBlockFiles.counting();
        try (ShuffleBench bench =
                        bench(50, Compression.LZ4, PLENTY, files).leaving(RawQuota.ofBytes(Long.MAX_VALUE, 1));
                Attempt task = bench.begin(0, 0)) {
            List<TestRecord> records = randomRecords(new Random(15), 60_000, 40, 300);
            task.writeAll(records.subList(0, 30_000));
            long held = task.memory().heldBytes();
            task.writeAll(records.subList(30_000, 60_000));
            assertThat(task.memory().heldBytes()).isLessThan(held + (100 << 10));
            assertThat(files.open()).as("data file and index").isEqualTo(2);
            MapStatus status = task.commit();
            assertThat(task.spills()).isZero();
            bench.assertOnlyFilesOf(status);
            bench.read(List.of(status)).assertSame(Contents.of(0, records));
        }
    }

    /** However many reducers there are, and however often it spills. */
    @Test
    void segmentsShareOneTemporaryFile() throws IOException {
        FaultyBlockFiles files = FaultyBlockFiles.counting();
        try (ShuffleBench bench = bench(1_000, Compression.NONE, 600 << 10, files);
                Attempt task = bench.begin(0, 0)) {
            List<TestRecord> records = randomRecords(new Random(16), 20_000, 1_000, 600);
            task.writeAll(records);
            assertThat(task.spills()).isGreaterThan(3);
            assertThat(bench.filesNow())
                    .singleElement()
                    .satisfies(path -> assertThat(path.toString()).endsWith(".tmp"));
            assertThat(files.open()).isEqualTo(1);
            MapStatus status = task.commit();
            assertThat(files.mostOpen()).isEqualTo(3);
            assertThat(files.open()).isZero();
            bench.assertOnlyFilesOf(status);
            bench.read(List.of(status)).assertSame(Contents.of(0, records));
        }
    }

    @Test
    void spillsOnRequestOnlyWhatGivesMemoryBack() throws IOException {
        List<TestRecord> records = randomRecords(new Random(17), 10_000, 20, 100);
        try (ShuffleBench bench = bench(20, Compression.LZ4, PLENTY, FaultyBlockFiles.counting())) {
            MapStatus status;
            try (Attempt task = bench.begin(0, 0)) {
                task.write(records.get(0));
                long fixed = task.memory().heldBytes();
                squeeze(task);
                assertThat(task.spills()).isZero();
                task.writeAll(records.subList(1, records.size()));
                assertThat(task.memory().heldBytes()).isGreaterThan(fixed);
                squeeze(task);
                assertThat(task.spills()).isEqualTo(1);
                assertThat(task.memory().heldBytes()).isLessThan(fixed + 8192);
                status = task.commit();
            }
            bench.read(List.of(status)).assertSame(Contents.of(0, records));
        }
    }

    /** Another consumer of the task takes all memory there is, and gives it back. */
    private static void squeeze(Attempt task) throws IOException {
        try (MemoryLease other = task.memory().lease(new Greedy())) {
            other.growUpTo(PLENTY);
        }
    }

    @Test
    void saysWhatIsMissingWhenThereIsNoMemoryAtAll() throws IOException {
        try (ShuffleBench bench = bench(5, Compression.ZSTD, 10_000, FaultyBlockFiles.counting());
                Attempt task = bench.begin(0, 0)) {
            assertThatThrownBy(task::writer)
                    .isInstanceOf(EngineException.class)
                    .hasMessageContaining("bypass writer")
                    .hasMessageContaining("evenkeel.memory.fraction");
            assertThat(bench.filesNow()).isEmpty();
        }
    }

    /** Returns a bench whose chunks are so large that rows stay in the buffers. */
    private ShuffleBench buffering(FaultyBlockFiles files) throws IOException {
        return new ShuffleBench(
                        root, factory(), 300, ShuffleBench.settings(Compression.LZ4, 64 << 10, 2048), PLENTY, files)
                .leaving(RawQuota.ofBytes(Long.MAX_VALUE, 1));
    }

    /** The rows are still in the buffers when the disk fails. */
    @Test
    void cannotCommitAfterBufferedRowsWereLost() throws IOException {
        List<TestRecord> records = randomRecords(new Random(19), 5_000, 300, 400);
        FaultyBlockFiles counting = FaultyBlockFiles.counting();
        long before;
        try (ShuffleBench bench = buffering(counting);
                Attempt task = bench.begin(0, 0)) {
            task.writeAll(records);
            before = counting.calls();
            task.abort(new IOException("only counted"));
        }
        FaultyBlockFiles files =
                new FaultyBlockFiles(new LocalBlockFiles(), before + 1, 1, FaultyBlockFiles.Effect.NONE);
        try (ShuffleBench bench = buffering(files);
                Attempt task = bench.begin(0, 0)) {
            task.writeAll(records);
            assertThatThrownBy(() -> task.writer().commit()).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> task.writer().commit()).isInstanceOf(IllegalStateException.class);
            task.abort(new IOException("cleaning up"));
            assertThat(bench.filesNow()).isEmpty();
        }
    }

    @Test
    void cannotCommitAfterAFailedWrite() throws IOException {
        FaultyBlockFiles files = new FaultyBlockFiles(new LocalBlockFiles(), 5, 1, FaultyBlockFiles.Effect.NONE);
        try (ShuffleBench bench = bench(5, Compression.LZ4, 160 << 10, files);
                Attempt task = bench.begin(0, 0)) {
            assertThatThrownBy(() -> task.writeAll(randomRecords(new Random(18), 20_000, 5, 100)))
                    .isInstanceOf(IOException.class);
            assertThat(files.faults()).hasSize(1);
            assertThatThrownBy(() -> task.writer().commit()).isInstanceOf(IllegalStateException.class);
            task.abort(new IOException("cleaning up"));
            assertThat(bench.filesNow()).isEmpty();
            assertThat(files.open()).isZero();
        }
    }
}
