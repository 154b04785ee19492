package io.evenkeel.examples;

import io.evenkeel.internal.command.ArgumentParser;
import io.evenkeel.internal.launcher.UsageException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The command-line arguments after an example's name: flags such as {@code --overwrite}, options such as
 * {@code --partitions 4}, {@code --partitions=4} or {@code -n 4}, and operands; after {@code --} all are operands.
 * Immutable.
 *
 * @param flags which flags were given
 * @param options values by option; the last one wins if an option is repeated
 * @param operands the rest, in order
 */
public record Arguments(Set<String> flags, Map<String, String> options, List<String> operands) {

    /** Copies the collections. */
    public Arguments {
        flags = Set.copyOf(flags);
        options = Map.copyOf(options);
        operands = List.copyOf(operands);
    }

    /**
     * Parses a command line.
     *
     * @throws UsageException if it has an unknown flag or option, or an option without a value
     */
    public static Arguments parse(List<String> arguments, Set<String> knownFlags, Set<String> knownOptions) {
        Set<String> flags = new TreeSet<>();
        Map<String, String> options = new HashMap<>();
        ArgumentParser parser = new ArgumentParser();
        knownFlags.forEach(flag -> parser.flag(() -> flags.add(flag), flag));
        knownOptions.forEach(option -> parser.option(value -> options.put(option, value), option));
        try {
            List<String> operands = parser.parse(arguments, operand -> {
                if (operand.startsWith("--")) {
                    Set<String> known = new TreeSet<>(knownFlags);
                    known.addAll(knownOptions);
                    throw new UsageException(
                            "unknown flag '" + operand + "'; the flags are " + String.join(", ", known));
                }
            });
            return new Arguments(flags, options, operands);
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether a flag is set. */
    public boolean has(String flag) {
        return flags.contains(flag);
    }

    /** Returns an option's positive integer, or the default. */
    public long positive(String option, long defaultValue) {
        String text = options.get(option);
        if (text == null) {
            return defaultValue;
        }
        try {
            long value = Long.parseLong(text);
            if (value >= 1) {
                return value;
            }
        } catch (NumberFormatException e) {
            throw new UsageException(option + " must be a positive integer, not '" + text + "'");
        }
        throw new UsageException(option + " must be a positive integer, not '" + text + "'");
    }
}
