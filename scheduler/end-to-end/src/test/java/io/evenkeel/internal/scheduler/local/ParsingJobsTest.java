package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The usual ways to parse lines and count the malformed ones, which all keep their rows in columns. */
@SuppressWarnings("NullAway") // results may be null
class ParsingJobsTest {
    private static final int ROWS = 20_000;
    private static final int BAD = ROWS / 50;

    record Line(String text) {}

    record Hit(String page, long bytes) implements Serializable {}

    private static final Hit MALFORMED = new Hit("", 0);

    @TempDir
    private Path directory;

    private final Map<Hit, Long> expected = new HashMap<>();
    private TestCluster cluster;
    private Dataset<String> lines;

    @BeforeEach
    void start() {
        List<Line> all = new ArrayList<>();
        for (int row = 0; row < ROWS; row++) {
            all.add(new Line(row % 50 == 7 ? row + " cut" : row + " p" + row % 3 + " " + row % 11));
            if (row % 50 != 7) {
                expected.merge(new Hit("p" + row % 3, row % 11), 1L, Long::sum);
            }
        }
        cluster = TestCluster.of(1, 1, directory);
        Dataset<Line> cached = cluster.session().of(all).coalesce(1).cache();
        assertThat(cached.count()).isEqualTo(ROWS);
        lines = cached.map(Line::text);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static Hit hit(String[] fields) {
        return new Hit(fields[1], Long.parseLong(fields[2]));
    }

    private static Optional<Hit> parse(String line) {
        try {
            return Optional.of(hit(line.split(" ")));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private void assertVectorized(Dataset<Hit> hits) {
        assertThat(hits.explain()).doesNotContainPattern("the (function|predicate) ");
        cluster.forgetEvents();
        assertThat(hits.countByValue()).isEqualTo(expected);
        assertThat(cluster.events(EngineEvent.TaskRowsCounted.class)
                        .mapToLong(EngineEvent.TaskRowsCounted::vectorizedRows)
                        .sum())
                .isGreaterThan(ROWS * 9 / 10);
    }

    @Test
    void stepsAreCollapsed() {
        assertVectorized(lines.map(line -> line.split(" "))
                .filter(fields -> fields.length == 3)
                .map(ParsingJobsTest::hit));
        assertVectorized(
                lines.map(ParsingJobsTest::parse).filter(Optional::isPresent).map(Optional::get));
        assertVectorized(lines.filter(line -> !line.endsWith("cut"))
                .map(line -> line.split(" "))
                .flatMap(fields -> List.of(hit(fields))));
    }

    @Test
    void aFunctionMayBeAnObjectWithFinalFields() {
        assertVectorized(lines.filter(without("cut")).map(line -> hit(line.split(" "))));
        assertThat(lines.filter(without("p")).count()).isEqualTo(BAD);
    }

    private static SerializablePredicate<String> without(String part) {
        return new SerializablePredicate<>() {
            @Override
            public boolean test(String line) {
                return !line.contains(part);
            }
        };
    }

    @Test
    void accumulatorsCountEachRowOnce() {
        LongAccumulator all = cluster.session().longAccumulator("all");
        LongAccumulator bad = cluster.session().longAccumulator("bad");
        assertVectorized(lines.map(line -> {
                    all.add(1);
                    try {
                        return hit(line.split(" "));
                    } catch (RuntimeException e) {
                        bad.add(1);
                        return null;
                    }
                })
                .filter(Objects::nonNull));
        assertVectorized(lines.filter(line -> {
                    bad.add(line.endsWith("cut") ? 1 : 0);
                    return !line.endsWith("cut");
                })
                .map(line -> hit(line.split(" "))));
        assertVectorized(lines.flatMap(line -> {
            try {
                return List.of(hit(line.split(" ")));
            } catch (RuntimeException e) {
                bad.add(1);
                return List.of();
            }
        }));
        assertThat(all.value()).isEqualTo(ROWS);
        assertThat(bad.value()).isEqualTo(3 * BAD);
    }

    @Test
    void aFunctionThatReadsAnAccumulatorSeesEachAddition() {
        LongAccumulator seen = cluster.session().longAccumulator("seen");
        assertThat(lines.map(line -> {
                            seen.add(1);
                            return line.length();
                        })
                        .map(length -> seen.value())
                        .distinct()
                        .count())
                .isEqualTo(ROWS);
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // as some programs do
    void aSentinelKeepsItsIdentity() {
        Dataset<Hit> hits = lines.map(line -> line.endsWith("cut") ? MALFORMED : hit(line.split(" ")));
        assertThat(hits.filter(hit -> hit != MALFORMED).countByValue()).isEqualTo(expected);
        assertThat(hits.keyBy(hit -> hit == MALFORMED).countByKey()).containsEntry(true, (long) BAD);
        Aggregator<Hit, Long> malformed = FieldAggregators.countIf(hit -> hit == MALFORMED);
        assertThat(hits.summarize(malformed)).contains((long) BAD);
        assertThat(hits.keyBy(Hit::page).aggregate(malformed).collect()).contains(Pair.of("", (long) BAD));
        Hit first = new Hit("", 0);
        for (Hit hit : List.of(first, MALFORMED)) {
            assertThat(lines.filter(line -> hit == first).count()).isEqualTo(hit == first ? ROWS : 0);
        }
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // as some programs do
    void aCapturedSentinelKeepsItsIdentityInEveryTask() {
        Hit malformed = new Hit("", 0);
        Dataset<Hit> hits = lines.union(lines).map(line -> line.endsWith("cut") ? malformed : hit(line.split(" ")));

        assertThat(hits.summarize(FieldAggregators.countIf(hit -> hit == malformed)))
                .contains(2L * BAD);
        assertThat(hits.keyBy(hit -> hit == malformed).countByKey()).containsEntry(true, 2L * BAD);
        assertThat(hits.flatMap(hit -> hit == malformed ? List.of(1) : List.<Integer>of())
                        .count())
                .isEqualTo(2L * BAD);
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // as some programs do
    void aSentinelKeepsItsIdentityForALambdaThatUnknownCodeCalls() {
        Dataset<Hit> malformed = lines.map(line -> line.endsWith("cut") ? MALFORMED : hit(line.split(" ")))
                .filter(hit -> Stream.of(hit).parallel().anyMatch(each -> each == MALFORMED));

        assertThat(malformed.count()).isEqualTo(BAD);
        assertThat(malformed.explain()).contains("compares objects by identity");
    }

    @Test
    void impureAggregatesBesideDistinctCountsSeeEachRowOnce() {
        String file = directory.resolve("lines").toString();
        lines.map(Line::new).writeJson(file).saveRecords(Line.class);
        LongAccumulator calls = cluster.session().longAccumulator("calls");
        Dataset<List<Long>> counts = cluster.session()
                .json(file)
                .records(Line.class)
                .aggregateBy(
                        FieldAggregators.countDistinct(Line::text),
                        FieldAggregators.countIf(line -> {
                            calls.add(1);
                            return line.text().endsWith("cut");
                        }),
                        FieldAggregators.countDistinct(line -> line.text().split(" ")[1]),
                        (texts, cut, pages) -> List.of(texts, cut, pages));

        assertThat(counts.explain()
                        .lines()
                        .takeWhile(line -> !line.contains("Stages"))
                        .filter(line -> line.contains("place states")))
                .hasSize(3);
        assertThat(counts.collect()).containsExactly(List.of((long) ROWS, (long) BAD, 4L));
        assertThat(calls.value()).isEqualTo(ROWS);
    }
}
