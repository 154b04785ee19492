package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.EncodedTexts;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.ColumnCode;
import io.evenkeel.internal.codegen.PickedRows;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Made;
import io.evenkeel.internal.codegen.RowForm.Perhaps;
import io.evenkeel.internal.codegen.RowForm.Unread;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.PackedTexts;
import io.evenkeel.internal.vector.ValueColumn;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes flat rows of a part of rows that lie in typed columns, column by column as far as form and codec take it apart alike.
 * What is left is made, and encoded. Confined to the task's thread.
 */
final class Flattening {
    private final RecordLoops records;
    private final RowForm form;
    private final Batch into;

    /** Those of the parts that form and codec both have. */
    private final List<Flattening> parts = new ArrayList<>();

    private final ByteWriter scratch = new ByteWriter(0);
    private @Nullable FlatDictionary dictionary;

    Flattening(RecordLoops records, RowForm form, Batch into) {
        this.records = records;
        this.form = form;
        this.into = into;
        RowType rowType = into.rowType();
        if (form instanceof Perhaps perhaps) {
            parts.add(new Flattening(records, perhaps.form(), isNullable() ? into.part(0) : into));
        } else if (isNullable() && (form instanceof Made || isNumber())) {
            parts.add(new Flattening(records, form, into.part(0)));
        } else if (form instanceof Made made
                && rowType.kind() == RowType.Kind.PARTS
                && rowType.type() == made.shape().type()) {
            for (int i = 0; i < made.parts().size(); i++) {
                parts.add(new Flattening(records, made.parts().get(i), into.part(i)));
            }
        }
    }

    private boolean isNullable() {
        return into.rowType().kind() == RowType.Kind.NULLABLE;
    }

    private boolean isNumber() {
        return form instanceof Column column && column.type().isPrimitive();
    }

    /** Takes the rows at some places, one at least; false if the codec does not take all, or they are too large together. */
    boolean take(Object[] columns, int[] places, int count) {
        into.size(count);
        boolean isPrimitive = into.rowType().codec() == null;
        if (form instanceof Perhaps perhaps) {
            return takePresent((boolean[]) columns[perhaps.number()], columns, places, count);
        } else if (!parts.isEmpty()) {
            return takeParts(columns, places, count);
        } else if (form instanceof Unread) {
            into.blank();
            return isPrimitive || isNullable() || encode(columns, places, 1);
        } else if (form instanceof Column column) {
            Object values = columns[column.number()];
            if (isNumber() && (isPrimitive || into.rowType().type() == column.type())) {
                PickedRows.words(values, places, count, into.column(0).open(count));
                return true;
            } else if (values instanceof ValueColumn objects
                    && (takeCoded(objects, places, count) || takePacked(objects.packed(), places, count))) {
                return true;
            }
        }
        return encode(columns, places, count);
    }

    private boolean takeParts(Object[] columns, int[] places, int count) {
        if (isNullable()) {
            into.column(0).fill(1);
        }
        for (Flattening part : parts) {
            if (!part.take(columns, places, count)) {
                return false;
            }
        }
        return true;
    }

    /** Takes those that are there, and moves them to their rows. */
    private boolean takePresent(boolean[] isThere, Object[] columns, int[] places, int count) {
        int[] present = new int[count];
        int[] among = new int[count];
        int found = 0;
        for (int row = 0; row < count; row++) {
            present[found] = places[row];
            among[row] = isThere[places[row]] ? found++ : -1;
        }
        if (found == count) {
            return takeParts(columns, places, count);
        } else if (found == 0 || !isNullable() || !takeParts(columns, present, found)) {
            return encode(columns, places, count);
        }
        Batch taken = new Batch(into.rowType().withoutNull());
        into.size(found);
        taken.append(into.part(0));
        into.pickPresent(taken, among, count);
        return true;
    }

    private boolean takeCoded(ValueColumn values, int[] places, int count) {
        int[] codes = values.codes();
        if (codes == null) {
            return false;
        }
        if (dictionary == null || !dictionary.isOf(values.dictionary())) {
            dictionary = new FlatDictionary(values.dictionary(), into.rowType());
        }
        return dictionary.pick(codes, places, count, into);
    }

    private boolean takePacked(@Nullable PackedTexts texts, int[] places, int count) {
        if (texts == null || !EncodedTexts.isOf(into.rowType().withoutNull())) {
            return false;
        }
        Vector column = into.column(into.columns() - 1);
        long[] numbers = column.open(count);
        if (!texts.encode(places, count, column.renewPool(), numbers)) {
            return false;
        } else if (!isNullable()) {
            return column.pool().size() == count + 1; // none is null
        }
        long[] isThere = into.column(0).open(count);
        for (int row = 0; row < count; row++) {
            isThere[row] = Math.min(1, numbers[row]);
        }
        into.settle();
        return true;
    }

    private boolean encode(Object[] columns, int[] places, int count) {
        ColumnCode maker = records.on(form).maker();
        long bytes = 0;
        into.size(0);
        for (int row = 0; row < count; row++) {
            Object value = maker.make(columns, places[row]);
            if (bytes > Batch.MOST_BYTES || !into.codec().accepts(value)) {
                return false;
            }
            into.add(value, scratch);
            bytes += scratch.position();
        }
        into.settle();
        return true;
    }
}
