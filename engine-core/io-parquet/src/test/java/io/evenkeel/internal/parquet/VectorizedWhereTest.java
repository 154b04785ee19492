package io.evenkeel.internal.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.file.Condition;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A reader's predicate on batches selects the rows for which SQL's three-valued logic, in plain Java, gives true. */
class VectorizedWhereTest {

    private static final int ROWS = 6_000;

    @TempDir
    private Path directory;

    enum Format {
        CSV,
        JSON,
        PARQUET
    }

    enum Size {
        SMALL,
        MEDIUM,
        LARGE
    }

    record Sale(
            int id,
            int shop,
            @Nullable Long count,
            @Nullable Double weight,
            @Nullable BigDecimal price,
            @Nullable String city,
            @Nullable String code,
            @Nullable Size size,
            @Nullable LocalDate day,
            @Nullable Instant time) {}

    /** Its constructor has code, and it lacks most columns. */
    record Checked(int id, @Nullable Long count) {
        Checked {
            if (id < 0) {
                throw new IllegalArgumentException();
            }
        }
    }

    record Counted(int id, long count) {}

    private record Column(String name, Function<Sale, @Nullable Comparable<?>> value) {}

    private static final List<Column> COLUMNS = List.of(
            new Column("id", Sale::id),
            new Column("shop", Sale::shop),
            new Column("count", Sale::count),
            new Column("weight", Sale::weight),
            new Column("price", Sale::price),
            new Column("city", Sale::city),
            new Column("code", Sale::code),
            new Column("size", Sale::size),
            new Column("day", Sale::day),
            new Column("time", Sale::time));

    /** @param truth is 2 for true, 1 for unknown and 0 for false */
    private record Case(Condition condition, Function<Sale, Integer> truth) {}

    private static List<Sale> sales(SplittableRandom random) {
        return IntStream.range(0, ROWS)
                .mapToObj(id -> new Sale(
                        id,
                        random.nextInt(3),
                        orNull(random, random.nextLong(-5, 5) << (id % 2 * 40)),
                        orNull(random, random.nextInt(-40, 40) / 8.0),
                        orNull(random, BigDecimal.valueOf(random.nextInt(-500, 500), 2)),
                        orNull(random, List.of("Oslo", "Köln", "a,b", "Rome").get(random.nextInt(4))),
                        orNull(random, "c" + random.nextInt(1_000_000)),
                        orNull(random, Size.values()[random.nextInt(3)]),
                        orNull(random, LocalDate.ofEpochDay(20_000 + id / 500)),
                        orNull(random, Instant.ofEpochMilli(random.nextLong(-5_000, 5_000)))))
                .toList();
    }

    private static <T> @Nullable T orNull(SplittableRandom random, T value) {
        return random.nextInt(8) == 0 ? null : value;
    }

    private static Case condition(SplittableRandom random, List<Sale> sales, int depth) {
        int kind = depth == 0 ? 0 : random.nextInt(4);
        if (kind == 0) {
            return leaf(random, sales);
        }
        Case one = condition(random, sales, depth - 1);
        Case other = condition(random, sales, depth - 1);
        return switch (kind) {
            case 1 -> new Case(one.condition.not(), sale -> 2 - one.truth.apply(sale));
            case 2 ->
                new Case(
                        one.condition.and(other.condition),
                        sale -> Math.min(one.truth.apply(sale), other.truth.apply(sale)));
            default ->
                new Case(
                        one.condition.or(other.condition),
                        sale -> Math.max(one.truth.apply(sale), other.truth.apply(sale)));
        };
    }

    private static Case leaf(SplittableRandom random, List<Sale> sales) {
        Column tested = COLUMNS.get(random.nextInt(COLUMNS.size()));
        Condition.Column named = column(tested.name);
        Object constant = tested.value.apply(sales.get(random.nextInt(ROWS)));
        if (constant == null) {
            return new Case(named.isNull(), sale -> tested.value.apply(sale) == null ? 2 : 0);
        }
        return switch (random.nextInt(4)) {
            case 0 -> compared(named.equalTo(constant), tested, constant, sign -> sign == 0);
            case 1 -> compared(named.notEqualTo(constant), tested, constant, sign -> sign != 0);
            case 2 -> compared(named.atMost(constant), tested, constant, sign -> sign <= 0);
            default -> compared(named.greaterThan(constant), tested, constant, sign -> sign > 0);
        };
    }

    @SuppressWarnings("unchecked") // the constant is a value of the column
    private static Case compared(Condition condition, Column tested, Object constant, IntPredicate holds) {
        return new Case(
                condition,
                sale -> Optional.ofNullable((Comparable<Object>) tested.value.apply(sale))
                        .map(value -> holds.test(value.compareTo(constant)) ? 2 : 0)
                        .orElse(1));
    }

