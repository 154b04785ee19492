package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.parquet.column.ParquetProperties.WriterVersion;
import org.apache.parquet.crypto.ColumnEncryptionProperties;
import org.apache.parquet.crypto.FileEncryptionProperties;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.hadoop.example.ExampleParquetWriter;
import org.apache.parquet.hadoop.metadata.ColumnPath;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files of random columns in every layout, encoding and packing, as other programs write them. */
class RandomFilesTest {

    private static final int FILES = 80;

    @TempDir
    Path directory;

    /** Arrays as lists, which can be compared. */
    private static @Nullable Object comparable(@Nullable Object value) {
        if (value instanceof byte[] bytes) {
            return Arrays.toString(bytes);
        } else if (value instanceof List<?> list) {
            return list.stream().map(RandomFilesTest::comparable).toList().toString();
        } else if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>();
            map.forEach((key, each) -> copy.put(comparable(key), comparable(each)));
            return copy;
        }
        return value;
    }

    @Test
    @Tag("scaled")
    void whatOthersWriteIsReadAsItIs() throws Exception {
        AtomicInteger nestedFooters = new AtomicInteger();
        Seeds.each("RandomFilesTest#whatOthersWriteIsReadAsItIs", Scale.of(40, FILES), seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            List<RandomColumn> columns = new ArrayList<>();
            for (int i = 0; i < 1 + random.nextInt(5); i++) {
                columns.add(RandomColumn.random(
                        random,
                        "column " + i,
                        List.of(Type.Repetition.values()).get(random.nextInt(3)),
                        random.nextInt(4)));
            }
            MessageType type = new MessageType(
                    "row", columns.stream().map(RandomColumn::type).toList());
            List<Map<String, @Nullable Object>> expected = new ArrayList<>();
            List<Consumer<Group>> rows = new ArrayList<>();
            for (int i = random.nextInt(200); i > 0; i--) {
                Map<String, @Nullable Object> row = new LinkedHashMap<>();
                List<RandomColumn.Drawn> drawn = new ArrayList<>();
                for (RandomColumn column : columns) {
                    RandomColumn.Drawn value = column.field(random);
                    drawn.add(value);
                    row.put(column.type().getName(), value.expected());
                }
                expected.add(row);
                rows.add(group -> {
                    for (int column = 0; column < columns.size(); column++) {
                        drawn.get(column).writing().into(group, type.getFieldName(column));
                    }
                });
            }
            Path file = GroupFile.write(
                    directory.resolve(seed + ".parquet"), type, rows, options -> chooseOptions(random, options));
            assertThat(GroupFile.maps(file).stream()
                            .map(RandomFilesTest::comparable)
                            .toList())
                    .as("%s", type)
                    .isEqualTo(
                            expected.stream().map(RandomFilesTest::comparable).toList());
            if (ParsedFooters.compareIfParsed(file)
                    && !type.getFields().stream().allMatch(Type::isPrimitive)) {
                nestedFooters.incrementAndGet();
            }
        });
        assertThat(nestedFooters).as("nested footers that were parsed").hasPositiveValue();
    }

    private static void chooseOptions(SplittableRandom random, ExampleParquetWriter.Builder options) {
        OtherCodecs codec = List.of(OtherCodecs.values()).get(random.nextInt(OtherCodecs.values().length));
        options.withCodecFactory(codec)
                .withCompressionCodec(codec.codec)
                .withWriterVersion(random.nextBoolean() ? WriterVersion.PARQUET_1_0 : WriterVersion.PARQUET_2_0)
                .withDictionaryEncoding(random.nextBoolean())
                .withByteStreamSplitEncoding(random.nextBoolean())
                .withPageWriteChecksumEnabled(random.nextBoolean())
                .withPageRowCountLimit(1 + random.nextInt(100))
                .withRowGroupRowCountLimit(1 + random.nextInt(150));
    }

    @Test
    void encryptedFilesAreNamedAsThat() throws Exception {
        MessageType columns =
                MessageTypeParser.parseMessageType("message row { required int64 id; required int64 secret; }");
        byte[] key = "sixteen letters.".getBytes(StandardCharsets.US_ASCII);
        for (boolean hidesFooter : new boolean[] {true, false}) {
            ColumnPath secret = ColumnPath.get("secret");
            FileEncryptionProperties.Builder encryption = FileEncryptionProperties.builder(key)
                    .withEncryptedColumns(Map.of(
                            secret,
                            ColumnEncryptionProperties.builder(secret)
                                    .withKey(key)
                                    .build()));
            FileEncryptionProperties properties = hidesFooter
                    ? encryption.build()
                    : encryption.withPlaintextFooter().build();
            Path file = GroupFile.write(
                    directory.resolve("encrypted-" + hidesFooter + ".parquet"),
                    columns,
                    List.<Consumer<Group>>of(row -> row.append("id", 1L).append("secret", 2L)),
                    options -> options.withEncryption(properties));
            assertThatThrownBy(() -> GroupFile.maps(file))
                    .isInstanceOfSatisfying(
                            EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INPUT_UNREADABLE))
                    .hasMessageContaining(file + " is encrypted");
            if (!hidesFooter) {
                assertThat(GroupFile.maps(file, "id")).containsExactly(Map.of("id", 1L));
            }
            assertThat(new ParquetColumnFormat().begins(Files.readAllBytes(file)))
                    .isTrue();
        }
    }
}
