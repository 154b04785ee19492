package io.evenkeel.internal.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A condition selects the rows of the equivalent filter, in every format and for every pair of column and constant type. */
class WhereEqualsFilterTest {

    private static final List<String> NUMBERS =
            List.of("0", "-7", "10", "0.1", "19.99", "16777216", "16777217", "9007199254740992", "9007199254740993");

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    enum Size {
        SMALL,
        MEDIUM,
        LARGE
    }

    record Row(
            int id,
            @Nullable Integer anInt,
            @Nullable Long aLong,
            @Nullable Float aFloat,
            @Nullable Double aDouble,
            @Nullable BigDecimal aDecimal,
            @Nullable BigInteger aBig,
            @Nullable Size size,
            @Nullable LocalTime time,
            @Nullable LocalDateTime moment,
            @Nullable Boolean flag) {}

    record Widened(
            int id, @Nullable Double aFloat, @Nullable Double anInt) {}

    record Rounded(int id, @Nullable Double aLong) {}

    record Order(int id, int orderTotal) {}

    private enum Format {
        CSV,
        JSON,
        PARQUET
    }

    private static <R> Dataset<R> read(
            EngineSession session, Format format, Path path, Condition where, Class<R> type) {
        return switch (format) {
            case CSV -> session.csv(path.toString()).where(where).records(type);
            case JSON -> session.json(path.toString()).where(where).records(type);
            case PARQUET ->
                ParquetFiles.read(session, path.toString()).where(where).records(type);
        };
    }

    private static void write(Dataset<Row> rows, Format format, String path, String... partitions) {
        switch (format) {
            case CSV -> rows.writeCsv(path).partitionBy(partitions).saveRecords(Row.class);
            case JSON -> rows.writeJson(path).partitionBy(partitions).save();
            case PARQUET ->
                ParquetFiles.write(rows, path)
                        .sparkCompatible()
                        .partitionBy(partitions)
                        .saveRecords(Row.class);
        }
    }

