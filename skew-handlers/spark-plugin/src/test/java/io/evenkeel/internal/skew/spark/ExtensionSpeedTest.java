package io.evenkeel.internal.skew.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.spark.program.TimedQueries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures what the extension gains on skewed queries and what it costs on balanced ones. Needs an idle machine. */
@Tag("spark-speed")
class ExtensionSpeedTest {

    @Test
    void skewedQueriesTakeLessWallTimeOn64Slots(@TempDir Path directory) throws Exception {
        InstalledSpark.Run run = run("wall", Integer.getInteger("evenkeel.test.rounds", 2), directory, "local[64]");

        assertThat(run.log()).contains("split SortMergeJoin FullOuter", "LeftOuter + ", "split Window");
        assertThat(run.lines())
                .isNotEmpty()
                .allSatisfy(line -> assertThat(field(line, 2)).isLessThan(0.75 * field(line, 1)));
    }

    @Test
    void balancedQueriesTakeAtMostTwoPercentMoreCpu(@TempDir Path directory) throws Exception {
        int rounds = Integer.getInteger("evenkeel.test.rounds", 15);

        // With the cost model's 64 cores, the extension examines the sizes as it would on a cluster.
        InstalledSpark.Run run = run("cpu", rounds, directory, "local[1]", "spark.evenkeel.skew.cores=64");

        double overhead = medianRatio(run.lines(), 1);
        System.out.printf("with the extension %.4f, control without it %.4f%n", overhead, medianRatio(run.lines(), 2));
        assertThat(run.lines()).hasSize(rounds);
        assertThat(run.log()).doesNotContain("Evenkeel");
        assertThat(overhead).isLessThanOrEqualTo(1.02);
    }

    private static InstalledSpark.Run run(String mode, int rounds, Path directory, String master, String... settings)
            throws Exception {
        List<String> flags = new ArrayList<>(List.of("--master", master, "--jars", InstalledSpark.shadedJar()));
        flags.addAll(InstalledSpark.settings(settings));
        InstalledSpark.Run run = InstalledSpark.of("4.3.0", "2.13")
                .submit(TimedQueries.class, flags, List.of(mode, String.valueOf(rounds)), directory);
        System.out.println(run.out());
        return run;
    }

    private static double medianRatio(List<String> lines, int index) {
        return lines.stream()
                .mapToDouble(line -> field(line, index) / field(line, 0))
                .sorted()
                .toArray()[lines.size() / 2];
    }

    private static double field(String line, int index) {
        return Double.parseDouble(line.split(" ", -1)[index]);
    }
}
