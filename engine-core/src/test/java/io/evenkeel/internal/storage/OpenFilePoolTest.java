package io.evenkeel.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.internal.storage.FaultyBlockFiles.Effect;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OpenFilePoolTest {

    @TempDir
    private Path directory;

    private final FaultyBlockFiles real = FaultyBlockFiles.counting();
    private long maxOpenFiles = 1_024;
    private final OpenFilePool files = new OpenFilePool(real, () -> maxOpenFiles);
    private Path path;

    @BeforeEach
    void writeAFile() throws IOException {
        path = directory.resolve("file");
        write(path, "first");
    }

    private void write(Path target, String text) throws IOException {
        try (WritableFile file = files.create(target)) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            file.write(bytes, 0, bytes.length);
        }
    }

    private static String read(ReadableFile file) throws IOException {
        byte[] bytes = new byte[(int) file.size()];
        file.readFully(0, bytes, 0, bytes.length);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private String read(Path source) throws IOException {
        try (ReadableFile file = files.open(source)) {
            return read(file);
        }
    }

    @Test
    void aFileThatWasReadIsNotOpenedAgain() throws IOException {
        assertThat(read(path)).isEqualTo("first");
        long calls = real.calls();
        assertThat(read(path)).isEqualTo("first");
        assertThat(real.calls() - calls).as("size and read").isEqualTo(2);
        assertThat(real.mostOpen()).isEqualTo(1);
    }

    @Test
    void readersAtTheSameTimeHaveAFileEach() throws IOException {
        ReadableFile first = files.open(path);
        try (ReadableFile other = files.open(path)) {
            assertThat(real.open()).isEqualTo(2);
            first.close();
            first.close();
            assertThat(read(other)).isEqualTo("first");
        }
        assertThat(real.open()).as("kept, each once").isEqualTo(2);
        try (ReadableFile one = files.open(path);
                ReadableFile other = files.open(path)) {
            assertThat(read(one)).isEqualTo(read(other));
        }
        assertThat(real.mostOpen()).isEqualTo(2);
    }

    @Test
    void aFileThatWasDeletedIsGone() throws IOException {
        read(path);
        files.delete(path);
        assertThat(real.open()).isZero();
        assertThatThrownBy(() -> files.open(path)).isInstanceOf(IOException.class);
        write(path, "second");
        assertThat(read(path)).isEqualTo("second");
    }

    @Test
    void aFileThatWasReplacedIsTheNewOne() throws IOException {
        read(path);
        Path other = directory.resolve("other");
        write(other, "second");
        read(other);
        files.rename(other, path);
        assertThat(read(path)).isEqualTo("second");
        assertThatThrownBy(() -> files.open(other)).isInstanceOf(IOException.class);
    }

    @Test
    void aFileThatWasDeletedWhileItWasReadIsNotKept() throws IOException {
        try (ReadableFile file = files.open(path)) {
            files.delete(path);
            write(path, "second");
            assertThat(read(file)).isEqualTo("first");
        }
        assertThat(read(path)).isEqualTo("second");
    }

    @Test
    void aFileThatFailedIsNotKept() throws IOException {
        FaultyBlockFiles faulty = new FaultyBlockFiles(new LocalBlockFiles(), 3, 1, Effect.NONE);
        OpenFilePool kept = new OpenFilePool(faulty);
        try (ReadableFile file = kept.open(path)) {
            assertThatThrownBy(() -> read(file)).isInstanceOf(InjectedFault.class);
        }
        assertThat(faulty.open()).isZero();
        try (ReadableFile file = kept.open(path)) {
            assertThat(read(file)).isEqualTo("first");
        }
    }

    /** A function that caught an interrupt leaves its thread interrupted; a channel would close at that. */
    @Test
    void anInterruptThatCameBeforeClosesNothing() throws IOException {
        OpenFilePool kept = new OpenFilePool(new LocalBlockFiles());
        try (ReadableFile file = kept.open(path);
                WritableFile target = kept.create(directory.resolve("copy"))) {
            Thread.currentThread().interrupt();
            assertThat(file.size()).isPositive();
            assertThat(read(file)).isEqualTo("first");
            target.append(file, 0, 1);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        try (ReadableFile file = kept.open(path)) {
            assertThat(read(file)).isEqualTo("first");
        }
        kept.close();
    }

    @Test
    void aFileThatIsOpenedWhileItIsReplacedIsNotKept() throws IOException {
        Path other = directory.resolve("other");
        List<OpenFilePool> door = new ArrayList<>();
        BlockFiles slow = (BlockFiles) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BlockFiles.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("rename")) {
                        try (ReadableFile file = door.get(0).open(path)) {
                            assertThat(read(file)).isEqualTo("first");
                        }
                    }
                    return method.invoke(real, arguments);
                });
        door.add(new OpenFilePool(slow));
        write(other, "second");
        door.get(0).rename(other, path);
        try (ReadableFile file = door.get(0).open(path)) {
            assertThat(read(file)).isEqualTo("second");
        }
    }

    @Test
    void keepsNoMoreThanAProcessMayHaveOpen() throws IOException {
        for (int i = 0; i < 300; i++) {
            write(directory.resolve("many" + i), "text " + i);
        }
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 300; i++) {
                assertThat(read(directory.resolve("many" + i))).isEqualTo("text " + i);
            }
        }
        assertThat(real.mostOpen()).isEqualTo(129);
        assertThat(real.open()).isEqualTo(128);
    }

    @Test
    void keepsMoreFilesWhereTheProcessMayOpenMore() throws IOException {
        maxOpenFiles = 16 * 200;
        for (int i = 0; i < 300; i++) {
            write(directory.resolve("many" + i), "text");
        }
        for (int i = 0; i < 300; i++) {
            read(directory.resolve("many" + i));
        }
        assertThat(real.open()).isEqualTo(200);
    }

    @Test
    void anotherFileTakesWhatWasRead() throws IOException {
        Path copy = directory.resolve("copy");
        try (ReadableFile source = files.open(path);
                WritableFile target = files.create(copy)) {
            target.append(source, 1, 3);
        }
        assertThat(Files.readString(copy)).isEqualTo("irs");
    }

    @Test
    void whenItIsClosedNothingIsKept() throws IOException {
        List<ReadableFile> open = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            open.add(files.open(path));
        }
        open.get(0).close();
        files.close();
        assertThat(real.open()).isEqualTo(2);
        assertThat(read(open.get(1))).isEqualTo("first");
        open.get(1).close();
        open.get(2).close();
        assertThat(real.open()).isZero();
    }
}
