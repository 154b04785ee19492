package io.evenkeel.internal.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.Compression;
import io.evenkeel.file.SaveMode;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.record.Pair;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Jobs that read and write files of a server with the protocol of S3. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class S3JobsTest {

    /** A row with text that needs care in files and paths. */
    record Sale(String day, int shop, String note) {}

    private static final List<Sale> SALES = IntStream.range(0, 900)
            .mapToObj(i -> new Sale("2026-12-0" + (1 + i % 3), i % 7, "note \"" + i + "\", größer"))
            .toList();

    private Path scratch;
    private S3Server server;
    private EngineSession session;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        scratch = directory;
        server = S3Server.start();
        server.files().createContainer("bucket");
        session = server.session(scratch);
    }

    @AfterAll
    void stop() throws Exception {
        session.close();
        server.close();
    }

    /** The names of all files below a directory of the bucket. */
    private List<String> names(String directory) {
        return server.keys("bucket", directory + "/").stream()
                .map(name -> name.substring(directory.length() + 1))
                .filter(name -> !name.isEmpty())
                .sorted()
                .toList();
    }

    private Dataset<Sale> sales() {
        return session.of(SALES).repartition(3);
    }

    private static void assertSales(List<Sale> read) {
        assertThat(read).containsExactlyInAnyOrderElementsOf(SALES);
    }

    @Test
    void everyFormat() {
        session.range(0, 5000).saveAsTextFile("s3://bucket/text");
        assertThat(names("text")).contains("_SUCCESS", "part-00000").doesNotContain("_temporary");
        assertThat(session.textFile("s3a://bucket/text").map(Long::parseLong).collect())
                .isEqualTo(LongStream.range(0, 5000).boxed().toList());
        assertThat(session.textFile("s3a://bucket/te*/part-0000[0-1]").count()).isLessThan(5000);

        sales().writeCsv("s3a://bucket/csv").compression(Compression.GZIP).saveRecords(Sale.class);
        assertSales(session.csv("s3a://bucket/csv").records(Sale.class).collect());

        sales().writeJson("s3a://bucket/json").compression(Compression.ZSTD).save();
        assertSales(session.json("s3a://bucket/json").records(Sale.class).collect());

        ParquetFiles.write(sales(), "s3a://bucket/parquet").saveRecords(Sale.class);
        assertSales(ParquetFiles.read(session, "s3a://bucket/parquet")
                .records(Sale.class)
                .collect());

        sales().saveAsObjectFile("s3a://bucket/objects");
        assertSales(session.<Sale>objectFile("s3a://bucket/objects").collect());
        sales().mapToPair(sale -> Pair.of(sale.shop(), sale)).saveBucketed("s3a://bucket/buckets", 3);
        assertSales(session.<Integer, Sale>readBucketed("s3a://bucket/buckets")
                .values()
                .collect());
        assertSales(sales().checkpoint("s3a://bucket/checkpoint").collect());
    }

    @Test
    void appendAndDynamicPartitionOverwrite() {
        String table = "s3a://bucket/updated";
        Sale kept = new Sale("1", 1, "kept");
        Sale replacing = new Sale("2: a%", 3, "new");
        Sale appended = new Sale("1", 4, "appended");
        save(table, SaveMode.APPEND, kept, new Sale("2: a%", 2, "old"));
        save(table, SaveMode.OVERWRITE_PARTITIONS, replacing);
        save(table, SaveMode.APPEND, appended);
        assertThat(session.csv(table).records(Sale.class).collect())
                .containsExactlyInAnyOrder(kept, replacing, appended);
        assertThat(names("updated")).contains("_SUCCESS").noneMatch(name -> name.startsWith("_temporary"));
    }

    private void save(String table, SaveMode mode, Sale... rows) {
        session.of(List.of(rows)).writeCsv(table).partitionBy("day").mode(mode).saveRecords(Sale.class);
    }

    @Test
    void partitionedDirectories() {
        sales().writeCsv("s3a://bucket/by").partitionBy("day", "shop").saveRecords(Sale.class);
        assertThat(names("by")).anyMatch(name -> name.startsWith("day=2026-12-01/shop=3/part-"));
        assertSales(session.csv("s3a://bucket/by").records(Sale.class).collect());
        assertThat(session.csv("s3a://bucket/by/day=2026-12-02").maps().count()).isEqualTo(300);
        sales().filter(sale -> sale.shop() == 1)
                .writeCsv("s3a://bucket/by")
                .partitionBy("day")
                .overwrite(true)
                .saveRecords(Sale.class);
        assertThat(new TreeSet<>(session.csv("s3a://bucket/by")
                        .records(Sale.class)
                        .map(Sale::shop)
                        .collect()))
                .containsExactly(1);
    }

    @Test
    void manySmallFilesAndALargeOne() {
        session.range(0, 120).repartition(60).saveAsTextFile("s3a://bucket/small");
        assertThat(session.textFile("s3a://bucket/small").count()).isEqualTo(120);
        String filling = "x".repeat(1000);
        session.range(0, 40_000).coalesce(1).map(row -> row + filling).saveAsTextFile("s3a://bucket/large");
        Dataset<String> lines =
                session.text("s3a://bucket/large").minPartitions(9).lines();
        assertThat(lines.numPartitions()).isGreaterThanOrEqualTo(9);
        assertThat(lines.map(line -> Long.parseLong(line.substring(0, line.indexOf('x'))))
                        .collect())
                .isEqualTo(LongStream.range(0, 40_000).boxed().toList());
    }

    @Test
    void whatIsNotThere() {
        assertFails(() -> session.textFile("s3a://bucket/none"), ErrorCode.INPUT_NOT_FOUND, "s3a://bucket/none");
        assertFails(() -> session.textFile("s3a://bucket/none*"), ErrorCode.INPUT_NOT_FOUND, "nothing matches");
        assertFails(() -> session.textFile("s3a://no-bucket/x"), ErrorCode.INPUT_UNREADABLE, "s3a://no-bucket/x");
        assertFails(
                () -> session.range(0, 9).saveAsTextFile("s3a://no-bucket/x"),
                ErrorCode.OUTPUT_NOT_WRITABLE,
                "s3a://no-bucket/x");
        assertFails(
                () -> session.textFile("gs://bucket/x"),
                ErrorCode.INVALID_CONFIGURATION,
                "org.apache.hadoop:hadoop-gcp");
    }

    @Test
    void aJobThatFailsLeavesNothing() {
        for (boolean replaces : new boolean[] {false, true}) {
            assertThatThrownBy(() -> session.range(0, 100)
                            .map(row -> 7 / (row - 70))
                            .writeText("s3a://bucket/failed")
                            .overwrite(true)
                            .save())
                    .isInstanceOf(EngineException.class);
            assertThat(names("failed")).hasSize(replaces ? 2 : 0);
            session.of(List.of("whole"))
                    .writeText("s3a://bucket/failed")
                    .overwrite(replaces)
                    .save();
            assertThat(session.textFile("s3a://bucket/failed").collect()).containsExactly("whole");
        }
        assertThat(server.files().listMultipartUploads("bucket")).isEmpty();
        assertFails(
                () -> session.range(0, 9).saveAsTextFile("s3a://bucket/failed"),
                ErrorCode.OUTPUT_EXISTS,
                "s3a://bucket/failed");
    }

    @Test
    void aKilledProgramLeavesNothingThatIsSeen() throws Exception {
        String output = "s3a://bucket/killed";
        Path stands = scratch.resolve("stands");
        String local = Files.createDirectory(scratch.resolve("of-the-program")).toString();
        Process program = Jvms.program(
                        EndingProgram.class, server.settings(S3Server.SECRET), output, stands.toString(), local)
                .redirectOutput(scratch.resolve("said").toFile())
                .start();
        try {
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(stands) || !program.isAlive());
            assertThat(program.isAlive())
                    .as(() -> "what it said is in " + scratch.resolve("said"))
                    .isTrue();
        } finally {
            program.destroyForcibly().waitFor();
        }
        // The server may still be handling a request of the dead program, and its listings fail on a half-written
        // object.
        Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> {
            assertThat(names("killed")).allMatch(name -> name.startsWith("_temporary/"));
            assertThat(server.files().listMultipartUploads("bucket")).isNotEmpty();
        });
        session.range(0, 100).saveAsTextFile(output);
        assertThat(session.textFile(output).count()).isEqualTo(100);
        assertThat(server.files().listMultipartUploads("bucket")).isEmpty();
    }

    @Test
    void writesWithoutMultipartUploads() {
        String setting = "spark.hadoop.fs.s3a.bucket.single.multipart.uploads.enabled";
        server.files().createContainer("single");
        System.setProperty(setting, "false");
        try {
            for (int rows : new int[] {9, 5}) {
                session.range(0, rows)
                        .writeText("s3a://single/out")
                        .overwrite(true)
                        .save();
                assertThat(session.textFile("s3a://single/out").count()).isEqualTo(rows);
            }
        } finally {
            System.clearProperty(setting);
        }
        assertThat(server.keys("single", "")).noneMatch(key -> key.contains("_temporary"));
    }

    @Test
    void anOverwriteRemovesTheDirectoryMarkersOfOtherWriters() {
        for (String key : List.of("marked/year=1/", "marked/year=2/")) {
            server.put("bucket", key, new byte[0]);
        }
        server.put("bucket", "marked/year=2/a", new byte[] {'x'});
        sales().writeCsv("s3a://bucket/marked")
                .partitionBy("day")
                .overwrite(true)
                .saveRecords(Sale.class);
        assertThat(names("marked")).noneMatch(name -> name.startsWith("year"));
    }

    @Test
    void wrongCredentialsAreNamedAndNotShown() {
        Map<String, String> wrong = server.settings("wrong-but-secret");
        try (EngineSession other = S3Server.session(scratch, wrong)) {
            assertThatThrownBy(() -> other.textFile("s3a://bucket/text"))
                    .isInstanceOf(EngineException.class)
                    .hasMessageContaining("s3a://bucket/text can't be read: permission denied")
                    .satisfies(e -> {
                        StringWriter all = new StringWriter();
                        e.printStackTrace(new PrintWriter(all));
                        assertThat(all.toString()).doesNotContain("wrong-but-secret");
                    });
        } finally {
            server.settings(S3Server.SECRET).forEach(System::setProperty);
        }
    }

    private static void assertFails(Runnable call, ErrorCode code, String... parts) {
        assertThatThrownBy(call::run).isInstanceOfSatisfying(EngineException.class, e -> {
            assertThat(e.code()).as("%s", e).isEqualTo(code);
            assertThat(e.getMessage()).contains(parts);
        });
    }
}
