package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.InputListing;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.column.ParquetProperties.WriterVersion;
import org.apache.parquet.column.values.rle.RunLengthBitPackingHybridEncoder;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.MessageTypeParser;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is read in columns, page by page, is what the library reads row by row. */
class FlatFilesTest {

    private static final String COLUMNS = """
            message row {
              ? int32 number (INTEGER(32,true)); ? int64 large; ? double ratio; ? float part; ? boolean truth;
              ? int32 wider; ? float finer; ? int32 small (INTEGER(16,true)); ? int32 unsigned (INTEGER(32,false));
              optional binary text (STRING); optional int32 day (DATE); optional int64 price (DECIMAL(18,2));
              optional fixed_len_byte_array(9) amount (DECIMAL(20,3)); optional double boxed; optional boolean perhaps;
              optional int64 time (TIMESTAMP(MICROS,false));
            }""";

    @TempDir
    Path directory;

    record Flat(
            int number,
            long large,
            double ratio,
            float part,
            boolean truth,
            long wider,
            double finer,
            short small,
            long unsigned,
            @Nullable String text,
            @Nullable LocalDate day,
            @Nullable BigDecimal price,
            @Nullable BigDecimal amount,
            @Nullable Double boxed,
            @Nullable Boolean perhaps,
            @Nullable LocalDateTime time) {}

    record Named(int id, @Nullable String name) {}

    /** Its constructor changes a value each time that it runs. */
    record Marked(
            int number,
            @Nullable String text,
            Optional<LocalDate> day,
            @Nullable BigDecimal amount,
            @Nullable Double boxed) {
        Marked {
            text = text + "!";
        }
    }

    record Checked(int id) {
        Checked {
            if (id == 2_345) {
                throw new IllegalArgumentException("a reserved id");
            }
        }
    }

    private static void fill(Group row, long value, BooleanSupplier isThere) {
        row.append("number", (int) value)
                .append("large", value)
                .append("ratio", value / 7.0)
                .append("part", value / 3f)
                .append("truth", value % 2 == 0)
                .append("wider", (int) value)
                .append("finer", value / 9f)
                .append("small", (int) (short) value)
                .append("unsigned", (int) value);
        if (isThere.getAsBoolean()) {
            row.append("text", (value + List.of("", "é", "語").get(Math.floorMod(value, 3))).repeat((int) (value & 3)))
                    .append("day", (int) value)
                    .append("price", value)
                    .append("perhaps", value % 3 == 0);
        }
        if (isThere.getAsBoolean()) {
            row.append(
                            "amount",
                            Binary.fromConstantByteArray(
                                    ByteBuffer.allocate(9).putLong(value).array()))
                    .append("boxed", value / 5.0)
                    .append("time", value);
        }
    }

