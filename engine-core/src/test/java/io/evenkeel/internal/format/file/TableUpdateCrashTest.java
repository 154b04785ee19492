package io.evenkeel.internal.format.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.file.Compression;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.file.OutputStaging.Renaming;
import io.evenkeel.internal.format.text.TextFormat;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.storage.FileTree;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.MemoryStore;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import io.evenkeel.text.Malformed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wherever an append or a dynamic partition overwrite stops, readers get the old table or the new one. */
@Tag("large")
class TableUpdateCrashTest {

    private static final RowFormat<String> FORMAT = new TextFormat<>(UTF_8.name(), Malformed.REPLACE);

    /** A row starts with its partition directory. */
    private static final List<String> OLD = List.of("dt=1/c=a;old", "dt=2/c=a;old", "dt=2/c=b %25;old", "dt=2/c=z;old");

    private static final List<String> ADDED = List.of("dt=2/c=a;new", "dt=2/c=b %25;new", "dt=3/c=a;new");

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    private final List<Path> images = new ArrayList<>();
    private final MemoryStore store = MemoryStore.instance();

    @AfterEach
    void emptyStore() {
        store.reset();
    }

    private static TableUpdate update(boolean replaces) {
        return new TableUpdate(replaces, List.of("dt", "c"), "");
    }

    private static List<String> expected(boolean replaces) {
        List<String> kept = replaces ? List.of(OLD.get(0), OLD.get(3)) : OLD;
        return Stream.concat(kept.stream(), ADDED.stream()).sorted().toList();
    }

    private static List<WrittenPart> runTask(JobOutput output, List<String> rows) throws Exception {
        return List.of(output.writer(FORMAT, Compression.NONE, (String row) -> row.substring(0, row.indexOf(';')))
                .run(new IteratorRecords<>(rows.iterator()), new RecordedTask(0, 0)));
    }

    private static void write(JobOutput output, List<String> rows, String... runs) throws Exception {
        try {
            output.commit(runTask(output, rows), 1, List.of(runs));
        } catch (EngineException e) {
            output.abort(e);
            throw e;
        }
    }

    private static void create(String table) throws Exception {
        write(JobOutput.prepare(table, false, List.of()), OLD);
    }

    private static List<String> read(String input) {
        return InputListing.list(input).stream()
                .flatMap(piece -> new String(piece.file().head(1000), UTF_8).lines())
                .sorted()
                .toList();
    }

    /** Copies the table as a process would leave it that is killed now. */
    private void takeImage(Path table) throws IOException {
        Path image = directory.resolve("image" + images.size());
        copy(table, image);
        images.add(image);
    }

    private static void copy(Path table, Path image) throws IOException {
        try (Stream<Path> all = Files.walk(table)) {
            for (Path path : all.toList()) {
                Path copy = image.resolve(ofDeadProcess(table.relativize(path).toString()));
                if (Files.isDirectory(path)) {
                    Files.createDirectory(copy);
                } else {
                    Files.writeString(copy, ofDeadProcess(Files.readString(path)));
                }
            }
        }
    }

    private static String ofDeadProcess(String text) {
        return text.replaceAll("evenkeel-output-\\d+", "evenkeel-output-999999999");
    }

    /** Takes an image before and after each rename; the one of a given number fails. */
    private Renaming recording(Path table, int failing) {
        int[] count = {0};
        return (from, to) -> {
            if (count[0]++ == failing) {
                throw new IOException("rename failed");
            }
            takeImage(table);
            Renaming.ORDINARY.rename(from, to);
            takeImage(table);
        };
    }

