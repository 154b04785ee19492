package io.evenkeel.perf.workload;

import io.evenkeel.examples.ArchivedClasses;
import io.evenkeel.examples.Rehearsal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.jar.Attributes;
import java.util.jar.JarInputStream;
import java.util.jar.Manifest;

/**
 * The class data archive, or on JDK 25 the ahead-of-time cache, that the engine's runs start from. {@code bin/evenkeel}
 * creates the same for every user. Immutable.
 */
final class ClassArchive {

    /**
     * Disables the JIT while the executors' archive is created: JDK 17 records which methods are queued for compilation, and a JVM
     * that starts from the archive never compiles them (JDK-8306460).
     */
    private static final String INTERPRETED = "-Xint";

    private static final String AT_EXIT = "-XX:ArchiveClassesAtExit=";

    private static final boolean IS_CACHE = Runtime.version().feature() >= 25;

    private static final List<String> SILENT = List.of("-Xlog:disable", "-Xlog:all=error:stderr");

    private final Path file;
    private final List<String> command;

    /**
     * Determines the archive's path.
     *
     * @param directory the directory of the archive
     * @param command the start of a run's command line, with the class path as its second-to-last argument
     */
    ClassArchive(Path directory, List<String> command) throws IOException {
        this.command = command;
        List<Long> changed = new ArrayList<>();
        for (String entry : command.get(command.size() - 2).split(System.getProperty("path.separator"))) {
            for (Path jar : withReferencedJars(Path.of(entry))) {
                changed.add(Files.exists(jar) ? Files.getLastModifiedTime(jar).toMillis() : 0);
            }
        }
        this.file = directory.resolve(
                "classes-" + Integer.toHexString(Objects.hash(command, changed)) + (IS_CACHE ? ".aot" : ".jsa"));
    }

    /** Returns a class path entry and the jars in its manifest. The JVM silently ignores an archive if any of them changed. */
    private static List<Path> withReferencedJars(Path entry) throws IOException {
        List<Path> all = new ArrayList<>(List.of(entry));
        if (Files.isRegularFile(entry)) {
            try (JarInputStream jar = new JarInputStream(Files.newInputStream(entry))) {
                Manifest manifest = jar.getManifest();
                String referenced =
                        manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
                if (referenced != null) {
                    Arrays.stream(referenced.split(" "))
                            .map(entry::resolveSibling)
                            .forEach(all::add);
                }
            }
        }
        return all;
    }

    /** Returns the path of the archive, which may not exist yet. */
    Path file() {
        return file;
    }

    /** Creates the archive, unless it exists, by running the smallest workload. On failure, runs start without it. */
    void make(Path directory) throws IOException, InterruptedException {
        if (Files.exists(file)) {
            return;
        }
        if (IS_CACHE) {
            make(
                    file,
                    output -> rehearsal(
                            Rehearsal.class,
                            directory,
                            "-XX:AOTCacheOutput=" + output,
                            "-XX:+UnlockDiagnosticVMOptions",
                            "-XX:-AOTRecordTraining"));
        } else {
            Path list = file.resolveSibling(file.getFileName() + ".classes");
            run(rehearsal(ArchivedClasses.class, directory, "-XX:DumpLoadedClassList=" + list));
            omitGeneratedClasses(list);
            make(file, output -> dump(list, output));
            Files.deleteIfExists(list);
        }
        if (command.stream().anyMatch(word -> word.endsWith(PerfCommand.OWN_PROCESSES))) {
            String options = "-Devenkeel.executor.extraJavaOptions=" + INTERPRETED + " " + AT_EXIT;
            make(ofExecutors(file), output -> rehearsal(Rehearsal.class, directory, options + output));
        }
    }

    /** Returns the path where the driver looks for the archive of its executors. */
    private static Path ofExecutors(Path file) {
        return file.resolveSibling(file.getFileName().toString().replaceFirst("\\.\\w+$", "-executors.jsa"));
    }

    /** Runs the command for an output path. If that writes no file, there is no archive. */
    private static void make(Path made, Function<Path, List<String>> command) throws IOException, InterruptedException {
        Path unfinished = made.resolveSibling(made.getFileName() + ".tmp");
        run(command.apply(unfinished));
        // The JVM leaves the training data of a cache behind if it cannot create the cache.
        Files.deleteIfExists(made.resolveSibling(unfinished.getFileName() + ".config"));
        if (Files.exists(unfinished)) {
            Files.move(unfinished, made, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private List<String> rehearsal(Class<?> main, Path directory, String... options) {
        List<String> line = with(options);
        line.add(line.size() - 1, main.getName());
        line.addAll(List.of("W8", "zipf", "1", directory.toString()));
        return line;
    }

    /** JDK 17 crashes if it loads such a class from an archive while the flight recorder is on (JDK-8280767). */
    private static void omitGeneratedClasses(Path list) throws IOException {
        if (Files.exists(list)) {
            List<String> lines = Files.readAllLines(list);
            Files.write(
                    list,
                    lines.stream()
                            .filter(line -> !line.contains("SPECIES_RESOLVE"))
                            .toList());
        }
    }

    private List<String> dump(Path list, Path output) {
        return List.of(
                command.get(0),
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + list,
                "-XX:SharedArchiveFile=" + output,
                "-cp",
                command.get(command.size() - 2));
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    /** Returns the command, with the archive option if the archive exists. */
    List<String> command() {
        return Files.exists(file) ? with((IS_CACHE ? "-XX:AOTCache=" : "-XX:SharedArchiveFile=") + file) : command;
    }

    private List<String> with(String... options) {
        List<String> line = new ArrayList<>(command);
        line.addAll(1, List.of(options));
        line.addAll(1, SILENT);
        return line;
    }
}
