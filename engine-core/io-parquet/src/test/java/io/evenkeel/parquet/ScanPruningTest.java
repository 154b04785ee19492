package io.evenkeel.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableToLongFunction;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How much a Parquet scan reads for operators and actions that take one row at a time, and in one batch. */
class ScanPruningTest {
    private static final int ROWS = 70_000;
    private static final long SUM = ROWS / 10 * 45L;

    /** The random column takes 8 bytes per row, and the other almost none. */
    record Wide(int digit, long noise) {}

    record Checked(int digit) {
        Checked {
            if (digit < 0) {
                throw new IllegalArgumentException();
            }
        }
    }

    private record Read(long rows, long bytes) {}

    @TempDir
    private static Path directory;

    private static String path() {
        return directory.resolve("wide").toString();
    }

    @BeforeAll
    static void write() {
        try (EngineSession session = EngineSession.builder().build()) {
            Dataset<Wide> rows =
                    session.range(0, ROWS).map(n -> new Wide((int) (n % 10), new SplittableRandom(n).nextLong()));
            ParquetFiles.write(rows.coalesce(1), path()).saveRecords(Wide.class);
        }
    }

    private static Read read(Consumer<EngineSession> job) {
        AtomicLong rows = new AtomicLong();
        AtomicLong bytes = new AtomicLong();
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            session.addListener(event -> {
                if (event instanceof EngineEvent.TaskEnded task) {
                    rows.addAndGet(task.metrics().recordsRead());
                    bytes.addAndGet(task.metrics().bytesRead());
                }
            });
            job.accept(session);
        }
        return new Read(rows.get(), bytes.get());
    }

    private static Dataset<Wide> scan(EngineSession session) {
        return ParquetFiles.read(session, path()).records(Wide.class);
    }

    private static void assertPruned(Consumer<Dataset<Wide>> job) {
        assertThat(read(session -> job.accept(scan(session))).bytes()).isBetween(1L, 4L * ROWS);
    }

    @Test
    void mapPartitionsReadsWhatItsFunctionOrAnEarlierMapReads() {
        assertPruned(rows -> {
            Dataset<Long> sums = rows.filter(row -> row.digit() > 0).mapPartitions(partition -> {
                long[] sum = {0};
                partition.forEachRemaining(row -> sum[0] += row.digit());
                return List.of(sum[0]).iterator();
            });
            assertThat(sums.explain()).contains("reads digit\n");
            assertThat(sums.reduce(Long::sum)).contains(SUM);
        });
        assertPruned(rows -> assertThat(rows.flatMap(row -> List.of((long) row.digit()))
                        .mapPartitions(partition -> partition)
                        .reduce(Long::sum))
                .contains(SUM));
    }

    @Test
    void numberedRowsHaveTheColumnsThatAreReadLater() {
        assertPruned(rows -> assertThat(rows.zipWithIndex()
                        .map(row -> row.key().digit() * row.value())
                        .reduce(Long::sum))
                .contains(LongStream.range(0, ROWS).map(n -> n % 10 * n).sum()));
        read(session -> assertThat(scan(session).zipWithUniqueId().collect())
                .hasSize(ROWS)
                .noneMatch(row -> row.key().noise() == 0));
    }

    @Test
    void theGroupFunctionOfMapValuesIsAnalysedAlthoughItIsImpure() {
        assertPruned(rows -> assertThat(rows.keyBy(Wide::digit)
                        .groupByKey()
                        .mapValues(group -> StreamSupport.stream(group.spliterator(), false)
                                .mapToLong(Wide::digit)
                                .sum())
                        .values()
                        .reduce(Long::sum))
                .contains(SUM));
    }

    @Test
    void explainSeesThroughAName() {
        assertPruned(rows -> {
            Dataset<Long> digits = rows.setName("wide").map(row -> (long) row.digit());
            assertThat(digits.explain()).contains("reads digit\n");
            assertThat(digits.reduce(Long::sum)).contains(SUM);
        });
    }

    @Test
    void actionsReadWhatTheirFunctionsRead() {
        assertPruned(rows -> assertThat(rows.keyBy(Wide::digit).countByKey()).hasSize(10));
        Read read = read(session -> {
            LongAccumulator sum = session.longAccumulator("sum");
            scan(session).foreach(row -> sum.add(row.digit()));
            assertThat(sum.value()).isEqualTo(SUM);
        });
        assertThat(read.bytes()).isBetween(1L, 4L * ROWS);
    }

    @Test
    void rowsThatAnIteratorPassesOnAreWhole() {
        Read read = read(session -> assertThat(
                        scan(session).mapPartitions(partition -> partition).collect())
                .hasSize(ROWS)
                .noneMatch(row -> row.noise() == 0));
        assertThat(read.bytes()).isGreaterThan(8L * ROWS);
    }

    @Test
    void explainSaysThatASampleReadsAllColumns() {
        Read read = read(session -> {
            Dataset<Integer> sample = scan(session).map(Wide::digit).sample(false, 0.5, 1);
            assertThat(sample.explain()).contains("reads all columns");
            assertThat(sample.collect()).hasSizeBetween(ROWS / 3, 2 * ROWS / 3);
        });
        assertThat(read.bytes()).isGreaterThan(8L * ROWS);
    }

    @SuppressWarnings("ArrayRecordComponent") // only its length is compared
    record Large(int id, String text, byte[] bytes) {}

    /** Batches of fewer than 512 rows are not vectorised, which shows that they end at a number of bytes. */
    @ParameterizedTest
    @EnumSource
    @Tag("large")
    void aBatchOfLargeValuesHasFewRows(FileFormat format) {
        int bytes = format == FileFormat.PARQUET ? 20_000 : 1;
        String path = directory.resolve("large-" + format).toString();
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            Dataset<Large> rows = session.range(0, 1_500)
                    .coalesce(1)
                    .map(n -> new Large(n.intValue(), "x".repeat(20_000) + n % 1_000, new byte[bytes]));
            format.write(rows, Large.class, path);
        }
        assertThat(vectorizedRows(format, path, row -> row.text().charAt(0) == 'x' ? 1 : 0))
                .isZero();
        if (format != FileFormat.PARQUET) {
            return;
        }
        assertThat(vectorizedRows(format, path, row -> row.bytes().length / 20_000))
                .isZero();
        assertThat(vectorizedRows(format, path, row -> row.id() < 0 ? 0 : 1)).isPositive();
    }

    private static long vectorizedRows(FileFormat format, String path, SerializableToLongFunction<Large> one) {
        AtomicLong vectorized = new AtomicLong();
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            session.addListener(event -> {
                if (event instanceof EngineEvent.TaskRowsCounted task) {
                    vectorized.addAndGet(task.vectorizedRows());
                }
            });
            Dataset<Large> rows = format.read(session, Large.class, path);
            assertThat(rows.summarize(Aggregators.sumLong(one))).contains(1_500L);
        }
        return vectorized.get();
    }

    @Test
    void rowsThatAPredicateRejectsCountAsReadAlsoForAConstructorWithCode() {
        Read read = read(session -> assertThat(ParquetFiles.read(session, path())
                        .where(column("digit").atLeast(9))
                        .records(Checked.class)
                        .collect())
                .hasSize(ROWS / 10));
        assertThat(read.rows()).isEqualTo(ROWS);
    }

    @Test
    void aUnionOfScansIsShuffledWithTheColumnsThatAreRead() {
        assertPruned(rows -> assertThat(rows.union(rows.filter(row -> row.digit() == 1))
                        .groupBy(Wide::digit)
                        .flatMapValues(group -> group)
                        .map(row -> (long) row.value().digit())
                        .reduce(Long::sum))
                .contains(SUM + ROWS / 10));
    }

    @Test
    void aFilterOfRowsSkipsRowGroups() {
        Read read = read(session -> assertThat(ParquetFiles.read(session, path())
                        .records()
                        .filter(row -> row.isNull("noise") || row.getInt("digit") > 9)
                        .collect())
                .isEmpty());
        assertThat(read.bytes()).isLessThan(ROWS);
    }

    @Test
    void mapToPairIsPrunedLikeKeyByAndStillFails() {
        assertPruned(rows -> {
            assertThat(rows.mapToPair(row -> Pair.of("d" + row.digit(), row))
                            .groupByKey()
                            .flatMapValues(group -> group)
                            .map(row -> (long) row.value().digit())
                            .reduce(Long::sum))
                    .contains(SUM);
            assertThatThrownBy(
                            rows.mapToPair(row -> Pair.of(1 / row.digit(), row)).groupByKey()::count)
                    .hasRootCauseInstanceOf(ArithmeticException.class);
        });
    }

    record Boxed(Integer digit, Long noise) {}

    @Test
    void aSelectionReadsWhatItComparesAndWhatIsUsedLater() {
        assertPruned(rows -> assertThat(rows.keyBy(row -> 0)
                        .latestByKey(Wide::digit)
                        .map(row -> row.value().digit())
                        .collect())
                .containsExactly(9));
        long noisiest = LongStream.range(0, ROWS)
                .boxed()
                .max(Comparator.comparing(n -> new SplittableRandom(n).nextLong()))
                .orElseThrow();
        read(session -> {
            var rows = ParquetFiles.read(session, path()).records(Boxed.class).keyBy(row -> 0);
            assertThat(rows.reduceByKey((a, b) -> a.digit() > b.digit() ? a : b)
                            .keys()
                            .explain())
                    .contains("reads digit\n");
            for (var selected : List.of(
                    rows.latestByKey(Boxed::noise), rows.reduceByKey((a, b) -> a.noise() > b.noise() ? a : b))) {
                assertThat(selected.map(row -> row.value().digit()).collect()).containsExactly((int) (noisiest % 10));
            }
        });
    }
}
