package io.evenkeel.perf.workload;

import io.evenkeel.examples.Rehearsal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The class data archive that runs of the engine start from, or on JDK 25 the ahead-of-time cache, as {@code bin/evenkeel} makes
 * one for every user. Immutable.
 */
final class ClassArchive {

    /**
     * Nothing is compiled while an archive is made: JDK 17 writes down which methods wait for the compiler, and whoever
     * starts from the archive never compiles those (JDK-8306460).
     */
    private static final String INTERPRETED = "-Xint";

    private static final String AT_EXIT = "-XX:ArchiveClassesAtExit=";

    private static final boolean IS_CACHE = Runtime.version().feature() >= 25;

    private static final List<String> SILENT = List.of("-Xlog:disable", "-Xlog:all=error:stderr");

    private final Path file;
    private final List<String> command;

    /**
     * Names one.
     *
     * @param directory where it lies
     * @param command the beginning of a command line that starts a run, with the class path as its last word but one
     */
    ClassArchive(Path directory, List<String> command) throws IOException {
        this.command = command;
        long changed = 0;
        for (String jar : command.get(command.size() - 2).split(System.getProperty("path.separator"))) {
            if (Files.exists(Path.of(jar))) {
                changed = Math.max(
                        changed, Files.getLastModifiedTime(Path.of(jar)).toMillis());
            }
        }
        this.file = directory.resolve(
                "classes-" + Integer.toHexString(Objects.hash(command, changed)) + (IS_CACHE ? ".aot" : ".jsa"));
    }

    /** Makes it, by a run of the smallest workload, unless it is there. Where that fails, runs do without. */
    void make(Path directory) throws IOException, InterruptedException {
        if (Files.exists(file)) {
            return;
        }
        if (IS_CACHE) {
            make(file, directory, "-XX:AOTCacheOutput=");
        } else {
            make(file, directory, INTERPRETED, AT_EXIT);
        }
        if (command.stream().anyMatch(word -> word.endsWith(PerfCommand.OWN_PROCESSES))) {
            make(ofExecutors(file), directory, "-Devenkeel.executor.extraJavaOptions=" + INTERPRETED + " " + AT_EXIT);
        }
    }

    /** The place where the driver looks for one of its executors. */
    private static Path ofExecutors(Path file) {
        return file.resolveSibling(file.getFileName().toString().replaceFirst("\\.\\w+$", "-executors.jsa"));
    }

    /** @param options the last of which ends with the name of what is made; where that is not made, there is none */
    private void make(Path made, Path directory, String... options) throws IOException, InterruptedException {
        Path unfinished = made.resolveSibling(made.getFileName() + ".tmp");
        List<String> line = new ArrayList<>(command);
        line.addAll(1, SILENT);
        line.addAll(1, List.of(options));
        line.set(options.length, line.get(options.length) + unfinished);
        line.add(line.size() - 1, Rehearsal.class.getName());
        line.addAll(List.of("W8", "zipf", "1", directory.toString()));
        new ProcessBuilder(line)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
        if (Files.exists(unfinished)) {
            Files.move(unfinished, made, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** The command with the archive, if there is one. */
    List<String> command() {
        return Files.exists(file) ? with((IS_CACHE ? "-XX:AOTCache=" : "-XX:SharedArchiveFile=") + file) : command;
    }

    private List<String> with(String option) {
        List<String> line = new ArrayList<>(command);
        line.add(1, option);
        line.addAll(1, SILENT);
        return line;
    }
}
