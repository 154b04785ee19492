package io.evenkeel.parquet;

import static io.evenkeel.sort.Ordering.ascending;
import static io.evenkeel.sort.Ordering.descending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bound of a top-n filters a scan, unless a function in between could tell. */
@SuppressWarnings("NullAway") // a sort field may be null
@Tag("large")
final class TopNScansTest {

    private static final int ROWS = 250_000;
    private static final Random RANDOM = new Random(7);
    private static final List<Visit> VISITS = IntStream.range(0, ROWS)
            .mapToObj(id ->
                    new Visit(id, RANDOM.nextInt(5_000), id % 9 == 0 ? null : "c" + RANDOM.nextInt(99), "url " + id))
            .toList();
    private static final Comparator<Visit> SLOWEST = Comparator.comparing(Visit::millis, Comparator.reverseOrder());
    private static final List<Visit> SLOWEST_FIRST =
            VISITS.stream().sorted(SLOWEST).toList();

    @TempDir
    private static Path directory;

    record Visit(int id, int millis, @Nullable String country, String url) {}

    @BeforeAll
    static void write() {
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            ParquetFiles.write(session.of(VISITS).coalesce(1), path()).saveRecords(Visit.class);
        }
    }

    private static String path() {
        return directory.resolve("visits").toString();
    }

    /** Runs a query, and returns the number of rows that left the scan. */
    private static long rowsPassed(String excludedRules, BiConsumer<EngineSession, Dataset<Visit>> query) {
        AtomicLong rows = new AtomicLong();
        try (EngineSession session = EngineSession.builder()
                .master("local[1]")
                .config("evenkeel.optimizer.excludedRules", excludedRules)
                .listener(event -> {
                    if (event instanceof EngineEvent.TaskRowsCounted counted) {
                        rows.addAndGet(counted.vectorizedRows() + counted.rowWiseRows());
                    }
                })
                .build()) {
            query.accept(session, ParquetFiles.read(session, path()).records(Visit.class));
        }
        return rows.get();
    }

    @Test
    void keepsTheFirstOfTies() {
        BiConsumer<EngineSession, Dataset<Visit>> query = (session, visits) -> assertThat(
                        visits.orderBy(descending(Visit::millis)).limit(120).collect())
                .isEqualTo(SLOWEST_FIRST.subList(0, 120));
        assertThat(rowsPassed("", query)).isLessThan(ROWS / 2);
        assertThat(rowsPassed("EliminatePureCalls", query)).isGreaterThanOrEqualTo(ROWS);
    }

    @Test
    void ordersNullsBehindAFilter() {
        Comparator<Visit> order = Comparator.comparing(Visit::country, Comparator.nullsFirst(String::compareTo))
                .thenComparing(SLOWEST);
        long passed = rowsPassed(
                "",
                (session, visits) -> assertThat(visits.filter(visit -> visit.id() % 7 != 0)
                                .orderBy(ascending(Visit::country), descending(Visit::millis))
                                .limit(30)
                                .map(Visit::url)
                                .collect())
                        .isEqualTo(VISITS.stream()
                                .filter(visit -> visit.id() % 7 != 0)
                                .sorted(order)
                                .limit(30)
                                .map(Visit::url)
                                .toList()));
        assertThat(passed).isLessThan(ROWS / 2);
    }

    @Test
    void actionsByAFieldDecodeFewRows() {
        BiConsumer<EngineSession, Dataset<Visit>> top = (session, visits) -> assertThat(visits.top(50, Visit::millis))
                .allMatch(visit -> visit.equals(VISITS.get(visit.id())))
                .map(Visit::millis)
                .isEqualTo(SLOWEST_FIRST.stream().limit(50).map(Visit::millis).toList());
        BiConsumer<EngineSession, Dataset<Visit>> min = (session, visits) ->
                assertThat(visits.min(Visit::country).orElseThrow().country()).isNull();

        assertThat(rowsPassed("", top)).isLessThan(ROWS / 2);
        assertThat(rowsPassed("", min)).isLessThan(ROWS / 2);
        assertThat(rowsPassed("EliminatePureCalls", top)).isGreaterThanOrEqualTo(ROWS);
    }

    @Test
    void seesThroughAPureMap() {
        long passed = rowsPassed(
                "",
                (session, visits) -> assertThat(visits.map(visit -> Pair.of(-visit.millis(), visit.url()))
                                .sortBy(Pair::key)
                                .limit(9)
                                .map(Pair::value)
                                .collect())
                        .isEqualTo(
                                SLOWEST_FIRST.stream().limit(9).map(Visit::url).toList()));
        assertThat(passed).isLessThan(ROWS / 2);
    }

    @Test
    void impureFunctionsSeeEveryRow() {
        long passed = rowsPassed("", (session, visits) -> {
            LongAccumulator calls = session.longAccumulator("calls");
            Dataset<Visit> filtered = visits.filter(visit -> {
                calls.add(1L);
                return true;
            });
            Dataset<Visit> mapped = visits.map(visit -> {
                calls.add(1L);
                return visit;
            });
            assertThat(filtered.orderBy(descending(Visit::millis)).limit(3).collect())
                    .isEqualTo(
                            mapped.orderBy(descending(Visit::millis)).limit(3).collect());
            assertThat(calls.value()).isEqualTo(2 * ROWS);
        });
        assertThat(passed).isGreaterThanOrEqualTo(2 * ROWS);
    }

    @Test
    void aFunctionStillFailsAtARowOutsideTheTop() {
        rowsPassed(
                "",
                (session, visits) -> assertThatThrownBy(visits.map(
                                        visit -> Pair.of(visit.millis(), 1 / (visit.id() - (ROWS - 5))))
                                .sortBy(Pair::key)
                                .limit(3)::collect)
                        .hasMessageContaining("by zero"));
    }
}