    private String write(EngineSession session, Format format, List<Sale> sales, String... partitions)
            throws IOException {
        String path =
                Files.createTempDirectory(directory, "sales").resolve("out").toString();
        Dataset<Sale> rows = session.of(sales).coalesce(1);
        switch (format) {
            case CSV -> rows.writeCsv(path).partitionBy(partitions).saveRecords(Sale.class);
            case JSON -> rows.writeJson(path).partitionBy(partitions).save();
            case PARQUET ->
                ParquetFiles.write(rows, path).partitionBy(partitions).saveRecords(Sale.class);
        }
        return path;
    }

    private static <R> Dataset<R> read(
            EngineSession session, Format format, String path, Condition where, Class<R> type) {
        return switch (format) {
            case CSV -> session.csv(path).where(where).records(type);
            case JSON -> session.json(path).where(where).records(type);
            case PARQUET -> ParquetFiles.read(session, path).where(where).records(type);
        };
    }

    @ParameterizedTest
    @EnumSource
    @Tag("scaled")
    void randomPredicatesSelectTheRowsOfPlainJava(Format format) {
        Seeds.each("VectorizedWhereTest#randomPredicatesSelectTheRowsOfPlainJava", Scale.of(2, 40), seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            List<Sale> sales = sales(random);
            try (EngineSession session = EngineSession.builder()
                    .config("evenkeel.optimizer.poisonPrunedColumns", "true")
                    .build()) {
                String path = seed % 2 == 0 ? write(session, format, sales) : write(session, format, sales, "shop");
                List<Case> cases = IntStream.range(0, 9)
                        .mapToObj(i -> condition(random, sales, i / 3))
                        .toList();
                for (Case where : Scale.share(cases, 3, format)) {
                    List<Sale> expected = sales.stream()
                            .filter(sale -> where.truth.apply(sale) == 2)
                            .toList();
                    List<Integer> ids = expected.stream().map(Sale::id).toList();
                    Dataset<Sale> rows = read(session, format, path, where.condition, Sale.class);

                    assertThat(rows.map(Sale::id).collect().stream().sorted())
                            .as("%s", where.condition)
                            .isEqualTo(ids);
                    assertThat(rows.filter(sale -> sale.id() >= 0).map(Sale::toString).collect().stream()
                                    .sorted()
                                    .toList())
                            .as("%s", where.condition)
                            .isEqualTo(expected.stream()
                                    .map(Sale::toString)
                                    .sorted()
                                    .toList());
                    if (format == Format.PARQUET && !where.condition.toString().contains("size")) {
                        assertThat(read(session, format, path, where.condition, Checked.class).collect().stream()
                                        .map(Checked::id)
                                        .sorted())
                                .isEqualTo(ids);
                    }
                }
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void selectedRowsStayInColumnsAndOthersMayBeInvalid(Format format) throws IOException {
        List<Sale> sales = sales(new SplittableRandom(1));
        AtomicLong vectorized = new AtomicLong();
        try (EngineSession session = EngineSession.builder()
                .config("evenkeel.default.parallelism", "1")
                .build()) {
            String path = write(session, format, sales);
            session.addListener(event -> {
                if (event instanceof EngineEvent.TaskRowsCounted task) {
                    vectorized.addAndGet(task.vectorizedRows());
                }
            });
            Dataset<Counted> rows = read(session, format, path, column("count").isNotNull(), Counted.class);

            assertThat(rows.map(Counted::count).reduce(Long::sum))
                    .contains(sales.stream()
                            .mapToLong(sale -> sale.count() == null ? 0 : sale.count())
                            .sum());
            assertThat(rows.map(Counted::id).explain()).contains("reads id");
        }
        assertThat(vectorized.get()).isGreaterThan(ROWS / 2);
    }

    @Test
    void aSampleOfSelectedRowsIsTheSelectedPartOfTheSample() throws IOException {
        try (EngineSession session = EngineSession.builder().build()) {
            String path = write(session, Format.PARQUET, sales(new SplittableRandom(2)));
            List<Integer> expected = new ArrayList<>();
            for (Sale sale : ParquetFiles.read(session, path)
                    .records(Sale.class)
                    .sample(false, 0.3, 5)
                    .collect()) {
                if (sale.shop() == 1) {
                    expected.add(sale.id());
                }
            }
            Condition where = column("shop").equalTo(1);

            assertThat(read(session, Format.PARQUET, path, where, Sale.class)
                            .sample(false, 0.3, 5)
                            .collect())
                    .extracting(Sale::id)
                    .isEqualTo(expected);
            assertThat(read(session, Format.PARQUET, path, where, Checked.class)
                            .sample(false, 0.3, 5)
                            .collect())
                    .extracting(Checked::id)
                    .isEqualTo(expected);
        }
    }
}
