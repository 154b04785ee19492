package io.evenkeel.avro;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.Fingerprints;
import io.evenkeel.file.SaveMode;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Decimal;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Avro files that the engine or the library writes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the tests
class AvroFilesTest {

    enum Size {
        S,
        L
    }

    record Sale(long id, @Nullable String shop) {}

    record Id(long id) {}

    record Counts(Map<Integer, Long> counts) {}

    record Labels(Map<String, Integer> texts, Map<byte[], Integer> bytes) {}

    record Price(BigDecimal price) {}

    record Nested(Price v) {}

    record Untyped(Map<String, Long> v, String text, long whole) {}

    record Misspelled(Sale v) {}

    record Chain(long id, @Nullable Chain next) {}

    record Mixed(
            byte tiny,
            char letter,
            float score,
            BigInteger big,
            @Decimal(precision = 9, scale = 2) BigDecimal amount,
            UUID uuid,
            LocalDate day,
            LocalTime time,
            LocalDateTime local,
            Instant instant,
            Duration length,
            Size size,
            Map<Integer, List<Sale>> sales,
            Optional<Sale> last,
            Set<String> tags) {}

    private EngineSession session;
    private Path root;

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
    private String write(String name, String fields, List<? extends List<?>> rows) throws IOException {
        return write(name, fields, rows, Map.of());
    }

    private String write(String name, String fields, List<? extends List<?>> rows, Map<String, String> metadata)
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

    private static String record(String fields) {
        return ("{'type':'record','name':'R','fields':[" + fields + "]}").replace('\'', '"');
    }

    @Test
    void everyTypeIsReadBackEqualWithEveryCodec() {
        Mixed row = new Mixed(
                (byte) -3,
                ' ',
                0.5f,
                BigInteger.TEN.pow(30),
                new BigDecimal("-1.50"),
                new UUID(-1, 2),
                LocalDate.of(1500, 1, 1),
                LocalTime.of(1, 2, 3),
                LocalDateTime.of(1969, 12, 31, 23, 59, 59, 1000),
                Instant.ofEpochSecond(-1, 1000),
                Duration.ofMinutes(90),
                Size.L,
                Map.of(7, List.of(new Sale(1, null))),
                Optional.empty(),
                Set.of("a"));
        for (AvroCompression codec : AvroCompression.values()) {
            String directory = root + "/types-" + codec;
            AvroFiles.write(session.of(List.of(row)), directory)
                    .compression(codec)
                    .saveRecords(Mixed.class);
            assertThat(AvroFiles.read(session, directory).records(Mixed.class).collect())
                    .containsExactly(row);
        }
        AvroFiles.write(AvroFiles.read(session, root + "/types-NONE").records(), root + "/copy")
                .saveRecords();
        assertThat(AvroFiles.read(session, root + "/copy").records(Mixed.class).collect())
                .containsExactly(row);
    }

    @Test
    void splitsHaveEachRowOnce() throws IOException {
        String file = write(
                "large.avro",
                "{'name':'id','type':'long'},{'name':'unread','type':'string'}",
                LongStream.range(0, 5000)
                        .mapToObj(id -> List.of(id, "x".repeat((int) id % 13)))
                        .toList());
        for (int partitions : new int[] {1, 2, 7, 31, 53}) {
            Dataset<Id> ids =
                    AvroFiles.read(session, file).minPartitions(partitions).records(Id.class);
            assertThat(ids.numPartitions()).isGreaterThanOrEqualTo(partitions / 2);
            assertThat(ids.map(Id::id).collect())
                    .isEqualTo(LongStream.range(0, 5000).boxed().toList());
        }
    }

