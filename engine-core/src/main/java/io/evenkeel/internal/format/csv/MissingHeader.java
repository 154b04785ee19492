package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.record.RecordColumns;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rejects files whose first row has values like those below it instead of names, as in database exports: that row would
 * be lost. Columns may be named by numbers, such as years, ranks or class limits, so numbers count as values only if
 * they are implausible as such labels. Stateless.
 */
final class MissingHeader {

    /** The number of rows that show the kind of the values. */
    private static final int ROWS = 3;

    /** This many ascending names are not a coincidence. */
    private static final int SERIES = 4;

    private static final int SHOWN = 60;

    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d{1,18}(?:[.,]\\d{1,18})?(?:[eE][-+]?\\d{1,3})?");
    private static final String MONTH = "(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\\p{L}{0,6}\\.?";
    private static final Pattern MISSING = Pattern.compile("(?i)na|n/a|null|none|nan|\\\\N");

    /** Values that no column above more of their kind is named after: dates, timestamps, times, UUIDs, amounts of money and booleans. */
    private static final List<Pattern> VALUES = Stream.of(
                    "\\d{4}([-/.])\\d{1,2}\\1\\d{1,2}(?:(?:\\b|T\\d).*)?|\\d{1,2}([-/.])\\d{1,2}\\2(?:\\d{4}|\\d{2})\\b.*",
                    "\\d{1,2}:\\d{2}:\\d{2}(?:\\.\\d+)?",
                    "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}",
                    "(?:\\d{1,2}[- ]" + MONTH + "[- ]|" + MONTH + " \\d{1,2},? )(?:\\d{4}|\\d{2})\\b.*",
                    "-?\\p{Sc} ?-?\\d[\\d.,]*|-?\\d[\\d.,]*\\h?\\p{Sc}",
                    "(?i)true|false")
            .map(Pattern::compile)
            .toList();

    private static final Pattern ROUND_AMOUNT = Pattern.compile("\\p{Sc} ?\\d+|\\d+\\h?\\p{Sc}");
    private static final Pattern CENTS = Pattern.compile("[.,]\\d{2}\\b");

    private static final Pattern WHOLE_MINUTE = Pattern.compile("\\d{2}:\\d{2}:00");

    /** Starts with a letter, and is no usual word for a missing or special number. */
    private static final Pattern WORD = Pattern.compile("(?is)(?!(?:na|n/a|null|none|nan|inf|infinity)$)\\p{L}.*");

    private MissingHeader() {}

