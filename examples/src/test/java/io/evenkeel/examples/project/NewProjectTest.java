package io.evenkeel.examples.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.command.CommandStreams;
import io.evenkeel.testing.QuickJvm;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the command writes; {@link InstalledProjectTest} builds it with Maven. */
class NewProjectTest {

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();

    private int run(String... arguments) {
        PrintStream out = new PrintStream(written, true, StandardCharsets.UTF_8);
        return new NewProject()
                .run(List.of(arguments), new CommandStreams(InputStream.nullInputStream(), out, out, false, 100));
    }

    @Test
    @Tag("integration")
    void theProgramRunsOnItsData(@TempDir Path directory) throws Exception {
        Path project = directory.resolve("sales-2026");
        assertThat(run(project.toString())).isZero();
        assertThat(written.toString(StandardCharsets.UTF_8)).contains("java -jar target/sales-2026.jar");
        assertThat(Files.readString(project.resolve("pom.xml"))).contains("<artifactId>sales-2026</artifactId>");
        String classPath = System.getProperty("java.class.path");
        Path classes = Files.createDirectory(directory.resolve("classes"));
        for (String source :
                List.of("src/main/java/com/example/Report.java", "src/test/java/com/example/ReportTest.java")) {
            assertThat(ToolProvider.getSystemJavaCompiler()
                            .run(
                                    null,
                                    null,
                                    null,
                                    "-proc:none",
                                    "-parameters",
                                    "-d",
                                    classes.toString(),
                                    "-cp",
                                    classes + ":" + classPath,
                                    project.resolve(source).toString()))
                    .isZero();
        }
        List<String> countries = countries(java(project, "-cp", classes + ":" + classPath, "com.example.Report"));
        assertThat(countries)
                .hasSizeBetween(3, 5)
                .allMatch(line -> line.matches("[A-Z][a-z]+ +\\d+ orders +\\d+\\.\\d\\d"));
        assertThat(countries(java(project, "-cp", classPath, "src/main/java/com/example/Report.java")))
                .as("its source file, run at once")
                .isEqualTo(countries);
    }

    private static StartedProcess java(Path directory, String... arguments) throws Exception {
        return StartedProcess.run(directory, QuickJvm.command(arguments).toArray(String[]::new));
    }

    /** What the program printed: the logging of these tests writes to standard output, too. */
    private static List<String> countries(StartedProcess program) {
        return program.lines().stream()
                .filter(line -> line.contains(" orders "))
                .toList();
    }

    @Test
    void whatIsThereIsLeftAlone(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("mine.txt"), "");
        Path taken = Files.createDirectory(directory.resolve("taken"));
        Files.writeString(taken.resolve("mine.txt"), "");
        assertThat(run(taken.toString())).isEqualTo(2);
        assertThat(run(directory.resolve("My Report").toString())).isEqualTo(2);
        assertThat(run()).isEqualTo(2);
        assertThat(written.toString(StandardCharsets.UTF_8))
                .contains("already exists and is not empty")
                .contains("not 'My Report'")
                .contains("expected one argument");
        assertThat(taken).isDirectoryContaining("glob:**/mine.txt");
        assertThat(directory.resolve("My Report")).doesNotExist();
    }

    @Test
    void thePageOfTheManualShowsTheSameFiles() throws Exception {
        Path root = Path.of(System.getProperty("evenkeel.root", ""));
        String page = Files.readString(root.resolve("docs/start.md"));
        for (String file : List.of("pom.xml", "Report.java", "ReportTest.java")) {
            assertThat(page).contains("\n" + NewProject.template(file) + "```\n");
        }
        assertThat(Files.readString(root.resolve("pom.xml")))
                .as("the version that the page names")
                .contains("<artifactId>evenkeel-parent</artifactId>\n  <version>0.1.0-SNAPSHOT</version>");
    }
}