    @Test
    void blocksWithoutRecordsAreSkipped() throws IOException {
        Path file = Path.of(write("gaps.avro", "{'name':'id','type':'long'}", List.of()));
        byte[] header = Files.readAllBytes(file);
        byte[] marker = Arrays.copyOfRange(header, header.length - 16, header.length);
        // A block has its record count, its size and its records, in zig-zag encoding.
        for (byte[] block : new byte[][] {{0, 0}, {2, 2, 2}, {0, 0}, {0, 0}, {2, 2, 4}, {0, 0}}) {
            Files.write(file, block, StandardOpenOption.APPEND);
            Files.write(file, marker, StandardOpenOption.APPEND);
        }
        assertThat(AvroFiles.read(session, file.toString()).records(Id.class).collect())
                .containsExactly(new Id(1), new Id(2));
    }

    @Test
    void schemasEvolve() throws IOException {
        write(
                "evolved/a.avro",
                "{'name':'id','type':'int'},{'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}}",
                List.of(List.of(1, -1L)));
        write(
                "evolved/b.avro",
                "{'name':'shop','type':['null','string']},{'name':'id','type':'long'},{'name':'any','type':['int','string']}",
                List.of(List.of("b", 2L, "x")));
        AvroInput input = AvroFiles.read(session, root + "/evolved");
        assertThat(input.records(Sale.class).collect()).containsExactly(new Sale(1, null), new Sale(2, "b"));
        assertThat(input.rows().collect())
                .containsExactly(
                        Arrays.asList(1L, Instant.ofEpochMilli(-1), null, null), Arrays.asList(2L, null, "b", "x"));
        assertThat(input.where(column("at").lessThan(Instant.EPOCH))
                        .records(Id.class)
                        .collect())
                .containsExactly(new Id(1));
        assertThat(input.readerSchema(
                                record(
                                        "{'name':'key','aliases':['id'],'type':'long'},{'name':'shop','type':['string','null'],'default':'none'}"))
                        .rows()
                        .collect())
                .containsExactly(List.of(1L, "none"), List.of(2L, "b"));
        assertThatThrownBy(() -> input.where(column("di").isNull()).rows()).hasMessageContaining("no column 'di'");
    }

    @Test
    void numbersAreEqualWhicheverFileTheyComeFrom() throws IOException {
        String fields = "{'name':'price','type':{'type':'bytes','logicalType':'decimal','precision':9,'scale':%d}},"
                + "{'name':'list','type':{'type':'array','items':'%s'}},"
                + "{'name':'map','type':{'type':'map','values':'%s'}}";
        write(
                "widened/a.avro",
                fields.formatted(1, "int", "float"),
                List.of(List.of(ByteBuffer.wrap(new byte[] {5}), List.of(1), Map.of("k", 2f))));
        write(
                "widened/b.avro",
                fields.formatted(2, "long", "double"),
                List.of(List.of(ByteBuffer.wrap(new byte[] {50}), List.of(1L), Map.of("k", 2d))));
        AvroInput input = AvroFiles.read(session, root + "/widened");
        BigDecimal price = new BigDecimal("0.50");
        List<Object> row = List.of(price, List.of(1L), Map.of("k", 2d));
        assertThat(input.rows().collect()).containsExactly(row, row);
        assertThat(input.records(Price.class).collect()).containsExactly(new Price(price), new Price(price));
        AvroFiles.write(input.records().distinct(), root + "/widenedCopy").saveRecords();
        assertThat(AvroFiles.read(session, root + "/widenedCopy")
                        .rows("list", "map")
                        .collect())
                .containsExactly(row.subList(1, 3));
    }

    @Test
    void aNestedRecordHasTheFieldsOfAllFiles() throws IOException {
        String fields = "{'name':'v','type':{'type':'record','name':'V','fields':[%s]}}";
        Map<String, Object> numbers = Map.of("int", 1, "long", 1L);
        for (String type : numbers.keySet()) {
            String own = fields.formatted("{'name':'x','type':'%s'},{'name':'%s','type':'null'}".formatted(type, type));
            GenericRecord nested = new GenericData.Record(
                    new Schema.Parser().parse(record(own)).getField("v").schema());
            nested.put("x", numbers.get(type));
            write("nested/" + type + ".avro", own, List.of(List.of(nested)));
        }
        assertThat(AvroFiles.read(session, root + "/nested").rows().collect().stream()
                        .distinct())
                .singleElement()
                .hasToString("[{x=1, int=null, long=null}]");
    }

