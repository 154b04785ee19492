package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.record.Records;
import java.math.BigDecimal;
import java.net.URL;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Files that DuckDB and Arrow wrote; {@code ORIGIN.md} beside them tells how. */
class OtherWritersTest {

    private static final int ROWS = 250;

    record Point(long x, String y) {}

    record Duck(
            int id,
            @Nullable String name,
            @Nullable Long big,
            double ratio,
            boolean even,
            LocalDate day,
            LocalDateTime at,
            BigDecimal price,
            List<@Nullable Integer> numbers,
            Point point,
            Map<String, Long> counts,
            short tiny,
            LocalTime clock,
            UUID uuid) {}

    record Arrow(int id, @Nullable String name, Instant at, List<@Nullable Integer> numbers, BigDecimal price) {}

    record ArrowLz4(int id, @Nullable String name, BigDecimal price, List<@Nullable Integer> numbers) {}

    static Path file(String name) {
        URL place = Objects.requireNonNull(OtherWritersTest.class.getResource(name), name);
        return Path.of(java.net.URI.create(place.toString()));
    }

    private static <R> List<R> read(String name, Class<R> type) throws Exception {
        ParquetSource<R> source = ParquetSource.of(file(name).toString(), type, 10, 1, 1 << 30);
        List<R> rows = new ArrayList<>();
        for (int partition = 0; partition < source.partitions(); partition++) {
            try (Records<R> records = source.open(source.split(partition), new RecordedTask(partition, 0))) {
                records.forEachRemaining(rows::add);
            }
        }
        return rows;
    }

    private static @Nullable String name(int i) {
        return i % 7 == 0 ? null : "name " + i % 11;
    }

    @Test
    void duckDb() throws Exception {
        List<Duck> expected = new ArrayList<>();
        for (int i = 0; i < ROWS; i++) {
            expected.add(new Duck(
                    i,
                    name(i),
                    i % 5 == 0 ? null : i * 1_000_000_007L,
                    i / 8.0,
                    i % 2 == 0,
                    LocalDate.of(1999, 12, 30).plusDays(i),
                    LocalDateTime.of(2026, 1, 31, 23, 59, 59, 500_000_000).plusSeconds(i),
                    BigDecimal.valueOf(i, 2),
                    Arrays.asList(i, null, i + 1),
                    new Point(i, "p" + i),
                    Map.of("k" + i, (long) i),
                    (short) i,
                    LocalTime.of(1, 2, 3, 4_000),
                    UUID.fromString("eb0c7c9f-3c3a-4c5e-8c57-5cc6f6a0d2b1")));
        }
        assertThat(read("duckdb.parquet", Duck.class)).isEqualTo(expected);
    }

    /** Pages of the second version, and times as 96 bits, as Spark, Hive and Impala wrote them. */
    @Test
    void arrow() throws Exception {
        List<Arrow> expected = new ArrayList<>();
        for (int i = 0; i < ROWS; i++) {
            expected.add(new Arrow(
                    i,
                    name(i),
                    Instant.parse("2026-01-31T23:59:59.5Z").plusSeconds(i),
                    Arrays.asList(i, null, i + 1),
                    BigDecimal.valueOf(i, 2)));
        }
        assertThat(read("pyarrow.parquet", Arrow.class)).isEqualTo(expected);
    }

    /** Numbers and texts as differences, packed by LZ4. */
    @Test
    void arrowWithDifferences() throws Exception {
        List<ArrowLz4> expected = new ArrayList<>();
        for (int i = 0; i < ROWS; i++) {
            expected.add(new ArrowLz4(i, name(i), BigDecimal.valueOf(i, 2), Arrays.asList(i, null, i + 1)));
        }
        assertThat(read("pyarrow-lz4.parquet", ArrowLz4.class)).isEqualTo(expected);
    }

    record Order(
            long id,
            @Nullable String note,
            List<String> tags,
            List<Line> lines,
            List<Single> one,
            List<List<Integer>> matrix,
            Map<String, Double> attrs,
            BigDecimal price,
            @Nullable Choice u,
            Instant ts) {}

    record Line(String sku, @Nullable Integer n) {}

    record Single(int x) {}

    record Choice(@Nullable Integer member0, @Nullable String member1) {}

    /** Lists without a group around each element, also where that is a record of one field. */
    @Test
    void avro() throws Exception {
        List<Order> rows = read("avro.parquet", Order.class);
        assertThat(rows).hasSize(3);
        assertThat(rows.get(0).u()).isNull();
        assertThat(rows.get(1).u()).isEqualTo(new Choice(7, null));
        assertThat(rows.get(2))
                .isEqualTo(new Order(
                        2,
                        "n2",
                        List.of("t0", "t1"),
                        List.of(new Line("s0", null), new Line("s1", 1)),
                        List.of(new Single(0), new Single(1)),
                        List.of(List.of(1, 2), List.of(), List.of(3)),
                        Map.of("a", 3.0),
                        new BigDecimal("-12.25"),
                        new Choice(null, "x"),
                        Instant.parse("2023-11-14T22:13:20.125Z")));
    }

    record Info(List<Location> location) {}

    record Location(
            List<Integer> path,
            List<Integer> span,
            @Nullable String leadingComments) {}

    /** Repeated columns that are not marked as lists. */
    @Test
    void protobuf() throws Exception {
        assertThat(read("protobuf.parquet", Info.class))
                .containsExactly(
                        new Info(List.of()),
                        new Info(List.of(new Location(List.of(0, 9), List.of(1), "c0"))),
                        new Info(List.of(
                                new Location(List.of(0, 9), List.of(2), "c0"),
                                new Location(List.of(1, 9), List.of(2), "c1"))));
    }
}
