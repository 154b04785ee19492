package io.evenkeel.avro;

import io.evenkeel.dataset.EngineSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A session, and files that Avro's own library writes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the tests
abstract class AvroFixture {

    record Sale(long id, @Nullable String shop) {}

    record Id(long id) {}

    EngineSession session;
    Path root;

    @BeforeAll
    void start(@TempDir Path directory) {
        root = directory;
        session = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.text.minSplitSize", "1k")
                .build();
    }

    @AfterAll
    void stop() {
        session.close();
    }

    /** Writes a file with small blocks by the library. */
    String write(String name, String fields, List<? extends List<?>> rows) throws IOException {
        return write(name, fields, rows, Map.of());
    }

    String write(String name, String fields, List<? extends List<?>> rows, Map<String, String> metadata)
            throws IOException {
        Schema schema = new Schema.Parser(NameValidator.NO_VALIDATION)
                .setValidateDefaults(false)
                .parse(record(fields));
        Path file = root.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        try (DataFileWriter<GenericRecord> writer = new DataFileWriter<>(new GenericDatumWriter<GenericRecord>())) {
            metadata.forEach(writer::setMeta);
            writer.setSyncInterval(100).create(schema, Files.newOutputStream(file));
            for (List<?> values : rows) {
                GenericRecord row = new GenericData.Record(schema);
                IntStream.range(0, values.size()).forEach(i -> row.put(i, values.get(i)));
                writer.append(row);
            }
        }
        return file.toString();
    }

    static String record(String fields) {
        return ("{'type':'record','name':'R','fields':[" + fields + "]}").replace('\'', '"');
    }

    static String named(String name, String fields) {
        return "{'type':'record','name':'" + name + "','fields':[" + fields + "]}";
    }

    /** Writes one row, which is given in Avro's JSON encoding. */
    AvroInput readOne(String fields, String json) throws IOException {
        Schema schema = new Schema.Parser().parse(record(fields));
        GenericRecord row = new GenericDatumReader<GenericRecord>(schema)
                .read(null, DecoderFactory.get().jsonDecoder(schema, json.replace('\'', '"')));
        List<Object> values =
                schema.getFields().stream().map(field -> row.get(field.pos())).toList();
        return AvroFiles.read(session, write(UUID.randomUUID() + ".avro", fields, List.of(values)));
    }
}