    private void writeNested(String name, String field, Object value) throws IOException {
        String fields = "{'name':'v','type':{'type':'record','name':'V','fields':[" + field + "]}}";
        GenericRecord nested = new GenericData.Record(
                new Schema.Parser().parse(record(fields)).getField("v").schema());
        nested.put(0, value);
        write(name, fields, List.of(List.of(nested)));
    }

    @Test
    void aNestedComponentIsWidenedInEachSpellingOfItsName() throws IOException {
        String field = "{'name':'%s','type':{'type':'bytes','logicalType':'decimal','precision':9,'scale':%d}}";
        writeNested("prices/a.avro", field.formatted("PRICE", 1), ByteBuffer.wrap(new byte[] {10}));
        writeNested("prices/b.avro", field.formatted("price", 2), ByteBuffer.wrap(new byte[] {100}));
        writeNested("prices/c.avro", "{'name':'Price','type':'int'}", 1);
        Nested one = new Nested(new Price(new BigDecimal("1.00")));
        assertThat(AvroFiles.read(session, root + "/prices")
                        .records(Nested.class)
                        .collect())
                .containsExactly(one, one, one);
    }

    @Test
    void aNestedComponentNeedsAFieldInSomeFile() throws IOException {
        writeNested("typo/a.avro", "{'name':'id','type':'long'}", 1L);
        AvroInput input = AvroFiles.read(session, root + "/typo");
        assertThatThrownBy(() -> input.records(Misspelled.class))
                .hasMessageContainingAll("a.avro", "column 'v'", "no column 'shop'");

        writeNested("typo/b.avro", "{'name':'id','type':'long'},{'name':'shop','type':['null','string']}", 2L);
        assertThat(input.records(Misspelled.class).collect())
                .containsExactly(new Misspelled(new Sale(1, null)), new Misspelled(new Sale(2, null)));
    }

    @Test
    void rowsThatAPredicateDoesNotSelectAreNotConverted() throws IOException {
        AvroInput input = AvroFiles.read(
                session,
                write(
                        "nulls.avro",
                        "{'name':'id','type':['null','long']}",
                        List.of(Arrays.asList((Object) null), List.of(1L))));
        assertThat(input.where(column("id").isNotNull()).records(Id.class).collect())
                .containsExactly(new Id(1));
        assertThatThrownBy(() -> input.records(Id.class).collect()).hasMessageContaining("column 'id': it is null");
    }

    @Test
    void aBlockWithAWrongCountIsRejected() throws IOException {
        for (byte count : new byte[] {1, 2, 6}) { // -1, 1 and 3 in zig-zag encoding
            Path file = Path.of(write("count" + count + ".avro", "{'name':'id','type':'long'}", List.of()));
            byte[] header = Files.readAllBytes(file);
            Files.write(file, new byte[] {count, 4, 2, 4}, StandardOpenOption.APPEND);
            Files.write(file, Arrays.copyOfRange(header, header.length - 16, header.length), StandardOpenOption.APPEND);
            assertThatThrownBy(() ->
                            AvroFiles.read(session, file.toString()).rows().collect())
                    .hasMessageContaining("is not a complete Avro file");
        }
    }

    @Test
    void aHugeArrayWithoutDataIsRejected() throws IOException {
        String file = write(
                "huge.avro",
                "{'name':'list','type':{'type':'array','items':'null'}}",
                List.of(List.of(Arrays.asList(new Object[1_000_001]))));
        assertThatThrownBy(() -> AvroFiles.read(session, file).rows().collect())
                .hasMessageContaining("column 'list': it has more than 1000000 elements");
    }

    @Test
    void aReaderSchemaMayEnlargeTheElementsOfAnArray() throws IOException {
        String fields = "{'name':'list','type':{'type':'array','items':'int'}},{'name':'shop','type':'string'}";
        String file = write("small.avro", fields, List.of(List.of(List.of(1, 2), "a"), List.of(List.of(3), "b")));
        assertThat(AvroFiles.read(session, file)
                        .readerSchema(record(fields.replace("'int'", "'double'")))
                        .rows("list")
                        .collect())
                .containsExactly(List.of(List.of(1d, 2d)), List.of(List.of(3d)));
    }

