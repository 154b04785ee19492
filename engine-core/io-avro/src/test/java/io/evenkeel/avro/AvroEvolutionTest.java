package io.evenkeel.avro;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.testing.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.avro.AvroTypeException;
import org.apache.avro.Conversions;
import org.apache.avro.Schema;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericEnumSymbol;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes a file for each version of a random schema, and compares the engine's rows with what the library's {@link
 * GenericDatumReader} reads with the last version.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the tests
class AvroEvolutionTest {

    private static final Pattern UNMATCHED_RECORD = Pattern.compile("no record has the name or alias (\\w+)");

    private final GenericData library = new GenericData();
    private EngineSession session;
    private Path root;

    /** A version of the schema and its encoded records. */
    private record Version(Schema schema, List<byte[]> records) {}

    @BeforeAll
    void start(@TempDir Path directory) {
        root = directory;
        session = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.text.minSplitSize", "1k")
                .build();
        List.of(
                        new Conversions.DecimalConversion(),
                        new Conversions.UUIDConversion(),
                        new TimeConversions.DateConversion(),
                        new TimeConversions.TimeMillisConversion(),
                        new TimeConversions.TimeMicrosConversion(),
                        new TimeConversions.TimestampMillisConversion(),
                        new TimeConversions.TimestampNanosConversion(),
                        new TimeConversions.LocalTimestampMicrosConversion())
                .forEach(library::addLogicalTypeConversion);
    }

    @AfterAll
    void stop() {
        session.close();
    }

    @Test
    void fewSchemas() {
        Seeds.each("AvroEvolutionTest#fewSchemas", 3, this::check);
    }

    @Test
    @Tag("fuzz")
    void manySchemas() {
        Seeds.each("AvroEvolutionTest#manySchemas", Integer.getInteger("evenkeel.test.schemas", 300), this::check);
    }

    private void check(long seed) throws IOException {
        Random random = new Random(seed);
        mergesFiles(random);
        appliesAReaderSchema(random);
    }

    private void mergesFiles(Random random) throws IOException {
        List<Version> versions = versions(random, true);
        Schema merged = versions.get(versions.size() - 1).schema();
        Collections.shuffle(versions, random);
        List<Map<?, ?>> expected = expected(versions, merged);
        compare(write(versions, false), merged, expected, random);

        // Files may spell the names of columns in their own way.
        io.evenkeel.record.Schema untyped = io.evenkeel.record.Schema.of(merged.getFields().stream()
                .map(field -> new io.evenkeel.record.Schema.Column(field.name(), ColumnType.ANY))
                .toList());
        assertThat(rowsOf(write(versions, true).records(untyped).map(Row::values)))
                .isEqualTo(select(expected, namesOf(merged)));
    }

    private void appliesAReaderSchema(Random random) throws IOException {
        List<Version> versions = versions(random, false);
        Schema reader = versions.get(versions.size() - 1).schema();
        AvroInput input = write(versions, false).readerSchema(reader.toString());
        List<Map<?, ?>> expected;
        try {
            expected = expected(versions, reader);
        } catch (AvroTypeException e) {
            assertThatThrownBy(() -> input.maps().collect(), e.getMessage())
                    .hasMessageContaining("does not fit the reader schema");
            return;
        }
        try {
            compare(input, reader, expected, random);
        } catch (EngineException e) {
            // In a union the library takes a record for any other whose fields fit. The specification matches by name.
            Matcher unmatched = UNMATCHED_RECORD.matcher(String.valueOf(e.getMessage()));
            if (!unmatched.find()
                    || versions.stream().noneMatch(old -> loses(old.schema(), reader, unmatched.group(1)))) {
                throw e;
            }
        }
    }

    /** Returns whether a field of the reader schema no longer uses a named type that it has in a file. */
    private static boolean loses(Schema file, Schema reader, String type) {
        String quoted = '"' + type + '"';
        return file.getFields().stream()
                .filter(stored -> stored.schema().toString().contains(quoted))
                .anyMatch(stored -> reader.getFields().stream()
                        .filter(field -> field.name().equals(stored.name())
                                || field.aliases().contains(stored.name()))
                        .anyMatch(field -> !field.schema().toString().contains(quoted)));
    }

    private static void compare(AvroInput whole, Schema schema, List<Map<?, ?>> expected, Random random) {
        AvroInput input = whole.minPartitions(1 + random.nextInt(5));
        assertThat(rowsOf(input.maps())).isEqualTo(expected);
        // A row has the fields of all records of a union.
        assertThat(withoutNulls(rowsOf(input.records()))).isEqualTo(withoutNulls(expected));

        List<String> names = new ArrayList<>(namesOf(schema));
        Collections.shuffle(names, random);
        List<String> some = names.subList(0, 1 + random.nextInt(names.size()));
        String[] columns = some.toArray(String[]::new);
        assertThat(rowsOf(input.rows(columns))).isEqualTo(select(expected, some));

        for (String name : names) {
            Schema type = schema.getField(name).schema();
            Object constant = expected.get(random.nextInt(expected.size())).get(name);
            boolean isScalar = (type.isUnion() ? type.getTypes() : List.of(type))
                            .stream()
                                    .filter(each -> each.getType() != Schema.Type.NULL)
                                    .count()
                    == 1;
            if (isScalar && (constant instanceof Number || constant instanceof String)) {
                List<Map<?, ?>> matching = expected.stream()
                        .filter(row -> constant.equals(row.get(name)))
                        .toList();
                assertThat(rowsOf(input.where(column(name).equalTo(constant)).rows(columns)))
                        .isEqualTo(select(matching, some));
            }
        }
    }

