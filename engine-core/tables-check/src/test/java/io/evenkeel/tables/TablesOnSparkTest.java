package io.evenkeel.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.scheduler.spark.cluster.Commands;
import io.evenkeel.internal.scheduler.spark.cluster.ProgramJar;
import io.evenkeel.internal.scheduler.spark.cluster.SparkRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.JDBC;

/**
 * Submits {@link TablesProgram} with the distribution's launcher to a standalone cluster on loopback. It needs the jars
 * of {@code mvn -Pquick package}.
 */
class TablesOnSparkTest {

    private static final String SMALL_JVM = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1";

    @Test
    void oldestSparkWithOlderIcebergDeltaAndAvro(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path root)
            throws Exception {
        Path home = SparkRelease.OLDEST.home(
                "org.apache.iceberg:iceberg-spark-runtime-3.5_2.12:1.7.1", "io.delta:delta-kernel-defaults:3.3.1");
        assertThat(home.resolve("jars"))
                .isDirectoryContaining("glob:**/iceberg-spark-runtime-*-1.7.1.jar")
                .isDirectoryContaining("glob:**/delta-kernel-api-3.3.1.jar")
                .isDirectoryContaining("glob:**/avro-1.11.*.jar");
        submit(SparkRelease.OLDEST, home, root);
    }

    @Test
    void newestSparkWithoutTableFormats(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path root) throws Exception {
        submit(SparkRelease.NEWEST, SparkRelease.NEWEST.home(), root);
    }

    private static void submit(SparkRelease release, Path home, Path root) throws Exception {
        Path library = Path.of(Objects.requireNonNull(System.getProperty("evenkeel.root")), "examples/target/dist/lib");
        assertThat(library).as("the result of 'mvn -Pquick package'").isDirectory();
        List<String> environment = List.of(
                "env",
                "SPARK_HOME=" + home,
                "SPARK_SCALA_VERSION=" + release.scala(),
                "SPARK_LOCAL_IP=127.0.0.1",
                "SPARK_LOCAL_HOSTNAME=127.0.0.1");
        List<Process> daemons = new ArrayList<>();
        try {
            Path log = root.resolve("master.log");
            daemons.add(daemon(environment, home, log, "master.Master"));
            Commands.await("the master in " + log, () -> Commands.read(log).contains("New state: ALIVE"));
            Matcher master = Pattern.compile("spark://127\\.0\\.0\\.1:\\d+").matcher(Commands.read(log));
            assertThat(master.find()).isTrue();
            daemons.add(daemon(
                    environment,
                    home,
                    root.resolve("worker.log"),
                    "worker.Worker",
                    "--cores",
                    "2",
                    "--work-dir",
                    root + "/work",
                    master.group()));

            List<String> command = new ArrayList<>(environment);
            command.addAll(Commands.smallJava(ProgramJar.classPathOf(library)));
            command.addAll(List.of("io.evenkeel.internal.launcher.Launcher", "submit", "--master", master.group()));
            command.addAll(List.of("--conf", "spark.ui.enabled=false", "--driver-java-options", SMALL_JVM));
            command.addAll(List.of("--conf", "spark.executor.extraJavaOptions=" + SMALL_JVM));
            command.addAll(List.of("--jars", ProgramJar.locationOf(JDBC.class).toString()));
            command.addAll(List.of("--class", TablesProgram.class.getName()));
            command.add(ProgramJar.write(root.resolve("program.jar"), TablesProgram.class)
                    .toString());
            command.add(root.resolve("tables").toString());
            assertThat(Commands.run(command, root.resolve("submission.log"))).contains(TablesProgram.PASSED);
        } finally {
            for (Process daemon : daemons) {
                Commands.kill(daemon);
            }
        }
    }

    private static Process daemon(List<String> environment, Path home, Path log, String name, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(environment);
        command.addAll(Commands.smallJava(home + "/jars/*"));
        command.addAll(List.of("-Dspark.master.rest.enabled=false", "org.apache.spark.deploy." + name));
        command.addAll(List.of("--host", "127.0.0.1", "--port", "0", "--webui-port", "0"));
        command.addAll(List.of(arguments));
        return Commands.start(command, log);
    }
}