    @Test
    void aFieldOfTheNullTypeTakesTheTypeOfOtherFiles() throws IOException {
        write("untyped/a.avro", "{'name':'id','type':'null'}", List.of(Arrays.asList((Object) null)));
        write("untyped/b.avro", "{'name':'id','type':'int'}", List.of(List.of(1)));
        write("untyped/c.avro", "{'name':'id','type':'long'}", List.of(List.of(1L)));
        assertThat(AvroFiles.read(session, root + "/untyped")
                        .where(column("id").equalTo(1))
                        .rows()
                        .collect())
                .containsExactly(List.of(1L), List.of(1L));
    }

    @Test
    void aUuidThatIsReadAsAStringKeepsItsSpelling() throws IOException {
        String upper = "ABCDEF00-0000-0000-0000-00000000000A";
        String lower = "abcdef00-0000-0000-0000-00000000000a";
        AvroInput input = AvroFiles.read(
                session,
                write(
                        "uuids.avro",
                        "{'name':'id','type':'long'},{'name':'shop','type':{'type':'string','logicalType':'uuid'}}",
                        List.of(List.of(1L, upper), List.of(2L, lower))));
        assertThat(input.where(column("shop").equalTo(upper))
                        .records(Sale.class)
                        .collect())
                .containsExactly(new Sale(1, upper));
        assertThat(input.where(column("shop").equalTo(upper)).rows().count()).isEqualTo(2);
    }

    @Test
    void mapKeysThatCannotBeStoredFailTheWrite() {
        byte[] key = {1};
        Map.of(
                        "unpaired surrogate", new Labels(Map.of("a\uD83D", 1), Map.of()),
                        "two of its keys", new Labels(Map.of(), Map.of(key, 1, key.clone(), 2)))
                .forEach((message, row) -> assertThatThrownBy(
                                () -> AvroFiles.write(session.of(List.of(row)), root + "/labels")
                                        .saveRecords(Labels.class))
                        .hasMessageContaining(message));
    }

    @Test
    void aReaderSchemaMustNotChangeAUnitOrScale() throws IOException {
        String millis = "{'type':'long','logicalType':'timestamp-millis'}";
        String cents = "{'type':'bytes','logicalType':'decimal','precision':9,'scale':2}";
        String fields = "{'name':'at','type':['null'," + millis + "]},{'name':'prices','type':{'type':'array','items':"
                + cents + "}}";
        AvroInput input = AvroFiles.read(
                session, write("units.avro", fields, List.of(List.of(5L, List.of(ByteBuffer.wrap(new byte[] {125}))))));
        assertThat(input.readerSchema(record(fields.replace(":9", ":12")))
                        .rows()
                        .collect())
                .containsExactly(List.of(Instant.ofEpochMilli(5), List.of(new BigDecimal("1.25"))));
        assertThatThrownBy(() ->
                        input.readerSchema(record(fields.replace(":2", ":4"))).rows())
                .hasMessageContainingAll("units.avro", "prices", "scale 2", "scale 4");
        String renamed = fields.replace("'at'", "'time','aliases':['at']").replace("millis", "micros");
        assertThatThrownBy(() -> input.readerSchema(record(renamed)).rows())
                .hasMessageContainingAll("timestamp-millis", "timestamp-micros");
    }

