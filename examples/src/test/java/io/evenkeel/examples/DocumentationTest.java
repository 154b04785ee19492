package io.evenkeel.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.PageProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example of the README, and lists the tests that run those of the other pages. */
@Tag("integration")
final class DocumentationTest {

    private static final Path ROOT = Path.of(System.getProperty("evenkeel.root", ""));

    private static final String OF_SCHEDULER = "scheduler/end-to-end/src/test/java/io/evenkeel/internal/scheduler/";

    /** The test that runs the Java examples of a page. */
    private static final Map<String, String> TESTS = Map.ofEntries(
            Map.entry("README.md", "examples/src/test/java/io/evenkeel/examples/DocumentationTest.java"),
            Map.entry("docs/cookbook.md", "engine-core/io-parquet/src/test/java/io/evenkeel/parquet/CookbookTest.java"),
            Map.entry("docs/files.md", "engine-core/io-parquet/src/test/java/io/evenkeel/parquet/FilesGuideTest.java"),
            Map.entry("docs/kafka.md", "engine-core/io-kafka/src/test/java/io/evenkeel/kafka/KafkaGuideTest.java"),
            Map.entry("docs/memory.md", OF_SCHEDULER + "local/MemoryGuideTest.java"),
            Map.entry("docs/operations.md", OF_SCHEDULER + "local/OperationGuideTest.java"),
            Map.entry("docs/rows.md", "engine-core/io-parquet/src/test/java/io/evenkeel/parquet/RowsGuideTest.java"),
            Map.entry("docs/skew.md", OF_SCHEDULER + "skew/SkewGuideTest.java"),
            Map.entry("docs/windows.md", "examples/src/test/java/io/evenkeel/examples/WindowsGuideTest.java"),
            Map.entry("docs/start.md", "examples/src/test/java/io/evenkeel/examples/project/NewProjectTest.java"),
            Map.entry(
                    "docs/tables.md", "engine-core/io-iceberg/src/test/java/io/evenkeel/iceberg/TablesGuideTest.java"));

    @Test
    void theProgramOfTheReadmeCountsClicksByCountry(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("users.csv"), "id,country\nann,CH\nbob,IT\ncrawler,US\neve,CH\n");
        Files.writeString(
                directory.resolve("clicks.csv"), "user,page\nann,a\neve,b\nunknown,a\n" + "crawler,c\n".repeat(5));
        List<PageProgram> programs = PageProgram.of("README.md");
        assertThat(programs).hasSize(1);
        assertThat(programs.get(0).run(directory, "", "", "").lines())
                .contains("(CH, 2)", "(US, 5)")
                .noneMatch(line -> line.startsWith("(IT"));
    }

    @Test
    void everyPageWithExamplesHasATest() throws IOException {
        Set<String> pages = new TreeSet<>();
        try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
            for (Path file : Stream.concat(Stream.of(ROOT.resolve("README.md")), files)
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList()) {
                String page = ROOT.relativize(file).toString();
                if (!PageProgram.of(page).isEmpty()) {
                    pages.add(page);
                }
            }
        }
        assertThat(pages).isEqualTo(new TreeSet<>(TESTS.keySet()));
        assertThat(TESTS.values())
                .allSatisfy(test -> assertThat(ROOT.resolve(test)).isRegularFile());
    }
}
