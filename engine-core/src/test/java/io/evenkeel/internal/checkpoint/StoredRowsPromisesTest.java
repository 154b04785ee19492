package io.evenkeel.internal.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.checkpoint.ChangingRecords.Cents;
import io.evenkeel.internal.checkpoint.ChangingRecords.Shout;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.file.LocalTarget;
import io.evenkeel.internal.format.file.OutputDirectory;
import io.evenkeel.internal.format.file.OutputFiles;
import io.evenkeel.internal.format.file.WrittenPart;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.promise.PromiseList;
import io.evenkeel.testing.stored.JdkValues;
import io.evenkeel.testing.stored.StoredRows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What earlier releases stored is read as it was: {@code src/test/stored} has a directory for each format, whose files hold
 * {@link StoredRows}. What the present format lacks there, a new codec say, is written as new promises are.
 */
class StoredRowsPromisesTest {

    private static final Path STORED = PromiseList.module("engine-core").resolve("src/test/stored");
    private static final int BUCKETS = 4;

    @Test
    void everyCodecReadsWhatItWrote() throws Exception {
        check("codecs", StoredRows.codecs(), Map.of());
    }

    @Test
    void recordsAreReadWithTheCodecsChosenForTheirComponents() throws Exception {
        check("records", StoredRows.records(), Map.of());
    }

    @Test
    void javaSerializationIsRead() throws Exception {
        check("java", StoredRows.serialized(), Map.of("evenkeel.serializer", "java"));
    }

    @Test
    void classesRegisteredWithKryoKeepTheirNumbers() throws Exception {
        String classes = StoredRows.Visit.class.getName() + "," + StoredRows.Colour.class.getName();

        check("kryo", StoredRows.serialized(), Map.of("evenkeel.kryo.classesToRegister", classes));
    }

    @Test
    void kryoValuesWithoutAFormatMarkerAreRead() throws Exception {
        compare(STORED.resolve("legacy-kryo"), List.of(List.of(), JdkValues.rows()), Map.of());
    }

    @Test
    void kryoValuesWithAFormatMarkerAreRead() throws Exception {
        check("jdk-values", List.of(JdkValues.rows()), Map.of());
    }

    /** The file holds 100 and "a!". The release that wrote it also ran the constructors again when it read them. */
    @Test
    void recordsThatTheirConstructorChangesAreReadAsBefore() throws Exception {
        List<Object> rows = List.of(new Cents(100), new Pair<>("key", new Shout(1, "a!")), List.of(new Cents(100)));
        compare(STORED.resolve("changing-records"), List.of(rows), Map.of());
    }

    @Test
    void recordsThatTheirConstructorChangesAreNotWritten(@TempDir Path directory) {
        List<Object> rows = List.of(new Cents(0), List.of(new Cents(1)));
        assertThatThrownBy(() -> write(directory, 0, rows, new RecordedTask(0, 0)))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("Cents changes component amount from 100 to 10000");
    }

    @Test
    void keysLieInTheirBuckets() throws Exception {
        List<List<Object>> buckets = new ArrayList<>();
        for (int i = 0; i < BUCKETS; i++) {
            buckets.add(new ArrayList<>());
        }
        for (Pair<Object, Object> pair : StoredRows.buckets()) {
            buckets.get(StructuralHash.reducer(StructuralHash.hash(pair.key()), BUCKETS))
                    .add(pair);
        }
        check("buckets", buckets, Map.of());
    }

    @Test
    void refusesTheFormatOfANewerVersionByName(@TempDir Path directory) throws Exception {
        Path file = write(directory, 0, List.of("row"), new RecordedTask(0, 0));
        byte[] bytes = Files.readAllBytes(file);
        bytes[Long.BYTES - 1]++;
        Files.write(file, bytes);

        assertThatThrownBy(() -> CheckpointSource.ofDirectory(directory.toString()))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining(
                        "%s was written by a newer version of Evenkeel: format %d, this one reads up to %d",
                        file, CheckpointFormat.VERSION + 1, CheckpointFormat.VERSION);
    }

    private static void check(String kind, List<List<Object>> partitions, Map<String, String> settings)
            throws Exception {
        for (int format = 1; format <= CheckpointFormat.VERSION; format++) {
            Path directory = STORED.resolve("format-" + format).resolve(kind);
            for (int i = 0; i < partitions.size(); i++) {
                RecordedTask task = new RecordedTask(i, 0, Configuration.of(settings));
                boolean stored = Files.exists(directory.resolve(WrittenPart.fileName(new PartitionIndex(i))));
                if (!stored && format == CheckpointFormat.VERSION) {
                    if (!PromiseList.adds()) {
                        fail(
                                "%s has no partition %d yet: %s%n%s",
                                directory, i, partitions.get(i), PromiseList.HOW_TO_ADD);
                    }
                    write(directory, i, partitions.get(i), task);
                }
            }
            compare(directory, partitions, settings);
        }
    }

    private static void compare(Path directory, List<List<Object>> partitions, Map<String, String> settings)
            throws Exception {
        CheckpointSource source = CheckpointSource.ofDirectory(directory.toString());
        CheckpointSource rows = directory.endsWith("buckets") ? source.asBuckets() : source;
        for (int i = 0; i < rows.partitions(); i++) {
            List<@Nullable Object> read = new ArrayList<>();
            try (Records<Object> records =
                    rows.open(rows.split(i), new RecordedTask(i, 0, Configuration.of(settings)))) {
                records.forEachRemaining(read::add);
            }
            assertThat(read)
                    .as("partition %d of %s", i, directory)
                    .usingElementComparator((one, other) -> StructuralEquality.equals(one, other) ? 0 : 1)
                    .containsExactlyElementsOf(partitions.get(i));
        }
    }

    private static Path write(Path directory, int partition, List<Object> rows, RecordedTask task) throws Exception {
        Path attempts = Files.createDirectories(directory.resolve(OutputDirectory.ATTEMPTS));
        WrittenPart part = new CheckpointOutput(new LocalTarget(directory.toUri(), OutputFiles.ofTheOwner()))
                .run(new IteratorRecords<>(rows.iterator()), task);
        Files.move(attempts.resolve(part.pending().get(0).ticket()), directory.resolve(part.fileName()));
        Files.delete(attempts);
        Path complete = directory.resolve(OutputDirectory.SUCCESS);
        if (!Files.exists(complete)) {
            Files.createFile(complete);
        }
        return directory.resolve(WrittenPart.fileName(new PartitionIndex(partition)));
    }
}