    @Test
    void aRenamedDecimalTypeMustKeepItsScale() throws IOException {
        String fields =
                "{'name':'price','type':{'type':'fixed','name':'Cents','size':1,'logicalType':'decimal','precision':2,'scale':2}}";
        Schema cents =
                new Schema.Parser().parse(record(fields)).getField("price").schema();
        AvroInput input = AvroFiles.read(
                session, write("cents.avro", fields, List.of(List.of(new GenericData.Fixed(cents, new byte[] {25})))));
        String renamed = fields.replace("'Cents'", "'Money','aliases':['Cents']");
        assertThat(input.readerSchema(record(renamed)).rows().collect())
                .containsExactly(List.of(new BigDecimal("0.25")));
        assertThatThrownBy(() -> input.readerSchema(record(renamed.replace("'scale':2", "'scale':1")))
                        .rows())
                .hasMessageContainingAll("scale 2", "scale 1");
    }

    @Test
    void aPredicateFindsAComponentInEachSpellingOfItsName() throws IOException {
        String id = "{'name':'id','type':'long'}";
        write("spelled/a.avro", id + ",{'name':'SHOP','type':'string'}", List.of(List.of(1L, "a"), List.of(2L, "b")));
        write("spelled/b.avro", id + ",{'name':'Shop','type':'string'}", List.of(List.of(3L, "a")));
        write("spelled/c.avro", id + ",{'name':'shop','type':'string'}", List.of(List.of(4L, "a")));
        for (String name : List.of("shop", "SHOP")) {
            AvroInput input = AvroFiles.read(session, root + "/spelled");
            assertThat(input.where(column(name).equalTo("a"))
                            .records(Sale.class)
                            .map(Sale::id)
                            .collect())
                    .containsExactly(1L, 3L, 4L);
            assertThat(input.where(column(name).isNull()).records(Sale.class).collect())
                    .isEmpty();
        }
        assertThat(AvroFiles.read(session, root + "/spelled/{a,b}.avro")
                        .where(column("shop").equalTo("a"))
                        .records(Sale.class)
                        .count())
                .isEqualTo(2);

        assertThatThrownBy(() -> AvroFiles.read(session, root + "/spelled")
                        .where(column("shop").equalTo("a"))
                        .records(Id.class))
                .hasMessageContainingAll("'shop'", "some files call 'SHOP'");

        write("spelledPath/SHOP=a/a.avro", id, List.of(List.of(1L)));
        write("spelledPath/SHOP=b/a.avro", id, List.of(List.of(2L)));
        Dataset<Sale> pruned = AvroFiles.read(session, root + "/spelledPath")
                .where(column("shop").equalTo("a"))
                .records(Sale.class);
        assertThat(pruned.collect()).containsExactly(new Sale(1, "a"));
        assertThat(pruned.explain()).contains("1 of 2 files are skipped");
    }

    @Test
    void aliasesDoNotDependOnTheColumnsThatAreRead() throws IOException {
        String fields = "{'name':'old','aliases':['price'],'type':'long'},{'name':'price','type':'long','default':-1}";
        AvroInput before = AvroFiles.read(
                        session, write("before.avro", "{'name':'price','type':'long'}", List.of(List.of(7L))))
                .readerSchema(record(fields));
        assertThat(before.rows().collect()).containsExactly(List.of(7L, -1L));
        assertThat(before.rows("price").collect()).containsExactly(List.of(-1L));

        AvroInput after = AvroFiles.read(session, write("after.avro", fields, List.of(List.of(7L, 8L))));
        assertThat(after.rows("old").collect()).containsExactly(List.of(7L));
        assertThatThrownBy(() ->
                        after.readerSchema(record(fields.replace("-1", "0"))).rows())
                .hasMessageContainingAll("after.avro", "aliases");
    }

    private static String named(String name, String fields) {
        return "{'type':'record','name':'" + name + "','fields':[" + fields + "]}";
    }

    /** Writes one row, which is given in Avro's JSON encoding. */
    private AvroInput readOne(String fields, String json) throws IOException {
        Schema schema = new Schema.Parser().parse(record(fields));
        GenericRecord row = new GenericDatumReader<GenericRecord>(schema)
                .read(null, DecoderFactory.get().jsonDecoder(schema, json.replace('\'', '"')));
        List<Object> values =
                schema.getFields().stream().map(field -> row.get(field.pos())).toList();
        return AvroFiles.read(session, write(UUID.randomUUID() + ".avro", fields, List.of(values)));
    }

