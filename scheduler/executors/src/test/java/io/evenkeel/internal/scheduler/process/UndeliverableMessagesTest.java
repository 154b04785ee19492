package io.evenkeel.internal.scheduler.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A job fails, and does not wait for ever, if a message between the driver and an executor cannot be written or read. */
@Tag("integration")
@Timeout(120)
class UndeliverableMessagesTest {

    @TempDir
    private Path directory;

    private EngineSession session() {
        return EngineSession.builder()
                .master("local-cluster[1,1,128m]")
                .config("evenkeel.local.dirs", directory.toString())
                .config("evenkeel.default.parallelism", "1")
                .config("evenkeel.task.maxFailures", "1")
                .build();
    }

    private static byte[] noise(long seed) {
        byte[] bytes = new byte[1 << 16];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private static final class Link implements Serializable {
        private static final long serialVersionUID = 1;

        @SuppressWarnings("UnusedVariable") // serialisation follows it
        private final @Nullable Link next;

        Link(@Nullable Link next) {
            this.next = next;
        }
    }

    private static final class DeepException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private @Nullable Link first;

        DeepException(int links) {
            super("a deep one");
            for (int i = 0; i < links; i++) {
                first = new Link(first);
            }
        }
    }

    /** Its lock cannot be serialised. */
    private static final class Money extends Number {
        private static final long serialVersionUID = 1;

        @SuppressWarnings({"serial", "UnusedVariable"}) // makes serialisation fail
        private final Thread lock = Thread.currentThread();

        @Override
        public int intValue() {
            return 0;
        }

        @Override
        public long longValue() {
            return 0;
        }

        @Override
        public float floatValue() {
            return 0;
        }

        @Override
        public double doubleValue() {
            return 0;
        }
    }

    @Test
    void anOutcomeThatCannotBeSerialisedFailsItsJobOnly() {
        try (EngineSession session = session()) {
            for (int links : List.of(900, 1_000_000)) {
                assertThatThrownBy(() -> session.range(0, 1).foreach(row -> {
                            throw new DeepException(links);
                        }))
                        .hasMessageContaining("a deep one");
            }
            var total = session.<Long, Number>accumulator("total", 0L, (sum, row) -> new Money(), (one, other) -> one);
            assertThatThrownBy(() -> session.range(0, 1).foreach(total::add))
                    .hasMessageContaining("did not reach the driver");
            assertThat(session.range(0, 5).count()).isEqualTo(5);
        }
    }

    @Test
    void aTaskThatDoesNotFitInTheHeapOfAnExecutorFails() {
        try (EngineSession session = session()) {
            Dataset<byte[]> rows = session.of(LongStream.range(0, 800)
                    .mapToObj(UndeliverableMessagesTest::noise)
                    .toList());
            assertThatThrownBy(() -> rows.foreach(row -> {})).hasMessageFindingMatch("heap|is lost");
        }
    }

    @Test
    void theFilesOfAKilledExecutorAreRemovedWithTheSession() {
        try (EngineSession session = session()) {
            assertThatThrownBy(() -> session.range(0, 1000)
                            .repartition(1)
                            .foreach(row -> Runtime.getRuntime().halt(9)))
                    .hasMessageContaining("exit code 9");
        }
        assertThat(directory).isEmptyDirectory();
    }
}
