package io.evenkeel.internal.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.command.PackageFinder;
import io.evenkeel.testing.TestJars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The flags that {@code submit} has of {@code spark-submit}: what works, and what is said of the rest. */
final class SubmitFlagsTest {

    private static final String ANSWER = "submit.flags.test.answer";

    @TempDir
    private Path directory;

    private final LauncherHarness launcher = new LauncherHarness();

    @BeforeEach
    void forgetTheLastAnswer() {
        System.clearProperty(ANSWER);
    }

    /** A jar whose program answers with the value of an expression. */
    private String program(String expression) throws IOException {
        return new TestJars(directory)
                .source(
                        "app.Main",
                        "package app; public class Main { public static void main(String[] a) throws Exception {"
                                + " System.setProperty(\"" + ANSWER + "\", \"\" + (" + expression + ")); }"
                                + " static String text(String name) throws Exception {"
                                + " try (var in = Main.class.getResourceAsStream(name)) {"
                                + " return in == null ? \"nothing\" : new String(in.readAllBytes()); } } }")
                .resource("settings.txt", "of the jar")
                .mainClass("app.Main")
                .pack("app.jar")
                .toString();
    }

    private String answer(String... arguments) {
        List<String> all = new ArrayList<>(List.of("submit"));
        all.addAll(List.of(arguments));
        assertThat(launcher.run(all.toArray(String[]::new))).as(launcher.err()).isZero();
        return System.getProperty(ANSWER);
    }

    @Test
    void filesAreResourcesByNameAndComeBeforeThoseOfTheJar() throws IOException {
        Path rates = Files.writeString(directory.resolve("rates of May.csv"), "eur,usd");
        Path mine = Files.writeString(directory.resolve("production.txt"), "mine");
        String jar = program("text(\"/rates of May.csv\") + text(\"/settings.txt\")");

        assertThat(answer(jar)).isEqualTo("nothingof the jar");
        assertThat(answer("--files", rates.toUri() + "," + mine + "#settings.txt", jar))
                .isEqualTo("eur,usdmine");
        assertThat(answer("-c", "spark.files=" + rates, jar)).isEqualTo("eur,usdof the jar");
        assertThat(launcher.run("submit", "--files", mine + "," + mine, jar)).isEqualTo(2);
        assertThat(launcher.run("submit", "--files", "none.txt", jar)).isEqualTo(3);
        assertThat(launcher.run("submit", "--files", "hdfs://host/a.txt", jar)).isEqualTo(3);
        assertThat(launcher.err())
                .contains("write PATH#NAME to give one another name")
                .contains("no such file: none.txt")
                .contains("hdfs://host/a.txt is not on this machine: copy it here, and name its path");
    }

    @Test
    void theClassPathComesBeforeTheJar() throws IOException {
        Path classes = Files.createDirectory(directory.resolve("classes"));
        Files.writeString(classes.resolve("settings.txt"), "of the directory");
        Path jars = Files.createDirectory(directory.resolve("jars"));
        new TestJars(jars).resource("other.txt", "of a library").pack("library.jar");
        String jar = program("text(\"/settings.txt\") + text(\"/other.txt\")");

        assertThat(answer("--driver-class-path", classes + ":" + jars + "/*:/nowhere/at-all", jar))
                .isEqualTo("of the directoryof a library");
        assertThat(launcher.err()).contains("because it does not exist: /nowhere/at-all");
    }

    @Test
    void nativeLibrariesAreFound() throws IOException {
        Path libraries = Files.createDirectory(directory.resolve("native"));
        Files.writeString(libraries.resolve(System.mapLibraryName("own")), "no library");
        String jar = new TestJars(directory)
                .source(
                        "app.Main",
                        "package app; public class Main { public static void main(String[] a) {"
                                + " try { System.loadLibrary(\"own\"); } catch (UnsatisfiedLinkError e) {"
                                + " System.setProperty(\"" + ANSWER + "\", e.getMessage()); } } }")
                .mainClass("app.Main")
                .pack("native.jar")
                .toString();

        assertThat(answer(jar)).startsWith("no own in java.library.path");
        assertThat(answer("--driver-library-path", libraries.toString(), jar))
                .as("found, and refused by the system")
                .startsWith(libraries.toString());
    }

    @Test
    void packagesJoinTheClassPath() throws IOException {
        Path library = new TestJars(directory).resource("other.txt", "fetched").pack("library.jar");
        List<Object> asked = new ArrayList<>();
        PackageFinder finder = (packages, excluded, repositories, progress) -> {
            asked.addAll(List.of(packages, excluded, repositories));
            if (packages.contains("a:missing:1")) {
                throw new IOException("a:missing:1 is nowhere");
            }
            progress.accept("fetched library.jar");
            return List.of(library);
        };
        String jar = program("text(\"/other.txt\")");
        assertThat(launcher.run("submit", "--packages", "a:b:1", jar)).isEqualTo(2);
        assertThat(launcher.err()).contains("--packages needs the jars of lib/packages");

        launcher.withPackageFinder(finder);
        assertThat(answer(
                        "--packages",
                        "a:b:1, c:d:2",
                        "--exclude-packages",
                        "e:f",
                        "--repositories",
                        "file:/x,file:/y",
                        jar))
                .isEqualTo("fetched");
        assertThat(asked).containsExactly(List.of("a:b:1", "c:d:2"), List.of("e:f"), List.of("file:/x", "file:/y"));
        assertThat(launcher.run("submit", "--packages", "a:missing:1", jar)).isEqualTo(3);
        assertThat(launcher.err()).contains("evenkeel: fetched library.jar", "--packages: a:missing:1 is nowhere");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--queue batch",
                "--driver-cores 4",
                "--supervise",
                "--load-spark-defaults",
                "-v",
                "--exclude-packages a:b",
                "--repositories file:/x"
            })
    void whatChangesNothingIsTaken(String flags) {
        RecordingExample example = new RecordingExample("wordcount", out -> {});
        launcher.withExample(example);

        assertThat(launcher.run(("submit " + flags + " wordcount").split(" "))).isZero();
        assertThat(example.calls()).hasSize(1);
        assertThat(launcher.err()).doesNotContain("unknown");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--proxy-user ann",
                "--principal ann",
                "--keytab ann.keytab",
                "--py-files a.py",
                "--archives a.zip",
                "--remote sc://host",
                "--kill driver-1",
                "--status driver-1",
                "--driver-default-class-path a.jar",
                "--extra-properties-file a.conf",
                "--usage-error"
            })
    void whatAProgramMayRelyOnIsRefusedWithWhatToDo(String flags) {
        assertThat(launcher.run(("submit " + flags).split(" "))).isEqualTo(2);
        assertThat(launcher.err().lines())
                .singleElement()
                .asString()
                .startsWith("evenkeel: no " + flags.split(" ")[0] + " here: ")
                .hasSizeGreaterThan(50);
    }
}