    @Test
    void aliasesOfFieldsApplyInRecordsOfAnotherNameOrNamespace() throws IOException {
        String old = "{'name':'a','type':'long'}";
        String renamed = "{'name':'b','aliases':['a'],'type':'long','default':-1}";
        for (String name : List.of("shop.R", "Other")) {
            assertThat(readOne(old, "{'a':7}")
                            .readerSchema(named(name, renamed).replace('\'', '"'))
                            .rows()
                            .collect())
                    .containsExactly(List.of(7L));
        }
        String list = "{'name':'v','type':{'type':'array','items':['null',%s,{'type':'enum','name':%s}]}}";
        assertThat(readOne(
                                list.formatted(named("x.V", old), "'x.E','symbols':['A']"),
                                "{'v':[{'x.V':{'a':7}},{'x.E':'A'}]}")
                        .readerSchema(record(list.formatted(named("y.V", renamed), "'y.E','symbols':['B','A']")))
                        .rows()
                        .collect())
                .containsExactly(List.of(List.of(Map.of("b", 7L), "A")));

        String two = "{'name':'v','type':%s},{'name':'w','type':%s}";
        AvroInput ambiguous = readOne(two.formatted(named("O", old), "'O'"), "{'v':{'a':7},'w':{'a':8}}")
                .readerSchema(record(two.formatted(named("V", renamed), named("W", renamed))));
        assertThatThrownBy(ambiguous::rows).hasMessageContaining("alias 'a' does not apply");
    }

    @Test
    void theDefaultOfAUnionHasTheFirstTypeForWhichItIsValid() throws IOException {
        String list = "[{'type':'array','items':['int','long']},'null']";
        String symbol = "{'type':'enum','name':'E','symbols':['A']}";
        String nested = named("V", "{'name':'a','type':" + list + ",'default':null}");
        Map<String, @Nullable Object> expected = new HashMap<>();
        for (String type : List.of("{'type':'array','items':'int'}", "{'type':'map','values':'int'}", symbol, nested)) {
            expected.put("[" + type + ",'null'],'default':null", null);
        }
        expected.put(list + ",'default':[1,5000000000]", List.of(1L, 5_000_000_000L));
        expected.put("['int','double'],'default':1.5", 1.5);
        expected.put("[" + symbol + ",'string'],'default':'B'", "B");
        expected.put(
                "{'type':'map','values':" + nested + "},'default':{'k':{}}",
                Map.of("k", Collections.singletonMap("a", null)));
        AvroInput input = readOne("{'name':'id','type':'long'}", "{'id':1}");
        expected.forEach((type, value) -> assertThat(input.readerSchema(record("{'name':'v','type':" + type + "}"))
                        .rows()
                        .collect())
                .as(type)
                .containsExactly(Collections.singletonList(value)));
    }

    @Test
    void aRecordOfAUnionIsNotReadAsAnotherWithTheSameFields() throws IOException {
        String id = "{'name':'id','type':'long'}";
        String field = "{'name':'v','type':%s}";
        String both = field.formatted("[" + named("Made", id) + "," + named("Gone", id) + "]");
        AvroInput made = readOne(both, "{'v':{'Made':{'id':1}}}");
        AvroInput gone = readOne(both, "{'v':{'Gone':{'id':1}}}");
        for (String type : List.of(named("Made", id), "[" + named("Moved", id) + "," + named("x.Made", id) + "]")) {
            String reader = record(field.formatted(type));
            assertThat(made.readerSchema(reader).rows().collect()).containsExactly(List.of(Map.of("id", 1L)));
            assertThatThrownBy(() -> gone.readerSchema(reader).rows().collect())
                    .hasMessageContaining("no record has the name or alias Gone");
        }
    }