    private static List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        for (String text : NUMBERS) {
            BigDecimal n = new BigDecimal(text);
            int id = rows.size();
            rows.add(new Row(
                    id,
                    n.intValue(),
                    n.longValue(),
                    n.floatValue(),
                    n.doubleValue(),
                    n,
                    n.toBigInteger(),
                    Size.values()[id % 3],
                    LocalTime.of(id, 0),
                    LocalDateTime.of(2026, 1, 1 + id, 0, 0),
                    id % 2 == 0));
        }
        rows.add(new Row(rows.size(), null, null, null, null, null, null, null, null, null, null));
        return rows;
    }

    /** Constants of every class that a value can be compared with. */
    private static List<Object> constants(Object value) {
        if (!(value instanceof Number)) {
            return value instanceof Enum<?> ? List.of(value) : List.of(value, value.toString());
        }
        BigDecimal n = new BigDecimal(value.toString());
        return List.of(n.intValue(), n.longValue(), n.floatValue(), n.doubleValue(), n, n.toBigInteger(), n.toString());
    }

    @SuppressWarnings("unchecked") // the constant has the class of the value
    private static int compare(Object value, Object constant) {
        if (!(value instanceof Number number)) {
            return constant instanceof String text
                    ? value.toString().compareTo(text)
                    : ((Comparable<Object>) value).compareTo(constant);
        }
        Number other = constant instanceof Number given ? given : new BigDecimal(constant.toString());
        if (number instanceof Double || other instanceof Double) {
            return Double.compare(number.doubleValue(), other.doubleValue());
        }
        return number instanceof Float || other instanceof Float
                ? Float.compare(number.floatValue(), other.floatValue())
                : new BigDecimal(number.toString()).compareTo(new BigDecimal(other.toString()));
    }

    /** Tries each component with each class of constant, a random value and a random comparison. */
    private static <R> void check(EngineSession session, Format format, Path path, Class<R> type, Random random)
            throws ReflectiveOperationException {
        List<R> all =
                read(session, format, path, column("id").isNotNull(), type).collect();
        assertThat(all).hasSize(NUMBERS.size() + 1);
        for (RecordComponent component :
                List.of(type.getRecordComponents()).subList(1, type.getRecordComponents().length)) {
            Map<R, Object> values = new LinkedHashMap<>();
            for (R row : all) {
                Optional.ofNullable(component.getAccessor().invoke(row)).ifPresent(value -> values.put(row, value));
            }
            List<Object> present = List.copyOf(values.values());
            Condition.Column column = column(component.getName());
            List<Integer> kinds =
                    IntStream.range(0, constants(present.get(0)).size()).boxed().toList();
            for (int kind : Scale.share(kinds, Math.min(2, kinds.size()), format)) {
                Object constant =
                        constants(present.get(random.nextInt(present.size()))).get(kind);
                int side = random.nextInt(3) - 1;
                boolean isNegated = random.nextBoolean();
                Condition plain = side < 0
                        ? column.lessThan(constant)
                        : side == 0 ? column.equalTo(constant) : column.greaterThan(constant);
                Condition where = isNegated ? plain.not() : plain;
                Dataset<R> selected = read(session, format, path, where, type);
                // After a filter, the text readers test vectors instead of text.
                assertThat(selected.collect())
                        .isEqualTo(selected.filter(row -> true).collect())
                        .as("%s of %s, %s (%s)", type, path, where, constant.getClass())
                        .containsExactlyInAnyOrderElementsOf(values.entrySet().stream()
                                .filter(row -> (Integer.signum(compare(row.getValue(), constant)) == side) != isNegated)
                                .map(Map.Entry::getKey)
                                .toList());
            }
        }
    }

    private void checkFormats(boolean isPartitioned, long seed) throws ReflectiveOperationException {

        try (EngineSession session = EngineSession.builder().build()) {
            for (Format format : Format.values()) {
                Path path = directory.resolve(format.name() + isPartitioned + seed);
                Random random = new Random(seed + format.name().hashCode());
                write(
                        session.of(rows()),
                        format,
                        path.toString(),
                        isPartitioned ? new String[] {"aFloat", "aLong", "size", "time"} : new String[0]);

                check(session, format, path, Row.class, random);
                check(session, format, path, Widened.class, random);
                // Parquet refuses to round an integer column.
                if (format != Format.PARQUET || isPartitioned) {
                    check(session, format, path, Rounded.class, random);
                }
            }
        }
    }

    @Test
    @Tag("scaled")
    void columnsInFiles() {
        Seeds.each("WhereEqualsFilterTest", 1, seed -> checkFormats(false, seed));
    }

    @Test
    @Tag("fuzz")
    void columnsInFilesAndPathsAtLength() {
        Seeds.each("WhereEqualsFilterTest", 4, seed -> {
            checkFormats(false, seed);
            checkFormats(true, seed);
        });
    }

    @Test
    void aComponentIsFoundInFilesAndPathsThatSpellItDifferently() throws IOException {
        Path files = Files.createDirectories(directory.resolve("files"));
        Files.writeString(files.resolve("a.csv"), "id,order_total\n1,9\n2,10\n");
        Files.writeString(files.resolve("b.csv"), "id,Order Total\n3,11\n");
        for (int id = 1; id <= 2; id++) {
            Path partition = Files.createDirectories(directory.resolve("paths/order_total=" + (8 + id)));
            Files.writeString(partition.resolve("a.json"), "{\"id\":" + id + "}");
        }
        Path parquet = GroupFile.write(
                directory.resolve("a.parquet"),
                "required int32 id; required int32 order_total;",
                row -> row.append("id", 1).append("order_total", 9),
                row -> row.append("id", 2).append("order_total", 10));
        try (EngineSession session = EngineSession.builder().build()) {
            for (String name : List.of("orderTotal", "order_total")) {
                Condition where = column(name).atLeast("10");
                assertThat(read(session, Format.CSV, files, where, Order.class).collect())
                        .containsExactly(new Order(2, 10), new Order(3, 11));
                assertThat(read(session, Format.JSON, directory.resolve("paths"), where, Order.class)
                                .collect())
                        .containsExactly(new Order(2, 10));
                assertThat(read(session, Format.PARQUET, parquet, where, Order.class)
                                .collect())
                        .containsExactly(new Order(2, 10));
            }
        }
    }

    @Test
    void anUnknownColumnIsAnErrorButARareOneIsNot() throws IOException {
        Path json = Files.writeString(
                directory.resolve("a.json"), "{\"id\":1,\"user\":{\"country\":\"DE\"}}\n{\"id\":2,\"rare\":1}\n");
        try (EngineSession session = EngineSession.builder().build()) {
            assertThat(session.json(json.toString())
                            .where(column("rare").equalTo(1))
                            .maps()
                            .count())
                    .isEqualTo(1);
            assertThatThrownBy(() -> session.json(json.toString())
                            .where(column("user.country").equalTo("DE"))
                            .maps())
                    .hasMessageContainingAll("no column 'user.country'", "id, user, rare");
            for (Format format : Format.values()) {
                Path path = directory.resolve(format.name());
                write(session.of(rows()), format, path.toString());
                // JSON omits null fields, so a test for null does not need the field to occur
                var unknown = format == Format.JSON
                        ? column("idd").equalTo(1)
                        : column("idd").isNull();
                assertThatThrownBy(() -> read(session, format, path, unknown, Row.class))
                        .hasMessageContaining("column 'idd'");
            }
        }
    }
}
