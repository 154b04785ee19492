package io.evenkeel.internal.skew.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.spark.program.ManyShapes;
import io.evenkeel.internal.skew.spark.program.OtherShuffleManager;
import io.evenkeel.internal.skew.spark.program.SkewedJoin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs give the same rows with the plugin and without it, on every Spark that it is for. */
@Tag("spark-versions")
class SparkVersionsTest {

    @ParameterizedTest(name = "Spark {0} with Scala {1}")
    @CsvSource({"3.4.4, 2.12", "3.5.10, 2.12", "3.5.10, 2.13", "4.0.2, 2.13", "4.1.1, 2.13", "4.2.0, 2.13"})
    void resultsAreTheSame(String version, String scala, @TempDir Path directory) throws Exception {
        InstalledSpark spark = InstalledSpark.of(version, scala);
        List<String> kryo = List.of("--conf", "spark.serializer=org.apache.spark.serializer.KryoSerializer");
        List<String> levelled = List.of("--conf", "spark.evenkeel.levelJoins=true");

        String without = results(spark, List.of(), false, directory);

        assertThat(without).contains("== records as keys");
        assertThat(results(spark, List.of(), true, directory)).isEqualTo(without);
        assertThat(results(spark, kryo, true, directory)).isEqualTo(without);
        assertThat(results(spark, levelled, true, directory)).isEqualTo(without);
    }

    @ParameterizedTest(name = "Spark {0} with Scala {1}")
    @CsvSource({"3.4.4, 2.12", "4.2.0, 2.13"})
    void aJobWithAnotherShuffleManagerRunsWithoutThePlugin(String version, String scala, @TempDir Path directory)
            throws Exception {
        List<String> flags = new ArrayList<>(InstalledSpark.plugin());
        flags.addAll(List.of("--master", "local[2]"));
        flags.addAll(List.of("--conf", "spark.shuffle.manager=" + OtherShuffleManager.class.getName()));
        InstalledSpark.Run run =
                InstalledSpark.of(version, scala).submit(SkewedJoin.class, flags, List.of(), directory);

        assertThat(run.exitCode()).as(run.log()).isZero();
        assertThat(run.out()).isEqualTo("[[400000]]\n");
        assertThat(run.log().lines().filter(line -> line.contains("Evenkeel")))
                .singleElement()
                .asString()
                .contains("hot key detection is disabled, and the job runs unchanged", "OtherShuffleManager");
    }

    private static String results(InstalledSpark spark, List<String> more, boolean withPlugin, Path directory)
            throws Exception {
        Path results = Files.createTempFile(directory, "rows", ".txt");
        List<String> flags = new ArrayList<>(more);
        flags.addAll(List.of("--conf", "spark.sql.autoBroadcastJoinThreshold=-1"));
        flags.addAll(List.of("--conf", "spark.sql.shuffle.partitions=8"));
        if (withPlugin) {
            flags.addAll(InstalledSpark.plugin());
        }
        InstalledSpark.Run run = spark.submit(ManyShapes.class, flags, List.of(results.toString()), directory);
        assertThat(run.exitCode()).as(run.log()).isZero();
        assertThat(run.log().contains("Evenkeel's skew report")).as(run.log()).isEqualTo(withPlugin);
        assertThat(run.log()).doesNotContain("hot key detection is disabled").doesNotContain("are not sampled");
        assertThat(run.log()).doesNotContainPattern("HotKeys: Stage .*withThreadLocalCaptured");
        return Files.readString(results);
    }
}
