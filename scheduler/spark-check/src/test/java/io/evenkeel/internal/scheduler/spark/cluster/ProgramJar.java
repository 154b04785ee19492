package io.evenkeel.internal.scheduler.spark.cluster;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Packages test classes as the jar of an application. Stateless. */
public final class ProgramJar {

    private ProgramJar() {}

    /** Writes a jar with all classes of the directories or jars that the given classes come from. */
    public static Path write(Path jar, Class<?>... samples) throws IOException {
        Set<String> written = new HashSet<>();
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.setLevel(0);
            for (Class<?> sample : samples) {
                Path location = locationOf(sample);
                if (Files.isDirectory(location)) {
                    copyClasses(location, out, written);
                } else {
                    try (FileSystem archive = FileSystems.newFileSystem(location)) {
                        copyClasses(archive.getPath("/"), out, written);
                    }
                }
            }
        }
        return jar;
    }

    private static void copyClasses(Path root, JarOutputStream out, Set<String> written) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                String name = root.relativize(file).toString();
                if (name.endsWith(".class") && written.add(name)) {
                    out.putNextEntry(new JarEntry(name));
                    Files.copy(file, out);
                }
            }
        }
    }

    public static Path locationOf(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    /** Returns the class path that {@code bin/evenkeel} makes of a {@code lib} directory. */
    public static String classPathOf(Path library) throws IOException {
        try (Stream<Path> files = Files.walk(library, 2)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted(Comparator.comparingInt(Path::getNameCount).thenComparing(Comparator.naturalOrder()))
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }
}
