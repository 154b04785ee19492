package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nested records, lists and beans are read into vectors, and filters make the scan skip rows, with the results of a plain list. */
@SuppressWarnings("NullAway") // components may be null
final class NestedScansTest {
    private static final int ROWS = 21_000; // more than a page has
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    record Point(double x, Integer floor) {}

    record Place(String city, long zip, Point point) {}

    record Item(String name, int count) {}

    record Visit(
            long id, Instant time, String url, Place place, List<String> tags, List<Item> items, Optional<Long> user) {}

    public static final class Address {
        private String city;

        public String getCity() {
            return city;
        }

        public void setCity(String city) {
            this.city = city;
        }
    }

    public static class VisitBean {
        private long id;
        private Address place;
        private List<String> tags;

        public long getId() {
            return id;
        }

        public void setId(long id) {
            this.id = id;
        }

        public Address getPlace() {
            return place;
        }

        public void setPlace(Address place) {
            this.place = place;
        }

        public List<String> getTags() {
            return tags;
        }

        public void setTags(List<String> tags) {
            this.tags = tags;
        }
    }

    private static final List<Visit> VISITS =
            IntStream.range(0, ROWS).mapToObj(NestedScansTest::visit).toList();

    @TempDir(factory = MemoryDirectory.class)
    private static Path directory;

    private static EngineSession session;

    private static Visit visit(int id) {
        SplittableRandom random = new SplittableRandom(id);
        int missing = random.nextInt(20);
        Point point = missing == 0 ? null : new Point(id / 4.0, missing == 1 ? null : (Integer) (id % 5));
        List<String> tags = random.ints(random.nextInt(4), 0, 9)
                .mapToObj(tag -> tag == 0 ? null : "tág" + tag)
                .toList();
        List<Item> items = random.ints(random.nextInt(3), 0, 99)
                .mapToObj(item -> item == 0 ? null : new Item(item == 1 ? null : "item" + item, item))
                .toList();
        return new Visit(
                id,
                START.plusMillis(1_001L * id),
                missing == 2 ? null : "https://example.org/" + id + (random.nextInt(50) == 0 ? "/süche" : ""),
                missing == 3 ? null : new Place(missing == 4 ? null : "city" + id % 7, id % 100, point),
                missing == 5 ? null : tags,
                missing == 6 ? null : items,
                missing == 7 ? Optional.empty() : Optional.of(id / 3L));
    }

    @BeforeAll
    static void write() {
        session = EngineSession.builder().master("local[1]").build();
        Dataset<Visit> source = session.of(VISITS).coalesce(1);
        ParquetFiles.write(source, path("parquet")).saveRecords(Visit.class);
        source.writeJson(path("json")).save();
    }

    @AfterAll
    static void close() {
        session.close();
    }

    private static String path(String name) {
        return directory.resolve(name).toString();
    }

    private static <T> Dataset<T> read(String format, Class<T> type) {
        return format.equals("json")
                ? session.json(path(format)).records(type)
                : ParquetFiles.read(session, path(format)).records(type);
    }

    private static List<Visit> expected(SerializablePredicate<Visit> filter) throws Exception {
        List<Visit> passed = new ArrayList<>();
        for (Visit visit : VISITS) {
            if (filter.test(visit)) {
                passed.add(visit);
            }
        }
        return passed;
    }

    @ParameterizedTest
    @ValueSource(strings = {"parquet", "json"})
    void nestedRecordsAndListsAreVectorised(String format) throws Exception {
        Dataset<Visit> visits = read(format, Visit.class);
        assertThat(visits.collect()).isEqualTo(VISITS);
        assertThat(visits.repartition(2).sortBy(Visit::id).collect()).isEqualTo(VISITS);
        assertThat(visits.map(visit -> visit.place() == null).collect())
                .isEqualTo(VISITS.stream().map(visit -> visit.place() == null).toList());
        List<SerializablePredicate<Visit>> filters = List.of(
                visit -> visit.url() != null && visit.url().contains("süche"),
                visit -> visit.place() != null
                        && visit.place().zip() == 7
                        && !"city0".equals(visit.place().city()),
                visit -> visit.id() % 9_000 < 5 || visit.id() > 20_900);
        for (SerializablePredicate<Visit> filter : filters) {
            assertThat(visits.filter(filter).collect()).isEqualTo(expected(filter));
        }
        assertThatThrownBy(() ->
                        visits.filter(visit -> visit.url().endsWith("none")).count())
                .hasStackTraceContaining("NullPointerException");
    }

