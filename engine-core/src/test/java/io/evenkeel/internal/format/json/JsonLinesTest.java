package io.evenkeel.internal.format.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.BadRow;
import io.evenkeel.file.Compression;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.file.OutputDirectory;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.TextOptions;
import io.evenkeel.internal.format.text.TextSettings;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.testing.Seeds;
import io.evenkeel.text.Malformed;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lines of JSON as records and as maps, there and back. */
class JsonLinesTest {

    @TempDir
    Path directory;

    private int outputs;

    enum Kind {
        SMALL,
        LARGE
    }

    record Point(int x, @Nullable Double y) {}

    record Thing(
            long id,
            @Nullable String name,
            @Nullable Kind kind,
            @Nullable BigDecimal price,
            @Nullable LocalDate day,
            boolean good,
            @Nullable Point point,
            @Nullable List<Point> points,
            @Nullable Map<String, Integer> counts,
            @Nullable Object any) {}

    record Endless(@Nullable Endless again) {}

    record Unknown(Thread thread) {}

    private static TextOptions options(int splitBytes) {
        return TextOptions.ofFields(TextSettings.from(Configuration.empty()), 1)
                .withSplitSizes(new ByteSize(1), new ByteSize(splitBytes));
    }

    private static <R> List<R> read(JsonFileSource<R> source, RecordedTask task) throws Exception {
        List<R> rows = new ArrayList<>();
        for (int partition = 0; partition < source.partitions(); partition++) {
            try (Records<R> records = source.open(source.split(partition), task)) {
                records.forEachRemaining(rows::add);
            }
        }
        return rows;
    }

    private Path file(String text) throws Exception {
        return Files.writeString(directory.resolve("things.jsonl"), text);
    }

    private <R> List<R> records(String text, Class<R> type) throws Exception {
        return read(
                JsonFileSource.ofRecords(
                        file(text).toString(), options(1000), type, Optional.empty(), new BadRows.Refuse()),
                new RecordedTask(0, 0));
    }

    private void assertBad(String text, Class<?> type, String... parts) {
        assertThatThrownBy(() -> records(text, type)).isInstanceOfSatisfying(EngineException.class, e -> {
            assertThat(e.code()).isEqualTo(ErrorCode.MALFORMED_INPUT);
            assertThat(e.getMessage()).contains("things.jsonl: byte ").contains(parts);
        });
    }

    record Item(@Nullable Long id, @Nullable String name) {}

    record Page(List<Item> results) {}

    @Test
    void rowsInsideAnObjectAreAnErrorThatNamesTheField() throws Exception {
        String page = "{\"results\":[{\"id\":1,\"name\":\"lamp\"}]}";
        for (String text : List.of(
                page,
                page + "\n" + page,
                "{\"id\":7," + page.substring(1),
                "{\"results\":[]}",
                "{\"results\":{\"id\":1}}")) {
            assertThatThrownBy(() -> records(text, Item.class)).hasMessageContaining("nested in 'results'");
        }
        assertThat(records(page, Page.class)).containsExactly(new Page(List.of(new Item(1L, "lamp"))));
        assertThat(records(page + "\n{\"id\":2,\"name\":\"rug\"}", Item.class))
                .containsExactly(new Item(null, null), new Item(2L, "rug"));
        assertThat(records("{\"tags\":[]}\n{\"tags\":[]}", Item.class)).hasSize(2);
    }

    @Test
    void rowsMayHaveListsThatAreNotRead() throws Exception {
        assertThat(records("{\"tags\":[\"a\"]}", Item.class)).containsExactly(new Item(null, null));
        assertThat(records("{\"id\":1,\"items\":[{\"id\":5,\"name\":\"x\"}]}\n".repeat(2), Item.class))
                .containsExactly(new Item(1L, null), new Item(1L, null));
    }

    record Order(
            long id,
            @Nullable String customer,
            @Nullable String note,
            @Nullable Double discount) {}

    record FullOrder(
            List<Item> items,
            @Nullable String note,
            @Nullable Double discount) {}

