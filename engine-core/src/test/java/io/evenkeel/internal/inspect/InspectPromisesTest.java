package io.evenkeel.internal.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.internal.command.Command;
import io.evenkeel.internal.command.CommandStreams;
import io.evenkeel.testing.promise.CommandPromises;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Calls of {@code show} and {@code shell} from earlier releases are understood: {@code src/test/promises}. */
final class InspectPromisesTest {

    /** The launcher takes the flags for settings, of every command that uses settings. */
    private static final List<String> COMMON = List.of("--help", "-h", "--conf KEY=VALUE", "--properties-file FILE");

    @Test
    void flagsAndExitCodesStayAsTheyAre() {
        Command show = new ShowCommand();
        Command shell = new ShellCommand();
        List<String> flags = new ArrayList<>(COMMON);
        flags.addAll(CommandPromises.flags(help(show)));
        flags.addAll(List.of("--rows=3", "--separator tab"));
        new CommandPromises("engine-core")
                .with("show", flags, flag -> isCommon(show, flag) || isParsed(flag))
                .with("shell", COMMON, flag -> isCommon(shell, flag))
                .withExitCode("show", run(show, "--help"), "when it is done")
                .withExitCode("show", run(show, "--unknown"), "when it is called wrongly")
                .withExitCode("shell", run(shell, "--help"), "when it is done")
                .withExitCode("shell", run(shell, "--unknown"), "when it is called wrongly")
                .check();
    }

    private static boolean isCommon(Command command, List<String> flag) {
        return COMMON.contains(String.join(" ", flag))
                && (flag.size() == 1 ? run(command, flag.get(0)) == 0 : command.usesSettings());
    }

    private static boolean isParsed(List<String> flag) {
        try {
            List<String> arguments =
                    Stream.concat(flag.stream(), Stream.of("input")).toList();
            return ShowOptions.parse(arguments).path.equals("input");
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static String help(Command command) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        command.run(List.of("--help"), streams(out));
        return out.toString(UTF_8);
    }

    private static int run(Command command, String argument) {
        return command.run(List.of(argument), streams(new ByteArrayOutputStream()));
    }

    private static CommandStreams streams(ByteArrayOutputStream bytes) {
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        return new CommandStreams(InputStream.nullInputStream(), out, out, false, 100);
    }
}
