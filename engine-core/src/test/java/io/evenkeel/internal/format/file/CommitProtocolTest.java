package io.evenkeel.internal.format.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.MemoryStore;
import io.evenkeel.internal.storage.store.NewFile;
import io.evenkeel.internal.storage.store.StorePath;
import io.evenkeel.testing.Scale;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Concurrent jobs and readers in a store without conditional writes or atomic listings. */
class CommitProtocolTest {

    private static final String TABLE = "memory://commits/table";
    private static final TableJob OLD = new TableJob("old", SaveMode.OVERWRITE, List.of(1, 2, 3));
    private static final List<SaveMode> MODES =
            List.of(SaveMode.OVERWRITE, SaveMode.APPEND, SaveMode.OVERWRITE_PARTITIONS);
    private static final int IMMORTAL = Integer.MAX_VALUE;

    private final MemoryStore store = MemoryStore.instance();

    private enum Outcome {
        COMMITTED,
        FAILED,
        UNKNOWN
    }

    @BeforeEach
    void createTable() throws Exception {
        store.reset();
        OLD.write(TABLE).commit();
    }

    @AfterEach
    void reset() {
        store.reset();
    }

    @Test
    void aPartitionOfATableWithALogIsNoOutput() throws Exception {
        store.touch(FilePath.of(TABLE + "/_delta_log/0.json"));
        var before = List.copyOf(store.paths());
        for (SaveMode mode : MODES) {
            assertThatThrownBy(() -> new TableJob("new", mode, List.of(1)).write(TABLE + "/dt=1"))
                    .hasMessageContaining("only its own writer");
            assertThatThrownBy(() -> new TableJob("new", mode, List.of(1)).write(TABLE + "/_delta_log"))
                    .hasMessageContaining("the log of the table");
        }
        assertThat(store.paths()).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    @Tag("scaled")
    void randomSchedulesAreSerializable() throws Exception {
        runSchedules(Scale.of(40, 80));
    }

    @Test
    @Tag("fuzz")
    void manyRandomSchedulesAreSerializable() throws Exception {
        runSchedules(Integer.getInteger("evenkeel.test.schedules", 3_000));
    }

    private void runSchedules(int count) throws Exception {
        List<Outcome> outcomes = new ArrayList<>();
        for (int seed = 0; seed < count; seed++) {
            createTable();
            try {
                outcomes.addAll(runSchedule(new Random(seed * 7919L)));
            } catch (AssertionError | Exception e) {
                throw new AssertionError("schedule " + seed + " left " + store.paths(), e);
            }
        }
        assertThat(outcomes).contains(Outcome.values());
    }

    private List<Outcome> runSchedule(Random random) throws Exception {
        Interleaving processes = new Interleaving(random);
        Map<TableJob, Future<Outcome>> jobs = new HashMap<>();
        boolean isNested = random.nextInt(5) == 0;
        for (int i = 0; i < 4; i++) {
            boolean isPartition = isNested && i < 2;
            int day = 1 + random.nextInt(3);
            TableJob job = isPartition
                    ? new TableJob("job" + i, SaveMode.OVERWRITE_PARTITIONS, List.of(day))
                    : new TableJob("job" + i, MODES.get(random.nextInt(3)), List.of(day, day + 1));
            int requests = random.nextInt(4) == 0 ? random.nextInt(120) : IMMORTAL;
            jobs.put(job, processes.add(requests, () -> run(job, isPartition)));
        }
        String input = random.nextBoolean() ? TABLE : TABLE + "/dt=*";
        Future<List<FilePiece>> listed = processes.add(IMMORTAL, () -> InputListing.list(TABLE));
        processes.addBystander(random.nextInt(150), () -> InputListing.list(input));
        processes.addBystander(IMMORTAL, () -> {
            OLD.write(TABLE).output().abort(new IllegalStateException());
            return true;
        });
        store.intercept(processes);
        processes.run();
        store.intercept(changes -> {});

        Map<TableJob, Outcome> outcomes = new HashMap<>();
        for (Map.Entry<TableJob, Future<Outcome>> job : jobs.entrySet()) {
            outcomes.put(job.getKey(), job.getValue().get());
        }
        List<History> histories = new History(List.of(), OLD.rows()).continuations(List.copyOf(jobs.keySet()));
        List<String> table = TableJob.read(TABLE);
        assertThat(histories.stream().anyMatch(history -> history.explains(table, outcomes)))
                .as("%s after %s", table, outcomes)
                .isTrue();
        if (!isNested) {
            List<String> seen = listed.get().stream()
                    .map(file -> store.history()
                            .getOrDefault(file.path().toString(), "?")
                            .strip())
                    .sorted()
                    .toList();
            assertThat(histories.stream().anyMatch(history -> history.rows().equals(seen)))
                    .as("a reader saw %s", seen)
                    .isTrue();
        }
        OLD.write(TABLE).commit();
        assertThat(TableJob.read(TABLE)).isEqualTo(OLD.rows());
        assertThat(store.paths()).hasSize(4);
        assertThat(store.unpublished()).isZero();
        return List.copyOf(outcomes.values());
    }

    private static Outcome run(TableJob job, boolean isPartition) throws Exception {
        try {
            (isPartition ? job.writePartition(TABLE) : job.write(TABLE)).commit();
            return Outcome.COMMITTED;
        } catch (EngineException e) {
            // The first files of a directory have no job id, so their job cannot always tell that a helper committed
            // them.
            boolean isUnknown = isPartition || String.valueOf(e.getMessage()).contains(Interleaving.KILLED);
            return isUnknown ? Outcome.UNKNOWN : Outcome.FAILED;
        }
    }

    /** Jobs that ran one after the other, and the table after them. */
    private record History(List<TableJob> jobs, List<String> rows) {

        List<History> continuations(List<TableJob> all) {
            List<History> found = new ArrayList<>(List.of(this));
            for (TableJob job : all) {
                if (!jobs.contains(job)) {
                    List<TableJob> longer =
                            Stream.concat(jobs.stream(), Stream.of(job)).toList();
                    found.addAll(new History(longer, job.applyTo(rows)).continuations(all));
                }
            }
            return found;
        }

        /** Every job that reported success has committed, and no row is from one that reported failure. */
        boolean explains(List<String> table, Map<TableJob, Outcome> outcomes) {
            return rows.equals(table)
                    && outcomes.entrySet().stream().allMatch(job -> switch (job.getValue()) {
                        case COMMITTED -> jobs.contains(job.getKey());
                        case FAILED -> job.getKey().rows().stream().noneMatch(table::contains);
                        case UNKNOWN -> true;
                    });
        }
    }

    @Test
    void ofJobsThatCommitTogetherExactlyOneWins() throws Exception {
        for (int seed = 0; seed < 60; seed++) {
            createTable();
            Interleaving processes = new Interleaving(new Random(seed * 7919L));
            Map<TableJob, Future<?>> commits = new HashMap<>();
            for (int i = 0; i < 3; i++) {
                TableJob job = new TableJob("job" + i, MODES.get((seed + i) % 3), List.of(2, 4));
                TableJob.Written written = job.write(TABLE);
                commits.put(job, processes.add(IMMORTAL, () -> {
                    written.commit();
                    return true;
                }));
            }
            store.intercept(processes);
            processes.run();
            List<TableJob> winners = new ArrayList<>();
            for (Map.Entry<TableJob, Future<?>> commit : commits.entrySet()) {
                try {
                    commit.getValue().get();
                    winners.add(commit.getKey());
                } catch (ExecutionException e) {
                    assertThat(e).hasMessageContaining("another job has written");
                }
            }
            assertThat(winners).as("schedule %d", seed).hasSize(1);
            assertThat(store.paths()).contains(TABLE + "/_SUCCESS").noneMatch(path -> path.contains("_temporary"));
            assertThat(store.unpublished()).isZero();
            assertThat(TableJob.read(TABLE)).isEqualTo(winners.get(0).applyTo(OLD.rows()));
        }
    }

    @Test
    void aFailedJobDoesNotDisturbAHealthyOne() throws Exception {
        TableJob healthy = new TableJob("healthy", SaveMode.APPEND, List.of(1, 5));
        TableJob.Written written = healthy.write(TABLE);
        OLD.write(TABLE).output().abort(new IllegalStateException());
        written.commit();
        assertThat(TableJob.read(TABLE)).isEqualTo(healthy.applyTo(OLD.rows()));
        assertThat(store.unpublished()).isZero();
    }

    /** The store lists uploads in pages of two. */
    @Test
    void theCleanupAbortsAllPagesOfUploads() throws Exception {
        for (int part = 0; part < 7; part++) {
            store.create(FilePath.of(TABLE), "dt=9/part-0000" + part + "-1f2e3d4c.txt")
                    .close(); // of a killed job
        }
        assertThat(store.listUploads(FilePath.of(TABLE))).hasSizeLessThan(store.unpublished());

        OLD.write(TABLE).commit();

        assertThat(store.unpublished()).isZero();
    }

    @Test
    void theCleanupSparesWhatAnotherProgramIsWriting() throws Exception {
        FilePath table = FilePath.of(TABLE);
        FilePath staged = table.resolve("_temporary/0/task_1/dt=9/part-00000");
        store.touch(staged);
        NewFile upload = store.create(table, "dt=9/part-00000-1f2e3d4c-aaaa-bbbb-cccc-1f2e3d4c5b6a-c000.txt");
        upload.close();
        store.create(table, "dt=9/part-00000-1f2e3d4c.txt").close(); // of a killed job

        TableJob job = new TableJob("new", SaveMode.APPEND, List.of(5));
        job.write(TABLE).commit();

        assertThat(store.paths())
                .filteredOn(path -> path.contains("_temporary"))
                .containsExactly(staged.toString());
        assertThat(store.listUploads(table)).containsExactly(upload.pending());
        assertThat(TableJob.read(TABLE)).isEqualTo(job.applyTo(OLD.rows()));
    }

    @Test
    void jobsForATableAndForAnotherPartitionKeepEachOthersUploads() throws Exception {
        TableJob table = new TableJob("table", SaveMode.APPEND, List.of(1, 2));
        TableJob partition = new TableJob("partition", SaveMode.OVERWRITE_PARTITIONS, List.of(2));
        TableJob.Written first = table.write(TABLE);
        TableJob.Written second = partition.writePartition(TABLE);
        second.commit();
        TableJob.Written third = partition.writePartition(TABLE);
        first.commit();
        third.commit();
        assertThat(TableJob.read(TABLE)).isEqualTo(partition.applyTo(table.applyTo(OLD.rows())));
    }

    /** Kills an overwrite after it has deleted {@code _SUCCESS}. */
    private TableJob killedWhileCommitting() throws Exception {
        TableJob job = new TableJob("killed", SaveMode.OVERWRITE, List.of(7, 8));
        TableJob.Written written = job.write(TABLE);
        store.intercept(changes -> {
            if (!store.paths().contains(TABLE + "/_SUCCESS")) {
                throw new IOException(Interleaving.KILLED);
            }
        });
        assertThatThrownBy(written::commit).hasMessageContaining("may still complete the commit");
        store.intercept(changes -> {});
        return job;
    }

    @Test
    void aReaderWithoutWritePermissionWaitsForTheCommit() throws Exception {
        TableJob job = killedWhileCommitting();
        AtomicInteger denied = new AtomicInteger();
        store.intercept(changes -> {
            if (changes) {
                denied.incrementAndGet();
                store.intercept(writer -> {});
                new CommitProtocol((StorePath) FilePath.of(TABLE)).recover();
                store.intercept(reader -> assertThat(reader).isFalse());
                throw new AccessDeniedException(TABLE);
            }
        });
        assertThat(TableJob.read(TABLE)).isEqualTo(job.rows());
        assertThat(denied).hasValue(1);
    }

    @Test
    void aCommitWhoseUploadsHaveExpiredCanOnlyBeOverwritten() throws Exception {
        killedWhileCommitting();
        store.abortUploads(store.listUploads(FilePath.of(TABLE)));
        assertThatThrownBy(() -> TableJob.read(TABLE)).hasMessageContaining("is lost; overwrite the output");
        OLD.write(TABLE).commit();
        assertThat(TableJob.read(TABLE)).isEqualTo(OLD.rows());
        assertThat(store.paths()).hasSize(4);
    }

    @Test
    void anyOneFailedRequestLeavesTheOldTableOrTheNewOne() throws Exception {
        TableJob job = new TableJob("new", SaveMode.OVERWRITE_PARTITIONS, List.of(2, 4));
        AtomicInteger left = new AtomicInteger(-1);
        int failing = 0;
        for (; left.get() < 0; failing++) {
            createTable();
            left.set(failing);
            store.intercept(changes -> {
                if (left.getAndDecrement() == 0) {
                    throw new IOException("timeout");
                }
            });
            Outcome outcome = run(job, false);
            store.intercept(changes -> {});
            if (outcome == Outcome.FAILED) {
                assertThat(TableJob.read(TABLE)).isIn(OLD.rows(), job.applyTo(OLD.rows()));
                job.write(TABLE).commit();
            }
            assertThat(TableJob.read(TABLE)).isEqualTo(job.applyTo(OLD.rows()));
        }
        assertThat(failing).isGreaterThan(40);
    }

    @Test
    void theCommitOfAnEarlierReleaseIsCompleted() throws Exception {
        TableJob job = new TableJob("earlier", SaveMode.APPEND, List.of(5));
        StorePath table = (StorePath) FilePath.of(TABLE);
        new CommitManifest(table, List.of(), job.write(TABLE).parts().get(0).pending(), true).write("commit");
        assertThat(TableJob.read(TABLE)).isEqualTo(job.applyTo(OLD.rows()));
        assertThat(store.paths()).doesNotContain(TABLE + "/_temporary/commit");
    }
}
