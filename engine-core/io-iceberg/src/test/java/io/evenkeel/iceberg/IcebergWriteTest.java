package io.evenkeel.iceberg;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.exec.operator.SourcePosition;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Save modes, upserts, file sizes, reruns and concurrent writers. */
@Tag("large")
class IcebergWriteTest extends TableFixture {

    record Sale(long id, @Nullable String shop, @Nullable String note) {}

    record Boxed(@Nullable Long id) {}

    private static Sale sale(long id, String note) {
        return new Sale(id, "shop" + id % 3, note);
    }

    private IcebergOutput<Sale> write(String table, Sale... sales) {
        return IcebergTables.write(session.of(List.of(sales)), table);
    }

    private List<Sale> read(String table) {
        return IcebergTables.read(session, table).records(Sale.class).collect();
    }

    private String table() {
        String table = newLocation();
        write(table, sale(0, "old"), sale(1, "old"), sale(3, "old"))
                .partitionBy("shop")
                .saveRecords(Sale.class);
        return table;
    }

    record Visit(long id, int shop) {}

    record Visitor(long id) {}

    @Test
    void filesKeepTheirPartitionValuesAfterTheColumnIsDropped() {
        for (String version : List.of("2", "3")) {
            String table = newLocation();
            IcebergTables.write(session.of(List.of(new Visit(1, 7), new Visit(2, 7))), table)
                    .partitionBy("shop")
                    .tableProperty("format-version", version)
                    .saveRecords(Visit.class);
            IcebergTables.write(session.of(List.of(new Visit(2, 8))), table)
                    .upsertBy("id")
                    .saveRecords(Visit.class);
            load(table).updateSpec().removeField("shop").commit();
            load(table).updateSchema().deleteColumn("shop").commit();

            IcebergOutput<Visitor> write = IcebergTables.write(session.of(List.of(new Visitor(3))), table);
            write.mode(SaveMode.APPEND).saveRecords(Visitor.class);
            assertThat(IcebergTables.read(session, table).records(Visitor.class).collect())
                    .containsExactlyInAnyOrder(new Visitor(1), new Visitor(2), new Visitor(3));
            for (IcebergOutput<Visitor> deleting : List.of(
                    write.upsertBy("id"), write.overwriteWhere(column("id").equalTo(1)))) {
                assertThatThrownBy(() -> deleting.saveRecords(Visitor.class))
                        .hasMessageContaining("partitioned by shop, whose column was dropped");
            }

            write.mode(SaveMode.OVERWRITE).saveRecords(Visitor.class);
            write.upsertBy("id").saveRecords(Visitor.class);
            assertThat(IcebergTables.read(session, table).records(Visitor.class).collect())
                    .containsExactly(new Visitor(3));
        }
    }

    @Test
    void saveModes() {
        String table = table();
        assertThatThrownBy(() -> write(table).saveRecords(Sale.class)).hasMessageContaining("exists");
        write(table, sale(6, "new")).mode(SaveMode.OVERWRITE_PARTITIONS).saveRecords(Sale.class);
        write(table).mode(SaveMode.OVERWRITE_PARTITIONS).saveRecords(Sale.class);
        assertThat(read(table)).containsExactlyInAnyOrder(sale(1, "old"), sale(6, "new"));

        write(table, sale(4, "new"))
                .overwriteWhere(column("shop").equalTo("shop1"))
                .saveRecords(Sale.class);
        assertThat(read(table)).containsExactlyInAnyOrder(sale(4, "new"), sale(6, "new"));
        assertThat(files(table))
                .as("whole files are dropped")
                .allMatch(file -> file.deletes().isEmpty())
                .hasSize(2);

        IcebergTables.write(
                        IcebergTables.read(session, table).records(Sale.class).filter(sale -> sale.id() == 4), table)
                .mode(SaveMode.OVERWRITE)
                .saveRecords(Sale.class);
        assertThat(read(table)).containsExactly(sale(4, "new"));

        load(table).updateSpec().addField("note").commit();
        assertThatThrownBy(
                        () -> write(table).mode(SaveMode.OVERWRITE_PARTITIONS).saveRecords(Sale.class))
                .hasMessageContaining("earlier partitioning");
        assertThatThrownBy(() ->
                        write(table).mode(SaveMode.APPEND).partitionBy("id").saveRecords(Sale.class))
                .hasMessageContaining("it is partitioned by");
    }

