package io.evenkeel.perf.workload;

import io.evenkeel.internal.command.ArgumentParser;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The command line of {@code perf}. Immutable.
 *
 * @param action run, compare, report or list
 * @param variant empty for the workload's default
 * @param engines the engines to run
 * @param runs the number of runs per engine
 * @param jvmOptions extra options for the measured JVM
 * @param fresh whether to rerun other engines despite recorded runs
 * @param page the path of the report
 */
record PerfOptions(
        String action,
        String workload,
        String variant,
        List<String> engines,
        double scale,
        String heap,
        int runs,
        Path directory,
        List<String> jvmOptions,
        boolean fresh,
        Path page) {

    static final String USUAL_HEAP = "4g";

    /**
     * Parses the arguments.
     *
     * @throws IllegalArgumentException if they are invalid; the message lists the valid choices
     */
    static PerfOptions parse(List<String> arguments) {
        String action = arguments.isEmpty() ? "" : arguments.get(0);
        if (!List.of("run", "compare", "report", "list").contains(action)) {
            throw new IllegalArgumentException(
                    "the first argument must be run, compare, report or list, not '" + action + "'");
        }
        return new Parser(action).parse(arguments.subList(1, arguments.size()));
    }

    private static final class Parser {

        private final String action;
        private final List<String> jvmOptions = new ArrayList<>();
        private String workload = "";
        private String variant = "";
        private List<String> engines = List.of("evenkeel");
        private double scale = 1;
        private String heap = USUAL_HEAP;
        private int runs;
        private Path directory = Path.of(System.getProperty("java.io.tmpdir"), "evenkeel-perf");
        private boolean fresh;
        private Path page = Path.of("docs", "performance.md");

        Parser(String action) {
            this.action = action;
            this.runs = action.equals("compare") ? 3 : 1;
        }

        PerfOptions parse(List<String> arguments) {
            List<String> operands = new ArgumentParser()
                    .option(value -> variant = value, "--variant")
                    .option(value -> engines = List.of(value.split(",")), "--engines", "--engine")
                    .option(value -> scale = positive("--scale", value), "--scale")
                    .option(value -> heap = value, "--heap")
                    .option(value -> runs = (int) positive("--runs", value), "--runs")
                    .option(value -> directory = Path.of(value), "--directory")
                    .option(value -> page = Path.of(value), "--output")
                    .option(jvmOptions::add, "--jvm-option")
                    .flag(() -> fresh = true, "--fresh")
                    .parse(arguments, operand -> {});
            for (String operand : operands) {
                if (operand.startsWith("-") || !workload.isEmpty()) {
                    throw new IllegalArgumentException("unexpected argument '" + operand + "'");
                }
                workload = operand;
            }
            return new PerfOptions(
                    action,
                    workload,
                    variant,
                    engines,
                    scale,
                    heap,
                    runs,
                    directory,
                    List.copyOf(jvmOptions),
                    fresh,
                    page);
        }
    }

    private static double positive(String flag, String text) {
        try {
            double number = Double.parseDouble(text);
            if (number > 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(flag + " needs a number, not '" + text + "'", e);
        }
        throw new IllegalArgumentException(flag + " must be more than 0, not " + text);
    }
}
