package io.evenkeel.examples;

import io.evenkeel.dataset.CsvReader;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JsonReader;
import io.evenkeel.dataset.TextReader;
import io.evenkeel.internal.launcher.UsageException;
import io.evenkeel.packing.Packing;
import io.evenkeel.text.Malformed;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The options that specify an input's format where detection fails or is wrong. Stateless. */
public final class InputFlags {

    private static final String COMPRESSION = "--compression";

    /** The deprecated alias of {@link #COMPRESSION}. */
    private static final String PACKING = "--packing";

    private static final String CHARSET = "--charset";
    private static final String MALFORMED = "--malformed";
    private static final String FORMAT = "--format";
    private static final String SEPARATOR = "--separator";
    private static final String QUOTE = "--quote";
    private static final String ESCAPE = "--escape";
    private static final String COMMENT = "--comment";
    private static final String SKIP_LINES = "--skip-lines";
    private static final String SKIP_LAST = "--skip-last";
    private static final String HEADER = "--header";
    private static final String NULL = "--null";
    private static final String DECIMAL = "--decimal";
    private static final String COLUMNS = "--columns";
    private static final String BAD_ROWS = "--bad-rows";
    private static final String SHORT_ROWS = "--short-rows";

    private static final Set<String> OF_TEXT = Set.of(COMPRESSION, PACKING, CHARSET, MALFORMED);

    /** The help on the options for text input. */
    public static final String TEXT_USAGE = """
            The charset and compression of each input file are detected; these flags override that:
              --charset NAME       such as windows-1252
              --compression NAME   such as gzip, or none
              --malformed WHAT     handling of invalid bytes: replace, keep or refuse""";

    /** The help on the options for table input. */
    public static final String TABLE_USAGE = """
            Inputs are CSV or JSON lines. The format of each file is detected; if a file is ambiguous, or detection is
            wrong, use these flags:
              --format csv|json    --charset NAME, such as windows-1252     --compression NAME, such as gzip, or none
              --separator CHAR     or tab                                   --quote CHAR, or none
              --escape CHAR        escapes quotes inside a field            --decimal CHAR, the decimal separator
              --skip-lines N       lines above the header                   --header yes|no
              --null WORD          means null, like an empty field          --columns all|same, if the files' columns differ
              --bad-rows fail|skip                                          --malformed refuse|replace|keep, for invalid bytes
              --skip-last N        lines below the last row                 --short-rows fail|fill, with nulls
              --comment CHAR       starts lines that are skipped""";

    private InputFlags() {}

    /** Returns the options for text input, plus the given ones. */
    public static Set<String> ofText(String... others) {
        Set<String> all = new TreeSet<>(OF_TEXT);
        all.addAll(List.of(others));
        return Set.copyOf(all);
    }

    /** Returns the options for table input, plus the given ones. */
    public static Set<String> ofTables(String... others) {
        Set<String> all = new TreeSet<>(OF_TEXT);
        all.addAll(List.of(others));
        all.addAll(List.of(
                FORMAT,
                SEPARATOR,
                QUOTE,
                ESCAPE,
                COMMENT,
                SKIP_LINES,
                SKIP_LAST,
                HEADER,
                NULL,
                DECIMAL,
                COLUMNS,
                BAD_ROWS,
                SHORT_ROWS));
        return Set.copyOf(all);
    }

    /** Returns a reader of lines. */
    public static TextReader text(EngineSession session, String path, Arguments arguments) {
        TextReader reader = session.text(path);
        reader = withOption(reader, arguments, CHARSET, InputFlags::charset, TextReader::charset);
        reader = withCompression(reader, arguments, TextReader::compression);
        return withOption(reader, arguments, MALFORMED, InputFlags::malformed, TextReader::malformed);
    }

    /** Returns a reader of JSON lines. */
    public static JsonReader json(EngineSession session, String path, Arguments arguments) {
        JsonReader reader = session.json(path);
        reader = withOption(reader, arguments, CHARSET, InputFlags::charset, JsonReader::charset);
        reader = withCompression(reader, arguments, JsonReader::compression);
        reader = withOption(reader, arguments, MALFORMED, InputFlags::malformed, JsonReader::malformed);
        return skipsBadRows(arguments) ? reader.skipBadRows() : reader;
    }

