package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The JVM has nothing to warn of in a program that has only the jars on its class path: neither {@code sun.misc.Unsafe} nor native
 * code, of which it warns from JDK 24 on.
 */
@Tag("integration")
final class NoWarningsTest {

    @Test
    void anOrdinaryProgramRunsWithoutOptionsAndWarnings(@TempDir Path directory) throws Exception {
        Path said = directory.resolve("stderr");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        OrdinaryProgram.class.getName(),
                        directory.resolve("events").toString())
                .redirectOutput(Redirect.DISCARD)
                .redirectError(said.toFile())
                .start();
        boolean ended = process.waitFor(2, TimeUnit.MINUTES);
        if (!ended) {
            process.destroyForcibly();
        }

        assertThat(Files.readString(said)).doesNotContain("WARNING", "Unsafe", "native");
        assertThat(ended ? process.exitValue() : -1).isZero();
        try (var logs = Files.list(directory.resolve("events"))) {
            assertThat(logs).hasSize(1);
        }
    }
}