    @Test
    void aSingleObjectWithAComponentThatItsNestedObjectsLackIsARow() throws Exception {
        String lines = "[{\"id\":5,\"note\":\"gift\",\"discount\":0.5}]";
        assertThat(records("{\"id\":1,\"customer\":\"Ann\",\"items\":" + lines + "}", Order.class))
                .containsExactly(new Order(1, "Ann", null, null));
        assertThat(records("{\"items\":" + lines + ",\"history\":" + lines + "}", FullOrder.class))
                .containsExactly(new FullOrder(List.of(new Item(5L, null)), null, null));
        String page = "{\"customer\":\"Ann\",\"orders\":[{\"customer\":\"Bo\"}," + lines.substring(1) + "}";
        assertThatThrownBy(() -> records(page, Order.class)).hasMessageContaining("nested in 'orders'");
    }

    private List<Item> items(String text, Optional<Condition> where) throws Exception {
        return read(
                JsonFileSource.ofRecords(
                        file(text).toString(),
                        options(1000),
                        Item.class,
                        where.map(ConditionNode::of),
                        new BadRows.Skip()),
                new RecordedTask(0, 0));
    }

    @Test
    void aTruncatedLineDoesNotHideTheLinesAfterIt() throws Exception {
        String rest = "{\"id\":7}\n".repeat(5);
        assertThat(items("{\"id\":1}{\"id\":\n" + rest, Optional.empty())).hasSize(6);
        assertThatThrownBy(() -> items("{\"id\":1}{\"id\":2}\n{\"id\":\n" + rest, Optional.empty()))
                .hasMessageContaining("not closed");
        assertThat(items("{\"id\":1}{\"id\":2}\n{\"id\":\n", Optional.empty())).hasSize(2);
    }

    @Test
    void anAbsentFieldMayBeTestedForNullButNotCompared() throws Exception {
        Condition.Column absent = Condition.column("deleted_at");
        assertThat(items("{\"id\":1}", Optional.of(absent.isNull()))).hasSize(1);
        assertThat(items("{\"id\":1}", Optional.of(absent.isNotNull()))).isEmpty();
        assertThatThrownBy(() -> items("{\"id\":1}", Optional.of(absent.isNull().or(absent.equalTo("x")))))
                .hasMessageContaining("no column 'deleted_at'");
    }

    @Test
    void aListThatIsNotClosedIsAnError() {
        for (String text :
                List.of("[\n{\"id\":1},\n", "[{\"id\":1}", "[{\"name\":\"]\"}", "[{\"id\":1}]\n[{\"id\":2}")) {
            assertThatThrownBy(() -> records(text, Item.class)).hasMessageContainingAll("things.jsonl", "not closed");
        }
    }

    @Test
    void concatenatedObjectsAreRows() throws Exception {
        for (String between : List.of("", " ", ",")) {
            assertThat(records("{\"id\":1,\"name\":\"}{\"}" + between + "{\"id\":2}\n{\"id\":3}", Item.class))
                    .containsExactly(new Item(1L, "}{"), new Item(2L, null), new Item(3L, null));
        }
    }

    @Test
    void recordsOfRecordsListsAndMaps() throws Exception {
        assertThat(records("""
            {"point":{"y":1,"x":2},"id":9007199254740993,"good":true,"unused":[{"a":[]}],"name":"a\\n\\u00e9"}

            {"id":"7","kind":"LARGE","price":1.10,"day":"2026-01-31","good":false,"points":[{"x":1},null],\
            "counts":{"b":2,"a":null},"any":[1,{"k":2.5}],"name":null}
            """, Thing.class))
                .containsExactly(
                        new Thing(
                                9007199254740993L, "a\né", null, null, null, true, new Point(2, 1.0), null, null, null),
                        new Thing(
                                7,
                                null,
                                Kind.LARGE,
                                new BigDecimal("1.10"),
                                LocalDate.of(2026, 1, 31),
                                false,
                                null,
                                java.util.Arrays.asList(new Point(1, null), null),
                                counts(),
                                List.of(1L, Map.of("k", 2.5))));
    }