    private static List<Version> versions(Random random, boolean onlyGrows) throws IOException {
        RandomSchema evolving = new RandomSchema(random, onlyGrows);
        List<Version> versions = new ArrayList<>();
        for (int version = random.nextInt(4); version >= 0; version--) {
            Schema schema = evolving.schema();
            List<byte[]> records = new ArrayList<>();
            for (int i = random.nextInt(8); i >= 0; i--) {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                // The blocking encoder writes arrays and maps in several blocks with their sizes.
                Encoder encoder = random.nextBoolean()
                        ? new EncoderFactory().configureBlockSize(64).blockingBinaryEncoder(bytes, null)
                        : EncoderFactory.get().directBinaryEncoder(bytes, null);
                new GenericDatumWriter<>(schema).write(evolving.value(schema, 0), encoder);
                encoder.flush();
                records.add(bytes.toByteArray());
            }
            versions.add(new Version(schema, records));
            evolving.evolve();
        }
        return versions;
    }

    private AvroInput write(List<Version> versions, boolean isRespelled) throws IOException {
        Path directory = Files.createTempDirectory(root, "input");
        for (int i = 0; i < versions.size(); i++) {
            Schema schema = versions.get(i).schema();
            try (DataFileWriter<Object> writer = new DataFileWriter<>(new GenericDatumWriter<>())) {
                writer.setSyncInterval(64)
                        .create(
                                isRespelled && i % 2 == 0 ? inUpperCase(schema) : schema,
                                Files.newOutputStream(directory.resolve(i + ".avro")));
                for (byte[] record : versions.get(i).records()) {
                    writer.appendEncoded(ByteBuffer.wrap(record));
                }
            }
        }
        return AvroFiles.read(session, directory.toString());
    }

    /** Renames the top-level fields. Where the record contains itself, it keeps its names. */
    private static Schema inUpperCase(Schema record) {
        List<Schema.Field> fields = record.getFields().stream()
                .map(field -> new Schema.Field(field.name().toUpperCase(Locale.ROOT), field.schema()))
                .toList();
        return Schema.createRecord("Upper", null, null, false, fields);
    }

    private List<Map<?, ?>> expected(List<Version> versions, Schema reader) throws IOException {
        List<Map<?, ?>> rows = new ArrayList<>();
        for (Version version : versions) {
            GenericDatumReader<Object> records = new GenericDatumReader<>(version.schema(), reader, library);
            for (byte[] record : version.records()) {
                // The library checks the length of an array with the size of the promoted elements.
                byte[] padded = Arrays.copyOf(record, record.length + 4096);
                Object datum = records.read(null, DecoderFactory.get().binaryDecoder(padded, null));
                rows.add((Map<?, ?>) Objects.requireNonNull(plain(datum)));
            }
        }
        return rows;
    }

    private static List<String> namesOf(Schema record) {
        return record.getFields().stream().map(Schema.Field::name).toList();
    }

    private static List<?> select(List<Map<?, ?>> rows, List<String> columns) {
        return rows.stream().map(row -> columns.stream().map(row::get).toList()).toList();
    }

    private static List<?> rowsOf(Dataset<?> rows) {
        return rows.collect().stream().map(AvroEvolutionTest::plain).toList();
    }

    /** Returns a value of the engine or the library as maps, lists, strings and buffers, which compare by content. */
    private static @Nullable Object plain(@Nullable Object value) {
        Map<String, @Nullable Object> map = new HashMap<>();
        if (value instanceof GenericRecord record) {
            namesOf(record.getSchema()).forEach(name -> map.put(name, plain(record.get(name))));
        } else if (value instanceof Row row) {
            IntStream.range(0, row.schema().size())
                    .forEach(i -> map.put(row.schema().column(i).name(), plain(row.get(i))));
        } else if (value instanceof Map<?, ?> entries) {
            entries.forEach((key, each) -> map.put(key.toString(), plain(each)));
        } else if (value instanceof Collection<?> list) {
            return list.stream().map(AvroEvolutionTest::plain).toList();
        } else if (value instanceof GenericFixed fixed) {
            return ByteBuffer.wrap(fixed.bytes());
        } else if (value instanceof byte[] bytes) {
            return ByteBuffer.wrap(bytes);
        } else {
            return value instanceof CharSequence || value instanceof GenericEnumSymbol ? value.toString() : value;
        }
        return map;
    }

    private static @Nullable Object withoutNulls(@Nullable Object value) {
        if (value instanceof Map<?, ?> entries) {
            Map<Object, @Nullable Object> map = new HashMap<>();
            entries.forEach((key, each) -> map.put(key, withoutNulls(each)));
            map.values().removeIf(Objects::isNull);
            return map;
        }
        return value instanceof List<?> list
                ? list.stream().map(AvroEvolutionTest::withoutNulls).toList()
                : value;
    }
}