    private Path write(long seed, int mostRows, boolean hasChecksums) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        List<Consumer<Group>> rows = new ArrayList<>();
        while (rows.size() < mostRows) {
            int shift = random.nextBoolean() ? random.nextInt(64) : random.nextInt(56, 64);
            double share = List.of(0.0, 0.5, 0.98, 1.0).get(random.nextInt(4));
            Consumer<Group> row = group -> fill(group, random.nextLong() >> shift, () -> random.nextDouble() < share);
            rows.addAll(Collections.nCopies(random.nextInt(mostRows / 2), row));
        }
        OtherCodecs codec = List.of(OtherCodecs.values()).get(random.nextInt(OtherCodecs.values().length));
        return GroupFile.write(
                directory.resolve(seed + ".parquet"),
                MessageTypeParser.parseMessageType(
                        COLUMNS.replace("?", random.nextBoolean() ? "optional" : "required")),
                rows,
                options -> options.withCodecFactory(codec)
                        .withCompressionCodec(codec.codec)
                        .withWriterVersion(random.nextBoolean() ? WriterVersion.PARQUET_1_0 : WriterVersion.PARQUET_2_0)
                        .withDictionaryEncoding(random.nextInt(3) > 0)
                        .withDictionaryPageSize(1 << random.nextInt(8, 16))
                        .withByteStreamSplitEncoding(random.nextBoolean())
                        .withPageWriteChecksumEnabled(hasChecksums)
                        .withPageRowCountLimit(1 + random.nextInt(mostRows / 2))
                        .withRowGroupRowCountLimit(mostRows / 4 + random.nextInt(mostRows)));
    }

    private static List<Object> byLibrary(Path file, Class<?> type) throws IOException {
        FilePiece piece = InputListing.list(file.toString()).get(0);
        RowGroups all =
                new RowGroups(piece, 0, Footer.withBounds(piece).rowGroups().size(), 0);
        List<Object> rows = new ArrayList<>();
        try (RowGroupRows open = RowGroupRows.open(all, new RowShape.OfRecords<>(type))) {
            for (Object row = open.next(); row != null; row = open.next()) {
                rows.add(row);
            }
        }
        return rows;
    }

    @Test
    @Tag("scaled")
    void rowsAndFootersAreThoseOfTheLibrary() {
        Seeds.each("FlatFilesTest#rowsAndFootersAreThoseOfTheLibrary", Scale.of(4, 10), seed -> {
            Path file = write(seed, 2400, seed % 2 == 0);
            assertThat(GroupFile.read(file, Flat.class)).isEqualTo(byLibrary(file, Flat.class));
            assertThat(GroupFile.read(file, Marked.class)).isEqualTo(byLibrary(file, Marked.class));
            ParsedFooters.assertLikeLibrary(file);
        });
    }

    @Test
    void filesOfOtherWritersAreReadAlike() throws Exception {
        for (String name : List.of("duckdb.parquet", "pyarrow.parquet", "pyarrow-lz4.parquet")) {
            Path file = OtherWritersTest.file(name);
            assertThat(GroupFile.read(file, Named.class)).isEqualTo(byLibrary(file, Named.class));
        }
    }

    @Test
    void damagedPagesGiveAllRowsOrAnErrorThatNamesTheFile() {
        Seeds.each("FlatFilesTest#damagedPagesGiveAllRowsOrAnErrorThatNamesTheFile", 3, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            Path file = write(seed, 200, false);
            byte[] whole = Files.readAllBytes(file);
            int rows = GroupFile.read(file, Flat.class).size();
            for (int i = 0; i < 20; i++) {
                byte[] damaged = whole.clone();
                damaged[random.nextInt(4, whole.length / 4)] ^= (byte) (1 << random.nextInt(8));
                Files.write(file, damaged);
                try {
                    assertThat(GroupFile.read(file, Flat.class)).hasSize(rows);
                } catch (EngineException e) {
                    assertThat(e).hasMessageContaining(file.toString());
                }
            }
        });
    }

    @Test
    void theFirstRowThatIsRefusedIsNamed() throws Exception {
        for (int kind = 0; kind < 4; kind++) {
            boolean hasDictionary = kind < 2;
            List<Consumer<Group>> rows = new ArrayList<>(
                    Collections.nCopies(3000, row -> row.append("id", 1).append("name", "a")));
            rows.set(1499, row -> row.append("id", 1));
            rows.set(1500 + kind % 2, row -> row.append("name", "a"));
            rows.set(
                    1501 - kind % 2,
                    row -> row.append("id", 1).append("name", Binary.fromConstantByteArray(new byte[] {-1})));
            Path file = GroupFile.write(
                    directory.resolve(kind + ".parquet"),
                    MessageTypeParser.parseMessageType(
                            "message row { optional int32 id; optional binary name (STRING); }"),
                    rows,
                    options -> options.withDictionaryEncoding(hasDictionary));

            assertThatThrownBy(() -> GroupFile.read(file, Named.class))
                    .hasMessageContainingAll("row 1500", kind % 2 == 0 ? "null" : "not valid UTF-8");
        }
    }

    @Test
    void constructedRowsSkipDeletedOnesAndNameARejectedRow() throws Exception {
        Path file = GroupFile.write(
                directory.resolve("checked.parquet"),
                MessageTypeParser.parseMessageType("message row { required int32 id; }"),
                IntStream.range(0, 3_000)
                        .<Consumer<Group>>mapToObj(id -> row -> row.append("id", id))
                        .toList(),
                options -> options.withRowGroupRowCountLimit(1_000));
        BitSet deleted = new BitSet();
        IntStream.of(1_000, 1_500, 1_501, 1_999, 2_000).forEach(deleted::set);
        RowGroups part = new RowGroups(InputListing.list(file.toString()).get(0), 1, 3, 2_000, null, deleted);
        RowShape.OfRecords<Checked> shape = new RowShape.OfRecords<>(Checked.class);

        RecordedTask task = new RecordedTask(0, 0);
        List<Checked> read = new ArrayList<>();

        try (ParquetRecords<Checked> rows = new ParquetRecords<>(shape, List.of(part), task)) {
            assertThatThrownBy(() -> rows.forEachRemaining(read::add))
                    .hasMessageContainingAll(file.toString(), "row 2345", "a reserved id");
        }
        assertThat(read)
                .isEqualTo(IntStream.range(1_000, 2_345)
                        .filter(id -> !deleted.get(id))
                        .mapToObj(Checked::new)
                        .toList());
    }

    @Test
    void runsOfAllWidthsAreRead() {
        Seeds.each("FlatFilesTest#runsOfAllWidthsAreRead", 3, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            for (int width = 0; width <= Integer.SIZE; width++) {
                int[] numbers = new int[1000];
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                try (RunLengthBitPackingHybridEncoder encoder =
                        new RunLengthBitPackingHybridEncoder(width, 64, 1 << 16, new HeapByteBufferAllocator())) {
                    for (int i = 0; i < numbers.length; i++) {
                        numbers[i] = i % 100 > 70 ? numbers[i - 1] : (int) random.nextLong(1L << width);
                        encoder.writeInt(numbers[i]);
                    }
                    encoder.toBytes().writeAllTo(out);
                }
                NumberRuns runs = new NumberRuns(
                        new PageBytes(Arrays.copyOf(out.toByteArray(), out.size() + Slices.SLACK), 0, out.size()),
                        width);
                for (int at = 0; at < numbers.length; ) {
                    int[] read = new int[Math.min(random.nextInt(90), numbers.length - at)];
                    runs.read(read, read.length);
                    assertThat(read).isEqualTo(Arrays.copyOfRange(numbers, at, at + read.length));
                    at += read.length;
                }
            }
        });
    }
}
