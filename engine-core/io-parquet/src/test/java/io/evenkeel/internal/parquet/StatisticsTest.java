package io.evenkeel.internal.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.parquet.ParquetInput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.format.BoundaryOrder;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnIndex;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.Util;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records and maps are pruned by the same statistics, and by none that a writer is known to get wrong. */
class StatisticsTest {

    private static final int ROWS = 600;
    private static final int PAGE_ROWS = 20;

    @TempDir
    private Path directory;

    record Id(int id) {}

    private interface FooterChange {
        /** Changes a footer, and may append to the bytes before it. */
        void apply(FileMetaData footer, ByteArrayOutputStream body) throws IOException;
    }

    private static void rewrite(Path file, FooterChange change) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int length = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(bytes.length - 8);
        int start = bytes.length - 8 - length;
        FileMetaData footer = Util.readFileMetaData(new ByteArrayInputStream(bytes, start, length));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(bytes, 0, start);
        change.apply(footer, out);
        int body = out.size();
        Util.writeFileMetaData(footer, out);
        out.writeBytes(ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(out.size() - body)
                .array());
        out.writeBytes("PAR1".getBytes(StandardCharsets.US_ASCII));
        Files.write(file, out.toByteArray());
    }

    private static ColumnChunk secondColumn(FileMetaData footer) {
        return footer.getRow_groups().get(0).getColumns().get(1);
    }

    private static void assertSelects(Path file, Condition where, List<Integer> ids) {
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            ParquetInput input = ParquetFiles.read(session, file.toString()).where(where);
            assertThat(input.records(Id.class).map(Id::id).collect())
                    .as("records where %s", where)
                    .isEqualTo(ids);
            assertThat(input.maps("id").collect())
                    .as("maps where %s", where)
                    .isEqualTo(ids.stream().map(id -> Map.of("id", id)).toList());
        }
    }

    private static Binary twoBytes(int number) {
        return Binary.fromConstantByteArray(new byte[] {(byte) (number >> 8), (byte) number});
    }

    /** PARQUET-1655: the bytes were compared as signed, which makes 2.00 less than 1.00. */
    @Test
    void theDecimalBoundsOfOldArrowVersionsAreIgnored() throws IOException {
        Path file = GroupFile.write(
                directory.resolve("a.parquet"),
                "required int32 id; required fixed_len_byte_array(2) price (DECIMAL(4,2));",
                row -> row.append("id", 1).append("price", twoBytes(100)),
                row -> row.append("id", 2).append("price", twoBytes(200)),
                row -> row.append("id", 3).append("price", twoBytes(300)));
        rewrite(file, (footer, body) -> {
            footer.setCreated_by("parquet-cpp version 1.5.1-SNAPSHOT");
            secondColumn(footer)
                    .getMeta_data()
                    .getStatistics()
                    .setMin_value(twoBytes(200).getBytes());
        });

        assertSelects(file, column("price").lessThan(new BigDecimal("1.50")), List.of(1));
    }

    @Test
    void aPageThatIsMarkedAsNullWithoutACountIsRead() throws IOException {
        Path file = GroupFile.write(
                directory.resolve("a.parquet"),
                "required int32 id; optional int32 size;",
                row -> row.append("id", 1).append("size", 5),
                row -> row.append("id", 2).append("size", 7));
        rewrite(file, (footer, body) -> {
            List<ByteBuffer> none = List.of(ByteBuffer.allocate(0));
            int start = body.size();
            Util.writeColumnIndex(
                    new ColumnIndex(List.of(true), none, none, BoundaryOrder.UNORDERED).setNull_counts(List.of(-1L)),
                    body);
            secondColumn(footer).setColumn_index_offset(start).setColumn_index_length(body.size() - start);
        });

        assertSelects(file, column("size").equalTo(7), List.of(2));
    }

    private static BigInteger large(int id) {
        return BigInteger.TEN.pow(25).multiply(BigInteger.valueOf(id - 300));
    }

    private static Consumer<Group> ascendingRow(int id) {
        return row -> {
            row.append("id", id)
                    .append("ratio", id == 300 ? -0.0 : id - 300.0)
                    .append("large", Binary.fromConstantByteArray(large(id).toByteArray()))
                    .append("raw", twoBytes(id))
                    .append("name", String.valueOf(1000 + id));
            if (id < 500) {
                row.append("early", id);
            }
        };
    }

    @Test
    void pagesAreSkippedByEveryOrderedType() throws Exception {
        Path file = GroupFile.write(
                directory.resolve("a.parquet"),
                MessageTypeParser.parseMessageType("message row { required int32 id; required double ratio;"
                        + " required binary large (DECIMAL(38,0)); required fixed_len_byte_array(2) raw;"
                        + " required binary name (STRING); optional int32 early; }"),
                IntStream.range(0, ROWS).mapToObj(StatisticsTest::ascendingRow).toList(),
                options -> options.withPageRowCountLimit(PAGE_ROWS).withMinRowCountForPageSizeCheck(1));

        assertSkips(file, column("ratio").between(0.0, 25.0), id -> id >= 300 && id <= 325);
        assertSkips(file, column("large").lessThan(new BigDecimal(large(41))), id -> id < 41);
        assertSkips(file, column("raw").equalTo(twoBytes(200).getBytes()), id -> id == 200);
        assertSkips(file, column("name").atLeast("1579"), id -> id >= 579);
        assertSkips(file, column("early").isNull(), id -> id >= 500);
        assertSkips(file, column("id").equalTo(0).or(column("early").equalTo(499)), id -> id == 0 || id == 499);
        assertSkips(file, column("id").lessThan(20).and(column("early").atLeast(20)), id -> false);
    }

    record Measure(int id, double wide, float narrow) {}

    /** Pages of two rows have every pair of special values as their bounds. */
    @Test
    void floatingPointBoundsLoseNoRow() throws Exception {
        double negativeNaN = Double.longBitsToDouble(0xFFF8L << 48);
        double[] values = {
            negativeNaN, Double.NEGATIVE_INFINITY, -1, -0.0, 0.0, 0.1, 1, Double.POSITIVE_INFINITY, Double.NaN
        };
        List<Measure> all = new ArrayList<>();
        for (double first : values) {
            for (double second : values) {
                all.add(new Measure(all.size(), first, (float) first));
                all.add(new Measure(all.size(), second, (float) second));
            }
        }
        Path file = GroupFile.write(
                directory.resolve("a.parquet"),
                MessageTypeParser.parseMessageType(
                        "message row { required int32 id; required double wide; required float narrow; }"),
                all.stream()
                        .<Consumer<Group>>map(measure -> row -> row.append("id", measure.id())
                                .append("wide", measure.wide())
                                .append("narrow", measure.narrow()))
                        .toList(),
                options -> options.withPageRowCountLimit(2)
                        .withRowGroupRowCountLimit(6)
                        .withMinRowCountForPageSizeCheck(1));

        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            Dataset<Measure> measures =
                    ParquetFiles.read(session, file.toString()).records(Measure.class);
            for (double limit : new double[] {-0.0, 0.0, 0.1, Double.POSITIVE_INFINITY}) {
                Map<Condition, SerializablePredicate<Measure>> equivalents = new LinkedHashMap<>();
                equivalents.put(column("wide").equalTo(limit), row -> row.wide() == limit);
                equivalents.put(column("wide").equalTo(limit).not(), row -> row.wide() != limit);
                equivalents.put(column("wide").lessThan(limit).not(), row -> !(row.wide() < limit));
                equivalents.put(column("narrow").atMost(limit), row -> row.narrow() <= limit);
                equivalents.put(column("narrow").greaterThan(limit), row -> row.narrow() > limit);
                for (var equivalent : equivalents.entrySet()) {
                    assertSelects(file, equivalent.getKey(), ids(all, equivalent.getValue()));
                }
                List<SerializablePredicate<Measure>> filters = new ArrayList<>(equivalents.values());
                filters.add(row -> Double.compare(row.wide(), limit) > 0);
                filters.add(row -> Double.compare(row.wide(), limit) < 0);
                for (SerializablePredicate<Measure> filter : filters) {
                    assertThat(measures.filter(filter).map(Measure::id).collect())
                            .isEqualTo(ids(all, filter));
                }
            }
        }
    }

    private static List<Integer> ids(List<Measure> rows, SerializablePredicate<Measure> filter) throws Exception {
        List<Integer> ids = new ArrayList<>();
        for (Measure row : rows) {
            if (filter.test(row)) {
                ids.add(row.id());
            }
        }
        return ids;
    }

    private static void assertSkips(Path file, Condition where, IntPredicate oracle) throws Exception {
        List<Integer> ids = IntStream.range(0, ROWS).filter(oracle).boxed().toList();
        assertSelects(file, where, ids);
        RecordedTask task = new RecordedTask(0, 0);
        assertThat(GroupFile.maps(file, Optional.of(where), task)).hasSameSizeAs(ids);
        assertThat(task.counted().recordsRead())
                .as("rows read for %s", where)
                .isEqualTo(ids.stream().map(id -> id / PAGE_ROWS).distinct().count() * PAGE_ROWS);
    }
}
