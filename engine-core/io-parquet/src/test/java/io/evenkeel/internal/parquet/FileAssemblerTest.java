package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.PageEncodingStats;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.Util;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.LocalOutputFile;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;
import org.apache.parquet.schema.PrimitiveType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Given the same pages, the assembler writes the same file as the library. */
final class FileAssemblerTest {

    private static final MessageType SCHEMA = MessageTypeParser.parseMessageType("""
            message row {
              required boolean flag; optional int32 count = 1; optional int64 größe; optional float ratio; optional double mean;
              optional int32 tiny (INTEGER(8,true)); optional int32 small (INTEGER(16,true)); optional int32 day (DATE);
              optional int32 cents (DECIMAL(9,2)); optional int64 price (DECIMAL(18,0));
              optional fixed_len_byte_array(16) wide (DECIMAL(38,18)); optional fixed_len_byte_array(16) id (UUID);
              optional fixed_len_byte_array(3) code; optional binary bytes; optional binary text (STRING); optional binary kind (ENUM);
              optional int64 time (TIME(MICROS,false));
              optional int64 instant (TIMESTAMP(MICROS,true)); optional int64 local (TIMESTAMP(MICROS,false));
              optional int64 exact (TIMESTAMP(NANOS,true)); optional int64 exactLocal (TIMESTAMP(NANOS,false));
              optional group tags (LIST) = 2 { repeated group list { optional binary element (STRING) = 3; } }
              optional group sums (MAP) { repeated group key_value { required binary key (STRING); optional double value; } }
              optional group place { required double latitude; }
            }
            """);

    private static final double[] SPECIAL = {Double.NaN, 0.0, -0.0, Double.NEGATIVE_INFINITY, Double.MAX_VALUE};

    @SuppressWarnings("deprecation") // deprecated for version 2 only
    private static final Encoding DICTIONARY = Encoding.PLAIN_DICTIONARY;

    @TempDir
    Path directory;

    @Test
    void filesEqualThoseOfTheLibrary() throws Exception {
        Seeds.each("FileAssemblerTest", 40, seed -> compare(new Random(seed), directory.resolve(seed + ".parquet")));
    }

    private static void compare(Random random, Path path) throws IOException {
        CompressionCodecName codec = random.nextBoolean() ? CompressionCodecName.SNAPPY : CompressionCodecName.ZSTD;
        ByteArrayOutputStream actual = new ByteArrayOutputStream();
        FileAssembler assembler = new FileAssembler(actual, SCHEMA, codec.getParquetCompressionCodec());
        try (ParquetFileWriter library = new ParquetFileWriter(
                new LocalOutputFile(path),
                SCHEMA,
                ParquetFileWriter.Mode.CREATE,
                1 << 20,
                0,
                ParquetProperties.DEFAULT_COLUMN_INDEX_TRUNCATE_LENGTH,
                ParquetProperties.DEFAULT_STATISTICS_TRUNCATE_LENGTH,
                ParquetProperties.DEFAULT_PAGE_WRITE_CHECKSUM_ENABLED)) {
            library.start();
            for (int groups = random.nextInt(4); groups > 0; groups--) {
                long rows = 1 + random.nextLong(1L << 33);
                library.startBlock(rows);
                for (ColumnDescriptor column : SCHEMA.getColumns()) {
                    List<CompressedPage> pages = pages(random, column.getPrimitiveType());
                    assembler.writeChunk(column, pages);
                    write(library, column, codec, pages);
                }
                library.endBlock();
                assembler.endRowGroup(rows);
            }
            Map<String, String> metadata = new TreeMap<>(random.nextBoolean() ? Map.of() : Map.of("a", "", "ü", "€"));
            library.end(metadata);
            assembler.finish(metadata);
        }

        byte[] expected = Files.readAllBytes(path);
        byte[] bytes = actual.toByteArray();
        assertThat(footer(bytes)).isEqualTo(footer(expected));
        assertThat(Arrays.copyOf(bytes, footerStart(bytes))).isEqualTo(Arrays.copyOf(expected, footerStart(expected)));
        assertThat(bytes).hasSameSizeAs(expected).endsWith("PAR1".getBytes(StandardCharsets.US_ASCII));
    }

