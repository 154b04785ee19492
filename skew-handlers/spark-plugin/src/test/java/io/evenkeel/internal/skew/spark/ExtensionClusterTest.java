package io.evenkeel.internal.skew.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.spark.program.ExecutorKiller;
import io.evenkeel.internal.skew.spark.program.SkewedQueries;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** On a standalone cluster, jobs with the two flags return the rows that they return in local mode without them. */
@Tag("cluster")
class ExtensionClusterTest {

    private static final List<String> LOCAL =
            List.of("--master", "local[1]", "--conf", "spark.sql.shuffle.partitions=1");

    /** The limits are so low that small tables are skewed. */
    private static final List<String> SMALL = InstalledSpark.settings(
            "spark.sql.shuffle.partitions=8",
            "spark.sql.adaptive.advisoryPartitionSizeInBytes=8k",
            "spark.sql.adaptive.coalescePartitions.minPartitionSize=1",
            "spark.sql.autoBroadcastJoinThreshold=-1",
            "spark.evenkeel.skew.cores=8");

    static Stream<String> releases() {
        return InstalledSpark.selected("4.3.0-2.13", "3.5.10-2.12");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void anExecutorIsKilledInEachRewrittenStage(String release, @TempDir Path directory) throws Exception {
        InstalledSpark spark = InstalledSpark.of(release);
        List<String> flags = onCluster(
                "spark.plugins=" + ExecutorKiller.class.getName(),
                "spark.eventLog.longForm.enabled=true",
                "spark.shuffle.io.maxRetries=0",
                "spark.deploy.maxExecutorRetries=-1",
                "spark.task.maxFailures=20",
                "spark.stage.maxConsecutiveAttempts=20");

        InstalledSpark.Run run = spark.submit(SkewedQueries.class, flags, List.of(), directory);

        List<String> kills = logged(run, ExecutorKiller.KILLED);
        System.out.println(kills.size() + " kills on Spark " + release + ":\n" + String.join("\n", kills));
        assertThat(run.lines())
                .hasSizeGreaterThan(10_000)
                .isEqualTo(spark.submit(SkewedQueries.class, LOCAL, List.of(), directory)
                        .lines());
        assertThat(logged(run, "Evenkeel keeps Spark's plan for a stage after")).isEmpty();
        assertThat(logged(run, "Evenkeel split ")).hasSameSizeAs(SkewedQueries.QUERIES);
        assertThat(kills).hasSizeGreaterThanOrEqualTo(3 * SkewedQueries.QUERIES.size());
        assertThat(String.join("\n", kills))
                .contains("KeyCensus", "KeyedRewrite", "HotJoin", "MatchFlags", "HotWindow", "SortRewrite")
                .contains("CollectionSizes");
        assertThat(logged(run, "FetchFailed("))
                .as("reads of lost shuffle files")
                .isNotEmpty();
    }

    @Test
    void aPySparkJobIsRewritten(@TempDir Path directory) throws Exception {
        InstalledSpark spark = InstalledSpark.ofPython(directory);

        InstalledSpark.Run run = spark.submit(withJob(onCluster(), "with"), directory);

        assertThat(run.lines())
                .hasSizeGreaterThan(10_000)
                .isEqualTo(spark.submit(withJob(LOCAL, "without"), directory).lines());
        assertThat(logged(run, "Evenkeel keeps Spark's plan for a stage after")).isEmpty();
        assertThat(logged(run, "Evenkeel split ")).hasSize(5).allMatch(line -> line.contains("key celebrity"));
    }

    private static List<String> onCluster(String... settings) {
        List<String> flags = new ArrayList<>(List.of("--master", "local-cluster[2,1,1024]"));
        flags.addAll(InstalledSpark.extension());
        flags.addAll(SMALL);
        flags.addAll(InstalledSpark.settings(settings));
        return flags;
    }

    private static List<String> withJob(List<String> flags, String output) throws URISyntaxException {
        URL job = Objects.requireNonNull(ExtensionClusterTest.class.getResource("/skewed_job.py"));
        List<String> all = new ArrayList<>(flags);
        all.add(Path.of(job.toURI()).toString());
        all.add(output);
        return all;
    }

    private static List<String> logged(InstalledSpark.Run run, String text) {
        return run.log().lines().filter(line -> line.contains(text)).toList();
    }
}
