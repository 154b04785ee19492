package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A package-private table is read-only if no class of its package, in any jar or directory, can change it. */
final class PackageClassesTest {
    private static final List<String> TABLES = List.of("READ", "CHANGED_BY_NEIGHBOUR", "CHANGED_BY_SUBCLASS", "PUBLIC");

    @TempDir
    private static Path directory;

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    private static String path(String name) {
        return directory.resolve(name).toString();
    }

    @BeforeAll
    static void compile() throws Exception {
        Files.writeString(directory.resolve("Job.java"), """
                package shop;
                import java.util.*;
                class Job {
                    static final Set<String> READ = new HashSet<>();
                    static final Set<String> CHANGED_BY_NEIGHBOUR = new HashSet<>();
                    static final Set<String> CHANGED_BY_SUBCLASS = new HashSet<>();
                    public static final Set<String> PUBLIC = new HashSet<>();
                    boolean read() { return READ.contains("a"); }
                    static class Sub extends Job { void change() { CHANGED_BY_SUBCLASS.add("a"); } }
                }""");
        Files.writeString(directory.resolve("Other.java"), """
                package shop;
                class Other { void change() { Job.CHANGED_BY_NEIGHBOUR.add("a"); } }""");
        Files.writeString(directory.resolve("manifest"), "Class-Path: other.jar\n");
        run("javac", "-proc:none", "-cp", path("job"), "-d", path("job"), path("Job.java"));
        run("javac", "-proc:none", "-cp", path("job"), "-d", path("other"), path("Other.java"));
        run("jar", "cf", path("job.jar"), "-C", path("job"), ".");
        run("jar", "cf", path("other.jar"), "-C", path("other"), ".");
        run("jar", "cfm", path("linked.jar"), path("manifest"), "-C", path("job"), ".");
    }

    private static List<String> readOnlyTables(String... classPath) throws Exception {
        List<URL> locations = new ArrayList<>();
        for (String name : classPath) {
            locations.add(directory.resolve(name).toUri().toURL());
        }
        List<String> found = new ArrayList<>();
        try (URLClassLoader loader = new URLClassLoader(locations.toArray(URL[]::new))) {
            for (String table : TABLES) {
                if (ConstantFields.isReadOnlyTable(loader.loadClass("shop.Job").getDeclaredField(table))) {
                    found.add(table);
                }
            }
        }
        return found;
    }

    @Test
    void allJarsAndDirectoriesAreSearched() throws Exception {
        assertThat(readOnlyTables("job.jar")).containsExactly("READ", "CHANGED_BY_NEIGHBOUR");
        assertThat(readOnlyTables("job.jar", "other")).containsExactly("READ");
        assertThat(readOnlyTables("job", "other.jar")).containsExactly("READ");
    }

    @Test
    void nothingIsProvenIfAManifestExtendsTheClassPath() throws Exception {
        assertThat(readOnlyTables("linked.jar")).isEmpty();
    }
}
