package io.evenkeel.internal.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Configures picocli for the arguments of a subcommand or an example. Parses one command line; confined to one thread.
 *
 * <p>Options may be repeated and mixed with operands. A value follows its option after {@code =} or as the next
 * argument, even if it starts with a dash. Everything after {@code --} is an operand. Arguments are taken literally:
 * there are no {@code @} files, abbreviations or clustered short options.
 *
 * <p>picocli is an optional dependency of this module, so only commands may use this class.
 */
public final class ArgumentParser {

    private final CommandSpec spec = CommandSpec.create();
    /** Run after parsing, because picocli would wrap their exceptions. */
    private final List<Runnable> matches = new ArrayList<>();

    private boolean ignoresFlagValues;

    /** Declares an option without a value. The action runs once for each occurrence. */
    public ArgumentParser flag(Runnable action, String... names) {
        spec.addOption(OptionSpec.builder(names)
                .arity("0")
                .preprocessor((rest, command, option, info) -> {
                    if ("=".equals(info.get("separator"))) {
                        if (!ignoresFlagValues) {
                            throw new ParameterException(command.commandLine(), names[0] + " takes no value");
                        }
                        rest.pop();
                    }
                    matches.add(action);
                    return true;
                })
                .build());
        return this;
    }

    /** Declares an option with a value. The action receives the value of each occurrence, in order. */
    public ArgumentParser option(Consumer<String> action, String... names) {
        spec.addOption(OptionSpec.builder(names)
                .arity("1")
                .type(String.class)
                .parameterConsumer((rest, option, command) -> {
                    if (rest.isEmpty()) {
                        throw new ParameterException(command.commandLine(), names[0] + " needs a value");
                    }
                    String value = rest.pop();
                    matches.add(() -> action.accept(value));
                })
                .build());
        return this;
    }

    /** Accepts {@code --flag=anything} as {@code --flag}. */
    public ArgumentParser ignoringFlagValues() {
        ignoresFlagValues = true;
        return this;
    }

    /**
     * Runs the actions of the options and returns the operands.
     *
     * @param checkOperand receives each argument before {@code --} that is not a declared option, and throws if the
     *     command considers it an unknown option
     * @throws IllegalArgumentException if an option lacks its value, or a flag has one
     */
    public List<String> parse(List<String> arguments, Consumer<String> checkOperand) {
        // "--" is declared as an option, because picocli does not report which operands follow its own delimiter.
        List<String> literal = new ArrayList<>();
        spec.addOption(OptionSpec.builder("--")
                .preprocessor((rest, command, option, info) -> {
                    if ("=".equals(info.get("separator"))) {
                        throw new ParameterException(command.commandLine(), "-- takes no value");
                    }
                    while (!rest.isEmpty()) {
                        literal.add(rest.pop());
                    }
                    return true;
                })
                .build());
        CommandLine line = new CommandLine(spec)
                .setEndOfOptionsDelimiter("\0")
                .setExpandAtFiles(false)
                .setTrimQuotes(false)
                .setPosixClusteredShortOptionsAllowed(false)
                .setOverwrittenOptionsAllowed(true)
                .setUnmatchedArgumentsAllowed(true);
        List<String> operands;
        try {
            operands = new ArrayList<>(
                    line.parseArgs(arguments.toArray(String[]::new)).unmatched());
        } catch (ParameterException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        operands.forEach(checkOperand);
        matches.forEach(Runnable::run);
        operands.addAll(literal);
        return operands;
    }
}
