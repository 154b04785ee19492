package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.util.List;

/**
 * Detects rows that end with a separator that their header lacks, and so have one additional, empty field. If that goes
 * unnoticed, they are all bad rows. Each method takes a header and the rows below it. Stateless.
 */
final class TrailingSeparators {

    private TrailingSeparators() {}

    /** Returns whether all rows end with a separator. */
    static boolean inAll(List<CsvHead.Row> rows) {
        return rows.size() > 1 && rows.stream().skip(1).allMatch(row -> isIn(row, rows.get(0)));
    }

    /**
     * Returns whether rows end with a separator, apart from a few such as a footer. Rows without values do not count.
     *
     * @throws EngineException if some rows differ and the options do not say which line is the header, since the first
     *     line may be a title
     */
    static boolean inMost(List<CsvHead.Row> rows, CsvOptions said, String file) {
        if (rows.isEmpty()) {
            return false;
        }
        CsvHead.Row header = rows.get(0);
        int ending = 0;
        int fitting = 0;
        int others = 0;
        for (CsvHead.Row row : rows.subList(1, rows.size())) {
            if (row.fields().stream().allMatch(String::isBlank)) {
                continue;
            }
            if (isIn(row, header)) {
                ending++;
            } else if (row.count() == header.count() + 1) {
                return false;
            } else {
                fitting += row.count() == header.count() ? 1 : 0;
                others++;
            }
        }
        boolean isMost = ending > Math.max(others, 2 * fitting)
                && ending > said.linesBelow().orElse(0);
        if (isMost && others > 0 && said.linesAbove().isEmpty()) {
            throw ambiguous(file, header.line());
        }
        return isMost;
    }

    private static boolean isIn(CsvHead.Row row, CsvHead.Row header) {
        return row.count() == header.count() + 1
                && row.fields().get(header.count()).isEmpty();
    }

    private static EngineException ambiguous(String file, long line) {
        return new EngineException(
                ErrorCode.MALFORMED_INPUT,
                file + ": most rows end with a separator, but line " + line
                        + " and some other lines do not. If it names the columns, use skipLines(" + (line - 1)
                        + "), or on the command line --skip-lines " + (line - 1)
                        + "; the others are then bad rows, unless fillShortRows() completes them. If the names are"
                        + " further down, skip all lines above them");
    }
}
