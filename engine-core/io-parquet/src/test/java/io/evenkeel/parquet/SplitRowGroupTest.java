package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.record.Decimal;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Subtasks read ranges of a row group that together are its rows. */
@Tag("large")
class SplitRowGroupTest {

    private static final int ROWS = 60_000;

    /** Complete once the session is closed. */
    private final List<EngineEvent.TaskEnded> ends = Collections.synchronizedList(new ArrayList<>());

    record Item(long id, @Nullable String name, List<Integer> tags) implements Serializable {

        static Item of(long id) {
            return new Item(id, id % 7 == 0 ? null : "n" + id % 1000, List.of((int) id % 3));
        }
    }

    @Test
    void rangesOfARowGroupAreItsRows(@TempDir Path directory) {
        try (EngineSession session = EngineSession.builder()
                .master("local[4]")
                .config("evenkeel.stragglers.forcedRows", "9000")
                .build()) {
            String path = directory.resolve("items").toString();
            ParquetFiles.write(session.range(0, ROWS).map(Item::of).coalesce(1), path)
                    .saveRecords(Item.class);
            Dataset<Item> items = ParquetFiles.read(session, path).records(Item.class);
            List<Item> all = LongStream.range(0, ROWS).mapToObj(Item::of).toList();

            assertThat(items.map(item -> new Item(item.id(), item.name(), item.tags()))
                            .collect())
                    .isEqualTo(all);
            assertThat(items.filter(item -> item.id() >= 41_234)
                            .map(item -> item.id() + item.name())
                            .collect())
                    .isEqualTo(all.stream()
                            .skip(41_234)
                            .map(item -> item.id() + item.name())
                            .toList());

            recordTaskEnds(session);
            assertThat(items.summarize(Aggregators.sumLong(Item::id))).contains((long) ROWS * (ROWS - 1) / 2);
        }
        assertThat(ends)
                .filteredOn(end -> end.task().attempt().isSubtask())
                .hasSizeGreaterThan(3)
                .allMatch(end -> end.metrics().bytesRead() > 0);
        assertThat(ends.stream().mapToLong(end -> end.metrics().recordsRead()).sum())
                .isEqualTo(ROWS);
    }

    record Note(
            int author,
            String text,
            @Decimal(precision = 9, scale = 2) BigDecimal fee) {

        static Note of(long id) {
            byte[] text = new byte[150];
            new SplittableRandom(id).nextBytes(text);
            return new Note((int) id % 3, Base64.getEncoder().encodeToString(text), BigDecimal.valueOf(id, 2));
        }
    }

    record Total(int author, long hashes, BigDecimal fees) {}

    @Test
    void subtasksShareLargePagesAndSumDecimalsThemselves(@TempDir Path directory) {
        int rows = 20_000;
        try (EngineSession session = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.stragglers.forcedRows", "200")
                .build()) {
            String path = directory.resolve("notes").toString();
            ParquetFiles.write(session.range(0, rows).map(Note::of).coalesce(1), path)
                    .saveRecords(Note.class);
            recordTaskEnds(session);
            Total[] expected = new Total[3];
            Arrays.setAll(expected, author -> new Total(author, 0, BigDecimal.ZERO));
            LongStream.range(0, rows).mapToObj(Note::of).forEach(note -> {
                Total sum = expected[note.author()];
                expected[note.author()] = new Total(
                        note.author(),
                        sum.hashes() + note.text().hashCode(),
                        sum.fees().add(note.fee()));
            });

            assertThat(ParquetFiles.read(session, path)
                            .records(Note.class)
                            .aggregateBy(
                                    FieldAggregators.key(Note::author),
                                    FieldAggregators.sumLong(note -> note.text().hashCode()),
                                    FieldAggregators.sumDecimal(Note::fee),
                                    Total::new)
                            .collect())
                    .containsExactlyInAnyOrder(expected);
        }
        List<Long> bytes = ends.stream()
                .filter(end -> end.task().attempt().isSubtask())
                .map(end -> end.metrics().bytesRead())
                .sorted()
                .toList();
        assertThat(bytes).hasSizeGreaterThan(50);
        // The first subtask of a later page reads it, and so may one after a garbage collection.
        assertThat(bytes.get(bytes.size() - 1)).isGreaterThan(1 << 19);
        assertThat(bytes.get(bytes.size() / 2)).isLessThan(1 << 19);
        assertThat(ends.stream().mapToLong(end -> end.metrics().recordsRead()).sum())
                .isEqualTo(rows);
    }

    @Test
    void aTaskReadsTheStartOfALargeRowGroupItself(@TempDir Path directory) {
        int rows = 60_000;
        try (EngineSession session = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.default.parallelism", "1")
                .config("evenkeel.stragglers.forcedRows", "9000")
                .build()) {
            String path = directory.resolve("notes").toString();
            ParquetFiles.write(session.range(0, rows).map(Note::of).coalesce(1), path)
                    .rowGroupSize(ByteSize.ofMib(5))
                    .saveRecords(Note.class);
            recordTaskEnds(session);

            assertThat(ParquetFiles.read(session, path)
                            .records(Note.class)
                            .map(note -> note.fee() + note.text())
                            .collect())
                    .isEqualTo(LongStream.range(0, rows)
                            .mapToObj(Note::of)
                            .map(note -> note.fee() + note.text())
                            .toList());
        }
        assertThat(ends).anyMatch(end -> end.task().attempt().isSubtask());
        assertThat(ends)
                .filteredOn(end -> !end.task().attempt().isSubtask())
                .singleElement()
                .satisfies(end -> assertThat(end.metrics().bytesRead()).isGreaterThan(3 << 19));
    }

    record Reading(long id, long value) {}

    /** The minimum time turns off the rules that measure, and leaves those that count rows. */
    @Test
    void aSelectiveFilterMakesNoStragglersOfEqualTasks(@TempDir Path directory) {
        int files = 6;
        long rowsPerFile = 200_000;
        try (EngineSession session = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.default.parallelism", String.valueOf(files))
                .config("evenkeel.text.minSplitSize", "1k")
                .config("evenkeel.stragglers.minRemaining", "1h")
                .build()) {
            String path = directory.resolve("readings").toString();
            ParquetFiles.write(session.range(0, files * rowsPerFile).map(id -> new Reading(id, 3)), path)
                    .saveRecords(Reading.class);
            recordTaskEnds(session);

            assertThat(ParquetFiles.read(session, path)
                            .records(Reading.class)
                            .filter(reading -> reading.id() % 100 == 0)
                            .summarize(Aggregators.sumLong(Reading::value)))
                    .contains(3L * files * rowsPerFile / 100);
        }
        assertThat(ends)
                .hasSizeGreaterThanOrEqualTo(files)
                .noneMatch(end -> end.task().attempt().isSubtask());
    }

    private void recordTaskEnds(EngineSession session) {
        session.addListener(event -> {
            if (event instanceof EngineEvent.TaskEnded ended) {
                ends.add(ended);
            }
        });
    }
}
