package io.evenkeel.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.launcher.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InputFlagsTest {

    private static List<String> lines(EngineSession session, Path file, String... flags) {
        Arguments arguments = Arguments.parse(List.of(flags), Set.of(), InputFlags.ofText());
        return InputFlags.text(session, file.toString(), arguments).lines().collect();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--compression", "--packing"})
    void theCompressionCanBeSet(String flag, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("plain.txt"), "one\ntwo\n");
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            assertThat(lines(session, file, flag, "none")).containsExactly("one", "two");
            assertThatThrownBy(() -> lines(session, file, flag, "gzip")).hasMessageContaining("plain.txt");
            assertThatThrownBy(() -> lines(session, file, flag, "rar"))
                    .isInstanceOf(UsageException.class)
                    .hasMessageStartingWith(flag + " is one of");
        }
    }
}
