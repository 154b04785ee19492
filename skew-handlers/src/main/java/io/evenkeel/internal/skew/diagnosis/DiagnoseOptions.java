package io.evenkeel.internal.skew.diagnosis;

import io.evenkeel.config.ByteSize;
import io.evenkeel.internal.command.ArgumentParser;
import io.evenkeel.internal.skew.diagnosis.data.DataInput;
import io.evenkeel.internal.skew.diagnosis.judge.Severity;
import io.evenkeel.internal.skew.diagnosis.log.ParseLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The command line of {@code diagnose}.
 *
 * @param paths files and directories; {@code -} is standard input
 * @param output file to write to instead of standard output; empty for standard output
 * @param failOn the least severity that gives exit code 4
 * @param input the options for reading data files
 * @param compare whether the two paths are two runs to compare
 */
record DiagnoseOptions(
        List<String> paths,
        Format format,
        String output,
        Optional<Severity> failOn,
        boolean compare,
        boolean help,
        boolean redactKeys,
        boolean data,
        String key,
        int partitions,
        DataInput input,
        ParseLimits limits) {

    private static final int PARTITIONS = 200;
    private static final int MAX_PARTITIONS = 10_000_000;

    /** How the report is written. */
    enum Format {
        TEXT,
        JSON,
        HTML
    }

    /** Copies the paths. */
    DiagnoseOptions {
        paths = List.copyOf(paths);
    }

    /**
     * Reads the arguments; {@code --name value} and {@code --name=value} are the same.
     *
     * @throws IllegalArgumentException if they are wrong; the message gives the correct usage
     */
    static DiagnoseOptions parse(List<String> arguments) {
        return new Parser().parse(arguments);
    }

    private static final class Parser {

        private final List<String> paths = new ArrayList<>();
        private Format format = Format.TEXT;
        private String output = "";
        private Optional<Severity> failOn = Optional.empty();
        private boolean compare;
        private boolean help;
        private boolean redactKeys;
        private boolean data;
        private String key = "";
        private int partitions = PARTITIONS;
        private DataInput input = DataInput.UNSAID;
        private int maxLineBytes = ParseLimits.DEFAULT.maxLineBytes();
        private int maxTasks = ParseLimits.DEFAULT.maxTasks();

        DiagnoseOptions parse(List<String> arguments) {
            ArgumentParser parser = new ArgumentParser()
                    .ignoringFlagValues()
                    .flag(() -> help = true, "--help", "-h")
                    .flag(() -> compare = true, "--compare")
                    .flag(() -> redactKeys = true, "--redact-keys")
                    .flag(() -> data = true, "--data")
                    .option(value -> key = value, "--key")
                    .option(value -> partitions = count("--partitions", value), "--partitions")
                    .option(value -> format = choice("--format", value, Format.values()), "--format")
                    .option(value -> output = value, "--output", "-o")
                    .option(value -> failOn = Optional.of(severity("--fail-on", value)), "--fail-on")
                    .option(value -> maxLineBytes = lineBytes(value), "--max-line")
                    .option(value -> maxTasks = count("--max-tasks", value), "--max-tasks");
            DataInput.FLAGS.forEach(flag -> parser.option(value -> input = input.with(flag, value), flag));
            paths.addAll(parser.parse(arguments, Parser::checkOperand));
            if (!help) {
                checkPaths();
            }
            ParseLimits limits = new ParseLimits(maxLineBytes, maxTasks);
            return new DiagnoseOptions(
                    paths, format, output, failOn, compare, help, redactKeys, data, key, partitions, input, limits);
        }

        private void checkPaths() {
            if (paths.isEmpty()) {
                throw new IllegalArgumentException(
                        data ? "no data file given" : "no event log given; '-' is standard input");
            }
            if (data == key.isEmpty()) {
                throw new IllegalArgumentException("--data FILE... and --key COLUMN go together");
            }
            if (partitions > MAX_PARTITIONS) {
                throw new IllegalArgumentException("--partitions is at most " + MAX_PARTITIONS);
            }
            if (data && (compare || failOn.isPresent() || paths.contains("-"))) {
                throw new IllegalArgumentException("--data takes files, and neither --compare nor --fail-on");
            }
            if (compare && paths.size() != 2) {
                throw new IllegalArgumentException("--compare takes two event logs, not " + paths.size());
            }
            if (paths.stream().filter("-"::equals).count() > 1) {
                throw new IllegalArgumentException("standard input can be read once, not twice");
            }
        }

        private static void checkOperand(String argument) {
            if (argument.startsWith("-") && !argument.equals("-")) {
                throw new IllegalArgumentException("unknown option " + argument.split("=", 2)[0]);
            }
        }

        private static int lineBytes(String value) {
            return Math.toIntExact(
                    Math.max(1, Math.min(1 << 30, ByteSize.parse(value, "b").bytes())));
        }

        private static Severity severity(String name, String value) {
            Severity severity = choice(name, value, Severity.values());
            if (severity == Severity.NONE) {
                throw new IllegalArgumentException(name + " is minor, moderate or severe, not none");
            }
            return severity;
        }

        private static <E extends Enum<E>> E choice(String name, String value, E[] choices) {
            List<String> names = new ArrayList<>();
            for (E choice : choices) {
                String text = choice.name().toLowerCase(Locale.ROOT);
                if (text.equals(value)) {
                    return choice;
                }
                names.add(text);
            }
            throw new IllegalArgumentException(
                    name + " is one of " + String.join(", ", names) + ", not '" + value + "'");
        }

        private static int count(String name, String value) {
            try {
                int count = Integer.parseInt(value);
                if (count > 0) {
                    return count;
                }
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException(name + " must be a positive integer, not '" + value + "'", e);
            }
            throw new IllegalArgumentException(name + " must be a positive integer, not '" + value + "'");
        }
    }
}