    private static Map<String, Integer> counts() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        counts.put("b", 2);
        counts.put("a", null);
        return counts;
    }

    /** Numbers of each type. */
    record Numbers(Long id, Short small, Double number, BigInteger large, BigDecimal exact) {}

    @Test
    void numbersAreReadWhereNothingOfThemIsLost() throws Exception {
        Long whole = 1000L;
        assertThat(records("""
            {"id":1.0,"small":-7.00,"number":1e400,"large":1e20,"exact":1e400}
            {"id":1e3,"small":1.2e1,"number":-1e400,"large":-0.0,"exact":1.50}
            {"id":"1000","small":"5","number":"NaN","large":"12.0","exact":"1"}
            {"id":9223372036854775807.0,"small":0e9,"number":1e-400,"large":1,"exact":1}
            """, Numbers.class))
                .containsExactly(
                        new Numbers(
                                1L,
                                (short) -7,
                                Double.POSITIVE_INFINITY,
                                BigInteger.TEN.pow(20),
                                new BigDecimal("1e400")),
                        new Numbers(
                                whole, (short) 12, Double.NEGATIVE_INFINITY, BigInteger.ZERO, new BigDecimal("1.50")),
                        new Numbers(whole, (short) 5, Double.NaN, BigInteger.valueOf(12), BigDecimal.ONE),
                        new Numbers(Long.MAX_VALUE, (short) 0, 0.0, BigInteger.ONE, BigDecimal.ONE));
        for (String wrong :
                List.of("1.5", "1e-1", "1e400", "9223372036854775808.0", "1e999999999", "\"1.5\"", "\"\"")) {
            assertBad("{\"id\":" + wrong + "}", Numbers.class, "'id'", "64-bit integer");
        }
        assertBad("{\"small\":32768.0}", Numbers.class, "'small'", "integer from -32768");
        assertBad("{\"large\":1.5}", Numbers.class, "'large'", "integer");
        assertBad("{\"large\":1e999999999}", Numbers.class, "'large'", "integer");
        assertBad("{\"number\":nan}", Numbers.class, "it is not valid JSON");
    }

    record Moment(Instant at, @Nullable LocalDate day) {}

    @Test
    void datesInStringsAreReadAsThoseOfCsv() throws Exception {
        for (String at : List.of("2026-01-31T10:00:00Z", "2026-01-31 10:00:00Z", "2026-01-31T11:00:00+0100")) {
            assertThat(records("{\"at\":\"" + at + "\",\"day\":\"31.1.2026\"}", Moment.class))
                    .containsExactly(new Moment(Instant.parse("2026-01-31T10:00:00Z"), LocalDate.of(2026, 1, 31)));
        }
        assertBad("{\"day\":\"1/2/2026\"}", Moment.class, "'day'", "it can be 2026-02-01 or 2026-01-02");
    }

    @Test
    void badLinesAreToldWithFilePlaceFieldAndValue() {
        assertBad("{\"x\":1}\n{\"x\":1.5}\n", Point.class, "byte 8", "'x'", "'1.5'", "integer");
        assertBad("{\"y\":1}", Point.class, "'x'", "it is missing, but");
        assertBad("{\"x\":null}", Point.class, "'x'", "it is missing, but");
        assertBad("{\"x\":{}}", Point.class, "'x'", "{…");
        assertBad("[1]", Point.class, "the line is not an object");
        assertBad("{\"x\":1} 2", Point.class, "unexpected data after");
        assertBad("{\"x\":1", Point.class, "it is not valid JSON");
        assertBad("{\"x\":01}", Point.class, "it is not valid JSON");
        assertBad("{\"id\":1,\"good\":true,\"points\":[{\"x\":1},{\"x\":\"q\"}]}", Thing.class, "'points[1].x'", "'q'");
        assertBad("{\"id\":1,\"good\":true,\"name\":3}", Thing.class, "'name'", "'3'", "not a valid string");
        assertBad("{\"id\":1,\"good\":true,\"kind\":\"MEDIUM\"}", Thing.class, "'kind'", "constant of Kind");
        assertBad("{\"id\":1,\"good\":true,\"counts\":{\"a\":[]}}", Thing.class, "'counts.a'");
    }

    @Test
    void badLinesAreSkippedCountedAndCollected() throws Exception {
        Path file = file("{\"x\":1}\nnothing\n{\"x\":true}\n{\"x\":2}\n");
        CollectionAccumulator<BadRow> bad = new CollectionAccumulator<>(0, "bad", 10);
        RecordedTask task = new RecordedTask(0, 0);
        assertThat(read(
                        JsonFileSource.ofRecords(
                                file.toString(), options(9), Point.class, Optional.empty(), new BadRows.Collect(bad)),
                        task))
                .containsExactly(new Point(1, null), new Point(2, null));
        assertThat(task.counted().malformedInputs()).isEqualTo(2);
        assertThat(bad.value().stream().map(BadRow::place)).containsExactly("byte 8", "byte 16");
        assertThat(read(
                        JsonFileSource.ofRecords(
                                file.toString(), options(9), Point.class, Optional.empty(), new BadRows.Skip()),
                        task))
                .hasSize(2);
    }

    @Test
    void recursiveRecordsAreRead() throws Exception {
        assertThat(records("{\"again\":{\"again\":{}}}", Endless.class))
                .containsExactly(new Endless(new Endless(new Endless(null))));
    }

    @Test
    void classesThatCanNotBeReadAreRefused() {
        for (Class<?> type : List.of(String.class, Unknown.class)) {
            assertThatThrownBy(() -> records("{}", type))
                    .isInstanceOfSatisfying(
                            EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT))
                    .hasMessageContaining(type.getName());
        }
    }

    private <T> Path write(List<T> rows) throws Exception {
        OutputDirectory output =
                OutputDirectory.prepare(directory.resolve("out" + outputs++).toString(), false, List.of());
        output.commit(
                List.of(output.<T>writer(new JsonFormat<>(Malformed.KEEP), Compression.NONE)
                        .run(new IteratorRecords<>(rows.iterator()), new RecordedTask(0, 0))),
                1);
        return output.path().resolve("part-00000.jsonl");
    }

    @Test
    void recordsAreWrittenAndRead() throws Exception {
        List<Thing> things = List.of(
                new Thing(
                        1,
                        null,
                        Kind.SMALL,
                        new BigDecimal("1E+3"),
                        LocalDate.EPOCH,
                        true,
                        null,
                        List.of(),
                        Map.of(),
                        "x"),
                new Thing(
                        -1,
                        "\"\\\n\u2028",
                        null,
                        null,
                        null,
                        false,
                        new Point(1, 0.1),
                        List.of(new Point(2, -0.0)),
                        counts(),
                        3L));
        Path file = write(things);
        assertThat(read(
                        JsonFileSource.ofRecords(
                                file.toString(), options(7), Thing.class, Optional.empty(), new BadRows.Refuse()),
                        new RecordedTask(0, 0)))
                .isEqualTo(things);
    }

    @Test
    void whatJsonCanNotHoldIsRefused() {
        for (Object value : List.of(Double.NaN, Float.POSITIVE_INFINITY, new Object())) {
            assertThatThrownBy(() -> write(List.of(List.of(value)))).isInstanceOf(EngineException.class);
        }
    }

    @Test
    void anyMapsAreWrittenAndReadInAnyCut() {
        Seeds.each("JsonLinesTest", 25, seed -> {
            Random random = new Random(seed);
            List<Object> rows = new ArrayList<>();
            for (int i = random.nextInt(20); i > 0; i--) {
                rows.add(map(random, 0));
            }
            Path file = write(rows);
            for (int splitBytes : new int[] {1, 3, 50, 100_000}) {
                assertThat(read(
                                JsonFileSource.ofMaps(
                                        file.toString(), options(splitBytes), Optional.empty(), new BadRows.Refuse()),
                                new RecordedTask(0, 0)))
                        .isEqualTo(rows);
            }
        });
    }

    @Test
    void documentsHaveTheirObjectsAsRows() {
        Seeds.each("JsonLinesTest.documents", 25, seed -> {
            Random random = new Random(seed);
            List<Object> rows = new ArrayList<>();
            for (int i = random.nextInt(20); i > 0; i--) {
                rows.add(map(random, 0));
            }
            List<String> lines = Files.readAllLines(write(rows));
            for (String document : List.of(
                    "[" + String.join(",", lines) + "]",
                    "[\n" + String.join(",\r\n", lines) + "\n]\n",
                    overLines("[" + String.join(",", lines) + "]"),
                    overLines(String.join("\n", lines)))) {
                Path file = Files.write(
                        directory.resolve("things.json"),
                        document.getBytes(random.nextBoolean() ? StandardCharsets.UTF_8 : StandardCharsets.UTF_16));
                assertThat(read(
                                JsonFileSource.ofMaps(
                                        file.toString(), options(5), Optional.empty(), new BadRows.Refuse()),
                                new RecordedTask(0, 0)))
                        .as(document)
                        .isEqualTo(rows);
            }
        });
    }

    @Test
    void linesOfOtherProgramsAreRead() throws Exception {
        for (String text : List.of(
                "{\"a\":1,\n \"b\":{\"c\":2}}\n{\"a\":3,\n \"b\":{\"c\":NaN}}\n",
                "{\"a\":1,\"b\":{\"c\":2}},\n{\"a\":3,\"b\":{\"c\":NaN}},\n",
                "\u001e{\"a\":1,\"b\":{\"c\":2}}\n\u001e{\"a\":3,\"b\":{\"c\":NaN}}\n")) {
            assertThat(maps(text, new BadRows.Refuse()))
                    .as(text)
                    .containsExactly(
                            Map.of("a", 1L, "b", Map.of("c", 2L)), Map.of("a", 3L, "b", Map.of("c", Double.NaN)));
        }
        assertThat(maps("{\"a\":1,\n{\"a\":2}\n{\"a\":3}\n", new BadRows.Skip()))
                .hasSize(2);
        assertBad("// of May\n{\"id\":1}\n", Numbers.class, "maybe a (non-standard) comment?: '// of May'");
    }

    private List<Map<String, Object>> maps(String text, BadRows badRows) throws Exception {
        return read(
                JsonFileSource.ofMaps(file(text).toString(), options(1000), Optional.empty(), badRows),
                new RecordedTask(0, 0));
    }

    /** The same with a line for each value. */
    private static String overLines(String json) {
        StringBuilder text = new StringBuilder();
        boolean isInString = false;
        for (int i = 0; i < json.length(); i++) {
            char character = json.charAt(i);
            text.append(character);
            if (isInString && character == '\\') {
                text.append(json.charAt(++i));
            } else if (character == '"') {
                isInString = !isInString;
            } else if (!isInString && "{[,:".indexOf(character) >= 0) {
                text.append("\n\t ");
            }
        }
        return text.toString();
    }

    @Test
    void aDocumentThatIsCutHasABadRow() {
        assertBad("[{\"x\":1,\"y\":2},\n{\"x\":3,", Point.class, "it is not valid JSON");
        assertBad("[{\"x\":1,\"y\":2},\nnull]", Point.class, "the line is not an object");
    }

    private static Map<String, Object> map(Random random, int depth) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            map.put("k" + random.nextInt(9) + (random.nextInt(4) == 0 ? "\"é\n" : ""), value(random, depth));
        }
        return map;
    }

    @SuppressWarnings("NullAway") // a value may be null
    private static Object value(Random random, int depth) {
        return switch (random.nextInt(depth > 3 ? 6 : 8)) {
            case 0 -> null;
            case 1 -> random.nextLong();
            case 2 -> random.nextGaussian() * Math.pow(10, random.nextInt(600) - 300);
            case 3 -> random.nextBoolean();
            case 4 -> "\uD83D\uDEA2\t\u0000é\\".substring(0, 2 + random.nextInt(4)) + random.nextInt();
            case 5 -> BigInteger.ONE.shiftLeft(64 + random.nextInt(100));
            case 6 -> List.of(random.nextLong(), "x", map(random, depth + 1));
            default -> map(random, depth + 1);
        };
    }

    record Tree(
            @Nullable Tree a,
            @Nullable Tree b,
            @Nullable Tree c,
            @Nullable Tree d) {}

    /** Returns a tree with one path, which two bits per level choose. */
    private static Tree path(int bits, int depth) {
        @Nullable Tree[] children = new Tree[4];
        children[bits & 3] = depth == 0 ? null : path(bits >> 2, depth - 1);
        return new Tree(children[0], children[1], children[2], children[3]);
    }

    private long bytesAllocatedToWrite(List<Tree> trees) throws Exception {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        Path file = write(trees);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(records(Files.readString(file), Tree.class)).isEqualTo(trees);
        return allocated;
    }

    @Test
    void theWriterKeepsNoStateForEachPathOfARecursiveRecord() throws Exception {
        write(Collections.nCopies(1_000, path(0, 7))); // loads the classes
        long onePath = bytesAllocatedToWrite(Collections.nCopies(1_000, path(0, 7)));
        long manyPaths = bytesAllocatedToWrite(
                IntStream.range(0, 1_000).mapToObj(bits -> path(bits, 7)).toList());

        assertThat(manyPaths).isLessThan(onePath + (1 << 20));
    }
}
