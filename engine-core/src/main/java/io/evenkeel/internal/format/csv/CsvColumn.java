package io.evenkeel.internal.format.csv;

import io.evenkeel.file.BadRow;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.file.ColumnSink;
import io.evenkeel.internal.format.file.MissingColumnException;
import io.evenkeel.internal.format.text.DetectedText;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One column of a CSV file, for tools that inspect a single file. Stateless. */
public final class CsvColumn {

    private static final int BUFFER_BYTES = 1 << 17;

    private CsvColumn() {}

    /**
     * Emits the column's strings in row order, null for missing values.
     *
     * @param head the file's first bytes, as used for detection
     * @param column its name; null emits a null for each row
     * @return the number of unreadable rows that were skipped
     * @throws MissingColumnException if the file has no such column, before any value; the message names those it has
     */
    public static long read(
            DetectedText file,
            byte[] head,
            @Nullable String column,
            CsvOptions options,
            BadRows badRows,
            ColumnSink values) {
        CsvFile csv = CsvFile.find(file, head, options).file();
        String name = file.file().name();
        int place = column == null ? -1 : Columns.find(List.of(column), csv, name)[0];
        long bad = 0;
        try (CsvParser parser = csv.openRows(options, BUFFER_BYTES)) {
            int columns = csv.header().own();
            while (parser.advance()) {
                if (parser.fields() != columns && parser.isBlank()) {
                    continue;
                }
                try {
                    values.accept(value(parser, csv.header(), place, column));
                } catch (BadFieldException e) {
                    badRows.take(new BadRow(name, "line " + parser.line(), e.column(), e.value(), e.reason()));
                    bad++;
                }
            }
        } catch (IOException e) {
            throw csv.text().piece().failed(0, e);
        }
        return bad;
    }

    private static @Nullable String value(CsvParser parser, CsvHeader header, int place, @Nullable String column)
            throws BadFieldException {
        Optional<String> problem = parser.problem(header.own());
        if (problem.isPresent()) {
            throw new BadFieldException("", parser.excerpt(), problem.get());
        }
        if (header.isRepeatedBy(parser)) {
            throw new BadFieldException("", parser.excerpt(), CsvHeader.REPEATED);
        }
        return column == null ? null : Columns.text(parser, place, column);
    }
}
