package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.format.scan.ScannedColumns;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Lookups in the maps of a scan run on their child vectors. Calling the function is the oracle. */
@SuppressWarnings("NullAway") // maps and their values may be null
final class MapKernelsTest {
    private record Event(
            int id,
            Map<String, String> tags,
            Map<String, Long> counts,
            Map<String, BigDecimal> prices,
            Map<String, LocalDate> days) {}

    private record Flat(int id, String first, String second, Long count) {}

    private static final List<String> KEYS = List.of("a", "ab", "é", "");
    private static final List<Event> EVENTS = generate();

    private static List<Event> generate() {
        SplittableRandom random = new SplittableRandom(3);
        return IntStream.range(0, 1_500)
                .mapToObj(id -> new Event(
                        id,
                        map(random, n -> "v" + n),
                        id % 7 == 3 ? null : map(random, n -> (long) n),
                        map(random, n -> BigDecimal.valueOf(n, n % 3)),
                        map(random, n -> LocalDate.ofEpochDay(40L * n))))
                .toList();
    }

    private static <V> Map<String, V> map(SplittableRandom random, IntFunction<V> values) {
        Map<String, V> map = new LinkedHashMap<>();
        random.ints(random.nextInt(5), 0, KEYS.size())
                .forEach(
                        key -> map.put(KEYS.get(key), random.nextInt(6) == 0 ? null : values.apply(random.nextInt(9))));
        return map;
    }

    private static boolean isVectorized(SerializableFunction<Event, ?> function) throws Exception {
        return TestColumns.isVectorized(EVENTS, ScannedColumns.of(EVENTS), function);
    }

    @Test
    void constantKeysAreLookedUpWithoutMaps() throws Exception {
        String captured = KEYS.get(2);
        List<SerializableFunction<Event, ?>> functions = List.of(
                e -> e.tags().get("a"),
                e -> e.tags().get(captured) + e.tags().getOrDefault("", "none"),
                e -> e.tags().containsKey("ab") ? e.id() : -1,
                e -> "v1".equals(e.tags().get("missing"))
                        || "v1".equals(e.tags().get("a")),
                e -> Optional.ofNullable(e.tags().get("ab")).map(String::length).orElse(-1),
                e -> e.counts() == null ? null : e.counts().getOrDefault("a", -1L),
                e -> new Flat(
                        e.id(),
                        e.tags().get("a"),
                        e.tags().get("ab"),
                        e.counts() == null ? null : e.counts().get("")),
                e -> e.prices().get("a") == null
                        ? BigDecimal.ZERO
                        : e.prices().get("a").add(BigDecimal.TEN),
                e -> e.days().get("a") == null
                        ? ""
                        : YearMonth.from(e.days().get("a")).toString());
        for (var function : functions) {
            assertThat(isVectorized(function))
                    .as("function %d", functions.indexOf(function))
                    .isTrue();
        }
    }

    @Test
    void otherLookupsAndFailuresAreLeftToTheFunction() throws Exception {
        List<SerializableFunction<Event, ?>> functions = List.of(
                e -> e.tags().get("a".repeat(e.id() % 2)),
                e -> e.tags().get("\ud800"),
                e -> e.tags().size(),
                e -> e.tags().get("a").length(),
                e -> e.counts().get("a"));
        for (var function : functions) {
            assertThat(isVectorized(function))
                    .as("function %d", functions.indexOf(function))
                    .isFalse();
        }
    }

    @Test
    void changingAMapIsImpure() throws Exception {
        SerializableFunction<Event, ?> remove = e -> e.tags().remove("a");
        assertThat(LambdaAnalyzer.analyze(
                                remove, ScannedColumns.of(EVENTS).records().form())
                        .isPure())
                .isFalse();
    }

    @Test
    void mapsAreEncodedAsTheirObjectsAre() throws Exception {
        ColumnRows rows = ScannedColumns.of(EVENTS);
        for (int column = 1; column < rows.columns().length; column++) {
            Vector maps = rows.columns()[column];
            List<Object> objects =
                    IntStream.range(0, rows.size()).mapToObj(maps::value).toList();
            Codec<Object> codec = TestBatches.CODECS.forValue(objects.get(0));

            assertThat(new MapEncoder(codec).encode(maps, rows.size())).isTrue();

            Dictionary encoded = maps.dictionary();
            for (int row = 0; row < rows.size(); row++) {
                int id = (int) maps.get(row);
                ByteWriter expected = new ByteWriter(0);
                if (objects.get(row) != null) {
                    codec.write(objects.get(row), expected);
                }
                assertThat(Arrays.copyOfRange(encoded.array(), encoded.start(id), encoded.start(id + 1)))
                        .isEqualTo(expected.toByteArray());
            }
        }
    }
}
