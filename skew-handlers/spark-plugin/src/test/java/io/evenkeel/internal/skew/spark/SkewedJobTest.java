package io.evenkeel.internal.skew.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.spark.program.SkewedJoin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job that knows nothing of this engine names its hot key by two flags. */
@Tag("integration")
class SkewedJobTest {

    @Test
    void anUnmodifiedJobNamesItsHotKey(@TempDir Path directory) throws Exception {
        InstalledSpark spark = InstalledSpark.of("3.4.4", "2.12");
        Path reports = directory.resolve("reports");
        List<String> flags = new ArrayList<>(InstalledSpark.plugin());
        flags.addAll(List.of("--conf", "spark.evenkeel.reports=" + reports));
        flags.addAll(List.of("--conf", "spark.sql.autoBroadcastJoinThreshold=-1"));
        flags.addAll(List.of("--conf", "spark.sql.shuffle.partitions=20"));

        InstalledSpark.Run run = spark.submit(SkewedJoin.class, flags, List.of(), directory);

        assertThat(run.exitCode()).as(run.log()).isZero();
        assertThat(run.out()).isEqualTo("[[400000]]\n");
        assertThat(run.log())
                .contains("Evenkeel's skew report")
                // Counted in a sketch: the share is given from its least to its most.
                .containsPattern("SortMergeJoin \\[name#.*key celebrity has (39|40) %|celebrity +(39|40) %");
        try (Stream<Path> written = Files.list(reports)) {
            List<Path> files = written.filter(
                            file -> !file.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
            assertThat(files).hasSize(2);
            assertThat(Files.readString(files.get(0)))
                    .startsWith("<!DOCTYPE html>")
                    .contains("celebrity");
            assertThat(Files.readString(files.get(1))).contains("\"key\":\"celebrity\"");
        }
    }
}
