package io.evenkeel.tables;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.delta.DeltaTables;
import io.evenkeel.file.Condition;
import io.evenkeel.file.SaveMode;
import io.evenkeel.iceberg.IcebergTables;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pruning at the ends of each type's range, where the libraries' arithmetic and text formats may fail. A table has one
 * row for each value and one for null, and each value is the constant of each comparison.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the tests
class ExtremeValuesTest {

    /** Values in ascending order, and the Iceberg transforms that apply to them. */
    private record Values(ColumnType type, List<?> ascending, List<String> transforms) {}

    private static final List<Instant> TIMES = LongStream.of(
                    Long.MIN_VALUE / 1_000_000 * 1_000_000,
                    -62_135_596_800_000_000L,
                    -86_400_000_000L,
                    -86_399_999_999L,
                    -999_999,
                    -1,
                    0,
                    3_600_000_999L,
                    253_402_300_799_999_999L,
                    Long.MAX_VALUE)
            .mapToObj(micros -> Instant.EPOCH.plus(micros, ChronoUnit.MICROS))
            .toList();

    private static final List<Values> TYPES = List.of(
            new Values(
                    ColumnType.of(Integer.class),
                    List.of(Integer.MIN_VALUE, Integer.MIN_VALUE + 20, -10, -1, 9, Integer.MAX_VALUE),
                    List.of("truncate(10, v)", "bucket(3, v)")),
            new Values(
                    ColumnType.LONG,
                    List.of(Long.MIN_VALUE, Long.MIN_VALUE + 20, -1L, 1L << 53, (1L << 53) + 1, Long.MAX_VALUE),
                    List.of("truncate(10, v)")),
            new Values(
                    ColumnType.decimal(38, 10),
                    Stream.of("-" + "9".repeat(27), "-1E-10", "0", "1E-10", "9".repeat(28) + ".9999999999")
                            .map(text -> new BigDecimal(text).setScale(10))
                            .toList(),
                    List.of("truncate(50, v)")),
            new Values(
                    ColumnType.DOUBLE,
                    List.of(
                            Double.NEGATIVE_INFINITY,
                            -Double.MAX_VALUE,
                            0.0,
                            Double.MIN_VALUE,
                            0.1,
                            1e22,
                            Double.POSITIVE_INFINITY),
                    List.of()),
            new Values(
                    ColumnType.of(Float.class),
                    List.of(-Float.MAX_VALUE, Float.MIN_VALUE, 0.1f, 16_777_216f, Float.POSITIVE_INFINITY),
                    List.of()),
            new Values(
                    ColumnType.STRING,
                    Stream.of(
                                    " ",
                                    "..",
                                    "__HIVE_DEFAULT_PARTITION__",
                                    "a".repeat(70),
                                    "a".repeat(70) + "b",
                                    "null",
                                    "\uD7FF".repeat(17),
                                    "\uFFFF".repeat(17),
                                    "\uD83D\uDE00",
                                    "\uDBFF\uDFFF".repeat(17))
                            .sorted((a, b) -> Arrays.compareUnsigned(
                                    a.getBytes(StandardCharsets.UTF_8), b.getBytes(StandardCharsets.UTF_8)))
                            .toList(),
                    List.of("truncate(1, v)")),
            new Values(
                    ColumnType.of(LocalDate.class),
                    IntStream.of(Integer.MIN_VALUE, -719_162, -141_430, -365, -1, 0, 2_932_896, Integer.MAX_VALUE)
                            .mapToObj(LocalDate::ofEpochDay)
                            .toList(),
                    List.of("year(v)", "month(v)")),
            new Values(ColumnType.of(Instant.class), TIMES, List.of("year(v)", "month(v)", "day(v)", "hour(v)")),
            new Values(
                    ColumnType.of(LocalDateTime.class),
                    TIMES.stream()
                            .map(time -> LocalDateTime.ofInstant(time, ZoneOffset.UTC))
                            .toList(),
                    List.of("day(v)")));

