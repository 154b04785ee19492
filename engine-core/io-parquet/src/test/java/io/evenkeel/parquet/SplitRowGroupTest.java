package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Subtasks read ranges of a row group that together are its rows. */
class SplitRowGroupTest {

    private static final int ROWS = 60_000;

    record Item(long id, @Nullable String name, List<Integer> tags) implements Serializable {

        static Item of(long id) {
            return new Item(id, id % 7 == 0 ? null : "n" + id % 1000, List.of((int) id % 3));
        }
    }

    @Test
    void rangesOfARowGroupAreItsRows(@TempDir Path directory) {
        List<EngineEvent.TaskEnded> ends = Collections.synchronizedList(new ArrayList<>());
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

            session.addListener(event -> {
                if (event instanceof EngineEvent.TaskEnded ended) {
                    ends.add(ended);
                }
            });
            assertThat(items.summarize(Aggregators.sumLong(Item::id))).contains((long) ROWS * (ROWS - 1) / 2);
        }
        assertThat(ends)
                .filteredOn(end -> end.task().attempt().isSubtask())
                .hasSizeGreaterThan(3)
                .allMatch(end -> end.metrics().bytesRead() > 0);
        assertThat(ends.stream().mapToLong(end -> end.metrics().recordsRead()).sum())
                .isEqualTo(ROWS);
    }

    record Reading(long id, long value) {}

    /** The minimum time turns off the rules that measure, and leaves those that count rows. */
    @Test
    void aSelectiveFilterMakesNoStragglersOfEqualTasks(@TempDir Path directory) {
        int files = 6;
        long rowsPerFile = 200_000;
        List<EngineEvent.TaskEnded> ends = Collections.synchronizedList(new ArrayList<>());
        try (EngineSession session = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.default.parallelism", String.valueOf(files))
                .config("evenkeel.text.minSplitSize", "1k")
                .config("evenkeel.stragglers.minRemaining", "1h")
                .build()) {
            String path = directory.resolve("readings").toString();
            ParquetFiles.write(session.range(0, files * rowsPerFile).map(id -> new Reading(id, 3)), path)
                    .saveRecords(Reading.class);
            session.addListener(event -> {
                if (event instanceof EngineEvent.TaskEnded ended) {
                    ends.add(ended);
                }
            });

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
}
