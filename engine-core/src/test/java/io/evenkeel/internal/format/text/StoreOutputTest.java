package io.evenkeel.internal.format.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.Compression;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.file.JobOutput;
import io.evenkeel.internal.format.file.PartCount;
import io.evenkeel.internal.format.file.RowFormat;
import io.evenkeel.internal.format.file.WrittenPart;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.MemoryStore;
import io.evenkeel.internal.storage.store.NewFile;
import io.evenkeel.text.Malformed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Outputs in a store of objects: what readers see when jobs fail, die or are run again. */
class StoreOutputTest {

    private static final RowFormat<Object> FORMAT = new TextFormat<>(StandardCharsets.UTF_8.name(), Malformed.REPLACE);
    private static final String OUTPUT = "memory://bucket/some/out";

    private final MemoryStore store = MemoryStore.instance();

    @BeforeEach
    void empty() {
        store.reset();
    }

    /** A job that writes each row to a partition of its own. */
    private static void write(boolean overwrite, String... rows) throws Exception {
        JobOutput output = JobOutput.prepare(OUTPUT, overwrite, List.of());
        try {
            List<WrittenPart> parts = new ArrayList<>();
            for (String row : rows) {
                parts.add(output.writer(FORMAT, Compression.NONE)
                        .run(
                                new IteratorRecords<>(List.<Object>of(row).iterator()),
                                new RecordedTask(parts.size(), 0)));
            }
            output.commit(parts, rows.length);
        } catch (RuntimeException e) {
            output.abort(e);
            throw e;
        }
    }

    private static List<String> read() throws Exception {
        return TextLines.read(OUTPUT, TextLines.options());
    }

    private List<String> names() throws Exception {
        return store.list(FilePath.of(OUTPUT), name -> true).stream()
                .map(FileStatus::path)
                .map(FilePath::name)
                .toList();
    }

    @Test
    void thePartCountIsCommittedWithTheParts() throws Exception {
        JobOutput output = JobOutput.prepare(OUTPUT, false, List.of());
        WrittenPart part = output.writer(FORMAT, Compression.NONE)
                .run(new IteratorRecords<>(List.<Object>of("a").iterator()), new RecordedTask(0, 0));
        output.commitCounted(List.of(part), 1, List.of("first"));
        assertThat(names()).containsExactly("_SUCCESS", "_parts-1", "_run-first", "part-00000");
        assertThat(read()).containsExactly("a");
        PartCount.requireAll(output.location(), 0);

        store.deleteFiles(output.location(), List.of(output.location().resolve("part-00000")));
        assertThatThrownBy(() -> PartCount.requireAll(output.location(), 0))
                .hasMessageContaining("part-00000 is missing");
    }

    @Test
    void writesAndReplaces() throws Exception {
        write(false, "a", "b", "c");
        assertThat(names()).containsExactly("_SUCCESS", "part-00000", "part-00001", "part-00002");
        assertThat(read()).containsExactly("a", "b", "c");
        assertThatThrownBy(() -> write(false, "d"))
                .isInstanceOfSatisfying(
                        EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.OUTPUT_EXISTS));
        write(true, "d", "e");
        assertThat(read()).containsExactly("d", "e");
        assertThat(names()).hasSize(3);
        assertThat(store.unpublished()).isZero();
    }

    @Test
    void neverReplacesWhatItReads() throws Exception {
        write(false, "a");
        var inputs = TextFileSource.of(OUTPUT, TextLines.options()).files();
        for (String output : List.of(OUTPUT, "memory://bucket/some")) {
            assertThatThrownBy(() -> JobOutput.prepare(output, true, inputs))
                    .hasMessageContaining("contains the input");
        }
        JobOutput.prepare("memory://bucket/so", true, inputs).abort(new IllegalStateException());
        assertThat(read()).containsExactly("a");
    }

    @Test
    void twoJobsAtATimeDoNotMix() throws Exception {
        JobOutput slow = JobOutput.prepare(OUTPUT, false, List.of());
        write(false, "a", "b");
        assertThatThrownBy(() -> slow.commit(List.of(), 0)).hasMessageContaining("exists");
        slow.abort(new IllegalStateException());
        assertThat(read()).containsExactly("a", "b");
    }

    @Test
    void ofTwoJobsThatReplaceTheFirstToEndStands() throws Exception {
        write(false, "old");
        JobOutput slow = JobOutput.prepare(OUTPUT, true, List.of());
        WrittenPart part = slow.writer(FORMAT, Compression.NONE)
                .run(new IteratorRecords<>(List.<Object>of("slow").iterator()), new RecordedTask(0, 0));
        write(true, "new");
        assertThatThrownBy(() -> slow.commit(List.of(part), 1)).hasMessageContaining("another job has written");
        slow.abort(new IllegalStateException());
        assertThat(read()).containsExactly("new");
    }

    /** Whoever can write into a directory can't have its readers change other ones. */
    @Test
    void aCommitChangesNothingOutsideOfItsDirectory() throws Exception {
        write(false, "a");
        String other = "memory://bucket/some/other";
        for (String step : List.of(
                "delete " + OUTPUT + "/../other",
                "delete " + other,
                "delete " + OUTPUT + "/%2E%2E/other",
                "publish 1 " + other + " x#1")) {
            put(other, "kept");
            put(OUTPUT + "/_temporary/commit", "evenkeel-commit 1\n" + step + "\nend\n");
            assertThatThrownBy(StoreOutputTest::read).hasMessageContaining("which is not below " + OUTPUT);
            assertThat(TextLines.read(other, TextLines.options())).containsExactly("kept");
        }
    }

    private void put(String path, String text) throws Exception {
        FilePath file = FilePath.of(path);
        NewFile written = store.create(file.parent().orElseThrow(), file.name());
        try (written) {
            written.write(text.getBytes(StandardCharsets.UTF_8));
        }
        store.publish(List.of(written.pending()));
    }

    /** A process dies at each of the calls that change something, in turn. */
    @Test
    void aReaderSeesTheOldOutputOrTheNewOne() throws Exception {
        int deaths = 0;
        int seenNew = 0;
        for (boolean replaces : new boolean[] {false, true}) {
            for (int calls = 0; calls >= 0; calls++) {
                empty();
                if (replaces) {
                    write(false, "a", "b", "c");
                }
                store.dieAfter(calls);
                try {
                    write(true, "d", "e");
                } catch (EngineException e) {
                    assertThat(e).hasStackTraceContaining("the process is dead");
                }
                if (!store.revive()) {
                    calls = -2;
                } else {
                    deaths++;
                }
                List<String> seen = new ArrayList<>();
                try {
                    seen.addAll(read());
                } catch (EngineException e) {
                    assertThat(e).as("after %d calls", calls).hasMessageStartingWith("no ");
                }
                boolean isNew = seen.equals(List.of("d", "e"));
                seenNew += isNew ? 1 : 0;
                assertThat(isNew || seen.equals(replaces ? List.of("a", "b", "c") : List.of()))
                        .as("%s after %d calls", seen, calls)
                        .isTrue();
                write(true, "f");
                assertThat(read()).containsExactly("f");
                assertThat(store.unpublished()).isZero();
            }
        }
        assertThat(deaths).isGreaterThan(20);
        assertThat(seenNew).isGreaterThan(10);
    }
}
