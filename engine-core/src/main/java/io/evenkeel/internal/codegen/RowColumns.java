package io.evenkeel.internal.codegen;

import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the vectors of {@link Row}s can be shuffled or written as they are. Creating a row converts its values to the types of
 * its schema, so they must have these already. That follows from the form, except for the digits of decimals. Immutable.
 */
public final class RowColumns {

    /** @param flag the column of the null flag, or -1 */
    private record Decimals(int flag, RowForm.Logical words, int scale, int precision) {}

    private final List<Decimals> decimals;

    private RowColumns(List<Decimals> decimals) {
        this.decimals = decimals;
    }

    /** Returns the test for a form; empty if it is not that of rows, or their values may need other conversions. */
    public static Optional<RowColumns> of(RowForm form) {
        Schema schema = form instanceof RowForm.Elements row ? row.schema() : null;
        if (schema == null) {
            return Optional.empty();
        }
        List<Decimals> decimals = new ArrayList<>();
        for (int i = 0; i < schema.size(); i++) {
            RowForm part = form.parts().get(i);
            ColumnType type = schema.column(i).type();
            RowForm present = part instanceof RowForm.OrNull nullable ? nullable.form() : part;
            if (type.precision() > 0
                    && present instanceof RowForm.Logical words
                    && words.valueType() == BigDecimal.class) {
                decimals.add(new Decimals(
                        part instanceof RowForm.OrNull nullable ? nullable.number() : -1,
                        words,
                        type.scale(),
                        type.precision()));
            } else if (!(part instanceof RowForm.Unread
                    || SchemaRowCode.hasType(part, type)
                    || (present instanceof RowForm.Column && SchemaRowCode.isReadAsDeclared(type)))) {
                return Optional.empty();
            }
        }
        return Optional.of(new RowColumns(decimals));
    }

    /** Returns whether the rows at some positions need no conversion. */
    public boolean accepts(Vector[] columns, int[] positions, int count) {
        for (Decimals column : decimals) {
            Vector unscaled = columns[column.words().first()];
            Vector scales = columns[column.words().second()];
            Vector overflow = columns[column.words().overflow()];
            for (int row = 0; row < count; row++) {
                int at = positions[row];
                boolean fits = overflow.get(at) == 0
                        && DecimalWords.scale(scales.get(at)) == column.scale()
                        && DecimalWords.hasPrecision(unscaled.get(at), scales.get(at), column.precision());
                if (!fits && (column.flag() < 0 || columns[column.flag()].get(at) != 0)) {
                    return false;
                }
            }
        }
        return true;
    }
}
