package io.evenkeel.internal.launcher;

import io.evenkeel.internal.command.Command;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The commands and flags of the command line. The start script finds memory settings by the same rules before Java
 * starts: a flag added here is added there.
 */
final class CommandGrammar {

    static final String SUBMIT = "submit";
    static final String EXAMPLE = "example";
    static final String CONFIG = "config";
    static final String COMPLETION = "completion";
    static final String MANUAL = "manual";

    static final String HELP = "--help";
    static final String VERSION = "--version";
    static final String VERBOSE = "--verbose";
    static final String CONF = "--conf";
    static final String PROPERTIES_FILE = "--properties-file";
    static final String CLASS = "--class";
    static final String LIST = "--list";
    static final String MARKDOWN = "--markdown";

    private static final String NO_GROOVY = "picocli.disable.closures";

    private CommandGrammar() {}

    /**
     * Returns a parser for one command line.
     *
     * @param commands the subcommands that modules provide: listed here, but they read their arguments themselves
     */
    static CommandLine create(List<Command> commands) {
        CommandSpec evenkeel = command("evenkeel")
                .addSubcommand(SUBMIT, submit())
                .addSubcommand(EXAMPLE, example())
                .addSubcommand(CONFIG, config())
                .addSubcommand(COMPLETION, completion())
                .addSubcommand(MANUAL, manual());
        for (Command command : commands) {
            CommandSpec spec = CommandSpec.create().name(command.name());
            spec.usageMessage().description(command.summary());
            evenkeel.addSubcommand(command.name(), spec);
        }
        evenkeel.usageMessage()
                .description("Runs batch programs on the Evenkeel engine.")
                .footer(
                        "",
                        "See 'evenkeel COMMAND --help'.",
                        "",
                        "Exit codes: 0 done, 1 job failed, 2 wrong usage, 3 class or jar not found, 130 or 143"
                                + " interrupted.");
        CommandLine line = new CommandLine(evenkeel);
        // Everything after the program's name belongs to the program, whatever it looks like.
        line.setStopAtPositional(true);
        line.setExpandAtFiles(false);
        line.setPosixClusteredShortOptionsAllowed(false);
        line.setOverwrittenOptionsAllowed(true);
        line.setInterpolateVariables(false);
        CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
        return line;
    }

    /**
     * Loads picocli, whose old class files the JVM verifies even in a class data archive. It initializes no other class
     * of the engine, so another thread may run it.
     */
    static void preload() {
        // The search for Groovy would wait until all jars are open. The program may have a picocli of its own.
        boolean wasSet = System.getProperties().putIfAbsent(NO_GROOVY, "true") != null;
        try {
            parseSample();
        } finally {
            if (!wasSet) {
                System.clearProperty(NO_GROOVY);
            }
        }
    }

    private static void parseSample() {
        CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
        CommandSpec spec = CommandSpec.create()
                .addOption(OptionSpec.builder(LIST).build())
                .addPositional(PositionalParamSpec.builder().build());
        new CommandLine(CommandSpec.create().addSubcommand(SUBMIT, spec)).parseArgs(SUBMIT, LIST, EXAMPLE);
    }

    private static CommandSpec submit() {
        CommandSpec spec = command(SUBMIT);
        addRunFlags(spec);
        spec.addOption(
                value(CLASS, "NAME", "Main class of the application jar, when its manifest names none or another."));
        spec.usageMessage()
                .customSynopsis("evenkeel submit [FLAGS] APP_JAR|EXAMPLE [ARGUMENTS]")
                .description("Runs the main class of an application jar, or an example, and waits for it.")
                .footer(
                        "",
                        "Everything after APP_JAR or EXAMPLE is passed on as it is.",
                        "The other flags of spark-submit are recognized: each prints an alternative.");
        return spec.addPositional(operands());
    }

    private static CommandSpec example() {
        CommandSpec spec = command(EXAMPLE);
        addRunFlags(spec);
        spec.addOption(
                OptionSpec.builder(LIST).description("List the examples.").build());
        spec.usageMessage()
                .customSynopsis("evenkeel example [--list] [FLAGS] NAME [ARGUMENTS]")
                .description("Runs a program that is bundled with the distribution.")
                .footer("", "'evenkeel example NAME --help' lists its arguments.");
        return spec.addPositional(operands());
    }

    private static CommandSpec config() {
        CommandSpec spec = command(CONFIG);
        addConfigurationSources(spec);
        spec.addOption(OptionSpec.builder(MARKDOWN)
                .description("Print the reference page of all settings.")
                .build());
        spec.usageMessage()
                .customSynopsis("evenkeel config [FLAGS] [KEY]")
                .description("Prints all settings with their values and origins, or one setting with its description.");
        return spec.addPositional(operands());
    }

    private static CommandSpec completion() {
        CommandSpec spec = command(COMPLETION);
        spec.usageMessage()
                .customSynopsis("evenkeel completion")
                .description(
                        "Prints a script that completes commands, flags and files in bash and zsh: source <(evenkeel"
                                + " completion)");
        return spec;
    }

    private static CommandSpec manual() {
        CommandSpec spec = command(MANUAL);
        spec.usageMessage()
                .customSynopsis("evenkeel manual")
                .description("Prints the manual page for man: evenkeel manual | man -l -");
        return spec;
    }

    private static CommandSpec command(String name) {
        CommandSpec spec = CommandSpec.create().name(name);
        spec.addOption(OptionSpec.builder("-h", HELP)
                .usageHelp(true)
                .description("Print this help.")
                .build());
        spec.addOption(OptionSpec.builder(VERSION)
                .versionHelp(true)
                .description("Print the version.")
                .build());
        spec.usageMessage().sortOptions(false).sortSynopsis(false);
        return spec;
    }

    private static void addRunFlags(CommandSpec spec) {
        for (SettingFlag flag : SettingFlag.values()) {
            spec.addOption(
                    flag.isSwitch()
                            ? OptionSpec.builder(flag.flag())
                                    .description(flag.description())
                                    .build()
                            : value(flag.flag(), flag.label(), flag.description()));
        }
        addConfigurationSources(spec);
        for (SparkFlag flag : SparkFlag.values()) {
            spec.addOption(flag.option());
        }
        spec.addOption(OptionSpec.builder("-v", VERBOSE)
                .description("Print the program and its settings, and full stack traces.")
                .build());
    }

    private static void addConfigurationSources(CommandSpec spec) {
        spec.addOption(OptionSpec.builder("-c", CONF)
                .paramLabel("KEY=VALUE")
                .arity("1")
                .type(String[].class)
                .description("A setting; can be repeated. 'evenkeel config' lists them.")
                .build());
        spec.addOption(value(
                PROPERTIES_FILE, "FILE", "A settings file; it overrides the defaults file, and flags override it."));
    }

    private static OptionSpec value(String flag, String label, String description) {
        return OptionSpec.builder(flag)
                .paramLabel(label)
                .arity("1")
                .type(String.class)
                .description(description)
                .build();
    }

    private static PositionalParamSpec operands() {
        return PositionalParamSpec.builder()
                .arity("0..*")
                .type(String[].class)
                .hidden(true)
                .build();
    }
}
