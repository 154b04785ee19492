package io.evenkeel.internal.launcher;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.command.PackageFinder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The class path and files of a program. Immutable.
 *
 * @param jar the program's own
 * @param before jars and directories whose classes have precedence over those of the jar
 * @param behind jars whose classes are searched after it
 * @param files files that are found as resources by these names, before all others
 * @param nativeDirectories the directories of native libraries
 */
record ProgramClassPath(
        Path jar, List<Path> before, List<Path> behind, Map<String, Path> files, List<Path> nativeDirectories) {

    private static final String ALL_JARS = "*";

    ProgramClassPath {
        before = List.copyOf(before);
        behind = List.copyOf(behind);
        files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
        nativeDirectories = List.copyOf(nativeDirectories);
    }

    /** Returns the class path of a jar and its libraries. */
    static ProgramClassPath of(Path jar, List<Path> libraries) {
        return new ProgramClassPath(jar, List.of(), libraries, Map.of(), List.of());
    }

    /**
     * Returns the configured class path.
     *
     * @param finder fetches packages; without one they are rejected
     * @param tell receives notices of fetched and missing entries
     * @throws LaunchException if something is missing that the program needs
     */
    static ProgramClassPath read(
            Path jar, Configuration configuration, Supplier<Optional<PackageFinder>> finder, Consumer<String> tell) {
        List<Path> behind = new ArrayList<>(JarPaths.expand(configuration.get(LauncherSettings.JARS)));
        behind.addAll(packages(configuration, finder, tell));
        return new ProgramClassPath(
                jar,
                existing(configuration.get(LauncherSettings.CLASS_PATH), tell),
                behind,
                named(configuration.get(LauncherSettings.FILES)),
                existing(configuration.get(LauncherSettings.LIBRARY_PATH), tell));
    }

    /** Returns all jars and directories, in search order. */
    List<Path> places() {
        return Stream.of(before, List.of(jar), behind).flatMap(List::stream).toList();
    }

    private static List<Path> packages(
            Configuration configuration, Supplier<Optional<PackageFinder>> finder, Consumer<String> tell) {
        List<String> packages = words(configuration.get(LauncherSettings.PACKAGES), ",");
        if (packages.isEmpty()) {
            return List.of();
        }
        PackageFinder found = finder.get()
                .orElseThrow(() -> new LaunchException(
                        ExitCode.WRONG_USAGE,
                        SettingFlag.PACKAGES.flag() + " needs the jars of lib/packages, which bin/evenkeel has"));
        try {
            return found.find(
                    packages,
                    words(configuration.get(LauncherSettings.EXCLUDED_PACKAGES), ","),
                    words(configuration.get(LauncherSettings.REPOSITORIES), ","),
                    tell);
        } catch (IllegalArgumentException e) {
            throw new LaunchException(ExitCode.WRONG_USAGE, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new LaunchException(
                    ExitCode.PROGRAM_NOT_FOUND, SettingFlag.PACKAGES.flag() + ": " + e.getMessage(), e);
        }
    }

    /** Returns the entries of a class path as the JVM reads it, but reports missing ones. */
    private static List<Path> existing(String list, Consumer<String> tell) {
        List<Path> found = new ArrayList<>();
        for (String entry : words(list, File.pathSeparator)) {
            if (entry.equals(ALL_JARS) || entry.endsWith(File.separator + ALL_JARS)) {
                found.addAll(JarPaths.expand(entry + ".jar"));
            } else if (Files.exists(LocalPath.of(entry))) {
                found.add(LocalPath.of(entry));
            } else {
                tell.accept("omitted from the class path, because it does not exist: " + entry);
            }
        }
        return found;
    }

    /** Returns files by their names, or by the alias after a {@code #}. */
    private static Map<String, Path> named(String list) {
        Map<String, Path> files = new LinkedHashMap<>();
        for (String entry : words(list, ",")) {
            int hash = entry.lastIndexOf('#');
            Path file = LocalPath.of(hash < 0 ? entry : entry.substring(0, hash));
            if (!Files.isRegularFile(file)) {
                throw new LaunchException(ExitCode.PROGRAM_NOT_FOUND, "no such file: " + file);
            }
            String name = hash < 0 ? String.valueOf(file.getFileName()) : entry.substring(hash + 1);
            if (files.put(name, file) != null) {
                throw new LaunchException(
                        ExitCode.WRONG_USAGE,
                        "two files have the name " + name + ": write PATH#NAME to give one another name");
            }
        }
        return files;
    }

    private static List<String> words(String list, String separator) {
        return Arrays.stream(list.split(separator, -1))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
