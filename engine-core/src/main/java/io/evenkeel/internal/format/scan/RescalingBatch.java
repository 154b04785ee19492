package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.codegen.RowAssembler;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.record.ScalarConversions;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The batch of a text scan whose schema declares the precision and scale of decimals. It gives each decimal the scale of its column,
 * and stops before one that does not fit. The reader then reads that row as an object, and reports it with its location. Confined to
 * one thread.
 */
final class RescalingBatch extends ScanBatch {
    private record Decimals(ColumnType type, ComponentWriter writer, int flag, RowForm.Logical words) {}

    private final List<Decimals> decimals = new ArrayList<>();

    RescalingBatch(ScanLayout layout, Schema schema) {
        super(layout);
        for (int i = 0; i < schema.size(); i++) {
            ColumnType type = schema.column(i).type();
            if (type.precision() > 0) {
                RowForm.OrNull form =
                        (RowForm.OrNull) layout.properties().get(i).form();
                decimals.add(new Decimals(type, column(i), form.number(), (RowForm.Logical) form.form()));
                require(i); // a row with an invalid value is a bad row, whatever is read of it
            }
        }
    }

    @Override
    public int added(int rows) {
        int end = size() + rows;
        for (Decimals column : decimals) {
            end = rescale(column, size(), end);
        }
        return super.added(end - size());
    }

    /** Returns the first position whose value does not fit, or the end. */
    private int rescale(Decimals column, int from, int to) {
        Vector[] all = vectors.vectors();
        long[] isPresent = all[column.flag()].open(to);
        long[] unscaled = all[column.words().first()].open(to);
        long[] scales = all[column.words().second()].open(to);
        long[] overflows = all[column.words().overflow()].open(to);
        int scale = column.type().scale();
        int precision = column.type().precision();
        for (int row = from; row < to; row++) {
            if (isPresent[row] == 0) {
                continue;
            }
            if (overflows[row] == 0
                    && scales[row] >= 0
                    && DecimalWords.scale(scales[row]) <= scale
                    && scale <= DecimalWords.MAX_SCALE) {
                long padded = DecimalWords.scaleWord(DecimalWords.storedScale(scales[row]), scale);
                long digits = DecimalWords.canonicalUnscaled(unscaled[row], padded);
                long scaleWord = DecimalWords.canonicalScaleWord(unscaled[row], padded);
                if (digits != DecimalWords.NONE && DecimalWords.hasPrecision(digits, scaleWord, precision)) {
                    unscaled[row] = digits;
                    scales[row] = scaleWord;
                    continue;
                }
            }
            Object value = RowAssembler.logical(
                    column.words().type(),
                    unscaled[row],
                    scales[row],
                    all[column.words().overflow()].value(row));
            Optional<Object> converted = ScalarConversions.convert(value, column.type());
            if (converted.isEmpty()) {
                return row;
            }
            column.writer().set(row, converted.get());
        }
        return to;
    }
}
