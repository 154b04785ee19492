package io.evenkeel.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.command.CommandStreams;
import io.evenkeel.internal.inspect.ShowCommand;
import io.evenkeel.record.Row;
import io.evenkeel.testing.QuickJvm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands {@code show} and {@code shell}. */
final class ShowCommandTest {

    @TempDir
    private Path directory;

    private record Run(int exitCode, String out, String err) {}

    private static Run show(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        CommandStreams streams = new CommandStreams(
                InputStream.nullInputStream(),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                false,
                100);
        return new Run(new ShowCommand().run(List.of(arguments), streams), out.toString(UTF_8), err.toString(UTF_8));
    }

    private String file(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content).toString();
    }

    @Test
    void everyFormatIsDetected() throws IOException {
        String csv = file("csv", "id,day\n1,2026-01-31\n20,\n");
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            Dataset<Row> rows = session.csv(csv).minPartitions(1).records();
            rows.writeJson(directory.resolve("json").toString()).saveRecords();
            rows.saveAsObjectFile(directory.resolve("objects").toString());
            ParquetFiles.write(rows, directory.resolve("parquet").toString()).saveRecords();
        }
        for (String format : List.of("csv", "json", "objects", "parquet")) {
            assertThat(show(directory.resolve(format).toString(), "--count"))
                    .isEqualTo(new Run(0, "format: " + format + """


                column  type
                id      Long
                day     LocalDate

                id  day
                1   2026-01-31
                20  null

                rows: 2
                """, ""));
        }
        assertThat(show("--format=text", "--rows", "1", csv).out()).endsWith("line\nid,day\n");
    }

    @Test
    void controlCharactersNeverReachTheTerminal() throws IOException {
        String json = file("a.json", "{\"\\u001b]0;x\\u0007\":{\"\\u009b\":\"\\u001b[2J\\r\\n\\u202e\"}}\n");
        String malformed = file("a.csv", "name,n\na,1\nb,2\nc,3\n\u001b[2J,4,5\n");
        List<Run> runs = List.of(show(json), show("--record", json), show("--separator", ",", malformed));
        assertThat(runs).extracting(Run::exitCode).containsExactly(0, 0, 2);
        assertThat(runs)
                .allSatisfy(run ->
                        assertThat(run.out() + run.err()).contains("\\u001b").doesNotContainPattern("[\\p{C}&&[^\n]]"));
    }

    @Test
    void wrongUsageIsExplained() {
        assertThat(show()).isEqualTo(new Run(2, "", "show: a path is missing; try 'show --help'\n"));
        assertThat(show("--format", "xls", "a").err()).contains("csv, json, objects, parquet, text");
        Run missing = show(directory.resolve("missing").toString());
        assertThat(missing.exitCode()).isEqualTo(2);
        assertThat(missing.err()).contains("missing");
    }

    @Test
    @Tag("integration")
    void theShellReadsAFileWithThePrintedRecord() throws Exception {
        String json = file("2026 orders.json", """
            {"order_id":1,"class":"a","Class":"b","1st \\"x\\"":2.5,"list":[{"day":"2026-01-31"}]}
            {"order_id":2,"class":"a"}
            """);
        String script = show("--record", json).out() + """
            var orders = session.json("%s").records(Input2026Orders.class);
            System.out.println(orders.repartition(2).filter(order -> order.orderId() == 1).collect());
            orders.keyBy(order -> order.class2()).mapValues(order -> order.orderId()).reduceByKey(Long::sum).show();
            System.out.println(session.defaultPartitions());
            JoinCondition<Long, Long> latest = asOf(n -> n, n -> n);
            LongAccumulator seen = session.longAccumulator("seen");
            System.out.println(Stream.of(latest, seen).count() + " imported");
            /exit 7
            """.formatted(json);
        Path output = directory.resolve("output");
        Process shell = new ProcessBuilder(QuickJvm.command(
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.evenkeel.internal.launcher.Launcher",
                        "shell",
                        "--conf",
                        "evenkeel.default.parallelism=13"))
                .redirectInput(Path.of(file("script", script)).toFile())
                .redirectOutput(output.toFile())
                .redirectErrorStream(true)
                .start();
        int exitCode = shell.waitFor();
        assertThat(Files.readString(output))
                .contains(
                        "[Input2026Orders[orderId=1, class2=a, class3=b, column1stX=2.5, list=[List2[day=2026-01-31]]]]")
                .contains("key  value\na    3\n13\n2 imported\n");
        assertThat(exitCode).isEqualTo(7);
    }
}
