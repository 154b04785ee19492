package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.file.Condition;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Scans of records whose constructor changes or rejects values. */
final class ConstructedScansTest {

    private static final int ROWS = 20_000;

    record Stored(long id, String currency) {
        static Stored of(long id) {
            return new Stored(id, id % 3 == 0 ? "eur" : "us" + id % 7);
        }
    }

    record Normalized(long id, String currency) {
        Normalized {
            currency = currency.toUpperCase(Locale.ROOT);
        }
    }

    record Validated(long id, String currency) {
        Validated {
            if (id % 1_000 == 777) {
                throw new IllegalArgumentException("a reserved id");
            }
        }
    }

    record Inflated(long id, String currency) {
        Inflated {
            currency = String.valueOf(currency.charAt(0)).repeat(20_000);
        }
    }

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    private final AtomicLong vectorized = new AtomicLong();

    private String path() {
        return directory.resolve("rows").toString();
    }

    private EngineSession open(FileFormat format) {
        return open(format, ROWS);
    }

    private EngineSession open(FileFormat format, int rows) {
        EngineSession session = EngineSession.builder().master("local[1]").build();
        format.write(session.range(0, rows).coalesce(1).map(Stored::of), Stored.class, path());
        return session;
    }

    @ParameterizedTest
    @EnumSource
    void functionsGetTheConstructedRowsInBatchesExceptFromCsv(FileFormat format) {
        try (EngineSession session = open(format)) {
            Dataset<Normalized> rows = format.read(session, Normalized.class, path());
            assertThat(rows.collect())
                    .isEqualTo(LongStream.range(0, ROWS)
                            .mapToObj(id -> new Normalized(id, Stored.of(id).currency()))
                            .toList());
            assertThat(rows.sample(false, 0.1, 5).map(Normalized::id).collect())
                    .isEqualTo(format.read(session, Stored.class, path())
                            .sample(false, 0.1, 5)
                            .map(Stored::id)
                            .collect());
        }
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            session.addListener(this::count);
            assertThat(format.read(session, Normalized.class, path())
                            .filter(row -> row.currency().equals("EUR"))
                            .summarize(Aggregators.sumLong(Normalized::id)))
                    .contains(
                            LongStream.range(0, ROWS).filter(id -> id % 3 == 0).sum());
        }
        assertThat(vectorized.get() > ROWS * 9 / 10).isEqualTo(format != FileFormat.CSV);
    }

    @ParameterizedTest
    @EnumSource
    void aRejectedRowFailsTheJobUnlessItIsNotReachedOrSelected(FileFormat format) {
        try (EngineSession session = open(format)) {
            Dataset<Validated> rows = format.read(session, Validated.class, path());
            assertThatThrownBy(rows::count).hasStackTraceContaining("a reserved id");
            assertThat(rows.take(700)).hasSize(700);
            assertThat(format.read(
                                    session,
                                    Validated.class,
                                    path(),
                                    Condition.column("id").atMost(776))
                            .count())
                    .isEqualTo(777);
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // the array is the point of the test
    record Amounts(long[] amounts) {}

    @SuppressWarnings("ArrayRecordComponent") // the array is the point of the test
    record Cents(long[] amounts) {
        Cents {
            Arrays.setAll(amounts, i -> 100 * amounts[i]);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PARQUET", "JSON"})
    @Tag("large")
    void aConstructorThatModifiesAnArrayGetsTheStoredOne(FileFormat format) {
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            Dataset<Amounts> ones = session.range(0, 3_000)
                    .coalesce(1)
                    .map(row -> new Amounts(
                            LongStream.generate(() -> 1).limit(1_000).toArray()));
            format.write(ones, Amounts.class, path());

            assertThat(format.read(session, Cents.class, path())
                            .map(row -> row.amounts()[999])
                            .countByValue())
                    .isEqualTo(Map.of(100L, 3_000L));
        }
    }

    record Tagged(String text, List<String> tags) {}

    record InflatedTagged(String text, List<String> tags) {
        static final AtomicLong CREATED = new AtomicLong();

        InflatedTagged {
            CREATED.incrementAndGet();
            text = text.repeat(20_000);
        }
    }

    /** A row that is created twice was not held in between. */
    @Test
    void inflatedRowsWithListsAreNotHeldForLaterPieces() {
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            Dataset<Tagged> rows = session.range(0, 1_000).coalesce(1).map(row -> new Tagged("x", List.of("tag")));
            FileFormat.PARQUET.write(rows, Tagged.class, path());

            assertThat(FileFormat.PARQUET
                            .read(session, InflatedTagged.class, path())
                            .map(row -> row.text().length())
                            .countByValue())
                    .isEqualTo(Map.of(20_000, 1_000L));
            assertThat(InflatedTagged.CREATED.get()).isGreaterThan(1_500);
        }
    }

    record Narrow(String currency, int id) {}

    /** The strings of the skipped rows exceed the size of a batch. */
    @ParameterizedTest
    @EnumSource(names = {"CSV", "JSON"})
    @Tag("scaled")
    @Tag("large")
    void aLongRunOfBadRowsIsSkipped(FileFormat format) {
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            Dataset<Stored> stored = session.range(0, 14_000)
                    .coalesce(1)
                    .map(row ->
                            new Stored(row < 1_000 || row >= 13_000 ? 1 : 99_999_999_777L, row + "x".repeat(1_000)));
            format.write(stored, Stored.class, path());
            List<Class<? extends Record>> types = List.of(Narrow.class, Validated.class);
            for (Class<? extends Record> type : Scale.share(types, 2, format == FileFormat.CSV ? 0 : 1)) {
                Dataset<?> rows = format == FileFormat.CSV
                        ? session.csv(path()).minPartitions(1).skipBadRows().records(type)
                        : session.json(path()).minPartitions(1).skipBadRows().records(type);

                assertThat(rows.map(row -> row.toString().replaceAll(".*?currency=(\\d+)x{1000}\\W.*", "$1"))
                                .collect())
                        .isEqualTo(LongStream.concat(LongStream.range(0, 1_000), LongStream.range(13_000, 14_000))
                                .mapToObj(Long::toString)
                                .toList());
            }
        }
    }

    /** Batches of fewer than 512 rows are not vectorised, which shows that they end at a number of bytes. */
    @ParameterizedTest
    @EnumSource
    @Tag("scaled")
    @Tag("large")
    void rowsThatTheirConstructorInflatesComeInSmallPieces(FileFormat format) {
        int count = Scale.of(6_000, ROWS);
        try (EngineSession session = open(format, count)) {
            session.addListener(this::count);
            assertThat(format.read(session, Inflated.class, path()).summarize(Aggregators.sumLong(Inflated::id)))
                    .contains(LongStream.range(0, count).sum());
            Condition where = Condition.column("id").atLeast(1_234);
            assertThat(format.read(session, Inflated.class, path(), where)
                            .sample(false, 0.1, 5)
                            .map(Inflated::id)
                            .collect())
                    .isEqualTo(format.read(session, Normalized.class, path(), where)
                            .sample(false, 0.1, 5)
                            .map(Normalized::id)
                            .collect());
        }
        assertThat(vectorized.get()).isZero();
    }

    private void count(EngineEvent event) {
        if (event instanceof EngineEvent.TaskRowsCounted task) {
            vectorized.addAndGet(task.vectorizedRows());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CSV", "JSON"})
    void rejectedRowsCanBeSkipped(FileFormat format) {
        try (EngineSession session = open(format)) {
            Dataset<Validated> rows = format == FileFormat.CSV
                    ? session.csv(path()).skipBadRows().records(Validated.class)
                    : session.json(path()).skipBadRows().records(Validated.class);
            List<Long> expected = LongStream.range(0, ROWS)
                    .filter(id -> id % 1_000 != 777)
                    .boxed()
                    .toList();
            assertThat(rows.map(Validated::id).collect()).isEqualTo(expected);
        }
    }
}
