package io.evenkeel.examples;

import io.evenkeel.internal.command.ArgumentParser;
import io.evenkeel.internal.launcher.UsageException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What followed an example's name on the command line: flags such as {@code --overwrite}, options such as
 * {@code --partitions 4}, {@code --partitions=4} or {@code -n 4}, and operands; after {@code --} all are operands. Immutable.
 *
 * @param flags which flags were given
 * @param options values by option; of one given twice the last
 * @param operands the rest, in order
 */
public record Arguments(Set<String> flags, Map<String, String> options, List<String> operands) {

    /** Copies what it is given. */
    public Arguments {
        flags = Set.copyOf(flags);
        options = Map.copyOf(options);
        operands = List.copyOf(operands);
    }

    /**
     * Reads a command line.
     *
     * @throws UsageException if it has a flag or option that is not known, or an option without value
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

    /** Whether a flag was given. */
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