    private EngineSession session;
    private Path root;
    private int tables;

    @BeforeAll
    void start(@TempDir Path directory) {
        root = directory;
        session = EngineSession.builder().master("local[1]").build();
    }

    @AfterAll
    void stop() {
        session.close();
    }

    /** The id of a row is the index of its value, or -1 for null. */
    private Dataset<Row> rows(Values values, List<Integer> stored) {
        Schema schema = Schema.of(
                List.of(new Schema.Column("id", ColumnType.of(Integer.class)), new Schema.Column("v", values.type())));
        return session.of(Stream.concat(
                        Stream.of(Row.of(schema, -1, null)),
                        stored.stream()
                                .map(id -> Row.of(schema, id, values.ascending().get(id))))
                .toList());
    }

    /** Returns the indexes of all values, or of all but the first and last, which some partitions cannot have. */
    private static List<Integer> indexes(Values values, boolean isInner) {
        int skipped = isInner ? 1 : 0;
        return IntStream.range(skipped, values.ascending().size() - skipped)
                .boxed()
                .toList();
    }

    private static List<Integer> ids(Dataset<List<Object>> rows) {
        return rows.collect().stream().map(row -> (Integer) row.get(0)).sorted().toList();
    }

    private static void compare(Values values, List<Integer> stored, Function<Condition, Dataset<List<Object>>> read) {
        for (int index : indexes(values, false)) {
            Object value = values.ascending().get(index);
            Map<Condition, Predicate<Integer>> tests = Map.of(
                    column("v").equalTo(value), id -> id == index,
                    column("v").lessThan(value), id -> id < index,
                    column("v").atMost(value), id -> id <= index,
                    column("v").greaterThan(value), id -> id > index,
                    column("v").atLeast(value), id -> id >= index);
            tests.forEach((condition, test) -> assertThat(ids(read.apply(condition)))
                    .as("%s", condition)
                    .isEqualTo(stored.stream().filter(test).toList()));
        }
        assertThat(ids(read.apply(column("v").isNull()))).containsExactly(-1);
    }

    /** Returns a test for each type and partition field. */
    private Stream<DynamicTest> each(boolean withTransforms, Check check) {
        return TYPES.stream()
                .flatMap(values -> Stream.concat(
                                Stream.of("id", "v"), withTransforms ? values.transforms().stream() : Stream.empty())
                        .map(field -> DynamicTest.dynamicTest(
                                values.type() + " by " + field,
                                () -> check.run(values, field, root + "/" + ++tables))));
    }

    private interface Check {
        void run(Values values, String field, String table);
    }

    @TestFactory
    Stream<DynamicTest> iceberg() {
        return each(true, (values, field, table) -> {
            boolean isHourly = field.equals("hour(v)");
            List<Integer> stored = indexes(values, isHourly);
            IcebergTables.write(rows(values, stored), table).partitionBy(field).saveRecords();
            compare(
                    values,
                    stored,
                    where -> IcebergTables.read(session, table).where(where).rows("id"));
            Object first = values.ascending().get(0);
            IcebergTables.write(rows(values, stored), table)
                    .upsertBy(first instanceof Double || first instanceof Float ? "id" : "v")
                    .saveRecords();
            assertThat(IcebergTables.read(session, table).rows("id").count()).isEqualTo(stored.size() + 1);
            if (isHourly) {
                assertThatThrownBy(() -> IcebergTables.write(rows(values, List.of(0)), table)
                                .mode(SaveMode.APPEND)
                                .saveRecords())
                        .hasMessageContaining("245,000 years");
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> delta() {
        return each(false, (values, field, table) -> {
            List<Integer> stored =
                    indexes(values, field.equals("v") && values.ascending().get(0) instanceof Temporal);
            DeltaTables.write(rows(values, stored), table).partitionBy(field).saveRecords();
            compare(
                    values,
                    stored,
                    where -> DeltaTables.read(session, table).where(where).rows("id"));
        });
    }
}
