package io.evenkeel.internal.inspect;

import io.evenkeel.dataset.CsvReader;
import io.evenkeel.internal.command.ArgumentParser;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The arguments of {@code evenkeel show}. Not modified after parsing. */
final class ShowOptions {

    private static final int DEFAULT_ROWS = 20;

    String path = "";
    int rows = DEFAULT_ROWS;
    boolean counts;
    boolean printsRecord;

    @Nullable
    String format;

    private boolean hasHeader = true;
    private @Nullable Character separator;

    private ShowOptions() {}

    /** @throws IllegalArgumentException if the arguments are wrong */
    static ShowOptions parse(List<String> arguments) {
        ShowOptions options = new ShowOptions();
        new ArgumentParser()
                .flag(() -> options.counts = true, "--count")
                .flag(() -> options.printsRecord = true, "--record")
                .flag(() -> options.hasHeader = false, "--no-header")
                .option(value -> options.format = value, "--format")
                .option(value -> options.rows = count(value), "--rows")
                .option(value -> options.separator = character(value), "--separator")
                .parse(arguments, ShowOptions::checkOperand)
                .forEach(options::setPath);
        if (options.path.isEmpty()) {
            throw new IllegalArgumentException("a path is missing");
        } else if (options.format == null && (options.separator != null || !options.hasHeader)) {
            options.format = CoreFormats.CSV;
        }
        return options;
    }

    private static void checkOperand(String argument) {
        if (argument.startsWith("-")) {
            throw new IllegalArgumentException("unknown flag " + argument);
        }
    }

    private void setPath(String argument) {
        if (!path.isEmpty()) {
            throw new IllegalArgumentException("one path at a time; quote a pattern, or join paths with commas");
        }
        path = argument;
    }

    private static int count(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException("--rows needs a number, not '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    private static char character(String text) {
        if (text.equals("tab") || text.equals("\\t")) {
            return '\t';
        } else if (text.length() != 1) {
            throw new IllegalArgumentException("--separator needs one character or 'tab', not '" + text + "'");
        }
        return text.charAt(0);
    }

    /** Applies the flags for CSV. */
    CsvReader configure(CsvReader reader) {
        CsvReader separated = separator == null ? reader : reader.separator(separator);
        return hasHeader ? separated : separated.withoutHeader();
    }
}
