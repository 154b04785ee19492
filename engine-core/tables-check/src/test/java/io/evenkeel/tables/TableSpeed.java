package io.evenkeel.tables;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.delta.DeltaTables;
import io.evenkeel.file.SaveMode;
import io.evenkeel.iceberg.IcebergTables;
import io.evenkeel.parquet.ParquetFiles;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.iceberg.AppendFiles;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Table;
import org.apache.iceberg.hadoop.HadoopTables;

/**
 * Prints the time of a scan of a table and of the same files read directly, and of planning 100,000 files. Takes an
 * empty directory.
 */
final class TableSpeed {

    private static final int ROWS = 10_000_000;
    private static final int ROUNDS = 11;
    private static final int FILES = 100_000;
    private static final int COMMITS = 10;
    private static final Map<Integer, Long> COUNTS = Map.of(1, 9L, 2, 9L, 3, 9L);
    private static final Map<Integer, ByteBuffer> BOUNDS =
            Map.of(1, ByteBuffer.allocate(8), 2, ByteBuffer.allocate(16), 3, ByteBuffer.allocate(8));
    private static final String STATISTICS = ("{'numRecords':1000,'minValues':{'id':0,'page':'page0','price':0.5},"
                    + "'maxValues':{'id':9,'page':'page9','price':9.5},'nullCount':{'id':0,'page':0,'price':0}}")
            .replace("'", "\\\"");

    record Event(long id, String page, double price) {}

    private TableSpeed() {}

    public static void main(String[] arguments) throws IOException {
        try (EngineSession session = EngineSession.builder().master("local[2]").build()) {
            String root = Path.of(arguments[0]).toAbsolutePath().toString();
            scans(session, root + "/large", ByteSize.ofMib(512));
            scans(session, root + "/small", ByteSize.ofKib(512));
            planning(session, root);
        }
    }

    private static void scans(EngineSession session, String root, ByteSize fileSize) throws IOException {
        Dataset<Event> events = session.range(0, ROWS).map(id -> new Event(id * id, "page" + id % 1000, id * 0.37));
        if (!Files.exists(Path.of(root))) {
            IcebergTables.write(events, root + "/iceberg")
                    .targetFileSize(fileSize)
                    .saveRecords(Event.class);
            DeltaTables.write(events, root + "/delta").targetFileSize(fileSize).saveRecords(Event.class);
        }
        String icebergFiles = dataFiles(root + "/iceberg/data");
        String deltaFiles = dataFiles(root + "/delta");
        compare(
                () -> IcebergTables.read(session, root + "/iceberg").records(Event.class),
                () -> ParquetFiles.read(session, icebergFiles).records(Event.class));
        compare(
                () -> DeltaTables.read(session, root + "/delta").records(Event.class),
                () -> ParquetFiles.read(session, deltaFiles).records(Event.class));
    }

    /** Returns the files as a list, because a pattern over a table is rejected. */
    private static String dataFiles(String directory) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(directory))) {
            return files.map(Path::toString)
                    .filter(name -> name.endsWith(".parquet"))
                    .sorted()
                    .collect(Collectors.joining(","));
        }
    }

    /** Alternates the readers, and prints the medians of the second half of the rounds. */
    private static void compare(Supplier<Dataset<Event>> table, Supplier<Dataset<Event>> files) {
        long[] tableNanos = new long[ROUNDS];
        long[] fileNanos = new long[ROUNDS];
        for (int round = -ROUNDS; round < ROUNDS; round++) {
            tableNanos[Math.max(0, round)] = scan(table);
            fileNanos[Math.max(0, round)] = scan(files);
        }
        Arrays.sort(tableNanos);
        Arrays.sort(fileNanos);
        table.get()
                .explain()
                .lines()
                .filter(line -> line.contains("data files"))
                .forEach(System.out::println);
        System.out.printf(
                Locale.ROOT,
                "table %.0f ms, files %.0f ms, ratio %.2f%n",
                tableNanos[ROUNDS / 2] / 1e6,
                fileNanos[ROUNDS / 2] / 1e6,
                (double) tableNanos[ROUNDS / 2] / fileNanos[ROUNDS / 2]);
    }

    /** Returns the time of planning and of a job that uses every column. */
    private static long scan(Supplier<Dataset<Event>> reader) {
        long start = System.nanoTime();
        reader.get()
                .map(event -> event.id() + event.page().length() + (long) event.price())
                .fold(0L, Long::sum);
        return System.nanoTime() - start;
    }

    /** Planning opens no data file, so these do not exist. */
    private static void planning(EngineSession session, String root) throws IOException {
        IcebergTables.write(session.of(List.<Event>of()), root + "/many-iceberg")
                .saveRecords(Event.class);
        DeltaTables.write(session.of(List.<Event>of()), root + "/many-delta")
                .tableProperty("delta.checkpointInterval", String.valueOf(COMMITS + 1))
                .saveRecords(Event.class);
        Table table = new HadoopTables(new Configuration()).load(root + "/many-iceberg");
        for (int commit = 1; commit <= COMMITS; commit++) {
            AppendFiles append = table.newFastAppend();
            List<String> actions = new ArrayList<>();
            for (int i = 0; i < FILES / COMMITS; i++) {
                String name = "part-" + new UUID(commit, i) + ".parquet";
                append.appendFile(DataFiles.builder(PartitionSpec.unpartitioned())
                        .withPath(root + "/many-iceberg/data/" + name)
                        .withFileSizeInBytes(8 << 20)
                        .withMetrics(new Metrics(1000L, COUNTS, COUNTS, COUNTS, null, BOUNDS, BOUNDS))
                        .build());
                actions.add("{\"add\":{\"path\":\"" + name
                        + "\",\"partitionValues\":{},\"size\":8388608,\"modificationTime\":0,\"dataChange\":true,"
                        + "\"stats\":\"" + STATISTICS + "\"}}");
            }
            append.commit();
            Files.write(
                    Path.of(root, "many-delta/_delta_log", String.format(Locale.ROOT, "%020d.json", commit)), actions);
        }
        plan(
                "Iceberg",
                () -> IcebergTables.read(session, root + "/many-iceberg").records(Event.class));
        plan("Delta", () -> DeltaTables.read(session, root + "/many-delta").records(Event.class));
        DeltaTables.write(session.of(List.<Event>of()), root + "/many-delta")
                .mode(SaveMode.APPEND)
                .saveRecords(Event.class);
        plan(
                "Delta, from a checkpoint,",
                () -> DeltaTables.read(session, root + "/many-delta").records(Event.class));
    }

    private static void plan(String name, Supplier<Dataset<Event>> reader) {
        long heap = liveBytes();
        long start = System.nanoTime();
        Dataset<Event> planned = reader.get();
        long millis = (System.nanoTime() - start) / 1_000_000;
        long retained = liveBytes() - heap;
        System.out.println(name + " plans " + FILES + " files into " + planned.numPartitions() + " partitions in "
                + millis + " ms, and keeps " + (retained >> 20) + " MB");
    }

    private static long liveBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
