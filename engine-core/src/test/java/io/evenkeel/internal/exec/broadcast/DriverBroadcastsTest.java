package io.evenkeel.internal.exec.broadcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.storage.EncryptedFiles;
import io.evenkeel.internal.storage.LocalBlockFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DriverBroadcastsTest {

    private static final int LENGTH = 10_000;
    private static final BroadcastSettings SETTINGS = new BroadcastSettings(ByteSize.ofKib(4), true, ByteSize.ofMib(1));

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    @TempDir
    private Path directory;

    /** Has three values, of which only the first fits in memory. */
    private DriverBroadcasts threeValues(Path root, boolean isEncrypted) {
        byte[] key = EncryptedFiles.newKey(
                Configuration.empty().with(EncryptedFiles.ENABLED.key(), Boolean.toString(isEncrypted)));
        DriverBroadcasts broadcasts = new DriverBroadcasts(
                LENGTH * 3 / 2, new BroadcastFiles(List.of(root), EncryptedFiles.with(key, new LocalBlockFiles())));
        for (int number = 0; number < 3; number++) {
            broadcasts.add(id(number), BroadcastValue.of(value(number), codecs, SETTINGS));
        }
        return broadcasts;
    }

    private static BroadcastId id(int number) {
        return new BroadcastId(1, number);
    }

    private static byte[] value(int number) {
        byte[] bytes = new byte[LENGTH];
        new Random(number).nextBytes(bytes);
        return bytes;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(path -> path.getFileName().toString().startsWith("broadcast-"))
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void valuesBeyondTheLimitAreSpilledAndReadWholeOrInPieces(boolean isEncrypted) throws IOException {
        try (DriverBroadcasts broadcasts = threeValues(directory, isEncrypted)) {
            assertThat(files()).hasSize(2);
            assertThat(broadcasts.storedBytes()).isBetween((long) LENGTH, LENGTH * 3L / 2);
            for (int number = 0; number < 3; number++) {
                BroadcastValue whole = broadcasts.fetch(id(number), "here");
                assertThat(whole.decode(codecs)).isEqualTo(value(number));
                DriverBroadcasts.Part second = broadcasts.fetch(id(number), "here", 1, 2);
                assertThat(second.allPieces()).isEqualTo(3);
                assertThat(second.value().pieces())
                        .extracting(BroadcastChunk::bytes)
                        .containsExactly(whole.pieces().get(1).bytes());
            }
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void destroyingAValueFreesItsMemoryOrItsFile() throws IOException {
        try (DriverBroadcasts broadcasts = threeValues(directory, false)) {
            broadcasts.destroy(id(0), "there");
            broadcasts.destroy(id(1), "there");

            assertThat(broadcasts.storedBytes()).isZero();
            assertThat(files()).hasSize(1);
            assertThatThrownBy(() -> broadcasts.fetch(id(1), "here")).hasMessageContaining("destroyed by there");
        }
    }

    @Test
    void withoutADirectoryValuesStayInMemory() {
        try (DriverBroadcasts broadcasts = threeValues(directory.resolve("missing"), false)) {
            assertThat(broadcasts.storedBytes()).isGreaterThanOrEqualTo(3L * LENGTH);
            assertThat(broadcasts.fetch(id(2), "here").decode(codecs)).isEqualTo(value(2));
        }
    }

    @Test
    void aLostFileIsNamed() throws IOException {
        try (DriverBroadcasts broadcasts = threeValues(directory, false)) {
            for (Path file : files()) {
                Files.delete(file);
            }
            assertThatThrownBy(() -> broadcasts.fetch(id(2), "here"))
                    .hasMessageContainingAll("cannot read the broadcast of here", "broadcast-2");
        }
    }
}
