package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.CsvReader;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JsonReader;
import io.evenkeel.error.EngineException;
import io.evenkeel.file.BadRow;
import io.evenkeel.file.Compression;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.text.Malformed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whole jobs on JSON lines, packed text, object files and binary files. */
@Timeout(120)
class FileFormatsTest {

    @TempDir
    private Path directory;

    @TempDir
    private Path scratch;

    record Item(int id, List<String> tags, @Nullable Item2 more) {}

    record Item2(double weight) {}

    private TestCluster cluster() {
        return TestCluster.of(2, 2, scratch, "evenkeel.text.minSplitSize", "1b", "evenkeel.text.maxSplitSize", "2k");
    }

    private static List<Item> items(int count) {
        List<Item> items = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            items.add(new Item(i, List.of("a\n" + i, "é"), i % 3 == 0 ? null : new Item2(i / 7.0)));
        }
        return items;
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    @Test
    void jsonThereAndBack() throws IOException {
        List<Item> items = items(800);
        try (TestCluster cluster = cluster()) {
            EngineSession session = cluster.session();
            session.of(items).writeJson(path("items")).save();
            Dataset<Item> read = session.json(path("items")).records(Item.class);
            assertThat(read.numPartitions()).isGreaterThan(10);
            assertThat(read.collect()).isEqualTo(items);
            assertThat(session.json(path("items")).maps().take(2).get(1))
                    .isEqualTo(Map.of("id", 1L, "tags", List.of("a\n1", "é"), "more", Map.of("weight", 1 / 7.0)));
            read.writeJson(path("packed"))
                    .compression(Compression.BZIP2)
                    .overwrite(true)
                    .save();
            assertThat(session.json(path("packed")).records(Item.class).count()).isEqualTo(800);
            Path bad = Files.writeString(directory.resolve("bad.jsonl"), "{\"id\":1,\"tags\":[]}\n{}\n");
            CollectionAccumulator<BadRow> rows = session.collectionAccumulator("bad");
            assertThat(session.json(bad.toString())
                            .malformed(Malformed.REFUSE)
                            .minPartitions(1)
                            .collectBadRows(rows)
                            .records(Item.class)
                            .count())
                    .isEqualTo(1);
            assertThat(rows.value()).hasSize(1);
            assertThat(session.json(bad.toString())
                            .skipBadRows()
                            .records(Item.class)
                            .count())
                    .isEqualTo(1);
        }
    }

    record Order(long id, Optional<String> note) {}

    @Test
    void anObjectThatLooksLikeAWrapperIsARowOnRequest() throws IOException {
        Files.writeString(directory.resolve("order.json"), "{\"id\":1,\"items\":[{\"id\":5,\"note\":\"gift\"}]}");
        try (TestCluster cluster = cluster()) {
            JsonReader reader = cluster.session().json(path("order.json"));
            assertThatThrownBy(() -> reader.records(Order.class)).hasMessageContaining("topLevelRows()");
            assertThat(reader.topLevelRows()
                            .minPartitions(1)
                            .records(Order.class)
                            .map(Order::id)
                            .collect())
                    .containsExactly(1L);
        }
    }

    @Test
    void copiesOfTheHeaderAreBadRowsInEveryReader() throws IOException {
        try (TestCluster cluster = cluster()) {
            for (String header : List.of("code,label", "\"code\",\"label\"", ",code,label", "code,label,label")) {
                String row = header.split(",", -1).length == 2 ? "c,c\n" : "c,c,c\n";
                String text = "\uFEFF" + header + "\n" + row + "\uFEFF" + header + "\n" + row + header + "\r\n" + row
                        + header;
                Files.writeString(directory.resolve("joined.csv"), text);
                CsvReader reader = cluster.session().csv(path("joined.csv"));
                assertThatThrownBy(() -> reader.rows().collect()).hasMessageContaining("repeats the column names");
                assertThat(reader.skipBadRows().rows("code").collect()).isEqualTo(Collections.nCopies(3, List.of("c")));
                assertThat(reader.skipBadRows()
                                .records(Label.class)
                                .filter(label -> !label.code().isEmpty())
                                .map(Label::code)
                                .collect())
                        .containsExactly("c", "c", "c");
            }
        }
    }

    record Label(String code, String label) {}

    record Due(int id, LocalDate day) {}

    @Test
    void aDateWithPointsAndTheMonthFirstIsNotSkipped() throws IOException {
        Files.writeString(directory.resolve("due.csv"), "id,day\n1,01.02.2026\n2,02.13.2026\n3,31.31.2026\n");
        try (TestCluster cluster = cluster()) {
            CsvReader reader = cluster.session().csv(path("due.csv")).skipBadRows();
            assertThatThrownBy(() -> reader.records(Due.class).collect()).hasMessageContaining("MM.dd.yyyy");
            assertThat(reader.dateFormat("MM.dd.yyyy").records(Due.class).collect())
                    .containsExactly(new Due(1, LocalDate.of(2026, 1, 2)), new Due(2, LocalDate.of(2026, 2, 13)));
        }
    }

    @Test
    void packedTextThereAndBack() {
        try (TestCluster cluster = cluster()) {
            EngineSession session = cluster.session();
            for (Compression compression : Compression.values()) {
                String output = path("text" + compression.suffix());
                session.range(0, 1000)
                        .writeText(output)
                        .compression(compression)
                        .save();
                assertThat(session.textFile(output).map(Long::valueOf).collect())
                        .hasSize(1000)
                        .isSorted();
            }
        }
    }

