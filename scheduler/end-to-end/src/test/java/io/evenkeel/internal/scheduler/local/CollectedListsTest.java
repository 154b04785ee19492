package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.record.Pair;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lists of {@code collectToList} in a heap of 256 MB, of which 51 MB are execution memory. */
@Tag("integration")
final class CollectedListsTest {

    record Document(long id, String text) {}

    static final class Collecting {

        private Collecting() {}

        public static void main(String[] arguments) {
            try (EngineSession session =
                    EngineSession.builder().master("local[4]").build()) {
                collect("too large", session, 30_000, 1, 10_000, 1);
                collect("together above execution memory", session, 10_000, 4, 10_000, 1);
                collect("one large value", session, 100_000, 1, 1_000_000, 100_000);
            }
        }

        /** Every {@code period}th document is long, starting with the first. */
        private static void collect(String name, EngineSession session, long rows, long keys, int length, int period) {
            try {
                long sumOfIds = session.range(0, rows)
                        .mapToPair(id ->
                                Pair.of(id % keys, new Document(id, id + "x".repeat(id % period == 0 ? length : 0))))
                        .aggregate(Aggregators.<Document>collectToList())
                        .map(list ->
                                list.value().stream().mapToLong(Document::id).sum())
                        .fold(0L, Long::sum);
                System.out.println(name + ": " + sumOfIds);
            } catch (EngineException e) {
                System.out.println(name + ": " + e.code() + " " + e.getMessage());
            }
        }
    }

    @Test
    void onlyAListThatExceedsTheHeapIsRefused(@TempDir Path directory) throws Exception {
        try (ForkedProgram program = ForkedProgram.start(Collecting.class, directory, List.of())) {
            assertThat(program.await()).isZero();
            assertThat(program.said())
                    .contains("too large: OUT_OF_MEMORY", "the list of one key's values does not fit")
                    .contains("together above execution memory: " + 10_000L * 9_999 / 2)
                    .contains("one large value: " + 100_000L * 99_999 / 2)
                    .doesNotContain("Java heap space");
        }
    }
}
