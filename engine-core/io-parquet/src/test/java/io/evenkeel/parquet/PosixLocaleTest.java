package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.SaveMode;
import io.evenkeel.testing.QuickJvm;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Partition values survive in a JVM whose file names are ASCII, as under cron. */
@Tag("integration")
class PosixLocaleTest {

    record Row(long id, String city) {}

    /** Writes in every mode to partitions whose names differ only outside ASCII, and fails unless it reads them back. */
    static final class Job {

        private Job() {}

        public static void main(String[] arguments) {
            Row kept = new Row(1, "Zärich +1");
            Row replacement = new Row(3, "Zürich +1");
            try (EngineSession session =
                    EngineSession.builder().master("local[1]").build()) {
                String other = arguments[0] + "-new";
                write(session.of(List.of(kept, replacement)), other, SaveMode.OVERWRITE_PARTITIONS);
                assertThat(session.csv(other).records(Row.class).collect())
                        .containsExactlyInAnyOrder(kept, replacement);

                write(session.of(List.of(new Row(0, "Köln"))), arguments[0], SaveMode.ERROR_IF_EXISTS);
                write(session.of(List.of(kept)), arguments[0], SaveMode.OVERWRITE);
                write(session.of(List.of(new Row(2, replacement.city()))), arguments[0], SaveMode.APPEND);
                write(session.of(List.of(replacement)), arguments[0], SaveMode.OVERWRITE_PARTITIONS);
                assertThat(session.csv(arguments[0]).records(Row.class).collect())
                        .containsExactlyInAnyOrder(kept, replacement);
            }
        }

        private static void write(Dataset<Row> rows, String table, SaveMode mode) {
            rows.writeCsv(table).partitionBy("city").mode(mode).saveRecords(Row.class);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void partitionDirectoriesAreInUtf8(@TempDir Path directory) throws Exception {
        Path table = directory.resolve("table");
        ProcessBuilder builder = new ProcessBuilder(QuickJvm.command(
                        "-cp", System.getProperty("java.class.path"), Job.class.getName(), table.toString()))
                .redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
        Process job = builder.start();
        String output = new String(job.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(job.waitFor()).as(output).isZero();
        try (Stream<Path> entries = Files.list(table)) {
            assertThat(entries.map(entry -> entry.toUri().getPath()))
                    .anyMatch(path -> path.endsWith("/city=Zürich +1/"));
        }
    }
}
