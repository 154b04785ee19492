package io.evenkeel.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.delta.DeltaOutput;
import io.evenkeel.delta.DeltaTables;
import io.evenkeel.error.EngineException;
import io.evenkeel.file.SaveMode;
import io.evenkeel.iceberg.IcebergOutput;
import io.evenkeel.iceberg.IcebergTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Commits that take effect although the store reports a timeout. The write may fail, but the table has its rows once. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LostReplyTest {

    record Sale(long id, String shop) {}

    private static final Sale OLD = new Sale(1, "a");
    private static final Sale NEW = new Sale(2, "a");

    private final EngineSession session =
            EngineSession.builder().master("local[1]").build();

    @AfterAll
    void stop() {
        session.close();
    }

    @TestFactory
    Stream<DynamicTest> theRowsAreCommittedOnce(@TempDir Path root) {
        return Stream.of(SaveMode.APPEND, SaveMode.OVERWRITE, SaveMode.OVERWRITE_PARTITIONS)
                .flatMap(mode -> Stream.of(Optional.<String>empty(), Optional.of("run"))
                        .flatMap(run -> Stream.of(true, false).map(isDelta -> {
                            String name = (isDelta ? "delta-" : "iceberg-") + mode + "-" + run.isPresent();
                            return DynamicTest.dynamicTest(name, () -> check(root.resolve(name), isDelta, mode, run));
                        })));
    }

    private void check(Path directory, boolean isDelta, SaveMode mode, Optional<String> run) throws IOException {
        String table = "halting://store" + directory;
        write(table, isDelta, OLD, SaveMode.APPEND, Optional.empty());
        Path fault = Files.createFile(
                directory.resolve(isDelta ? "_delta_log" : "metadata").resolve(HaltingStore.LOSE_REPLY));
        Optional<EngineException> failure = Optional.empty();
        try {
            write(table, isDelta, NEW, mode, run);
        } catch (EngineException e) {
            failure = Optional.of(e);
        }
        assertThat(fault).doesNotExist();
        if (run.isPresent()) {
            assertThat(write(table, isDelta, NEW, mode, run)).isFalse();
        }
        Dataset<Sale> rows = isDelta
                ? DeltaTables.read(session, table).records(Sale.class)
                : IcebergTables.read(session, table).records(Sale.class);
        assertThat(rows.collect())
                .containsExactlyInAnyOrderElementsOf(mode == SaveMode.APPEND ? List.of(OLD, NEW) : List.of(NEW));
        if (isDelta) {
            // A second commit would both remove and add the new file, which the protocol forbids.
            assertThat(directory.resolve("_delta_log/00000000000000000002.json"))
                    .doesNotExist();
        }
        failure.ifPresent(e -> assertThat(e.getMessage()).containsIgnoringCase("whether the commit"));
    }

    private boolean write(String table, boolean isDelta, Sale sale, SaveMode mode, Optional<String> run) {
        Dataset<Sale> rows = session.of(List.of(sale));
        if (isDelta) {
            DeltaOutput<Sale> output =
                    DeltaTables.write(rows, table).partitionBy("shop").mode(mode);
            return run.map(output::runId).orElse(output).saveRecords(Sale.class);
        }
        IcebergOutput<Sale> output =
                IcebergTables.write(rows, table).partitionBy("shop").mode(mode);
        return run.map(output::runId).orElse(output).saveRecords(Sale.class);
    }
}
