package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Decimal;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.testing.Scale;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every source that fills vectors yields the rows of a plain list, for all column types and with nulls in each. */
@SuppressWarnings("NullAway") // components and keys may be null
final class VectorSourcesTest {

    private static final int ROWS = Scale.of(9_000, 14_000);

    record Event(
            int id,
            Long count,
            Double ratio,
            Boolean flag,
            String country,
            String url,
            LocalDate day,
            Instant time,
            DayOfWeek weekday,
            UUID session,
            @Decimal(precision = 30, scale = 2) BigDecimal amount) {}

    @TempDir
    private Path directory;

    private static Event event(int id) {
        SplittableRandom random = new SplittableRandom(id);
        int missing = id < 5_000 ? -1 : random.nextInt(30);
        return new Event(
                id,
                missing == 0 ? null : (Long) (id % 97 == 0 ? Long.MIN_VALUE : random.nextLong(-500, 500)),
                missing == 1 ? null : (Double) (random.nextInt(1_000) / 8.0),
                missing == 2 ? null : (Boolean) random.nextBoolean(),
                missing == 3 ? null : List.of("de", "España", "日本").get(random.nextInt(3)),
                missing == 4 ? null : "https://example.org/" + (id % 50 == 0 ? "é😀" : "") + id,
                missing == 5 ? null : LocalDate.ofEpochDay(random.nextInt(-20, 300) * 200L),
                missing == 6 ? null : Instant.ofEpochMilli(random.nextLong(-1L << 40, 1L << 41)),
                missing == 7 ? null : DayOfWeek.of(1 + random.nextInt(7)),
                missing == 8 ? null : new UUID(random.nextLong(), random.nextLong()),
                missing == 9 ? null : new BigDecimal(BigInteger.TEN.pow(random.nextInt(25)), 2));
    }

    record Link(int id, String url, String country) {
        static Link of(Event event) {
            return new Link(event.id(), event.url(), event.country() == null ? null : event.country() + "!");
        }
    }

    /** The first nulls, and decimals that do not fit a word, come after some batches. */
    @Test
    void selectionsDecimalSumsAndComputedStringsAgreeWithAList() {
        List<Event> events =
                IntStream.range(0, ROWS).mapToObj(VectorSourcesTest::event).toList();
        Map<Integer, Event> latest = new HashMap<>();
        Map<Integer, BigDecimal> sums = new HashMap<>();
        SerializableFunction<Event, BigDecimal> term =
                event -> BigDecimal.valueOf(event.id() + 1L).pow(4);
        for (Event event : events) {
            latest.merge(event.id() % 900, event, BinaryOperator.maxBy(SerializableComparator.comparing(Event::time)));
            sums.merge(event.id() % 5, BigDecimal.valueOf(event.id() + 1L).pow(4), BigDecimal::add);
        }
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            ParquetFiles.write(session.of(events).coalesce(1), path("in")).saveRecords(Event.class);
            Dataset<Event> rows = ParquetFiles.read(session, path("in")).records(Event.class);
            assertThat(rows.keyBy(event -> event.id() % 900)
                            .latestByKey(Event::time)
                            .collectAsMap())
                    .isEqualTo(latest);
            assertThat(rows.distinctBy(event -> event.id() / 7)
                            .sortBy(Event::id)
                            .collect())
                    .isEqualTo(
                            events.stream().filter(event -> event.id() % 7 == 0).toList());
            assertThat(rows.keyBy(event -> event.id() % 5)
                            .mapValues(term)
                            .reduceByKey(BigDecimal::add)
                            .collectAsMap())
                    .isEqualTo(sums);
            ParquetFiles.write(rows.map(Link::of), path("out")).saveRecords(Link.class);
            assertThat(ParquetFiles.read(session, path("out"))
                            .records(Link.class)
                            .collect())
                    .isEqualTo(events.stream().map(Link::of).toList());

            Dataset<Row> untyped = ParquetFiles.read(session, path("in")).records();
            assertThat(untyped.filter(row -> !row.isNull("ratio"))
                            .summarize(Aggregators.sumDouble(row -> row.getDouble("ratio"))))
                    .contains(events.stream()
                            .filter(event -> event.ratio() != null)
                            .mapToDouble(Event::ratio)
                            .sum());
            assertThatThrownBy(() -> untyped.summarize(Aggregators.sumDouble(row -> row.getDouble("ratio"))))
                    .hasMessageContaining("column 'ratio' is null");
        }
    }

    @Test
    @Tag("scaled")
    void scansAndCachesAgreeWithAList() {
        List<Event> events =
                IntStream.range(0, ROWS).mapToObj(VectorSourcesTest::event).toList();
        try (EngineSession session = EngineSession.builder().master("local[2]").build()) {
            Dataset<Event> source = session.of(events).coalesce(1);
            ParquetFiles.write(source, path("parquet")).saveRecords(Event.class);
            source.writeCsv(path("csv")).saveRecords(Event.class);
            source.writeJson(path("json")).save();
            Dataset<Event> parquet = ParquetFiles.read(session, path("parquet")).records(Event.class);

            check(parquet, events);
            check(session.csv(path("csv")).records(Event.class), events);
            check(session.json(path("json")).records(Event.class), events);
            check(parquet.cache(), events);
            check(source.cache(), events);
        }
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    private static void check(Dataset<Event> rows, List<Event> events) {
        assertThat(rows.repartition(2).sortBy(Event::id).collect()).isEqualTo(events);
        assertThat(rows.filter(event -> event.day() != null && event.day().getYear() > 2100)
                        .map(event -> Pair.of(event.url(), event.count()))
                        .collect())
                .isEqualTo(events.stream()
                        .filter(event -> event.day() != null && event.day().getYear() > 2100)
                        .map(event -> Pair.of(event.url(), event.count()))
                        .toList());
        assertThat(rows.keyBy(event -> Pair.of(event.weekday(), event.amount())).countByKey())
                .isEqualTo(counts(events, event -> Pair.of(event.weekday(), event.amount())));
        assertThat(rows.map(event ->
                                event.amount() == null ? null : event.amount().negate())
                        .countByValue())
                .isEqualTo(counts(
                        events,
                        event -> event.amount() == null ? null : event.amount().negate()));
        assertThat(rows.keyBy(Event::session)
                        .join(rows.keyBy(Event::session).mapValues(Event::time))
                        .filter(joined -> joined.key() != null
                                && Objects.equals(
                                        joined.value().key().time(),
                                        joined.value().value()))
                        .count())
                .isEqualTo(
                        events.stream().filter(event -> event.session() != null).count());
    }

    private static <K> Map<K, Long> counts(List<Event> events, Function<Event, K> key) {
        Map<K, Long> counts = new HashMap<>();
        events.forEach(event -> counts.merge(key.apply(event), 1L, Long::sum));
        return counts;
    }
}