    @Test
    void objectsThereAndBack() throws IOException {
        List<Item> items = items(500);
        try (TestCluster cluster = cluster()) {
            cluster.session().of(items).saveAsObjectFile(path("objects"));
        }
        try (TestCluster cluster = cluster()) {
            EngineSession session = cluster.session();
            Dataset<Item> read = session.objectFile(path("objects"));
            assertThat(read.map(Item::id).collect()).isSorted().hasSize(500);
            assertThat(read.collect()).isEqualTo(items);
            assertThatThrownBy(() -> read.saveAsObjectFile(path("objects"))).isInstanceOf(EngineException.class);
            Path part = directory.resolve("objects/part-00003");
            byte[] bytes = Files.readAllBytes(part);
            bytes[bytes.length / 2] ^= 1;
            Files.write(part, bytes);
            assertThatThrownBy(read::count).isInstanceOf(EngineException.class).hasMessageContaining("part-00003");
            Files.delete(part);
            assertThatThrownBy(() -> session.objectFile(path("objects")))
                    .isInstanceOf(EngineException.class)
                    .hasMessageContaining("part-00004 was found where part-00003");
            Files.delete(directory.resolve("objects/_SUCCESS"));
            assertThatThrownBy(() -> session.objectFile(path("objects/part-0000[0-2]")))
                    .isInstanceOf(EngineException.class)
                    .hasMessageContaining("_SUCCESS");
        }
    }

    @Test
    void aMissingLastObjectFileIsAnError() throws IOException {
        try (TestCluster cluster = cluster()) {
            EngineSession session = cluster.session();
            Dataset<Long> rows = session.range(0, 100).repartition(3);
            rows.saveAsObjectFile(path("objects"));
            rows.checkpoint(path("checkpoint"));
            rows.keyBy(n -> n).saveBucketed(path("buckets"), 3);
            for (String name : List.of("objects", "checkpoint", "buckets")) {
                long inTwo = session.objectFile(path(name) + "/part-0000[01]").count();
                Files.delete(directory.resolve(name).resolve("part-00002"));
                for (String input : List.of(path(name), path(name) + "/part-*")) {
                    assertThatThrownBy(() -> session.objectFile(input))
                            .isInstanceOf(EngineException.class)
                            .hasMessageContainingAll("3 parts", "part-00002 is missing");
                }
                Files.delete(directory.resolve(name).resolve("_parts-3"));
                assertThat(session.objectFile(path(name)).count()).isEqualTo(inTwo);
            }
        }
    }

    @Test
    void whatIsNoObjectFileIsNamed() throws IOException {
        Path part = directory.resolve("objects/part-00002");
        try (TestCluster cluster = cluster()) {
            EngineSession session = cluster.session();
            session.of(items(50)).saveAsObjectFile(path("objects"));
            assertThat(session.objectFile(path("objects")).explain())
                    .contains("object files (detected from magic bytes), 50 rows");
            assertThatThrownBy(() -> session.textFile(path("objects"))).hasMessageContaining("session.objectFile(…)");
            byte[] whole = Files.readAllBytes(part);
            for (int length = 0; length < whole.length; length++) {
                Files.write(part, Arrays.copyOf(whole, length));
                assertObjectsRefused(session, length == 0 ? "is empty" : "is truncated or has a corrupt footer");
            }
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            try (OutputStream out = new GZIPOutputStream(packed)) {
                out.write(whole);
            }
            Files.write(part, packed.toByteArray());
            assertObjectsRefused(session, "is compressed with gzip; it contains an object file");
            Files.writeString(part, "id,name\n1,a\n");
            assertObjectsRefused(session, "is text, and not an object file; read it with session.csv");
        }
    }

    private void assertObjectsRefused(EngineSession session, String problem) {
        assertThatThrownBy(() -> session.objectFile(path("objects")))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("part-00002")
                .hasMessageContaining(problem);
    }

    @Test
    void wholeFilesAndRecords() throws IOException {
        Files.createDirectory(directory.resolve("files"));
        for (int i = 0; i < 20; i++) {
            Files.writeString(directory.resolve("files").resolve("f" + i % 10 + i / 10), "é".repeat(i * 100));
        }
        try (TestCluster cluster = cluster()) {
            EngineSession session = cluster.session();
            List<Pair<String, String>> texts =
                    session.binary(path("files")).minPartitions(4).texts().collect();
            assertThat(texts).hasSize(20);
            assertThat(texts.get(3)).isEqualTo(new Pair<>(path("files/f11"), "é".repeat(1100)));
            assertThat(session.binary(path("files"))
                            .files()
                            .mapValues(bytes -> bytes.length)
                            .values()
                            .collect())
                    .contains(0, 3800)
                    .hasSize(20);
            assertThat(session.binary(path("files")).texts().explain()).contains("(uncompressed)");
            Dataset<byte[]> records = session.binary(path("files")).records(200);
            assertThat(records.explain()).contains("(uncompressed)");
            assertThat(records.numPartitions()).isGreaterThan(10);
            assertThat(records.count()).isEqualTo(190);
        }
    }
}