    @Test
    void recordsBytesAndWholeDecimalsAreReadAsInParquet() throws IOException {
        String fields =
                "{'name':'v','type':" + named("V", "{'name':'a','type':'int'}") + "},{'name':'text','type':'bytes'},"
                        + "{'name':'whole','type':{'type':'bytes','logicalType':'decimal','precision':10}}";
        AvroInput input = readOne(fields, "{'v':{'a':1},'text':'x','whole':'A'}");
        assertThat(input.where(column("whole").equalTo(65))
                        .records(Untyped.class)
                        .collect())
                .containsExactly(new Untyped(Map.of("a", 1L), "x", 65));
        assertThat(input.where(column("text").equalTo("x"))
                        .records(Untyped.class)
                        .count())
                .isEqualTo(1);
        AvroInput binary = readOne(fields, "{'v':{'a':1},'text':'\u00ff','whole':'A'}");
        assertThatThrownBy(() -> binary.records(Untyped.class).collect()).hasMessageContaining("not UTF-8");
    }

    @Test
    void manyRecordsThatReferToEachOtherAreAnObject() throws IOException {
        String type = "'long'";
        for (int i = 12; i >= 0; i--) {
            String references = IntStream.range(0, 13)
                    .mapToObj(other -> ",{'name':'f" + other + "','type':['null','T" + other + "']}")
                    .collect(Collectors.joining());
            type = named("T" + i, "{'name':'next','type':" + type + "}" + references);
        }
        String file = write("graph.avro", "{'name':'v','type':" + type + "}", List.of());
        assertThat(AvroFiles.read(session, file).schema().column(0).type()).isEqualTo(ColumnType.ANY);
    }

    @Test
    void invalidNamesAndDefaultsOfOtherWritersAreAccepted() throws IOException {
        String file = write(
                "lenient.avro",
                "{'name':'order-id','type':'long'},{'name':'shop','type':'string','default':null}",
                List.of(List.of(1L, "a")));
        assertThat(AvroFiles.read(session, file).rows("order-id").collect()).containsExactly(List.of(1L));
        assertThat(AvroFiles.read(session, file).rows("shop").collect()).containsExactly(List.of("a"));
    }

    @Test
    void mapKeysThatAreParsedToOneValueAreRejected() throws IOException {
        String file = write(
                "keys.avro",
                "{'name':'counts','type':{'type':'map','values':'long'}}",
                List.of(List.of(Map.of("1", 1L, "01", 2L))));
        assertThatThrownBy(() ->
                        AvroFiles.read(session, file).records(Counts.class).collect())
                .hasMessageContainingAll("counts", "the same Integer");
    }

    @Test
    void theLegacyCalendarOfSparkIsRebased() throws IOException {
        String fields = "{'name':'day','type':{'type':'int','logicalType':'date'}},"
                + "{'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}}";
        int julianDay = -719_164; // January 1 of the year 1
        List<List<?>> rows = List.of(List.of(julianDay, julianDay * 86_400_000L));
        String version = "org.apache.spark.version";
        String zone = "org.apache.spark.timeZone";
        write("legacy/a.avro", fields, rows, Map.of(version, "2.4.8", zone, "UTC"));
        write(
                "legacy/b.avro",
                fields,
                rows,
                Map.of(version, "4.1.0", zone, "UTC", "org.apache.spark.legacyDateTime", ""));
        write("legacy/c.avro", fields, rows, Map.of(version, "4.1.0"));
        List<Object> first = List.of(LocalDate.of(1, 1, 1), Instant.parse("0001-01-01T00:00:00Z"));
        AvroInput input = AvroFiles.read(session, root + "/legacy");
        assertThat(input.rows().collect())
                .containsExactly(first, first, List.of(LocalDate.of(0, 12, 30), Instant.parse("0000-12-30T00:00:00Z")));
        assertThat(input.where(column("day").equalTo(first.get(0))).rows().count())
                .isEqualTo(2);

        String added = "{'name':'since','type':{'type':'int','logicalType':'date'},'default':" + julianDay + "}";
        assertThat(input.readerSchema(record(added)).rows().collect())
                .containsOnly(List.of(LocalDate.ofEpochDay(julianDay)));
    }

