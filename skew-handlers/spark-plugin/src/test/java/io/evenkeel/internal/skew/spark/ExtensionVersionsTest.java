package io.evenkeel.internal.skew.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.spark.sql.RandomQueries;
import io.evenkeel.internal.skew.spark.sql.TpcdsQueries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Queries return the same rows with the extension from the users' jar and without it, on each Spark that it is for. */
@Tag("spark-versions")
class ExtensionVersionsTest {

    /** The release whose tests have the texts and the schema of TPC-DS. */
    private static final String TPCDS_SPARK = "4.2.0";

    /** The n-th release starts with the seed n * 10,000. */
    private static final List<String> RELEASES =
            List.of("3.5.10-2.12", "4.3.0-2.13", "4.0.2-2.13", "3.5.10-2.13", "4.1.1-2.13", "4.2.0-2.13");

    static Stream<String> releases() {
        return InstalledSpark.selected(RELEASES.toArray(String[]::new));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void randomQueries(String release, @TempDir Path directory) throws Exception {
        int firstSeed = 10_000 * (1 + RELEASES.indexOf(release));
        String first = System.getProperty("evenkeel.test.firstQuery", String.valueOf(firstSeed));
        String count = System.getProperty("evenkeel.test.queries", "840");

        List<String> lines = InstalledSpark.of(release)
                .submit(RandomQueries.class, flags(List.of()), List.of(first, count), directory)
                .lines();

        String total = lines.get(lines.size() - 1);
        System.out.println("Spark " + release + ": " + total);
        assertThat(total).startsWith(count + " queries");
    }

    @Test
    void tpcdsWithSkewedKeys(@TempDir Path directory) throws Exception {
        Path home = Path.of("target", "tpcds", "queries").toAbsolutePath();
        Path queries = Artifacts.copy("org.apache.spark", "spark-sql_2.13", TPCDS_SPARK, "tests", home)
                .resolve("spark-sql_2.13-" + TPCDS_SPARK + "-tests.jar");
        List<String> arguments = List.of(
                TpcdsData.directory().toString(), directory.resolve("skewed").toString(), ".*");

        List<String> lines = InstalledSpark.of(TPCDS_SPARK, "2.13")
                .submit(TpcdsQueries.class, flags(List.of(queries.toString())), arguments, directory)
                .lines();

        System.out.println("query, rows, rewrites\n" + String.join("\n", lines));
        assertThat(lines).hasSize(103);
        assertThat(lines.stream().filter(line -> !line.endsWith(" 0")))
                .as("rewritten queries")
                .hasSizeGreaterThanOrEqualTo(80);
        assertThat(lines.stream().filter(line -> !line.endsWith(" 0") && !line.contains(" 0 ")))
                .as("rewritten queries that return rows")
                .hasSizeGreaterThanOrEqualTo(73);
    }

    /** The programs add the extension to one of their two sessions themselves. */
    private static List<String> flags(List<String> moreJars) {
        List<String> jars = new ArrayList<>(moreJars);
        jars.add(InstalledSpark.shadedJar());
        jars.add(Assertions.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath());
        return List.of("--master", "local[2]", "--jars", String.join(",", jars));
    }
}
