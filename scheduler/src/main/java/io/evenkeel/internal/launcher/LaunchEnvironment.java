package io.evenkeel.internal.launcher;

import io.evenkeel.internal.command.Command;
import io.evenkeel.internal.command.CommandStreams;
import io.evenkeel.internal.command.PackageFinder;
import io.evenkeel.internal.config.SettingCatalog;
import io.evenkeel.internal.error.Credentials;
import io.evenkeel.internal.event.ConsoleSettings;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;

/**
 * The launcher's environment. Confined to the launcher's main thread.
 *
 * @param in standard input
 * @param out the job's output
 * @param err everything else
 * @param variables environment variables
 * @param properties the JVM's system properties, which hand settings to the program
 * @param catalog all settings
 * @param examples the programs that have names
 * @param commands the subcommands that modules provide
 * @param packageFinder fetches libraries, if the distribution includes it; loaded on demand
 */
record LaunchEnvironment(
        InputStream in,
        PrintStream out,
        PrintStream err,
        Map<String, String> variables,
        Properties properties,
        SettingCatalog catalog,
        List<ExampleProgram> examples,
        List<Command> commands,
        Supplier<Optional<PackageFinder>> packageFinder) {

    /** Directory of the files that hold defaults; set by the start script. */
    private static final String CONF_DIRECTORY = "EVENKEEL_CONF_DIR";

    private static final String DEFAULTS_FILE = "evenkeel-defaults.conf";

    /** Width of the terminal that standard output is; the start script sets it only if it is one. */
    private static final String TERMINAL_COLUMNS = "EVENKEEL_TERMINAL_COLUMNS";

    /** Not empty if standard error is a terminal; set by the start script. */
    private static final String ERROR_TERMINAL = "EVENKEEL_ERROR_TERMINAL";

    private static final String NO_COLOUR = "NO_COLOR";
    private static final int DEFAULT_COLUMNS = 100;

    /** Copies variables and lists. */
    LaunchEnvironment {
        variables = Map.copyOf(variables);
        examples = List.copyOf(examples);
        commands = List.copyOf(commands);
    }

    /** Returns the file with default settings, whether it exists or not; empty when not started by the start script. */
    Optional<Path> defaultsFile() {
        return Optional.ofNullable(variables.get(CONF_DIRECTORY)).map(directory -> Path.of(directory, DEFAULTS_FILE));
    }

    Optional<ExampleProgram> example(String name) {
        return examples.stream().filter(example -> example.name().equals(name)).findFirst();
    }

    Optional<Command> command(String name) {
        return commands.stream().filter(command -> command.name().equals(name)).findFirst();
    }

    /** Returns the streams of a subcommand. */
    CommandStreams streams() {
        String columns = variables.getOrDefault(TERMINAL_COLUMNS, "");
        boolean terminal =
                !columns.isEmpty() && variables.getOrDefault(NO_COLOUR, "").isEmpty();
        return new CommandStreams(
                in,
                out,
                err,
                terminal,
                columns.matches("[1-9][0-9]{0,3}") ? Integer.parseInt(columns) : DEFAULT_COLUMNS);
    }

    /** Returns the default verbosity of progress output: a progress bar needs a terminal. */
    ConsoleSettings.Level console() {
        return variables.getOrDefault(ERROR_TERMINAL, "").isEmpty()
                ? ConsoleSettings.Level.LINES
                : ConsoleSettings.Level.PROGRESS;
    }

    /** Prints a message for the user to standard error. */
    void tell(String line) {
        err.println("evenkeel: " + Credentials.redact(line));
    }
}
