package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.storage.StorageLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All tasks of a Cartesian product see the same rows, even if the files that hold them are lost. */
@Timeout(120)
class LostTemporaryCopyTest {

    @TempDir
    private Path directory;

    private static Dataset<String> randomIds(EngineSession session) {
        return session.range(0, 10)
                .map(n -> UUID.randomUUID().toString())
                .indeterminate()
                .coalesce(1);
    }

    /** Returns the left rows of a product, whose first row deletes the files of all caches. */
    private <T> Dataset<T> leftRowsLosingCaches(Dataset<T> left, EngineSession session) {
        Switch rows = new Switch("rows" + UUID.randomUUID());
        String root = directory.toString();
        return left.cartesian(session.range(0, 4).repartition(4)).map(pair -> {
            if (rows.next() == 0) {
                deleteCaches(Path.of(root));
            }
            return pair.key();
        });
    }

    private static void deleteCaches(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().startsWith("dataset-")) {
                    Files.delete(file);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void losingIndeterminateRowsFailsTheJobAndTheNextOneCopiesThemAgain(boolean isCached, boolean isShuffled) {
        try (TestCluster cluster = TestCluster.of(1, 1, directory)) {
            Dataset<String> ids = randomIds(cluster.session());
            Dataset<String> left =
                    leftRowsLosingCaches(isCached ? ids.persist(StorageLevel.DISK_ONLY) : ids, cluster.session());
            Dataset<String> result = isShuffled ? left.repartition(3) : left;
            EngineException failure = catchThrowableOfType(EngineException.class, result::collect);
            assertThat(failure).hasMessageContaining("temporary copy for cartesian at LostTemporaryCopyTest.java");
            assertThat(failure.code()).isEqualTo(ErrorCode.INPUT_UNREADABLE);
            assertThat(result.collect())
                    .hasSize(40)
                    .satisfies(rows -> assertThat(new HashSet<>(rows)).hasSize(10));
        }
    }

    @Test
    void rowsThatCannotBeWrittenAreRecomputed() {
        try (TestCluster cluster = TestCluster.of(1, 1, directory, "evenkeel.default.parallelism", "1")) {
            EngineSession session = cluster.session();
            Dataset<Object> rows = session.range(0, 10)
                    .<Object>map(n -> n == 0 ? UUID.randomUUID() : Thread.currentThread())
                    .indeterminate();
            assertThat(rows.cartesian(session.range(0, 4).repartition(4)).count())
                    .isEqualTo(40);
        }
    }

    @Test
    void otherRowsAreRecomputed() {
        try (TestCluster cluster = TestCluster.of(1, 1, directory)) {
            Switch calls = new Switch("calls" + UUID.randomUUID());
            Dataset<Long> numbers = cluster.session().range(0, 10).map(n -> {
                calls.next();
                return n;
            });
            assertThat(leftRowsLosingCaches(numbers, cluster.session()).reduce(Long::sum))
                    .contains(4 * 45L);
            assertThat(calls.count()).isEqualTo(20);
        }
    }
}
