package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.testing.Scale;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs that are told to end by a signal while a function does not listen to interrupts. */
@Timeout(180)
@Tag("integration")
final class SignalsTest {

    @TempDir
    private Path directory;

    /** How a function does not listen. */
    enum Deaf {
        COMPUTES {
            @Override
            void run() {
                for (long number = 0; number >= 0; number += 2) {
                    Thread.onSpinWait();
                }
            }
        },
        WAITS_FOR_A_LOCK {
            @Override
            void run() throws InterruptedException {
                ReentrantLock lock = new ReentrantLock();
                Thread holder = new Thread(() -> {
                    lock.lock();
                    COMPUTES.runQuietly();
                });
                holder.setDaemon(true);
                holder.start();
                while (!lock.isLocked()) {
                    Thread.onSpinWait();
                }
                lock.lock();
            }
        },
        READS {
            @Override
            void run() throws IOException {
                try (FileInputStream in = new FileInputStream("/dev/stdin")) {
                    in.read();
                }
            }
        },
        SWALLOWS_INTERRUPTS {
            @Override
            void run() {
                while (true) {
                    try {
                        Thread.sleep(Duration.ofDays(1).toMillis());
                    } catch (InterruptedException e) {
                        LockSupport.parkNanos(1);
                    }
                }
            }
        };

        abstract void run() throws Exception;

        void runQuietly() {
            try {
                run();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Has each slot run such a function, and makes a file when it does. */
    static final class Program {

        private Program() {}

        public static void main(String[] arguments) {
            Deaf deaf = Deaf.valueOf(arguments[0]);
            String started = arguments[1];
            try (EngineSession session = EngineSession.builder()
                    .master("local[2]")
                    .config("evenkeel.task.cancelTimeout", "10min")
                    .build()) {
                long rows = session.range(0, 1000)
                        .keyBy(row -> row % 10)
                        .reduceByKey(Long::sum)
                        .map(sum -> {
                            Files.writeString(Path.of(started), "");
                            deaf.run();
                            return sum;
                        })
                        .cache()
                        .count();
                System.out.println(rows);
            }
        }
    }

    /** Closes its session while a function runs that does not end, and makes a file then. */
    static final class ClosingProgram {

        private ClosingProgram() {}

        public static void main(String[] arguments) throws IOException {
            String started = arguments[0];
            EngineSession session = EngineSession.builder()
                    .master("local[1]")
                    .config("evenkeel.task.cancelTimeout", "10min")
                    .build();
            Thread closing = new Thread(session::close);
            Dataset<Long> rows = session.range(0, 1).map(row -> {
                Files.writeString(Path.of(started + ".new"), "");
                Deaf.SWALLOWS_INTERRUPTS.run();
                return row;
            });
            CompletableFuture<Long> count = rows.countAsync();
            while (Files.notExists(Path.of(started + ".new"))) {
                Thread.onSpinWait();
            }
            closing.start();
            count.exceptionally(ended -> -1L).join();
            while (closing.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            Files.writeString(Path.of(started), "");
        }
    }

    /** The first four have each signal and each kind of function. */
    static Stream<Arguments> signals() {
        return Stream.of(
                        Arguments.of("INT", Deaf.COMPUTES),
                        Arguments.of("INT", Deaf.WAITS_FOR_A_LOCK),
                        Arguments.of("TERM", Deaf.READS),
                        Arguments.of("TERM", Deaf.SWALLOWS_INTERRUPTS),
                        Arguments.of("TERM", Deaf.COMPUTES),
                        Arguments.of("INT", Deaf.SWALLOWS_INTERRUPTS))
                .limit(Scale.of(4, 6));
    }

    @ParameterizedTest
    @MethodSource("signals")
    @Tag("scaled")
    void theyEndSoonAndLeaveNothing(String signal, Deaf deaf) throws Exception {
        Path started = directory.resolve("started");
        try (ForkedProgram program =
                ForkedProgram.start(Program.class, directory, takingInterrupts(), deaf.name(), started.toString())) {
            program.awaitFile(started);
            new ProcessBuilder(
                            "kill",
                            "-" + signal,
                            String.valueOf(program.process().pid()))
                    .inheritIO()
                    .start()
                    .waitFor();
            assertThat(program.await()).isEqualTo(signal.equals("INT") ? 130 : 143);
        }
        requireNothingLeft();
    }

    /** A build that runs in the background ignores this signal, and what it starts would do so, too. */
    private static List<String> takingInterrupts() throws IOException {
        Path status = Path.of("/proc/self/status");
        String ignored = "SigIgn:";
        boolean isIgnored = Files.exists(status)
                && Files.readAllLines(status).stream()
                        .filter(line -> line.startsWith(ignored))
                        .mapToLong(line -> Long.parseUnsignedLong(
                                line.substring(ignored.length()).strip(), 16))
                        .anyMatch(signals -> (signals & 2) != 0);
        return isIgnored ? List.of("env", "--default-signal=INT") : List.of();
    }

    /** The session is being closed, and its program has reason to wait, when the signal comes. */
    @Test
    void alsoWhileTheSessionIsClosed() throws Exception {
        Path started = directory.resolve("started");
        try (ForkedProgram program =
                ForkedProgram.start(ClosingProgram.class, directory, List.of(), started.toString())) {
            program.awaitFile(started);
            new ProcessBuilder("kill", String.valueOf(program.process().pid()))
                    .inheritIO()
                    .start()
                    .waitFor();
            assertThat(program.await()).isEqualTo(143);
        }
        requireNothingLeft();
    }

    private void requireNothingLeft() throws IOException {
        try (Stream<Path> left = Files.list(directory.resolve("temporary"))) {
            assertThat(left).isEmpty();
        }
    }
}