    @ParameterizedTest
    @ValueSource(strings = {"parquet", "json"})
    void beansAreVectorisedAndKeepTheirChanges(String format) throws Exception {
        Dataset<VisitBean> beans = read(format, VisitBean.class);
        BlockingQueue<EngineEvent> events = listen();
        assertThat(beans.filter(bean -> bean.getPlace() != null)
                        .keyBy(bean -> bean.getPlace().getCity())
                        .mapValues(VisitBean::getId)
                        .reduceByKey(Long::sum)
                        .values()
                        .reduce(Long::sum)
                        .orElseThrow())
                .isEqualTo(VISITS.stream()
                        .filter(visit -> visit.place() != null)
                        .mapToLong(Visit::id)
                        .sum());
        assertThat(total(
                        events, event -> event instanceof EngineEvent.TaskRowsCounted rows ? rows.vectorizedRows() : 0))
                .isGreaterThan(ROWS / 2);

        for (Dataset<VisitBean> source : List.of(beans, beans.repartition(2))) {
            assertThat(source.filter(NestedScansTest::negate)
                            .map(VisitBean::getId)
                            .reduce(Long::min)
                            .orElseThrow())
                    .isEqualTo(1 - ROWS);
            assertThat(source.map(bean -> Pair.of(bean, bean))
                            .filter(both -> negate(both.key()))
                            .map(both -> both.value().getId())
                            .reduce(Long::min)
                            .orElseThrow())
                    .isEqualTo(1 - ROWS);
            assertThat(source.filter(bean ->
                                    bean.getTags() != null && bean.getTags().add("new"))
                            .map(bean -> bean.getTags().size())
                            .reduce(Integer::sum)
                            .orElseThrow())
                    .isEqualTo(VISITS.stream()
                            .filter(visit -> visit.tags() != null)
                            .mapToInt(visit -> visit.tags().size() + 1)
                            .sum());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"parquet", "json"})
    void explainReportsOnlyWhatKeepsBeansOutOfBatches(String format) {
        Dataset<VisitBean> beans = read(format, VisitBean.class);
        assertThat(beans.filter(bean -> bean.getPlace() != null)
                        .keyBy(bean -> bean.getPlace().getCity())
                        .mapValues(VisitBean::getId)
                        .reduceByKey(Long::sum)
                        .explain())
                .doesNotContain("Row by row");
        var joined = beans.keyBy(VisitBean::getId).join(beans.keyBy(VisitBean::getId));
        assertThat(joined.map(pair -> pair.value().right().getId()).explain()).doesNotContain("Row by row");
        assertThat(joined.filter(pair -> pair.value().right().getId() > Math.random())
                        .explain())
                .contains("since it calls Math.random");
        assertThat(beans.filter(bean -> bean.getId() > Math.random()).explain())
                .contains("the predicate is called for every row, since it calls Math.random")
                .doesNotContain("the source");
        assertThat(read(format, Checked.class).explain())
                .contains("the class Checked is not a bean whose fields can be split into columns");
    }

    public static final class Checked {
        private long id;

        public long getId() {
            return id;
        }

        public void setId(long id) {
            this.id = Math.max(0, id);
        }
    }

    private static boolean negate(VisitBean bean) {
        bean.setId(-bean.getId());
        return true;
    }

    @Test
    void aFilterPrunesPages() throws Exception {
        Instant from = START.plusSeconds(20_500);
        SerializablePredicate<Visit> filter = visit -> visit.time().isAfter(from);
        BlockingQueue<EngineEvent> events = listen();
        assertThat(read("parquet", Visit.class).filter(filter).collect()).isEqualTo(expected(filter));
        assertThat(total(
                        events,
                        event -> event instanceof EngineEvent.TaskEnded task
                                ? task.metrics().recordsRead()
                                : 0))
                .isBetween(1L, ROWS / 2L);
    }

    @SuppressWarnings("ArrayRecordComponent") // compared by content()
    record Lists(int id, long[] numbers, Set<String> words, List<Visit> visits) {
        List<Object> content() {
            return List.of(id, Arrays.toString(numbers), words, visits);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"parquet", "json"})
    void listsMayBeLongConvertedAndNested(String format) {
        List<Lists> rows = IntStream.range(0, 1_500)
                .mapToObj(id -> new Lists(
                        id,
                        LongStream.range(0, id % 700 == 1 ? 25_000 : id % 3).toArray(),
                        Set.of("word" + id),
                        VISITS.subList(id, id + id % 2)))
                .toList();
        String path = path("lists." + format);
        if (format.equals("json")) {
            session.of(rows).writeJson(path).save();
        } else {
            ParquetFiles.write(session.of(rows), path).saveRecords(Lists.class);
        }
        Dataset<Lists> read = format.equals("json")
                ? session.json(path).records(Lists.class)
                : ParquetFiles.read(session, path).records(Lists.class);
        assertThat(read.map(Lists::content).collect())
                .isEqualTo(rows.stream().map(Lists::content).toList());
    }

    /** Returns the events from now on, after those of earlier jobs. */
    private static BlockingQueue<EngineEvent> listen() throws InterruptedException {
        BlockingQueue<EngineEvent> events = new LinkedBlockingQueue<>();
        session.addListener(events::add);
        session.of(List.of(1)).foreach(row -> {});
        while (!(events.take() instanceof EngineEvent.JobStarted job
                && job.description().contains("foreach"))) {}
        total(events, event -> 0);
        return events;
    }

    /** Returns the sum of a metric over the events up to the end of the next job. */
    private static long total(BlockingQueue<EngineEvent> events, ToLongFunction<EngineEvent> metric)
            throws InterruptedException {
        long total = 0;
        for (EngineEvent event = events.take(); !(event instanceof EngineEvent.JobEnded); event = events.take()) {
            total += metric.applyAsLong(event);
        }
        return total;
    }
}
