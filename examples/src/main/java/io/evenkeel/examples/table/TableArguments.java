package io.evenkeel.examples.table;

import io.evenkeel.dataset.CsvWriter;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.examples.Arguments;
import io.evenkeel.examples.InputFlags;
import io.evenkeel.internal.launcher.UsageException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The command line of a program that turns tables into a table. Immutable. */
record TableArguments(Arguments arguments) {

    static final String OVERWRITE = "--overwrite";
    static final String PARTITIONS = "--partitions";
    static final String STRATEGY = "--strategy";

    static final String SPREADSHEET_SAFE = "--spreadsheet-safe";
    static final String NOT_SPREADSHEET_SAFE = "--no-spreadsheet-safe";

    /** The help on these flags, followed by that on inputs. */
    static final String USAGE = """
            --spreadsheet-safe writes an apostrophe before cells that start with = + - @, except negative numbers, so that
            spreadsheets show them as text. It is the default of aggregate only; --no-spreadsheet-safe turns it off.
            """ + InputFlags.TABLE_USAGE;

    static TableArguments parse(List<String> arguments, int operands, String... options) {
        Set<String> known = new TreeSet<>(InputFlags.ofTables(options));
        known.add(PARTITIONS);
        Arguments parsed = Arguments.parse(arguments, Set.of(OVERWRITE, SPREADSHEET_SAFE, NOT_SPREADSHEET_SAFE), known);
        if (parsed.operands().size() != operands) {
            throw new UsageException(operands + " paths are needed, not " + parsed.operands());
        }
        return new TableArguments(parsed);
    }

    String operand(int place) {
        return arguments.operands().get(place);
    }

    /** Returns the value of a required option. */
    String required(String option) {
        String value = arguments.options().get(option);
        if (value == null) {
            throw new UsageException(option + " is needed");
        }
        return value;
    }

    /** Returns the value of an option with fixed choices, of which the first is the default. */
    String choice(String option, List<String> choices) {
        String value = arguments.options().getOrDefault(option, choices.get(0));
        if (!choices.contains(value)) {
            throw new UsageException(option + " is one of " + String.join(", ", choices) + ", not '" + value + "'");
        }
        return value;
    }

    /** Returns the rows in the requested number of partitions, if any; the rows must be the output of a shuffle. */
    <T> Dataset<T> dealt(Dataset<T> rows) {
        long partitions = arguments.positive(PARTITIONS, 0);
        if (partitions > Integer.MAX_VALUE) {
            throw new UsageException(PARTITIONS + " is too large: " + partitions);
        }
        return partitions == 0 ? rows : rows.repartition((int) partitions);
    }

    /** Returns the writer of a result that programs read: its values are unchanged by default. */
    <T> CsvWriter<T> output(Dataset<T> rows, String directory) {
        return writer(rows, directory, arguments.has(SPREADSHEET_SAFE));
    }

    /** Returns the writer of a result that people read: it is spreadsheet-safe by default. */
    <T> CsvWriter<T> report(Dataset<T> rows, String directory) {
        return writer(rows, directory, true);
    }

    private <T> CsvWriter<T> writer(Dataset<T> rows, String directory, boolean isSafe) {
        CsvWriter<T> writer = rows.writeCsv(directory).overwrite(arguments.has(OVERWRITE));
        return isSafe && !arguments.has(NOT_SPREADSHEET_SAFE) ? writer.spreadsheetSafe() : writer;
    }
}
