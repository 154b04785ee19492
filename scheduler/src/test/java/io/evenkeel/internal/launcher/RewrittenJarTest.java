package io.evenkeel.internal.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which jars are rewritten. */
final class RewrittenJarTest {

    @ParameterizedTest
    @CsvSource({
        "Implementation-Version: 1, true",
        "Sealed: true, false",
        "|Name: app/|sealed: true, false",
        "|Name: app/Main.class|SHA-256-Digest: AAAA, false"
    })
    void aSignedOrSealedJarIsLeftToTheJdk(String lines, boolean isRewritten, @TempDir Path directory)
            throws IOException {
        String text = "Manifest-Version: 1.0\n" + lines.replace('|', '\n') + "\n";
        Path file = directory.resolve("app.jar");
        Manifest manifest = new Manifest(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        new JarOutputStream(Files.newOutputStream(file), manifest).close();

        Optional<RewrittenJar> jar = RewrittenJar.open(file.toUri().toURL());

        assertThat(jar.isPresent()).isEqualTo(isRewritten);
        if (isRewritten) {
            jar.orElseThrow().close();
        }
    }
}