    @Test
    void anUpsertMovesRowsBetweenPartitionsAndMatchesNull() {
        String table = table();
        Sale moved = new Sale(3, null, "moved");
        write(table, moved).upsertBy("id").saveRecords(Sale.class);
        assertThat(read(table)).containsExactlyInAnyOrder(sale(0, "old"), sale(1, "old"), moved);

        Sale again = new Sale(3, null, "again");
        write(table, again, sale(0, "new")).upsertBy("shop", "id").saveRecords(Sale.class);
        assertThat(read(table)).containsExactlyInAnyOrder(sale(0, "new"), sale(1, "old"), again);
        assertThat(files(table))
                .as("earlier deletes are merged")
                .allMatch(file -> file.deletes().size() <= 1);
    }

    @Test
    void aFailedWriteLeavesNoFiles() throws IOException {
        String table = table();
        List<Path> before = parquetFiles(table);
        assertThatThrownBy(() -> write(table, sale(1, "a"), sale(2, "b"), sale(1, "c"))
                        .upsertBy("id")
                        .saveRecords(Sale.class))
                .hasMessageContaining("several rows of the upsert have the key [id] = 1");
        assertThatThrownBy(() -> IcebergTables.write(
                                session.of(List.of(new Boxed(1L), new Boxed(null)))
                                        .coalesce(1),
                                table)
                        .mode(SaveMode.APPEND)
                        .saveRecords(Boxed.class))
                .hasMessageContaining("required");
        assertThat(parquetFiles(table)).isEqualTo(before);
        assertThat(load(table).snapshots()).hasSize(1);
    }

    @Test
    void aHotPartitionIsWrittenBySeveralTasksAndASmallOneGetsOneFile() {
        String table = newLocation();
        Dataset<Sale> sales = session.range(0, 200_000)
                .repartition(8)
                .map(id -> new Sale(
                        id,
                        id % 100 == 0 ? "shop" + id / 100 % 5 : "hot",
                        new UUID(id * 0x9E3779B97F4A7C15L, id * 0xD1342543DE82EF95L).toString()));
        IcebergTables.write(sales, table).partitionBy("shop").saveRecords(Sale.class);

        Map<String, Long> files = files(table).stream()
                .collect(Collectors.groupingBy(file -> file.partition().get(0, String.class), Collectors.counting()));
        assertThat(files.remove("hot")).isBetween(2L, 16L);
        assertThat(files.values()).hasSize(5).containsOnly(1L);
        assertThat(IcebergTables.read(session, table).records(Sale.class).count())
                .isEqualTo(200_000);
    }

    @Test
    void filesHaveTheTargetSizeAndStatistics() {
        String table = newLocation();
        Dataset<Sale> sales = session.range(0, 20_000)
                .coalesce(1)
                .map(id -> sale(id, new UUID(id * 0x9E3779B97F4A7C15L, id).toString()));
        IcebergTables.write(sales, table).targetFileSize(ByteSize.ofKib(64)).saveRecords(Sale.class);

        assertThat(files(table))
                .hasSizeGreaterThan(2)
                .allMatch(file -> file.file().fileSizeInBytes() < 128 << 10);
        assertThat(IcebergTables.read(session, table)
                        .where(column("id").equalTo(7))
                        .rows()
                        .explain())
                .contains(" 1 of ");
    }

