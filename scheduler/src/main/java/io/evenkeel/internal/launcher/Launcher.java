package io.evenkeel.internal.launcher;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.command.Command;
import io.evenkeel.internal.command.PackageFinder;
import io.evenkeel.internal.config.EditDistance;
import io.evenkeel.internal.config.SettingCatalog;
import io.evenkeel.internal.config.SettingGroup;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The command line: reads it, resolves the settings and runs the program in this JVM. A composition root: services are
 * loaded here. Confined to the main thread.
 */
public final class Launcher {

    private static final int OUTPUT_BUFFER_BYTES = 1 << 16;

    /** Commands that are flags, too. */
    private static final List<String> WORDS_FOR_FLAGS = List.of("help", "version");

    private final LaunchEnvironment environment;

    Launcher(LaunchEnvironment environment) {
        this.environment = environment;
    }

    /** Runs a command and ends the JVM with its exit code; after success the program's own threads may continue. */
    public static void main(String[] arguments) throws InterruptedException {
        Thread preloading = new Thread(CommandGrammar::preload, "evenkeel-preload");
        preloading.start();
        PrintStream err = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        PrintStream out = new PrintStream(
                new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), OUTPUT_BUFFER_BYTES),
                false,
                StandardCharsets.UTF_8);
        LaunchEnvironment environment = new LaunchEnvironment(
                System.in,
                out,
                err,
                System.getenv(),
                System.getProperties(),
                SettingCatalog.of(ServiceLoader.load(SettingGroup.class)),
                services(ExampleProgram.class),
                services(Command.class),
                () -> ServiceLoader.load(PackageFinder.class).findFirst());
        preloading.join();
        int exitCode = new Launcher(environment).run(arguments);
        if (exitCode != ExitCode.DONE.value()) {
            System.exit(exitCode);
        }
    }

    private static <T> List<T> services(Class<T> type) {
        return ServiceLoader.load(type).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /** Runs a command and returns the exit code of the process. */
    int run(String... given) {
        String[] arguments = withFlags(given);
        Optional<Command> command = arguments.length == 0 ? Optional.empty() : environment.command(arguments[0]);
        int exitCode = command.isPresent()
                ? CommandRun.run(command.get(), List.of(arguments).subList(1, arguments.length), environment)
                : parseAndRun(arguments).value();
        environment.out().flush();
        if (environment.out().checkError() && exitCode == ExitCode.DONE.value()) {
            environment.tell("standard output was closed or full before everything was written");
            return ExitCode.JOB_FAILED.value();
        }
        return exitCode;
    }

    /**
     * Returns the arguments with flags in place of the words that people try first: {@code help}, {@code help submit},
     * {@code version}.
     */
    private static String[] withFlags(String[] given) {
        String first = given.length == 0 ? "" : given[0];
        if (first.equals("version") && given.length == 1) {
            return new String[] {CommandGrammar.VERSION};
        }
        if (first.equals("help") && given.length <= 2) {
            return given.length == 1
                    ? new String[] {CommandGrammar.HELP}
                    : new String[] {given[1], CommandGrammar.HELP};
        }
        return given;
    }

    /** Runs a command, on Spark if it targets Spark, and reports the launcher's own errors. */
    private ExitCode parseAndRun(String[] arguments) {
        try {
            Optional<SparkSubmission> onSpark = SparkSubmission.of(environment, arguments);
            return onSpark.isPresent() ? onSpark.get().run() : parseAndRunHere(arguments);
        } catch (LaunchException e) {
            environment.tell(String.valueOf(e.getMessage()));
            return e.exitCode();
        } catch (EngineException e) {
            // The launcher's own error: a program's failures are handled where it is run.
            environment.tell(String.valueOf(e.getMessage()));
            return ExitCode.WRONG_USAGE;
        }
    }

    private ExitCode parseAndRunHere(String[] arguments) {
        CommandLine line = CommandGrammar.create(environment.commands());
        ParseResult parsed;
        try {
            parsed = line.parseArgs(arguments);
        } catch (ParameterException e) {
            return wrongUsage(e.getCommandLine(), complaint(e));
        }
        CommandLine command =
                parsed.hasSubcommand() ? parsed.subcommand().commandSpec().commandLine() : line;
        if (command.isUsageHelpRequested()) {
            command.usage(environment.out());
            return ExitCode.DONE;
        }
        if (command.isVersionHelpRequested()) {
            environment.out().println(version());
            return ExitCode.DONE;
        }
        if (!parsed.hasSubcommand()) {
            return wrongUsage(line, "a command is missing");
        }
        return run(command, parsed.subcommand());
    }

    private ExitCode run(CommandLine command, ParseResult parsed) {
        RunRequest request = RunRequest.of(parsed);
        SparkFlag.notices(parsed).forEach(environment::tell);
        return switch (command.getCommandName()) {
            case CommandGrammar.SUBMIT -> new ProgramRun(environment, request).submit();
            case CommandGrammar.EXAMPLE ->
                parsed.hasMatchedOption(CommandGrammar.LIST)
                        ? listExamples()
                        : new ProgramRun(environment, request).example();
            case CommandGrammar.COMPLETION ->
                print(ShellCompletion.script(environment.commands(), environment.examples()));
            case CommandGrammar.MANUAL -> print(ManualPage.of(environment.commands(), release()));
            default ->
                new ConfigurationReport(environment, request).print(parsed.hasMatchedOption(CommandGrammar.MARKDOWN));
        };
    }

    private ExitCode print(String text) {
        environment.out().print(text);
        return ExitCode.DONE;
    }

    private ExitCode listExamples() {
        environment
                .examples()
                .forEach(example -> environment.out().printf("%-20s %s%n", example.name(), example.summary()));
        return ExitCode.DONE;
    }

    private ExitCode wrongUsage(CommandLine command, String complaint) {
        String name = command.getCommandSpec().qualifiedName(" ");
        environment.tell(complaint + "; see '" + name + " --help'");
        return ExitCode.WRONG_USAGE;
    }

    /** Returns the error message, with the nearest known name if a name is unknown. */
    private static String complaint(ParameterException problem) {
        if (!(problem instanceof UnmatchedArgumentException unmatched)
                || unmatched.getUnmatched().isEmpty()) {
            return String.valueOf(problem.getMessage());
        }
        String word = unmatched.getUnmatched().get(0);
        CommandLine command = problem.getCommandLine();
        if (!word.startsWith("-")) {
            return "unknown command '" + word + "'"
                    + nearest(
                            word,
                            Stream.concat(command.getSubcommands().keySet().stream(), WORDS_FOR_FLAGS.stream())
                                    .toList());
        }
        int equals = word.indexOf('=');
        String flag = equals < 0 ? word : word.substring(0, equals);
        List<String> flags = new ArrayList<>();
        for (OptionSpec option : command.getCommandSpec().options()) {
            flags.addAll(List.of(option.names()));
        }
        return "unknown flag '" + flag + "'" + nearest(flag, flags);
    }

    private static String nearest(String word, List<String> known) {
        return EditDistance.nearest(word, known)
                .map(name -> ", the nearest known one is '" + name + "'")
                .orElse("");
    }

    private static String version() {
        return release() + ", Java " + Runtime.version();
    }

    private static String release() {
        String version = Launcher.class.getPackage().getImplementationVersion();
        return "evenkeel " + (version == null ? "(unpackaged)" : version);
    }
}
