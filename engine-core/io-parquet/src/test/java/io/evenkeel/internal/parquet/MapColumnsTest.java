package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.parquet.CountingSession;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.record.Pair;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs on maps in child vectors, with repeated keys, nulls and small pages. Plain Java is the oracle. */
@SuppressWarnings("NullAway") // maps and their values may be null
final class MapColumnsTest {
    private static final int ROWS = 9_000;

    record Part(Map<String, Long> sizes) {}

    record Event(int id, Map<String, String> tags, List<Part> parts) {}

    @TempDir
    private static Path directory;

    private static final LongAdder ROW_WISE = new LongAdder();
    private static final List<Event> ALL = new ArrayList<>();
    private static EngineSession session;
    private static String file;

    @BeforeAll
    static void start() throws Exception {
        List<Consumer<Group>> rows = new ArrayList<>();
        SplittableRandom random = new SplittableRandom(5);
        for (int id = 0; id < ROWS; id++) {
            int own = id;
            rows.add(group -> ALL.add(write(own, group, random)));
        }
        file = GroupFile.write(
                        directory.resolve("events.parquet"),
                        MessageTypeParser.parseMessageType("""
                                message row {
                                  required int32 id;
                                  optional group tags (MAP) {
                                    repeated group key_value { required binary key (STRING); optional binary value (STRING); }
                                  }
                                  required group parts (LIST) { repeated group list { required group element {
                                    required group sizes (MAP) {
                                      repeated group map { required binary key (STRING); required int32 value; }
                                    }
                                  } } }
                                }"""),
                        rows,
                        options -> options.withPageRowCountLimit(700).withRowGroupRowCountLimit(4_000))
                .toString();
        session = CountingSession.start(ROW_WISE);
    }

    private static Event write(int id, Group row, SplittableRandom random) {
        row.append("id", id);
        Map<String, String> tags = random.nextInt(9) == 0 ? null : new LinkedHashMap<>();
        Group stored = tags == null ? null : row.addGroup("tags");
        for (int left = tags == null ? 0 : id == 5_000 ? 3_000 : random.nextInt(5); left > 0; left--) {
            String key = "k" + random.nextInt(id == 5_000 ? 2_000 : 4);
            String value = random.nextInt(5) == 0 ? null : "é" + random.nextInt(3);
            Group entry = stored.addGroup(0).append("key", key);
            if (value != null) {
                entry.append("value", value);
            }
            tags.put(key, value);
        }
        Group list = row.addGroup("parts");
        List<Part> parts = new ArrayList<>();
        for (int left = random.nextInt(3); left > 0; left--) {
            Group sizes = list.addGroup(0).addGroup(0).addGroup(0);
            Part part = new Part(new LinkedHashMap<>());
            random.ints(random.nextInt(3), 0, 9).forEach(size -> {
                sizes.addGroup(0).append("key", "k" + size % 2).append("value", size);
                part.sizes().put("k" + size % 2, (long) size);
            });
            parts.add(part);
        }
        return new Event(id, tags, parts);
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    private static Dataset<Event> events() {
        return ParquetFiles.read(session, file).records(Event.class);
    }

    private static String tag(Event event) {
        return event.tags() == null
                ? "no map"
                : event.tags().getOrDefault("k1", "absent") + event.tags().get("k2");
    }

    private static long size(Event event) {
        return event.parts().stream()
                .mapToLong(part -> part.sizes().getOrDefault("k0", 0L))
                .sum();
    }

    @Test
    void mapsKeepTheirOrderThroughFiltersShufflesAndCaches() {
        String expected =
                ALL.stream().filter(event -> event.id() % 50 == 0).toList().toString();
        Dataset<Event> some = events().filter(event -> event.id() % 50 == 0);

        assertThat(some.collect()).hasToString(expected);
        assertThat(events().sortBy(Event::id).collect()).hasToString(ALL.toString());
        assertThat(some.cache().collect()).hasToString(expected);
    }

    @Test
    void lookupsStayInColumns() {
        ROW_WISE.reset();

        assertThat(events().mapToPair(event -> Pair.of(tag(event), 1L))
                        .reduceByKey(Long::sum)
                        .collectAsMap())
                .isEqualTo(ALL.stream().collect(Collectors.groupingBy(MapColumnsTest::tag, Collectors.counting())));
        assertThat(ROW_WISE.sum()).isLessThan(ROWS / 10);
        assertThat(events().map(MapColumnsTest::size).collect())
                .isEqualTo(ALL.stream().map(MapColumnsTest::size).toList());
    }

    @Test
    void rowsHaveTheSameLookups() {
        assertThat(ParquetFiles.read(session, file)
                        .records()
                        .filter(row -> !row.isNull("tags")
                                && "é1".equals(row.get("tags", Map.class).get("k1")))
                        .map(row -> row.getInt("id"))
                        .collect())
                .isEqualTo(ALL.stream()
                        .filter(event -> tag(event).startsWith("é1"))
                        .map(Event::id)
                        .toList());
    }

    @Test
    void aReduceFunctionSelectsRowsWithCollections() {
        List<Event> latest = events().keyBy(event -> event.id() % 4_000)
                .reduceByKey((a, b) -> a.id() > b.id() ? a : b)
                .values()
                .collect();

        assertThat(latest.stream().sorted(Comparator.comparing(Event::id)).toList())
                .hasToString(ALL.subList(ROWS - 4_000, ROWS).toString());
    }
}
