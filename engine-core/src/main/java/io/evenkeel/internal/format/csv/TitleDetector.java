package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Detects the lines above a file's header, which would otherwise become column names. A title above a table of three or
 * more columns is skipped if the names below it are followed by numbers, which is unambiguous. Other titles are
 * rejected unless the user specifies their number of lines. Stateless.
 */
final class TitleDetector {

    private TitleDetector() {}

    /**
     * Returns the number of lines to skip.
     *
     * @throws EngineException if the first row may name the columns or not
     */
    static int linesAbove(List<CsvHead.Row> rows, String file) {
        if (rows.size() < 2) {
            return 0;
        }
        CsvHead.Row first = rows.get(0);
        int table = firstOfTable(rows);
        int header = table == 0 && isPadded(rows) ? firstFull(rows) : table;
        if (header == 0) {
            refuseGroups(rows, file);
            return 0;
        }
        boolean areTitles = rows.subList(0, header).stream().allMatch(TitleDetector::isEmptyBehindFirst);
        if (areTitles && rows.get(header).count() > 2 && areNames(rows, header)) {
            return Math.toIntExact(rows.get(header).line() - 1);
        }
        if (table > 0 && first.count() > 1) {
            throw refused(
                    file + ": line " + first.line() + " has " + first.count() + " fields and the rows below have "
                            + rows.get(table).count()
                            + ". If it names the columns, a name is missing: add it, or use skipLines(" + first.line()
                            + ") and withoutHeader(), on the command line --skip-lines " + first.line()
                            + " --header no; if it is a title, ",
                    rows.get(table));
        }
        String text = first.fields().get(0);
        throw refused(
                file + ": line " + first.line() + " looks like a title, not like column names: '"
                        + text.substring(0, Math.min(60, text.length())) + "'. If it is one, ",
                rows.get(header));
    }

    /** Rejects names of groups above those of columns, as merged cells leave them. */
    private static void refuseGroups(List<CsvHead.Row> rows, String file) {
        List<String> groups = rows.get(0).fields();
        boolean hasGap = false;
        for (int i = 1; i < groups.size(); i++) {
            hasGap |= groups.get(i).isBlank() && !groups.get(i - 1).isBlank();
        }
        if (hasGap && rows.get(1).count() == groups.size() && areNames(rows, 1)) {
            throw refused(
                    file + ": line " + rows.get(0).line()
                            + " looks like names of column groups, with the column names in line "
                            + rows.get(1).line() + ". If so, ",
                    rows.get(1));
        }
    }

    static EngineException refused(String problem, CsvHead.Row header) {
        long skipped = header.line() - 1;
        return new EngineException(
                ErrorCode.MALFORMED_INPUT,
                problem + "use skipLines(" + skipped + "), or on the command line --skip-lines " + skipped
                        + "; if not, use skipLines(0), or --skip-lines 0");
    }

    /** Returns the index of the first row with the most common field count, if that exceeds the first row's; else 0. */
    private static int firstOfTable(List<CsvHead.Row> rows) {
        int first = rows.get(0).count();
        int usual = rows.stream()
                .mapToInt(CsvHead.Row::count)
                .boxed()
                .max(Comparator.comparingLong((Integer count) -> having(count, rows)))
                .orElseThrow();
        boolean isTable = usual > first && having(usual, rows) > 1 && (first == 1 || having(first, rows) == 1);
        if (!isTable) {
            return 0;
        }
        int table = 0;
        while (rows.get(table).count() != usual) {
            table++;
        }
        return table;
    }

    private static long having(int count, List<CsvHead.Row> rows) {
        return rows.stream().filter(row -> row.count() == count).count();
    }

    /** Returns whether only the first field of the first row is filled, although the later columns have values. */
    private static boolean isPadded(List<CsvHead.Row> rows) {
        CsvHead.Row first = rows.get(0);
        return first.count() > 1
                && !first.fields().get(0).isBlank()
                && isEmptyBehindFirst(first)
                && !rows.stream().allMatch(TitleDetector::isEmptyBehindFirst);
    }

    private static boolean isEmptyBehindFirst(CsvHead.Row row) {
        return row.fields().stream().skip(1).allMatch(String::isBlank);
    }

    private static int firstFull(List<CsvHead.Row> rows) {
        for (int i = 1; i < rows.size(); i++) {
            if (!isEmptyBehindFirst(rows.get(i))) {
                return i;
            }
        }
        return 0;
    }

    /** Returns the header below rows of one field, also if the rows of its table end with a separator or the header is repeated. */
    static Optional<CsvHead.Row> irregularHeader(List<CsvHead.Row> rows) {
        int header = firstFull(rows);
        return header > 0 && rows.get(0).count() == 1 && areNames(regular(rows, header), 0)
                ? Optional.of(rows.get(header))
                : Optional.empty();
    }

    /** Returns the rows from a header on, without its copies and without an empty last field; only the header unless most are as wide. */
    private static List<CsvHead.Row> regular(List<CsvHead.Row> rows, int header) {
        List<CsvHead.Row> table = new ArrayList<>();
        for (CsvHead.Row row : rows.subList(header, rows.size())) {
            if (table.isEmpty() || !row.fields().equals(rows.get(header).fields())) {
                table.add(row.withoutEmptyEnd());
            }
        }
        return 2 * having(table.get(0).count(), table) > rows.size() ? table : table.subList(0, 1);
    }

    /** Returns whether rows of one field are followed by a row of names, with values below, which is unambiguous. */
    static boolean isAboveHeader(List<CsvHead.Row> rows) {
        int header = rows.size() < 2 ? 0 : firstOfTable(rows);
        return header > 0 && rows.get(0).count() == 1 && areNames(rows, header);
    }

    /**
     * Returns whether a row is a header: it has distinct non-numeric names, one of them above numbers. Without numbers
     * it can't be distinguished from data.
     */
    static boolean areNames(List<CsvHead.Row> rows, int header) {
        List<String> names = rows.get(header).fields();
        boolean areTexts = names.stream().noneMatch(name -> name.isBlank() || isNumber(name));
        if (!areTexts || Set.copyOf(names).size() < names.size()) {
            return false;
        }
        List<CsvHead.Row> below = rows.stream()
                .skip(header + 1L)
                .filter(row -> row.count() == names.size())
                .toList();
        for (int column = 0; column < names.size(); column++) {
            int place = column;
            List<String> values = below.stream()
                    .map(row -> row.fields().get(place))
                    .filter(text -> !text.isBlank())
                    .toList();
            if (!values.isEmpty() && values.stream().allMatch(TitleDetector::isNumber)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isNumber(String text) {
        return text.chars().anyMatch(Character::isDigit) && text.chars().noneMatch(Character::isLetter);
    }
}