    @Test
    void aRecordMayContainItself() throws IOException {
        String file = write(
                "list.avro",
                "{'name':'id','type':'long'},{'name':'next','type':['null','R']}",
                List.of(Arrays.asList(1L, null)));
        assertThat(AvroFiles.read(session, file).rows().collect()).containsExactly(Arrays.asList(1L, null));
    }

    @Test
    void aRecordThatContainsItselfIsWidenedAndReadAsAClass() throws IOException {
        Map<String, List<?>> ids = Map.of("int", List.of(1, 2, 3), "long", List.of(1L, 2L, 3L));
        for (Map.Entry<String, List<?>> type : ids.entrySet()) {
            String fields = "{'name':'id','type':'" + type.getKey() + "'},{'name':'next','type':['null','R']}";
            GenericRecord second = new GenericData.Record(new Schema.Parser().parse(record(fields)));
            GenericRecord third = new GenericData.Record(second.getSchema());
            second.put("id", type.getValue().get(1));
            second.put("next", third);
            third.put("id", type.getValue().get(2));
            write(
                    "chains/" + type.getKey() + ".avro",
                    fields,
                    List.of(List.of(type.getValue().get(0), second)));
        }
        AvroInput input = AvroFiles.read(session, root + "/chains");
        assertThat(input.rows().collect().stream().distinct()).hasSize(1);
        Chain chain = new Chain(1, new Chain(2, new Chain(3, null)));
        assertThat(input.records(Chain.class).collect()).containsExactly(chain, chain);
    }

    @Test
    void partitionsAreWrittenAppendedAndPruned() {
        String directory = root + "/partitioned";
        AvroOutput<Sale> output = AvroFiles.write(session.of(List.of(new Sale(1, "a"), new Sale(2, null))), directory)
                .partitionBy("shop");
        output.saveRecords(Sale.class);
        output.mode(SaveMode.APPEND).saveRecords(Sale.class);
        Dataset<Sale> some = AvroFiles.read(session, directory)
                .where(column("shop").equalTo("a"))
                .records(Sale.class);
        assertThat(some.collect()).containsExactly(new Sale(1, "a"), new Sale(1, "a"));
        assertThat(some.explain()).contains("2 of 4 files are skipped");
    }

    private List<Integer> fingerprint(String shop) {
        return Fingerprints.of(AvroFiles.read(session, root + "/shops")
                .where(column("shop").equalTo(shop))
                .records(Sale.class));
    }

    @Test
    void predicatesThatSelectOtherFilesOfTheSameSizeHaveOtherFingerprints() throws IOException {
        write("shops/shop=a/part.avro", "{'name':'id','type':'long'}", List.of(List.of(1L)));
        write("shops/shop=b/part.avro", "{'name':'id','type':'long'}", List.of(List.of(2L)));
        assertThat(fingerprint("a")).isEqualTo(fingerprint("a")).isNotEqualTo(fingerprint("b"));
    }

    @Test
    void badFilesAndClassesAreRejected() throws IOException {
        String file = write(
                "whole.avro",
                "{'name':'id','type':'long'}",
                LongStream.range(0, 500).mapToObj(List::of).toList());
        byte[] bytes = Files.readAllBytes(Path.of(file));
        for (int length : new int[] {3, 40, bytes.length / 2, bytes.length - 1}) {
            Path cut = Files.write(root.resolve("cut" + length), Arrays.copyOf(bytes, length));
            assertThatThrownBy(
                            () -> AvroFiles.read(session, cut.toString()).rows().count())
                    .hasMessageContaining(cut.toString());
        }
        assertThatThrownBy(() -> AvroFiles.read(session, file).records(Sale.class))
                .hasMessageContaining("no column 'shop'");
        assertThatThrownBy(() -> session.csv(file).maps().count()).hasMessageContaining("AvroFiles.read");
        Path text = Files.writeString(root.resolve("text.csv"), "id,shop\n1,a\n");
        assertThatThrownBy(() -> AvroFiles.read(session, text.toString()).rows())
                .hasMessageContaining("text.csv is ");
    }
}