    /**
     * Checks a table after a crash, and that a rerun leaves each row once.
     *
     * @param access selects what touches the table first
     * @return whether the crashed job had committed
     */
    private static boolean recovers(String table, boolean replaces, int access) throws Exception {
        List<String> updated = expected(replaces);
        List<String> first = switch (access) {
            case 0 -> read(table);
            case 1 -> read(table + "/dt=*/*/part-*");
            case 2 -> read(table + "/dt=2/c=a");
            default -> {
                JobOutput.prepare(table, update(replaces)).abort(new IllegalStateException());
                yield read(table);
            }
        };
        boolean isCommitted = JobOutput.hasRun(FilePath.of(table).uri(), "r");
        List<String> whole = isCommitted ? updated : OLD;
        assertThat(first)
                .isEqualTo(whole.stream()
                        .filter(row -> access != 2 || row.startsWith("dt=2/c=a"))
                        .toList());
        assertThat(read(table)).isEqualTo(whole);
        FilePath success = FilePath.of(table + "/_SUCCESS");
        assertThat(success.store().look(success)).isPresent();
        if (replaces || !isCommitted) {
            write(JobOutput.prepare(table, update(replaces)), ADDED);
        }
        assertThat(read(table)).isEqualTo(updated);
        return isCommitted;
    }

