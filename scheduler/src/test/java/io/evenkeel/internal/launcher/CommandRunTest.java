package io.evenkeel.internal.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.command.Command;
import io.evenkeel.internal.command.CommandStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CommandRunTest {

    private final LauncherHarness launcher = new LauncherHarness();

    /** Prints its arguments and the token. */
    private static final class Serve implements Command {

        @Override
        public String name() {
            return "serve";
        }

        @Override
        public String summary() {
            return "serves";
        }

        @Override
        public boolean usesSettings() {
            return true;
        }

        @Override
        public int run(List<String> arguments, CommandStreams streams) {
            return run(arguments, streams, Map.of());
        }

        @Override
        public int run(List<String> arguments, CommandStreams streams, Map<String, String> settings) {
            streams.out().println(arguments + " " + settings.get("evenkeel.ui.token"));
            return 0;
        }
    }

    @Test
    void aCommandGetsSettingsFromTheSameSourcesAsSubmit(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("evenkeel-defaults.conf"), "evenkeel.ui.token=default");
        Path file = Files.writeString(directory.resolve("ui.conf"), "evenkeel.ui.token=file");
        launcher.withCommand(new Serve());
        launcher.withVariable("EVENKEEL_CONF_DIR", directory.toString());

        assertThat(launcher.run("serve", "a")).isZero();
        assertThat(launcher.run("serve", "--properties-file=" + file, "b")).isZero();
        assertThat(launcher.run("serve", "c", "--conf", "evenkeel.ui.token=x=y"))
                .isZero();
        assertThat(launcher.out().lines()).containsExactly("[a] default", "[b] file", "[c] x=y");
    }

    @Test
    void aCommandDoesNotStartWithoutItsSettings(@TempDir Path directory) {
        launcher.withCommand(new Serve());
        assertThat(launcher.run(
                        "serve",
                        "--properties-file",
                        directory.resolve("missing").toString()))
                .isEqualTo(2);
        assertThat(launcher.run("serve", "--conf", "evenkeel.ui.tokn=x")).isEqualTo(2);
        assertThat(launcher.run("serve", "--conf")).isEqualTo(2);
        assertThat(launcher.out()).isEmpty();
    }

    @Test
    void configDoesNotPrintTheToken() {
        assertThat(launcher.run("config", "--conf", "evenkeel.ui.token=sesame")).isZero();
        assertThat(launcher.out()).contains("evenkeel.ui.token=***").doesNotContain("sesame");
    }
}
