package io.evenkeel.internal.scheduler.spark.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.config.SparkJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs external commands. Stateless. */
public final class Commands {

    private static final long TIMEOUT_MINUTES = 60;

    private Commands() {}

    /** Returns the beginning of a command line for a JVM that only coordinates. */
    public static List<String> smallJava(String classPath) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(SparkJvm.opened());
        command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", classPath));
        return command;
    }

    /** Starts a command whose output goes to a file. */
    public static Process start(List<String> command, Path log) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Runs a command that must succeed, and returns its output. */
    public static String run(List<String> command, Path log) throws IOException, InterruptedException {
        Process process = start(command, log);
        try {
            assertThat(process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES))
                    .as("%s ends; see %s", command, log)
                    .isTrue();
        } finally {
            kill(process);
        }
        assertThat(process.exitValue()).as(() -> tail(log)).isZero();
        return read(log);
    }

    public static void kill(Process process) throws InterruptedException {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().waitFor();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    public static String read(Path log) {
        try {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the name and the end of a log, for a failure message. */
    public static String tail(Path log) {
        String text = read(log);
        String problems = text.lines().filter(line -> !line.contains(" INFO ")).collect(Collectors.joining("\n"));
        return log + ":\n" + problems.substring(Math.max(0, problems.length() - 6_000));
    }

    /** Polls a condition that another process makes true. */
    public static void await(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(TIMEOUT_MINUTES / 10);
        while (!condition.call()) {
            assertThat(System.nanoTime()).as("timed out waiting for %s", what).isLessThan(deadline);
            Thread.sleep(100);
        }
    }
}
