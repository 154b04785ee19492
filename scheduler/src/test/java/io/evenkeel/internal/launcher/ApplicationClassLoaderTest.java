package io.evenkeel.internal.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.TestJars;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whose classes a program gets. */
final class ApplicationClassLoaderTest {

    /** As a connector does whose methods take types of a library. */
    @Test
    void packagesThatAJarOfTheEngineListsAreShared(@TempDir Path directory) throws Exception {
        Path connector = jar(directory, "engine", "META-INF/evenkeel/shared-packages");
        Path program = jar(directory, "program", "other");
        try (URLClassLoader engine = new URLClassLoader(
                        new URL[] {connector.toUri().toURL()}, ApplicationJar.class.getClassLoader());
                ApplicationClassLoader loader = new ApplicationClassLoader(
                        new URL[] {program.toUri().toURL()}, Map.of(), List.of(), true, engine)) {
            assertThat(ownerOf("shared.Type", loader)).isEqualTo("engine");
            assertThat(ownerOf("own.Type", loader)).isEqualTo("program");
        }
    }

    private static Object ownerOf(String className, ClassLoader loader) throws Exception {
        return loader.loadClass(className).getMethod("owner").invoke(null);
    }

    private static Path jar(Path directory, String owner, String list) throws Exception {
        TestJars jars = new TestJars(directory).resource(list, "shared.\n");
        for (String name : new String[] {"shared", "own"}) {
            String text = "package " + name + "; public class Type { public static String owner() { return \"" + owner
                    + "\"; } }";
            jars.source(name + ".Type", text);
        }
        return jars.pack(owner + ".jar");
    }
}
