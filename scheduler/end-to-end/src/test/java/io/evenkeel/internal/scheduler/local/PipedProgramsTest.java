package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Programs that rows are piped through, and what is left of them and their files. */
@Timeout(180)
@Tag("integration")
final class PipedProgramsTest {

    private static final int MUCH = 20_000_000;

    @TempDir
    private Path directory;

    /** Pipes one row through a shell command, and says how many bytes came back or why none did. */
    static final class Piping {

        private Piping() {}

        public static void main(String[] arguments) {
            try (EngineSession session =
                    EngineSession.builder().master("local[1]").build()) {
                System.out.println(session.range(0, 1)
                        .pipe(List.of("sh", "-c", arguments[0]))
                        .map(String::length)
                        .reduce(Integer::sum));
            } catch (RuntimeException e) {
                System.out.println("failed: " + e.getMessage());
            }
        }
    }

    @Test
    void nothingIsLeftOfAKilledProcessButItsDirectory() throws Exception {
        Path written = directory.resolve("written");
        String command = "head -c " + MUCH + " /dev/zero; touch " + written + "; exec sleep 600";
        try (ForkedProgram program = ForkedProgram.start(Piping.class, directory, List.of(), command)) {
            program.awaitFile(written);
            List<ProcessHandle> piped = program.process().descendants().toList();
            assertThat(piped).isNotEmpty();
            piped.forEach(ProcessHandle::destroyForcibly);
            program.process().destroyForcibly().waitFor();
        }
        assertThat(files(directory.resolve("temporary")))
                .as("files, but for that which says whose directory it is")
                .allMatch(file -> file.endsWith("owner"));
    }

    @Test
    void aProgramWhoseOutputDoesNotFitEndsItsJob() throws Exception {
        List<String> smallFiles = List.of("sh", "-c", "ulimit -f 4000; exec \"$@\"", "sh");
        String command = "head -c " + MUCH + " /dev/zero; exec sleep 600";
        try (ForkedProgram program = ForkedProgram.start(Piping.class, directory, smallFiles, command)) {
            assertThat(program.await()).isZero();
            assertThat(program.said()).contains("failed: ", "File too large", "evenkeel.local.dirs");
        }
        assertThat(files(directory.resolve("temporary"))).isEmpty();
    }

    @Test
    void muchComesBackAndMuchIsComplainedOf() throws Exception {
        String much = "yes 123456789 | head -c " + MUCH;
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            EngineSession session = cluster.session();
            assertThat(session.range(0, 1)
                            .coalesce(1)
                            .pipe(List.of("sh", "-c", much))
                            .count())
                    .isEqualTo(MUCH / 10);
            assertThat(files(directory)).allMatch(file -> file.endsWith("owner"));
            assertThatThrownBy(() -> session.range(0, 1)
                            .pipe(List.of("sh", "-c", much + " >&2; echo at last >&2; exit 3"))
                            .count())
                    .hasMessageContaining("ended with code 3")
                    .hasMessageContaining("at last");
        }
    }

    @Test
    void whatAProgramStartedEndsWithItsTask() throws Exception {
        try (TestCluster cluster = TestCluster.of(1, 1, directory)) {
            Path started = directory.resolve("started");
            String command = "sleep 600 & echo $! >" + started + ".new; mv " + started + ".new " + started + "; wait";
            Thread canceller = new Thread(() -> {
                Awaitility.await().until(() -> Files.exists(started));
                cluster.session().cancelJobs("enough");
            });
            canceller.start();
            assertThatThrownBy(() -> cluster.session()
                            .range(0, 1)
                            .pipe(List.of("sh", "-c", command))
                            .count())
                    .hasMessageContaining("enough");
            canceller.join();
            long sleeper = Long.parseLong(Files.readString(started).strip());
            Awaitility.await()
                    .until(() -> ProcessHandle.of(sleeper)
                            .filter(ProcessHandle::isAlive)
                            .isEmpty());
        }
    }

    private static List<Path> files(Path top) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}
