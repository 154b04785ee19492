package io.evenkeel.internal.skew.diagnosis.data;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.csv.CsvOptions;
import io.evenkeel.internal.format.text.TextOptions;
import io.evenkeel.internal.format.text.TextSettings;
import io.evenkeel.packing.Packing;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Set;

/**
 * The options for reading data files, which override detection. Immutable.
 *
 * @param csv their dialect
 * @param skipsBadRows whether rows of CSV that can't be read are skipped
 */
public record DataInput(CsvOptions csv, boolean skipsBadRows) {

    /** No explicit options. */
    public static final DataInput UNSAID =
            new DataInput(CsvOptions.of(TextOptions.ofFields(TextSettings.from(Configuration.empty()), 1)), false);

    /** The flags for these options; each takes a value. */
    public static final Set<String> FLAGS = Set.of(
            "--charset",
            "--compression",
            "--packing",
            "--separator",
            "--quote",
            "--escape",
            "--comment",
            "--skip-lines",
            "--skip-last",
            "--header",
            "--null",
            "--short-rows",
            "--bad-rows");

    /**
     * Returns these options with a flag applied.
     *
     * @throws IllegalArgumentException if it can't have this value; the message names both
     */
    public DataInput with(String flag, String value) {
        try {
            return flag.equals("--bad-rows")
                    ? new DataInput(csv, choice(value, "skip", "fail"))
                    : new DataInput(changed(flag, value), skipsBadRows);
        } catch (IllegalArgumentException | EngineException e) {
            throw new IllegalArgumentException(flag + " can't be '" + value + "': " + e.getMessage(), e);
        }
    }

    private CsvOptions changed(String flag, String value) {
        return switch (flag) {
            case "--charset" -> csv.withText(csv.text().withCharset(charset(value)));
            case "--compression", "--packing" ->
                csv.withText(csv.text().withPacking(Packing.valueOf(value.toUpperCase(Locale.ROOT))));
            case "--separator" -> csv.withSeparator(character(value));
            case "--quote" -> value.equals("none") ? csv.withoutQuotes() : csv.withQuote(character(value));
            case "--escape" -> csv.withEscape(character(value));
            case "--comment" -> csv.withComment(character(value));
            case "--skip-lines" -> csv.withLinesAbove(Integer.parseInt(value));
            case "--skip-last" -> csv.withLinesBelow(Integer.parseInt(value));
            case "--header" -> csv.withHeader(choice(value, "yes", "no"));
            case "--null" -> csv.withNullWord(value);
            case "--short-rows" -> csv.withShortRows(choice(value, "fill", "fail"));
            default -> throw new IllegalArgumentException("there is no such flag");
        };
    }

    private static Charset charset(String name) {
        if (!Charset.isSupported(name)) {
            throw new IllegalArgumentException("it must be a known charset, such as windows-1252");
        }
        return Charset.forName(name);
    }

    private static char character(String text) {
        if (text.equals("tab")) {
            return '\t';
        }
        if (text.length() != 1) {
            throw new IllegalArgumentException("it must be one character, or tab");
        }
        return text.charAt(0);
    }

    private static boolean choice(String value, String yes, String no) {
        if (!value.equals(yes) && !value.equals(no)) {
            throw new IllegalArgumentException("it must be " + yes + " or " + no);
        }
        return value.equals(yes);
    }
}
