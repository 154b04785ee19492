package io.evenkeel.internal.scheduler.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.QuickJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Executors end with their driver, however that ends, and take their files with them. */
@Tag("integration")
class LeftBehindTest {

    @TempDir
    private Path directory;

    @Test
    void nothingOutlivesAKilledDriver() throws Exception {
        Process driver = new ProcessBuilder(QuickJvm.command(
                        "-cp", System.getProperty("java.class.path"), LeftBehind.class.getName(), directory.toString()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<ProcessHandle> executors = new ArrayList<>();
        try (BufferedReader out = driver.inputReader()) {
            String line = out.readLine();
            while (line != null && !line.startsWith("runs in ")) {
                line = out.readLine();
            }
            assertThat(line).isNotNull();
            driver.children().forEach(executors::add);
            assertThat(executors).hasSize(2);
            driver.destroyForcibly().waitFor();
            Awaitility.await()
                    .atMost(Duration.ofSeconds(10))
                    .untilAsserted(() -> assertThat(executors).noneMatch(ProcessHandle::isAlive));
            assertThat(left()).as("what executors have left").noneMatch(name -> name.matches("evenkeel-[01]-.*"));
        } finally {
            driver.destroyForcibly();
            executors.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private List<String> left() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