    /**
     * Checks the first rows.
     *
     * @param wanted the columns that the program asks for by name
     * @param path the partition columns of the file
     * @throws EngineException if the very first one names no columns
     */
    static void refuse(List<CsvHead.Row> rows, List<String> wanted, List<PathColumn> path, String file) {
        if (rows.size() > 1 && isRow(rows) && !hasNames(rows.get(0), wanted, path)) {
            CsvHead.Row first = rows.get(0);
            String text = String.join(" ", first.fields());
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    file + ": line " + first.line() + " looks like a row, not like column names: '"
                            + text.substring(0, Math.min(SHOWN, text.length()))
                            + "'. If it is one, use withoutHeader(), or on the command line --header no; if it"
                            + " names the columns, use skipLines(0), or --skip-lines 0");
        }
    }

    /** Returns whether a row has all the wanted names that are not partition columns, and there are some. */
    private static boolean hasNames(CsvHead.Row row, List<String> wanted, List<PathColumn> path) {
        Set<String> names = wanted.stream().map(RecordColumns::key).collect(Collectors.toCollection(HashSet::new));
        path.forEach(column -> names.remove(RecordColumns.key(column.name())));
        names.remove("");
        return !names.isEmpty()
                && row.fields().stream()
                        .map(RecordColumns::key)
                        .collect(Collectors.toSet())
                        .containsAll(names);
    }

    /** Returns whether a column name could be taken for a value, unless it is quoted. */
    static boolean looksLikeValue(String name) {
        return Stream.concat(VALUES.stream(), Stream.of(NUMBER))
                .anyMatch(kind -> kind.matcher(name.strip()).matches());
    }

    /** Returns whether a cell like a value has quotes that it does not need, and that no cell below it has. */
    private static boolean isQuotedName(List<CsvHead.Row> rows, int column) {
        String name = rows.get(0).fields().get(column);
        return rows.get(0).quoted().contains(column)
                && looksLikeValue(name)
                && !name.contains(",")
                && rows.stream().skip(1).noneMatch(row -> row.quoted().contains(column));
    }

    private static boolean isRow(List<CsvHead.Row> rows) {
        if (rows.get(0).fields().get(0).isBlank()) {
            return false; // data frames have no name for the numbers of their rows
        }
        List<String> names = rows.get(0).fields();
        if (IntStream.range(0, names.size())
                .anyMatch(i -> differsInKind(names.get(i), below(rows, i)) || isQuotedName(rows, i))) {
            return false;
        }
        if (hasPriceTiers(rows)) {
            return false;
        }
        boolean hasTimeSlots = hasTimeSlots(names);
        List<BigDecimal> numbers = new ArrayList<>();
        for (int column = 0; column < rows.get(0).count(); column++) {
            String name = rows.get(0).fields().get(column);
            List<String> below = below(rows, column);
            if (below.isEmpty() || (hasTimeSlots && WHOLE_MINUTE.matcher(name).matches())) {
                continue;
            }
            if (VALUES.stream().anyMatch(kind -> areAll(kind, name, below))) {
                return true;
            }
            if (rows.size() >= ROWS && areAll(NUMBER, name, below)) {
                numbers.add(number(name));
                if (isCounted(number(name), below)) {
                    return true;
                }
            }
        }
        return !numbers.isEmpty() && !mayBeNames(numbers);
    }

    /** Returns whether a cell is a word above values that are all of another kind, such as numbers. */
    private static boolean differsInKind(String name, List<String> below) {
        return !below.isEmpty()
                && WORD.matcher(name.strip()).matches()
                && Stream.concat(VALUES.stream(), Stream.of(NUMBER))
                        .anyMatch(kind -> !kind.matcher(name.strip()).matches() && areAll(kind, below.get(0), below));
    }

    /**
     * Returns whether all cells after the first are round amounts such as $10, while all amounts below them have cents.
     */
    private static boolean hasPriceTiers(List<CsvHead.Row> rows) {
        List<String> names = rows.get(0).fields();
        return names.size() > 2
                && IntStream.range(1, names.size())
                        .allMatch(
                                i -> ROUND_AMOUNT.matcher(names.get(i).strip()).matches()
                                        && below(rows, i).size() >= ROWS - 1
                                        && below(rows, i).stream().allMatch(CENTS.asPredicate()));
    }

    /**
     * Returns whether all cells after the first are ascending times in whole minutes, as in the header of a timetable.
     */
    private static boolean hasTimeSlots(List<String> names) {
        return names.size() > 2
                && names.stream().skip(1).allMatch(WHOLE_MINUTE.asMatchPredicate())
                && IntStream.range(2, names.size())
                        .allMatch(i -> names.get(i - 1).compareTo(names.get(i)) < 0);
    }

    private static List<String> below(List<CsvHead.Row> rows, int column) {
        return rows.stream()
                .skip(1)
                .map(row -> column < row.count() ? row.fields().get(column) : "")
                .filter(text ->
                        !text.isBlank() && !MISSING.matcher(text.strip()).matches())
                .toList();
    }

    private static boolean areAll(Pattern kind, String name, List<String> below) {
        return kind.matcher(name.strip()).matches()
                && below.stream().allMatch(text -> kind.matcher(text.strip()).matches());
    }

    /** Returns whether a number is followed by the next ones, as the numbers of rows are. */
    private static boolean isCounted(BigDecimal first, List<String> below) {
        return below.size() >= ROWS - 1
                && IntStream.range(0, ROWS - 1)
                        .allMatch(i -> number(below.get(i)).compareTo(first.add(BigDecimal.valueOf(i + 1L))) == 0);
    }

    private static boolean mayBeNames(List<BigDecimal> numbers) {
        boolean areYears = numbers.stream()
                .allMatch(number -> number.scale() == 0 && number.intValue() >= 1800 && number.intValue() <= 2200);
        boolean grow = IntStream.range(1, numbers.size())
                .allMatch(i -> numbers.get(i - 1).compareTo(numbers.get(i)) < 0);
        boolean arePlaces = grow
                && numbers.get(0).signum() >= 0
                && numbers.get(numbers.size() - 1).compareTo(BigDecimal.valueOf(numbers.size())) <= 0;
        return areYears || arePlaces || (grow && numbers.size() >= SERIES);
    }

    private static BigDecimal number(String text) {
        return new BigDecimal(text.strip().replace(',', '.'));
    }
}
