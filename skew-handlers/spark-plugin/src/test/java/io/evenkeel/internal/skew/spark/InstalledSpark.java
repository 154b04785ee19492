package io.evenkeel.internal.skew.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.config.SparkJvm;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/**
 * A Spark that programs are submitted to, as users do: a directory with its jars, and processes for the driver and each
 * executor. Immutable.
 *
 * @param home a directory with {@code jars}
 * @param scala the version of Scala that it is made with
 */
public record InstalledSpark(Path home, String scala) {

    private static final long MINUTES = 60;

    /** These programs run for too short a time to profit from the C2 compiler. */
    private static final List<String> QUICK_JVM = List.of(
            "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=240m", "-XX:MetaspaceSize=256m");

    private static final String PYTHON = System.getProperty("evenkeel.test.python", "python3");

    /** What a program left. */
    public record Run(int exitCode, String out, String log) {

        /** Returns the lines of the output, of a program that must have succeeded. */
        public List<String> lines() {
            assertThat(exitCode).as(out + log).isZero();
            return out.lines().toList();
        }
    }

    /** A release, from its artifacts; they stay for the next test. */
    public static InstalledSpark of(String version, String scala) throws IOException, InterruptedException {
        Path home = Path.of("target", "spark", version + "-" + scala).toAbsolutePath();
        Artifacts.copy("org.apache.spark", "spark-sql_" + scala, version, "", home);
        return new InstalledSpark(home, scala);
    }

    /** Returns those releases, such as {@code 4.3.0-2.13}, that match the pattern in {@code evenkeel.test.spark}. */
    static Stream<String> selected(String... releases) {
        return Stream.of(releases).filter(release -> release.matches(System.getProperty("evenkeel.test.spark", ".*")));
    }

    /** Returns a release such as {@code 4.3.0-2.13}. */
    static InstalledSpark of(String release) throws IOException, InterruptedException {
        int dash = release.indexOf('-');
        return of(release.substring(0, dash), release.substring(dash + 1));
    }

    /** Returns the PySpark of {@code python3}, or of the interpreter in {@code evenkeel.test.python}. */
    public static InstalledSpark ofPython(Path directory) throws IOException, InterruptedException {
        String script = "import pyspark; print(pyspark.__path__[0]); print(pyspark.__version__)";
        List<String> found =
                run(List.of(PYTHON, "-c", script), Map.of(), directory).lines();
        return new InstalledSpark(Path.of(found.get(0)), found.get(1).startsWith("3.") ? "2.12" : "2.13");
    }

    /** Runs a program of this module's tests on an executor of its own; flags are those of {@code spark-submit}. */
    public Run submit(Class<?> program, List<String> flags, List<String> arguments, Path directory)
            throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(flags);
        all.addAll(List.of("--class", program.getName(), jar(program, directory).toString()));
        all.addAll(arguments);
        return submit(all, directory);
    }

    /** Runs {@code spark-submit}, by default with one executor. */
    public Run submit(List<String> arguments, Path directory) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(java(), "-Xms512m", "-Xmx2g", "-cp", home + "/jars/*"));
        command.addAll(SparkJvm.opened());
        command.addAll(QUICK_JVM);
        command.addAll(List.of("org.apache.spark.deploy.SparkSubmit", "--master", "local-cluster[1,2,1024]"));
        command.addAll(settings(
                "spark.ui.enabled=false",
                "spark.driver.host=127.0.0.1",
                "spark.driver.bindAddress=127.0.0.1",
                "spark.executor.extraJavaOptions=-Xms128m " + String.join(" ", QUICK_JVM)));
        command.addAll(arguments);
        Map<String, String> environment = Map.of(
                "SPARK_HOME",
                home.toString(),
                "SPARK_LOCAL_IP",
                "127.0.0.1",
                "SPARK_LOCAL_HOSTNAME",
                "127.0.0.1",
                "SPARK_SCALA_VERSION",
                scala,
                "PYSPARK_PYTHON",
                PYTHON);
        return run(command, environment, directory);
    }

    /** Returns the launcher of the JVM that runs the tests. */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** Returns the flags for settings of the form {@code key=value}. */
    public static List<String> settings(String... settings) {
        return Stream.of(settings)
                .flatMap(setting -> Stream.of("--conf", setting))
                .toList();
    }

    /** The two flags with which a job has the plugin. */
    static List<String> plugin() {
        return List.of("--jars", shadedJar(), "--conf", "spark.plugins=io.evenkeel.spark.HotKeys");
    }

    /** Returns the two flags with which a job has the extension. */
    public static List<String> extension() {
        return List.of("--jars", shadedJar(), "--conf", "spark.sql.extensions=io.evenkeel.spark.SkewExtension");
    }

    /** Returns the path of the jar that users get. */
    public static String shadedJar() {
        return Objects.requireNonNull(System.getProperty("evenkeel.spark.jar"), "the build sets evenkeel.spark.jar");
    }

    private static Path jar(Class<?> program, Path directory) throws IOException {
        Path classes = Path.of(
                program.getProtectionDomain().getCodeSource().getLocation().getPath());
        Path jar = directory.resolve("job.jar");
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file);
                Stream<Path> found =
                        Files.list(classes.resolve(program.getPackageName().replace('.', '/')))) {
            for (Path type : found.toList()) {
                out.putNextEntry(new JarEntry(classes.relativize(type).toString()));
                Files.copy(type, out);
            }
        }
        return jar;
    }

    /** Runs a process, and ends what it has started. */
    public static Run run(List<String> command, Map<String, String> environment, Path directory)
            throws IOException, InterruptedException {
        Path out = Files.createTempFile(directory, "out", ".txt");
        Path log = Files.createTempFile(directory, "log", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(log.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            boolean isDone = process.waitFor(MINUTES, TimeUnit.MINUTES);
            assertThat(isDone).as("done within " + MINUTES + " minutes").isTrue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        return new Run(process.exitValue(), Files.readString(out), Files.readString(log));
    }
}
