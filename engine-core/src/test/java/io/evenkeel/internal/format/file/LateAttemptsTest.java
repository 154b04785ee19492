package io.evenkeel.internal.format.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.exec.operator.RecordedTask;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A job commits or aborts its output while an attempt that it has killed still runs. */
class LateAttemptsTest {

    private static final int ROUNDS = 5;
    private static final int FILES_BEFORE_THE_END = 50;
    private static final int MAX_FILES = 2_000;

    enum Late {
        WRITES,
        CLEANS_UP
    }

    @TempDir
    Path parent;

    @ParameterizedTest
    @EnumSource
    void theCommitHasOnlyTheAcceptedFiles(Late late) throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            OutputDirectory output = prepare(round);
            AttemptOutput accepted = open(output, 1);
            String name = WrittenPart.fileName(new PartitionIndex(0));
            try (OutputStream file = accepted.create("day=0/" + name)) {
                file.write('a');
            }
            WrittenPart part = new WrittenPart(new PartitionIndex(0), name, 1, 1, accepted.publish(name));
            CompletableFuture<Void> attempt = start(open(output, 0), late);
            output.commit(List.of(part), 1);
            attempt.join();
            try (Stream<Path> all = Files.walk(output.path())) {
                assertThat(all.map(path -> output.path().relativize(path).toString()))
                        .containsExactlyInAnyOrder("", "_SUCCESS", "day=0", "day=0/" + name);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theAbortLeavesNothing(Late late) throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            OutputDirectory output = prepare(round);
            CompletableFuture<Void> attempt = start(open(output, 0), late);
            Exception failure = new Exception("another task has failed");
            output.abort(failure);
            attempt.join();
            assertThat(failure).hasNoSuppressedExceptions();
            assertThat(parent).isEmptyDirectory();
        }
    }

    /** An attempt can have the permission to commit and still be replaced, if its executor is taken for lost. */
    @ParameterizedTest
    @ValueSource(strings = {"", "day=0/"})
    void anAttemptThatPublishesDuringTheCommitChangesNothing(String directory) throws IOException {
        OutputDirectory output = prepare(0);
        String name = WrittenPart.fileName(new PartitionIndex(0));
        AttemptOutput late = open(output, 0);
        late.create(directory + name).close();
        AttemptOutput accepted = open(output, 1);
        try (OutputStream file = accepted.create(directory + name)) {
            file.write('a');
        }
        WrittenPart part = new WrittenPart(new PartitionIndex(0), name, 1, 1, accepted.publish(name));
        AtomicInteger refusals = new AtomicInteger();
        List<WrittenPart> parts = new AbstractList<>() {
            @Override
            public WrittenPart get(int index) {
                if (!Files.exists(output.workingPath().resolve(OutputDirectory.ATTEMPTS))) {
                    assertThatIOException().isThrownBy(() -> late.publish(name));
                    refusals.incrementAndGet();
                }
                return part;
            }

            @Override
            public int size() {
                return 1;
            }
        };

        output.commit(parts, 1);

        assertThat(refusals).hasPositiveValue();
        assertThat(output.path().resolve(directory + name)).hasContent("a");
    }

    /** Recomputed input can give the retry other rows, in files of the same size. */
    @ParameterizedTest
    @CsvSource({"'', 0", "'', 1", "day=, 0", "day=, 1"})
    void onlyTheAcceptedAttemptCountsWhicheverPublishesLast(String column, int accepted) throws IOException {
        OutputDirectory output = prepare(0);
        String name = WrittenPart.fileName(new PartitionIndex(0));
        IntFunction<String> path = attempt -> column.isEmpty() ? name : column + attempt + "/" + name;
        List<WrittenPart> parts = new ArrayList<>();
        for (int attempt = 0; attempt < 2; attempt++) {
            AttemptOutput files = open(output, attempt);
            try (OutputStream file = files.create(path.apply(attempt))) {
                file.write('0' + attempt);
            }
            parts.add(new WrittenPart(new PartitionIndex(0), name, 1, 1, files.publish(name)));
        }

        output.commit(List.of(parts.get(accepted)), 1);

        assertThat(output.path().resolve(path.apply(accepted))).hasContent(String.valueOf(accepted));
        assertThat(output.path().toFile().list())
                .containsExactlyInAnyOrder("_SUCCESS", column.isEmpty() ? name : column + accepted);
    }

    private OutputDirectory prepare(int round) {
        return OutputDirectory.prepare(parent.resolve("out" + round).toString(), false, List.of());
    }

    private static AttemptOutput open(OutputDirectory output, int attempt) throws IOException {
        return output.target(OutputFiles.ofThisMachine()).open(new RecordedTask(0, attempt));
    }

    /** Returns once the attempt has written its first files, while it goes on in another thread. */
    private static CompletableFuture<Void> start(AttemptOutput attempt, Late late) {
        CompletableFuture<Void> started = new CompletableFuture<>();
        Runnable task = () -> {
            try {
                write(attempt, 0, FILES_BEFORE_THE_END);
                started.complete(null);
                if (late == Late.WRITES) {
                    write(attempt, FILES_BEFORE_THE_END, MAX_FILES);
                }
                attempt.remove(new Exception("killed"));
            } catch (IOException e) {
                started.completeExceptionally(e);
                attempt.remove(e);
            }
        };
        CompletableFuture<Void> ended = CompletableFuture.runAsync(task, work -> new Thread(work).start());
        started.join();
        return ended;
    }

    private static void write(AttemptOutput attempt, int firstDay, int endDay) throws IOException {
        for (int day = firstDay; day < endDay; day++) {
            attempt.create("day=" + day + "/part-00000").close();
        }
    }
}