    private static void write(
            ParquetFileWriter file, ColumnDescriptor column, CompressionCodecName codec, List<CompressedPage> pages)
            throws IOException {
        long values = pages.stream()
                .filter(page -> !page.isDictionary())
                .mapToLong(CompressedPage::values)
                .sum();
        file.startColumn(column, values, codec);
        for (CompressedPage page : pages) {
            BytesInput bytes = BytesInput.from(page.bytes().duplicate());
            if (page.isDictionary()) {
                file.writeDictionaryPage(new DictionaryPage(bytes, page.length(), page.values(), DICTIONARY));
            } else {
                Encoding encoding = page.usesDictionary() ? DICTIONARY : Encoding.PLAIN;
                file.writeDataPage(
                        page.values(),
                        page.length(),
                        bytes,
                        page.statistics(),
                        page.rows(),
                        Encoding.RLE,
                        Encoding.RLE,
                        encoding);
            }
        }
        file.endColumn();
    }

    private static List<CompressedPage> pages(Random random, PrimitiveType type) {
        List<CompressedPage> pages = new ArrayList<>();
        boolean usesDictionary = random.nextBoolean();
        if (usesDictionary) {
            pages.add(CompressedPage.dictionary(bytes(random), random.nextInt(1 << 20), 1 + random.nextInt(1000)));
        }
        boolean hasOnlyNulls = random.nextInt(8) == 0;
        for (int left = 1 + random.nextInt(random.nextInt(6) == 0 ? 20 : 3); left > 0; left--) {
            Statistics<?> statistics = Statistics.createStats(type);
            int values = hasOnlyNulls ? 0 : random.nextInt(3);
            statistics.incrementNumNulls(values == 0 ? 1 : random.nextInt(3));
            for (int i = 0; i < values; i++) {
                addValue(random, type, statistics);
            }
            pages.add(new CompressedPage(
                    bytes(random),
                    random.nextInt(1 << 20),
                    1 + random.nextInt(1 << 15),
                    1 + random.nextInt(200),
                    statistics,
                    usesDictionary));
            usesDictionary &= random.nextBoolean();
        }
        return pages;
    }

    private static ByteBuffer bytes(Random random) {
        byte[] bytes = new byte[5 + random.nextInt(200)];
        random.nextBytes(bytes);
        return ByteBuffer.wrap(bytes, 1, bytes.length - 3);
    }

    private static void addValue(Random random, PrimitiveType type, Statistics<?> statistics) {
        double number = random.nextInt(4) == 0 ? SPECIAL[random.nextInt(SPECIAL.length)] : random.nextGaussian();
        switch (type.getPrimitiveTypeName()) {
            case BOOLEAN -> statistics.updateStats(random.nextBoolean());
            case INT32 -> statistics.updateStats(random.nextInt());
            case INT64 -> statistics.updateStats(random.nextLong());
            case FLOAT -> statistics.updateStats((float) number);
            case DOUBLE -> statistics.updateStats(number);
            case BINARY ->
                statistics.updateStats(Binary.fromString(
                        random.nextInt(9) + "é".repeat(random.nextInt(random.nextInt(4) == 0 ? 2500 : 50))));
            case FIXED_LEN_BYTE_ARRAY, INT96 -> {
                byte[] bytes = new byte[type.getTypeLength()];
                random.nextBytes(bytes);
                statistics.updateStats(Binary.fromConstantByteArray(bytes));
            }
        }
    }

    private static int footerStart(byte[] file) {
        int tail = file.length - 2 * Integer.BYTES;
        return tail - ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(tail);
    }

    /** Returns the footer with its sets in order. */
    private static FileMetaData footer(byte[] file) throws IOException {
        FileMetaData footer = Util.readFileMetaData(new ByteArrayInputStream(file, footerStart(file), file.length));
        for (RowGroup group : footer.getRow_groups()) {
            for (ColumnChunk chunk : group.getColumns()) {
                chunk.getMeta_data().getEncodings().sort(Comparator.naturalOrder());
                chunk.getMeta_data().getEncoding_stats().sort(Comparator.<PageEncodingStats>naturalOrder());
            }
        }
        return footer;
    }
}