    @Test
    void aPatternIsReadAlthoughEachListingOverlapsACommitToOtherPartitions() throws Exception {
        String table = directory.resolve("table").toString();
        create(table);
        int[] passes = {0};
        List<FilePiece> files = UnfinishedCommits.listConsistently(table, commits -> {
            try {
                passes[0]++;
                commits.completeAt(FilePath.of(table));
                Thread.sleep(20); // the times of files are coarse
                write(JobOutput.prepare(table, update(false)), ADDED);
                return InputListing.list(table + "/dt=1/*");
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
        assertThat(files).hasSize(1);
        assertThat(passes[0]).isEqualTo(2);
    }

    @Test
    void aJobForOnePartitionCommitsAfterAKilledJobForItsTable() throws Exception {
        Path table = directory.resolve("table");
        create(table.toString());
        JobOutput ofPartition = JobOutput.prepare(table + "/dt=2", true, List.of());
        Renaming dying = (from, to) -> {
            Renaming.ORDINARY.rename(from, to); // of the journal, which decides the commit
            throw new ThreadKilled();
        };
        assertThatThrownBy(() -> write(OutputDirectory.prepare(table.toString(), update(true), dying), ADDED))
                .isInstanceOf(ThreadKilled.class);
        Path staging = table.resolve("_temporary");
        Path image = directory.resolve("staging");
        copy(staging, image);
        FileTree.delete(staging);
        Files.move(image, staging);

        write(ofPartition, List.of("c=a;latest"));
        assertThat(read(table.toString())).containsExactly("c=a;latest", OLD.get(0), ADDED.get(2));
    }

    private static final class ThreadKilled extends Error {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPatternIsListedAgainIfACommitOverlapsIt(boolean isRemote) throws Exception {
        String table =
                isRemote ? "memory://updates/table" : directory.resolve("table").toString();
        create(table);
        int[] passes = {0};
        UnfinishedCommits.listConsistently(table, commits -> {
            try {
                PathPattern.matches(table + "/dt=*/*/part-*", commits);
                if (passes[0]++ == 0) {
                    Thread.sleep(20); // the times of files are coarse
                    write(JobOutput.prepare(table, update(false)), ADDED);
                }
                return List.of();
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
        assertThat(passes[0]).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLocalJobKilledAroundAnyRenameRecovers(boolean replaces) throws Exception {
        Path table = directory.resolve("table");
        create(table.toString());
        write(OutputDirectory.prepare(table.toString(), update(replaces), recording(table, -1)), ADDED, "r");
        assertThat(images).hasSize(2 * (replaces ? 10 : 8));
        for (int i = 0; i < images.size(); i++) {
            for (int access = 0; access < 4; access++) {
                Path copy = directory.resolve("copy" + i + "-" + access);
                copy(images.get(i), copy);
                assertThat(recovers(copy.toString(), replaces, access)).isEqualTo(i > 0);
                assertThat(copy.resolve("_temporary")).doesNotExist();
            }
        }
    }

    @Test
    void aFailedRenameRollsBackAndTheRollbackMayBeKilled() throws Exception {
        for (int failing = 0; failing < 10; failing++) {
            Path table = directory.resolve("table" + failing);
            create(table.toString());
            Renaming renaming = recording(table, failing);
            assertThatThrownBy(
                            () -> write(OutputDirectory.prepare(table.toString(), update(true), renaming), ADDED, "r"))
                    .hasMessageContaining("rename failed");
            assertThat(table.resolve("dt=3")).doesNotExist();
            assertThat(recovers(table.toString(), true, 0)).isFalse();
        }
        // The last job has undone all renames.
        for (int i = images.size() - 20; i < images.size(); i++) {
            assertThat(recovers(images.get(i).toString(), true, i % 4)).isEqualTo(i < images.size() - 1);
        }
    }

    @Test
    void aReadThroughALinkToAPartitionCompletesTheCommitOfItsTableFirst() throws Exception {
        Path table = directory.resolve("table");
        create(table.toString());
        write(OutputDirectory.prepare(table.toString(), update(true), recording(table, -1)), ADDED);
        for (int i = 0; i < images.size(); i++) {
            Path link = Files.createSymbolicLink(
                    directory.resolve("latest" + i), images.get(i).resolve("dt=2/c=a"));
            assertThat(read(link.toString())).containsExactly(i > 0 ? "dt=2/c=a;new" : "dt=2/c=a;old");
        }
    }

    @Test
    void aWriteToOnePartitionCompletesTheCommitOfItsTableFirst() throws Exception {
        Path table = directory.resolve("table");
        create(table.toString());
        write(OutputDirectory.prepare(table.toString(), update(true), recording(table, -1)), ADDED);
        for (Path image : images) {
            write(JobOutput.prepare(image + "/dt=3", true, List.of()), List.of("c=a;direct"));
            assertThat(read(image.toString())).contains("c=a;direct").doesNotContain("dt=3/c=a;new");
        }
    }

    @Test
    void aTableIsReadableAfterTheFirstWriteOfAPartitionWasKilled() throws Exception {
        Path table = directory.resolve("table");
        create(table.toString());
        JobOutput output = JobOutput.prepare(table + "/dt=3", true, List.of());
        takeImage(table);
        output.abort(new IllegalStateException());
        assertThat(read(images.get(0).toString())).isEqualTo(OLD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("scaled")
    void aJobInAStoreKilledAtAnyCallRecovers(boolean replaces) throws Exception {
        List<Boolean> outcomes = new ArrayList<>();
        boolean died = true;
        for (int calls = 0; died; calls++) {
            for (int access : Scale.share(List.of(0, 1, 2, 3), 2, calls)) {
                String table = "memory://updates/table";
                emptyStore();
                create(table);
                store.dieAfter(calls);
                try {
                    write(JobOutput.prepare(table, update(replaces)), ADDED, "r");
                } catch (EngineException e) {
                    assertThat(e).hasMessageContaining("the process is dead");
                }
                died = store.revive();
                outcomes.add(recovers(table, replaces, access));
            }
        }
        assertThat(outcomes).contains(false, true).isSorted().hasSizeGreaterThan(Scale.of(2, 4) * 15);
    }

    @Test
    void ofTwoConcurrentJobsInAStoreOneFailsWithoutATrace() throws Exception {
        String table = "memory://updates/table";
        create(table);
        JobOutput slow = JobOutput.prepare(table, update(false));
        List<WrittenPart> parts = runTask(slow, List.of("dt=1/c=a;slow"));
        write(JobOutput.prepare(table, update(false)), ADDED);
        assertThatThrownBy(() -> slow.commit(parts, 1)).hasMessageContaining("another job");
        assertThat(read(table)).isEqualTo(expected(false));
    }
}