    @Test
    void concurrentWritersLoseNothingAndARunIsCommittedOnce() throws Exception {
        String table = newLocation();
        List<Callable<Boolean>> writers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            long id = 10L + i;
            writers.add(() -> write(table, sale(1, "once"))
                    .mode(SaveMode.APPEND)
                    .runId("same")
                    .saveRecords(Sale.class));
            writers.add(() -> write(table, sale(5, "contested"), sale(id, "own"))
                    .upsertBy("id")
                    .saveRecords(Sale.class));
        }
        ExecutorService threads = Executors.newFixedThreadPool(writers.size());
        int committed = 0;
        try {
            for (Future<Boolean> result : threads.invokeAll(writers)) {
                committed += result.get() ? 1 : 0;
            }
        } finally {
            threads.shutdown();
        }
        assertThat(committed).isEqualTo(4);
        assertThat(read(table).stream().map(Sale::id)).containsExactlyInAnyOrder(1L, 5L, 10L, 11L, 12L);
        assertThat(write(table, sale(1, "once"))
                        .mode(SaveMode.APPEND)
                        .runId("same")
                        .saveRecords(Sale.class))
                .isFalse();
    }

    @Test
    void theRunOfASourceIsCommittedWithItsRows() {
        String table = table();
        List<String> calls = new ArrayList<>();
        Dataset<Sale> rows = session.read(new Resumable("run", calls));
        assertThat(IcebergTables.write(rows, table).mode(SaveMode.APPEND).saveRecords(Sale.class))
                .isTrue();
        assertThat(calls).containsExactly("commitWith", "moveOn");

        // The program ended before it had moved on, and the snapshot has expired since.
        write(table).mode(SaveMode.APPEND).saveRecords(Sale.class);
        load(table).expireSnapshots().expireOlderThan(Long.MAX_VALUE).commit();
        assertThat(IcebergTables.write(rows, table).mode(SaveMode.APPEND).saveRecords(Sale.class))
                .isFalse();
        assertThat(calls).containsExactly("commitWith", "moveOn", "moveOn");
        assertThat(read(table)).hasSize(4);
        assertThatThrownBy(() -> IcebergTables.write(rows, table)
                        .mode(SaveMode.OVERWRITE)
                        .saveRecords(Sale.class))
                .hasMessageContaining("earlier runs");
    }

    @Test
    void aRunOfASourceThatALaterRunHasOvertakenIsNotCommittedAgain() {
        String table = table();
        for (String run : List.of("first", "second", "first")) {
            IcebergTables.write(session.read(new Resumable(run, new ArrayList<>())), table)
                    .mode(SaveMode.APPEND)
                    .saveRecords(Sale.class);
        }
        assertThat(read(table)).filteredOn(sale(9, "message")::equals).hasSize(2);
    }

    @Test
    void theSmallestKeyOfATruncatedColumnIsFoundAndReplaced() {
        record Entry(long id) {}
        String table = newLocation();
        Dataset<Entry> rows = session.of(List.of(new Entry(Long.MIN_VALUE), new Entry(5)));
        for (int i = 0; i < 2; i++) {
            IcebergTables.write(rows, table)
                    .partitionBy("truncate(10, id)")
                    .upsertBy("id")
                    .saveRecords(Entry.class);
        }
        IcebergInput input = IcebergTables.read(session, table);
        assertThat(input.where(column("id").atLeast(Long.MIN_VALUE)).rows().count())
                .isEqualTo(2);
        assertThat(input.where(column("id").lessThan(0)).records(Entry.class).collect())
                .containsExactly(new Entry(Long.MIN_VALUE));
        assertThat(input.where(column("id").atLeast(0)).records(Entry.class).collect())
                .containsExactly(new Entry(5));
    }

    /** A source whose pending run has one row. */
    private record Resumable(String run, List<String> calls) implements RowSource<Sale>, SourcePosition {
        @Override
        public String describe() {
            return name();
        }

        @Override
        public int partitions() {
            return 1;
        }

        @Override
        public Optional<SourcePosition> position() {
            return Optional.of(this);
        }

        @Override
        public Serializable split(int partition) {
            return partition;
        }

        @Override
        public Records<Sale> open(Serializable split, TaskContext context) {
            return new IteratorRecords<>(List.of(sale(9, "message")).iterator());
        }

        @Override
        public String name() {
            return "topic";
        }

        @Override
        public void commitWith(Optional<String> place) {
            calls.add("commitWith");
        }

        @Override
        public void moveOn() {
            calls.add("moveOn");
        }
    }
}