    /** Returns a CSV reader. */
    public static CsvReader csv(EngineSession session, String path, Arguments arguments) {
        CsvReader reader = session.csv(path);
        reader = withOption(reader, arguments, CHARSET, InputFlags::charset, CsvReader::charset);
        reader = withCompression(reader, arguments, CsvReader::compression);
        reader = withOption(reader, arguments, MALFORMED, InputFlags::malformed, CsvReader::malformed);
        reader = withOption(reader, arguments, SEPARATOR, text -> character(SEPARATOR, text), CsvReader::separator);
        reader = withOption(
                reader,
                arguments,
                QUOTE,
                InputFlags::quote,
                (csv, quote) -> quote.map(csv::quote).orElseGet(csv::withoutQuotes));
        reader = withOption(reader, arguments, ESCAPE, text -> character(ESCAPE, text), CsvReader::escape);
        reader = withOption(reader, arguments, COMMENT, text -> character(COMMENT, text), CsvReader::comment);
        reader = withOption(reader, arguments, SKIP_LINES, text -> lines(SKIP_LINES, text), CsvReader::skipLines);
        reader = withOption(reader, arguments, SKIP_LAST, text -> lines(SKIP_LAST, text), CsvReader::skipLastLines);
        reader = withOption(reader, arguments, NULL, word -> word, CsvReader::nullWord);
        reader = withOption(reader, arguments, DECIMAL, text -> character(DECIMAL, text), CsvReader::decimalMark);
        reader = choice(arguments, HEADER, "yes", "no").equals("no") ? reader.withoutHeader() : reader;
        reader = choice(arguments, SHORT_ROWS, "fail", "fill").equals("fill") ? reader.fillShortRows() : reader;
        reader = choice(arguments, COLUMNS, "all", "same").equals("same") ? reader.sameColumns() : reader;
        return skipsBadRows(arguments) ? reader.skipBadRows() : reader;
    }

    /** Returns the specified format: {@code csv} or {@code json}. */
    public static Optional<String> format(Arguments arguments) {
        return arguments.options().containsKey(FORMAT)
                ? Optional.of(choice(arguments, FORMAT, "csv", "json"))
                : Optional.empty();
    }

    private static boolean skipsBadRows(Arguments arguments) {
        return choice(arguments, BAD_ROWS, "fail", "skip").equals("skip");
    }

    /** Returns the reader with an option applied, if that option is set. */
    private static <R, V> R withOption(
            R reader, Arguments arguments, String option, Function<String, V> value, BiFunction<R, V, R> change) {
        String text = arguments.options().get(option);
        return text == null ? reader : change.apply(reader, value.apply(text));
    }

    private static String choice(Arguments arguments, String option, String usual, String other) {
        String text = arguments.options().getOrDefault(option, usual);
        if (!text.equals(usual) && !text.equals(other)) {
            throw new UsageException(option + " must be " + usual + " or " + other + ", not '" + text + "'");
        }
        return text;
    }

    private static Charset charset(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw new UsageException(
                    "--charset must be the name of a charset, such as windows-1252, not '" + name + "'");
        }
    }

    private static <R> R withCompression(R reader, Arguments arguments, BiFunction<R, Packing, R> change) {
        String option = arguments.options().containsKey(COMPRESSION) ? COMPRESSION : PACKING;
        return withOption(reader, arguments, option, name -> constant(option, name, Packing.values()), change);
    }

    private static Malformed malformed(String name) {
        return constant(MALFORMED, name, Malformed.values());
    }

    private static <E extends Enum<E>> E constant(String option, String name, E[] constants) {
        for (E constant : constants) {
            if (constant.name().equalsIgnoreCase(name)) {
                return constant;
            }
        }
        throw new UsageException(option + " is one of "
                + String.join(
                        ", ",
                        Arrays.stream(constants)
                                .map(constant -> constant.name().toLowerCase(Locale.ROOT))
                                .toList())
                + ", not '" + name + "'");
    }

    private static Optional<Character> quote(String text) {
        return text.equals("none") ? Optional.empty() : Optional.of(character(QUOTE, text));
    }

    private static char character(String option, String text) {
        if (text.equals("tab") || text.equals("\\t")) {
            return '\t';
        }
        if (text.length() != 1) {
            throw new UsageException(option + " must be one character, not '" + text + "'");
        }
        return text.charAt(0);
    }

    private static int lines(String option, String text) {
        try {
            int lines = Integer.parseInt(text);
            if (lines >= 0) {
                return lines;
            }
        } catch (NumberFormatException e) {
            throw new UsageException(option + " must be a non-negative integer, not '" + text + "'");
        }
        throw new UsageException(option + " must be a non-negative integer, not '" + text + "'");
    }
}
