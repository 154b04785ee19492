package io.evenkeel.internal.launcher;

import io.evenkeel.internal.command.Command;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Writes the page that {@code man} shows, from the same descriptions as the help texts. Confined to one thread. */
final class ManualPage {

    private static final String AROUND = """
        .SH ENVIRONMENT
        .TP
        .B JAVA_HOME
        The JDK, 17 or newer; without it java of PATH.
        .TP
        .B EVENKEEL_CONF_DIR
        Where evenkeel\\-defaults.conf and logback.xml are; without it the directory conf beside bin.
        .SH FILES
        .TP
        .I conf/evenkeel\\-defaults.conf
        Default settings, which the command line overrides.
        .TP
        .I docs
        The manual.
        """;

    private final StringBuilder page = new StringBuilder();

    private ManualPage() {}

    /**
     * Returns the page in {@code man} format.
     *
     * @param version names the release below each page
     */
    static String of(List<Command> commands, String version) {
        CommandLine line = CommandGrammar.create(commands);
        UsageMessageSpec usage = line.getCommandSpec().usageMessage();
        ManualPage manual = new ManualPage();
        manual.macro(".TH EVENKEEL 1 \"\" \"" + escaped(version) + "\"")
                .macro(".SH NAME")
                .text("evenkeel - runs batch programs and keeps skewed jobs balanced")
                .macro(".SH SYNOPSIS")
                .text("evenkeel COMMAND [FLAGS] [ARGUMENTS]")
                .macro(".SH DESCRIPTION")
                .texts(usage.description())
                .macro(".SH COMMANDS");
        line.getSubcommands().forEach((name, command) -> {
            manual.macro(".SS " + escaped(name));
            commands.stream()
                    .filter(other -> other.name().equals(name))
                    .findFirst()
                    .ifPresentOrElse(
                            other -> manual.asItStands(HelpText.of(other).text()), () -> manual.described(command));
        });
        manual.macro(".SH EXIT STATUS").texts(usage.footer());
        return manual.page + AROUND;
    }

    private void described(CommandLine command) {
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        texts(usage.customSynopsis()).macro(".PP").texts(usage.description());
        for (OptionSpec option : command.getCommandSpec().options()) {
            if (!option.hidden()) {
                boolean hasValue = option.arity().max() > 0;
                macro(".TP").text(String.join(", ", option.names()) + (hasValue ? " " + option.paramLabel() : ""));
                texts(option.description());
            }
        }
        macro(".PP").texts(usage.footer());
    }

    private ManualPage texts(String... lines) {
        for (String line : lines) {
            if (!line.isEmpty()) {
                text(Help.Ansi.OFF.string(line));
            }
        }
        return this;
    }

    private ManualPage text(String line) {
        boolean looksLikeMacro = line.startsWith(".") || line.startsWith("'");
        page.append(looksLikeMacro ? "\\&" : "").append(escaped(line)).append('\n');
        return this;
    }

    /** Keeps the lines, and the columns in them. */
    private void asItStands(String text) {
        macro(".nf");
        text.lines().forEach(this::text);
        macro(".fi");
    }

    private ManualPage macro(String line) {
        page.append(line).append('\n');
        return this;
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\e").replace("-", "\\-");
    }
}
