package io.evenkeel.perf.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchiveTest {
    @Test
    void aRebuiltJarOfTheManifestGetsANewArchive(@TempDir Path directory) throws IOException {
        Path engine =
                Files.createFile(Files.createDirectory(directory.resolve("lib")).resolve("engine.jar"));
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, "lib/missing.jar lib/engine.jar");
        Path main = directory.resolve("perf.jar");
        new JarOutputStream(Files.newOutputStream(main), manifest).close();
        List<String> command = List.of("java", "-cp", main.toString(), "Main");
        Path before = new ClassArchive(directory, command).file();
        assertThat(new ClassArchive(directory, command).file()).isEqualTo(before);

        Files.setLastModifiedTime(engine, FileTime.fromMillis(1_000));

        assertThat(new ClassArchive(directory, command).file()).isNotEqualTo(before);
    }
}
