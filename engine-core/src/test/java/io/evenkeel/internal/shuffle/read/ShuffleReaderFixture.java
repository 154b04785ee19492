package io.evenkeel.internal.shuffle.read;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.shuffle.Contents;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.PlainShuffleWriterFactory;
import io.evenkeel.internal.shuffle.ShuffleBench;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleSettings.Compression;
import io.evenkeel.internal.shuffle.TestRecord;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.stats.TaskCounters;
import io.evenkeel.testing.MemoryDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;

/** Writes small map outputs, remembers their records, and opens readers on them. */
abstract class ShuffleReaderFixture {

    static final int REDUCERS = 4;
    static final ShuffleSettings SETTINGS = ShuffleBench.settings(Compression.LZ4, 512, 2048);

    @TempDir(factory = MemoryDirectory.class)
    Path root;

    Contents expected = new Contents();
    final TaskCounters counters = new TaskCounters();

    ShuffleBench bench(Compression compression) throws IOException {
        BlockFiles files = new LocalBlockFiles();
        return new ShuffleBench(
                root,
                new PlainShuffleWriterFactory("plain"),
                REDUCERS,
                ShuffleBench.settings(compression, 512, 2048),
                1 << 20,
                files);
    }

    List<MapStatus> write(ShuffleBench bench, int maps) throws IOException {
        Random random = new Random(2);
        expected = new Contents();
        List<MapStatus> statuses = new ArrayList<>();
        for (int map = 0; map < maps; map++) {
            List<TestRecord> records = new ArrayList<>();
            for (int i = 0; i < 80; i++) {
                records.add(TestRecord.random(
                        i < 60 ? TestRecord.A : TestRecord.B, i % REDUCERS, random.nextInt(80), random));
            }
            statuses.add(bench.write(map, 0, records));
            expected.addAll(Contents.of(map, records));
        }
        return statuses;
    }

    Contents expectedOf(int reducer) {
        return expected.only(reducer);
    }

    ShuffleBlockReader reader(int reducer, List<MapStatus> statuses, MapOutputAccess access) {
        return reader(reducer, statuses, access, SETTINGS);
    }

    ShuffleBlockReader reader(int reducer, List<MapStatus> statuses, MapOutputAccess access, ShuffleSettings settings) {
        return new ShuffleBlockReader(
                ShuffleBench.SHUFFLE,
                ShufflePartitionSpec.of(reducer),
                statuses,
                access,
                new KnownIndexes(),
                settings,
                counters);
    }

    static ShuffleSettings retrying(int retries) {
        return ShuffleSettings.from(Configuration.empty()
                .with(ShuffleSettings.CHUNK_SIZE.key(), "512b")
                .with(ShuffleSettings.MAX_RETRIES.key(), String.valueOf(retries))
                .with(ShuffleSettings.RETRY_WAIT.key(), "1ms"));
    }

    static void drain(ShuffleBlockReader reader) {
        try (reader) {
            while (reader.next() != null) {
                Thread.onSpinWait();
            }
        }
    }

    static void read(ShuffleBlockReader opened, int reducer, Contents into) {
        try (ShuffleBlockReader reader = opened) {
            for (Chunk chunk = reader.next(); chunk != null; chunk = reader.next()) {
                addTo(into, chunk, reducer);
            }
        }
    }

    static void addTo(Contents contents, Chunk chunk, int reducer) {
        TestRecord.split(chunk.bytes(), chunk.offset(), chunk.length())
                .forEach(record -> contents.add(chunk.map().value(), chunk.layout(), reducer, record));
    }

    static Path fileOf(ShuffleBench bench, int map, String suffix) throws IOException {
        return bench.filesNow().stream()
                .filter(path -> path.toString().contains("-map-" + map + "-")
                        && path.toString().endsWith(suffix))
                .findFirst()
                .orElseThrow();
    }
}
