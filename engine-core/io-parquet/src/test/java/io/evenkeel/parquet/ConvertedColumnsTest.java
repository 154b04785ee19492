package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.testing.MemoryDirectory;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Components that are declared as another type than Parquet stores, in batches of a scan. */
final class ConvertedColumnsTest {

    private static final int ROWS = 70_000;

    record Source(Optional<String> host) {}

    record Visit(
            long id,
            Optional<String> page,
            Optional<String> token,
            OptionalInt rating,
            Optional<String> never,
            @Nullable Timestamp time,
            @Nullable Source source) {
        /** Some columns have a dictionary, one has only distinct values, and one only nulls. */
        static Visit of(long id) {
            return new Visit(
                    id,
                    Optional.of("päge " + id % 9).filter(page -> id % 4 != 0),
                    Optional.of("token ".repeat(5) + id).filter(token -> id % 5 != 0),
                    id % 3 == 0 ? OptionalInt.empty() : OptionalInt.of((int) (id % 7)),
                    Optional.empty(),
                    id % 11 == 0 ? null : Timestamp.from(Instant.ofEpochSecond(id % 20, 1_000)),
                    id % 6 == 0 ? null : new Source(Optional.of("host").filter(host -> id % 2 == 0)));
        }
    }

    private static final List<Visit> VISITS =
            LongStream.range(0, ROWS).mapToObj(Visit::of).toList();

    @TempDir(factory = MemoryDirectory.class)
    private static Path directory;

    private static EngineSession session;
    private static Dataset<Visit> visits;

    @BeforeAll
    static void write() {
        session = EngineSession.builder().master("local[1]").build();
        String path = directory.resolve("visits").toString();
        ParquetFiles.write(session.range(0, ROWS).coalesce(1).map(Visit::of), path)
                .saveRecords(Visit.class);
        visits = ParquetFiles.read(session, path).records(Visit.class);
    }

    private static boolean isSet(@Nullable Object value) {
        return value != null;
    }

    @AfterAll
    static void close() {
        session.close();
    }

    @Test
    void filtersSeeTheDeclaredValuesAndNotTheStatisticsOfTheStoredOnes() throws Exception {
        List<SerializablePredicate<Visit>> filters = List.of(
                visit -> true,
                visit -> visit.id() % 97 == 0,
                visit -> visit.time() == null,
                visit -> isSet(visit.never()),
                visit -> visit.rating().isEmpty() && visit.id() < 9_000);
        for (SerializablePredicate<Visit> filter : filters) {
            List<Visit> expected = new ArrayList<>();
            for (Visit visit : VISITS) {
                if (filter.test(visit)) {
                    expected.add(visit);
                }
            }
            assertThat(visits.filter(filter).collect()).isNotEmpty().isEqualTo(expected);
        }
    }

    @Test
    void rowsDoNotShareAMutableValue() {
        Dataset<Integer> nanos = visits.filter(visit -> visit.time() != null).map(visit -> {
            Timestamp time = Objects.requireNonNull(visit.time());
            time.setNanos(time.getNanos() + 1);
            return time.getNanos();
        });
        assertThat(nanos.collect()).containsOnly(1_001);
    }
}
