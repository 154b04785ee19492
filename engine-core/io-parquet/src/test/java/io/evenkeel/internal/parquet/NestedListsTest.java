package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.apache.parquet.column.ParquetProperties.WriterVersion;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists within the elements of lists, as the library writes them, with nulls and empty lists at every depth. */
@SuppressWarnings("NullAway") // values may be null
final class NestedListsTest {

    /** The marks have the legacy layout, without a group around each element. */
    private static final MessageType COLUMNS = MessageTypeParser.parseMessageType("""
            message row {
              required int64 id;
              optional group boxes (LIST) { repeated group list { optional group element {
                optional binary label (STRING);
                optional group parts (LIST) { repeated group list { optional group element {
                  required group marks (LIST) { repeated int32 array; }
                  optional group notes (LIST) { repeated group list { optional binary element (STRING); } }
                } } }
              } } }
            }""");

    record Part(List<Integer> marks, List<String> notes) {}

    record Box(String label, List<Part> parts) {}

    record Shipment(long id, List<Box> boxes) {}

    @TempDir
    Path directory;

    private static <T> List<T> listOrNull(SplittableRandom random, int maxSize, Supplier<T> element) {
        if (random.nextInt(6) == 0) {
            return null;
        }
        List<T> list = new ArrayList<>();
        for (int left = random.nextInt(maxSize + 1); left > 0; left--) {
            list.add(random.nextInt(6) == 0 ? null : element.get());
        }
        return list;
    }

    private static Shipment shipment(long id, SplittableRandom random) {
        Supplier<Part> part = () -> new Part(
                random.ints(random.nextInt(3), 0, 99).boxed().toList(),
                listOrNull(random, 2, () -> "n" + random.nextInt(999)));
        Supplier<Box> box = () -> new Box(random.nextBoolean() ? null : "b" + id, listOrNull(random, 3, part));
        return new Shipment(id, listOrNull(random, id % 700 == 1 ? 6_000 : 4, box));
    }

    private static <T> void write(Group parent, String name, List<T> list, BiConsumer<Group, T> element) {
        Group stored = list == null ? null : parent.addGroup(name);
        for (int i = 0; list != null && i < list.size(); i++) {
            Group slot = stored.addGroup("list");
            if (list.get(i) != null) {
                element.accept(slot, list.get(i));
            }
        }
    }

    private static void writeBox(Group slot, Box box) {
        Group stored = slot.addGroup("element");
        if (box.label() != null) {
            stored.add("label", box.label());
        }
        write(stored, "parts", box.parts(), NestedListsTest::writePart);
    }

    private static void writePart(Group slot, Part part) {
        Group stored = slot.addGroup("element");
        Group marks = stored.addGroup("marks");
        part.marks().forEach(mark -> marks.add("array", mark));
        write(stored, "notes", part.notes(), (inner, note) -> inner.add("element", note));
    }

    @Test
    void allRowsAndSelectedOnesAreReadAsWritten() {
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            Seeds.each("NestedListsTest", 6, seed -> {
                SplittableRandom random = new SplittableRandom(seed);
                List<Shipment> all = LongStream.range(0, 3_000)
                        .mapToObj(id -> shipment(id, random))
                        .toList();
                Path file = GroupFile.write(
                        directory.resolve(seed + ".parquet"),
                        COLUMNS,
                        all.stream()
                                .<Consumer<Group>>map(shipment -> row -> write(
                                        row.append("id", shipment.id()),
                                        "boxes",
                                        shipment.boxes(),
                                        NestedListsTest::writeBox))
                                .toList(),
                        options -> options.withWriterVersion(
                                        random.nextBoolean() ? WriterVersion.PARQUET_1_0 : WriterVersion.PARQUET_2_0)
                                .withDictionaryEncoding(random.nextBoolean())
                                .withPageRowCountLimit(1 + random.nextInt(300))
                                .withRowGroupRowCountLimit(600 + random.nextInt(2_000)));
                ParsedFooters.assertLikeLibrary(file);

                Dataset<Shipment> scan =
                        ParquetFiles.read(session, file.toString()).records(Shipment.class);
                assertThat(scan.collect()).isEqualTo(all);
                assertThat(scan.filter(row -> row.id() % 37 == 1).collect())
                        .isEqualTo(
                                all.stream().filter(row -> row.id() % 37 == 1).toList());
                assertThat(scan.filter(row -> row.id() >= 2_500).collect()).isEqualTo(all.subList(2_500, 3_000));
            });
        }
    }
}
