package io.evenkeel.internal.launcher;

import io.evenkeel.internal.command.Command;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Writes the script that completes command lines in bash and zsh. */
final class ShellCompletion {

    /** The help text's labels for values that are files. */
    private static final Set<String> FILES = Set.of("PATHS", "FILE");

    private ShellCompletion() {}

    static String script(List<Command> commands, List<ExampleProgram> examples) {
        CommandLine line = CommandGrammar.create(commands);
        for (Command command : commands) {
            CommandSpec spec = specOf(line, command.name());
            for (String flag : HelpText.of(command).flags()) {
                spec.addOption(OptionSpec.builder(flag).build());
            }
            spec.addPositional(files());
        }
        line.getSubcommands().values().forEach(command -> completeFiles(command.getCommandSpec()));
        replaceOperands(specOf(line, CommandGrammar.SUBMIT), files());
        replaceOperands(
                specOf(line, CommandGrammar.EXAMPLE),
                PositionalParamSpec.builder()
                        .arity("0..*")
                        .type(String[].class)
                        .completionCandidates(
                                examples.stream().map(ExampleProgram::name).toList())
                        .build());
        return AutoComplete.bash(line.getCommandName(), line);
    }

    private static CommandSpec specOf(CommandLine line, String command) {
        CommandLine found = line.getSubcommands().get(command);
        if (found == null) {
            throw new IllegalStateException("no command " + command);
        }
        return found.getCommandSpec();
    }

    private static void completeFiles(CommandSpec spec) {
        for (OptionSpec option : List.copyOf(spec.options())) {
            if (FILES.contains(option.paramLabel())) {
                spec.remove(option);
                spec.addOption(OptionSpec.builder(option.names())
                        .arity("1")
                        .type(Path.class)
                        .build());
            }
        }
    }

    private static void replaceOperands(CommandSpec spec, PositionalParamSpec operands) {
        List.copyOf(spec.positionalParameters()).forEach(spec::remove);
        spec.addPositional(operands);
    }

    private static PositionalParamSpec files() {
        return PositionalParamSpec.builder()
                .arity("0..*")
                .type(Path[].class)
                .auxiliaryTypes(Path.class)
                .build();
    }
}
