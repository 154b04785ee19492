package io.evenkeel.internal.format.csv;

import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.MissingColumnException;
import io.evenkeel.internal.format.text.MalformedLineException;
import io.evenkeel.internal.format.text.UnclearValueException;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.internal.record.RecordColumns;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds columns by name, and reads their fields. Stateless. */
final class Columns {

    private Columns() {}

    /** Returns the indexes of the wanted columns in a file's rows; negative for those that only other files have. */
    static int[] find(List<String> wanted, CsvFile file, String name) {
        List<String> columns = file.columns();
        Map<String, Integer> exact = new HashMap<>();
        Map<String, Integer> stripped = new HashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            exact.putIfAbsent(columns.get(i), i);
            stripped.putIfAbsent(columns.get(i).strip(), i);
        }
        int[] places = new int[wanted.size()];
        for (int i = 0; i < places.length; i++) {
            // Surrounding white space is ignored only where no column has the exact name.
            places[i] = exact.getOrDefault(
                    wanted.get(i), stripped.getOrDefault(wanted.get(i).strip(), -1));
            if (places[i] < 0) {
                throw new MissingColumnException(
                        ErrorCode.INVALID_ARGUMENT,
                        name + " has no column '" + wanted.get(i) + "'; its columns are "
                                + RecordColumns.shown(columns));
            }
        }
        return inRows(places, file);
    }

    /** Converts indexes among all columns to indexes in a file's rows. */
    static int[] inRows(int[] places, CsvFile file) {
        int count = file.header().names().size();
        return Arrays.stream(places).map(place -> place < count ? place : -1).toArray();
    }

    /** Rejects a decimal comma that contradicts the other numbers of its column, and ignores all other problems. */
    static void checkDecimalMark(CsvParser parser, int place, String column, ValueSpelling spelling) {
        if (place < 0
                || !spelling.assumesPoint()
                || (parser.isPlain(place) && !Double.isNaN(parser.decimal(place, true)))) {
            return;
        }
        String text = validText(parser, place);
        if (text != null && spelling.hasDecimalComma(text)) {
            parser.checkDecimalMark(place, spelling, text);
            try {
                spelling.plainNumber(text);
            } catch (UnclearValueException e) {
                throw parser.unclear(column, text, e);
            }
        }
    }

    /** Rejects a date that contradicts the detected order of day and month, and ignores all other problems. */
    static void checkDateOrder(CsvParser parser, int place, String column, Class<?> type, ValueSpelling spelling) {
        String text = place >= 0 && parser.detectsDateOrder() ? validText(parser, place) : null;
        if (text != null && spelling.contradictsDateOrder(type, text) && !parser.isNullWord(text)) {
            try {
                spelling.read(type, text);
            } catch (UnclearValueException e) {
                throw parser.unclear(column, text, e);
            }
        }
    }

    private static @Nullable String validText(CsvParser parser, int place) {
        try {
            return parser.text(place);
        } catch (MalformedLineException e) {
            return null;
        }
    }

    static @Nullable String text(CsvParser parser, int place, String column) throws BadFieldException {
        if (place < 0) {
            return null;
        }
        try {
            return parser.text(place);
        } catch (MalformedLineException e) {
            throw parser.noText(place, column, e);
        }
    }
}
