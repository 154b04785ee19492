package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.text.TypeInference;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.internal.record.DecimalType;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Rejects fields that their inferred types do not {@linkplain TypeInference#admits admit}. Confined to one thread. */
final class InferredRows<R> extends CsvRowMapper.Bound<R> {

    private final CsvRowMapper.Bound<R> rows;
    private final Schema schema;
    private final int[] places;
    private final ValueSpelling[] spellings;

    /** @param places the index of each column's field; negative if the file lacks it */
    InferredRows(CsvRowMapper.Bound<R> rows, Schema schema, int[] places) {
        this.rows = rows;
        this.schema = schema;
        this.places = places;
        this.spellings = Arrays.stream(places).mapToObj(rows::spelling).toArray(ValueSpelling[]::new);
    }

    /** Returns whether a field is null for every type but strings. */
    static boolean isNull(CsvParser parser, int place, String text) {
        return text.isBlank() || parser.isNullWord(text) || parser.isPaddedNullWord(place, text);
    }

    @Override
    @Nullable
    R make(CsvParser parser) throws BadFieldException {
        for (int i = 0; i < places.length; i++) {
            check(parser, i);
        }
        return rows.make(parser);
    }

    private void check(CsvParser parser, int index) throws BadFieldException {
        Schema.Column column = schema.column(index);
        ColumnType type = column.type();
        String text = type.javaClass() == String.class ? null : Columns.text(parser, places[index], column.name());
        if (text != null && !admits(type, text, spellings[index]) && !isNull(parser, places[index], text)) {
            throw new BadFieldException(column.name(), text, "it is not a valid " + type);
        }
    }

    @Override
    Optional<BoundColumns> columns(CsvParser parser, CsvHeader header) {
        return rows.columns(parser, header).map(columns -> columns.checkedBy(this));
    }

    /** Returns the first of some plain rows that has a field that is not admitted. */
    int beforeRejected(CsvParser parser, PlainRows plain, int count) {
        int valid = count;
        for (int i = 0; i < places.length; i++) {
            Class<?> type = schema.column(i).type().javaClass();
            int place = places[i];
            boolean isInRows = place >= 0 && !parser.isFixed(place);
            for (int row = 0; type != String.class && row < (isInRows ? valid : Math.min(valid, 1)); row++) {
                boolean isPlain = isInRows
                        && (plain.start(place, row) == plain.end(place, row)
                                || TypeInference.admitsPlainly(
                                        type, plain.bytes(), plain.start(place, row), plain.end(place, row)));
                if (!isPlain && !admits(parser, plain, row, i)) {
                    valid = row;
                }
            }
        }
        return valid;
    }

    private boolean admits(CsvParser parser, PlainRows plain, int row, int index) {
        parser.standAt(plain, row, places[index]);
        try {
            check(parser, index);
            return true;
        } catch (BadFieldException | EngineException e) {
            return false; // the row is read again, which reports it
        }
    }

    private static boolean admits(ColumnType type, String text, ValueSpelling spelling) {
        return TypeInference.admits(type.javaClass(), text, spelling)
                && (type.precision() == 0
                        || TypeInference.fits(new DecimalType(type.precision(), type.scale()), text.strip(), spelling));
    }

    @Override
    void checkSkipped(CsvParser parser) {
        rows.checkSkipped(parser);
    }

    @Override
    ValueSpelling spelling(int column) {
        return rows.spelling(column);
    }
}
