package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowAssembler;
import io.evenkeel.internal.codegen.RowColumns;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.OrNull;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.codegen.RowForm.Unread;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.ColumnWriter;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a {@link RowForm} at selected positions into a batch of a {@link RowType}. Where the form and the type have
 * the same structure, words are gathered and dictionaries are shared. Any other part is created as an object and encoded.
 * Confined to the task's thread.
 */
final class BatchProjection {

    private final RecordLoops records;
    private final RowForm form;
    private final Batch into;

    /** The projections of the parts that the form and the type have in common. */
    private final List<BatchProjection> parts = new ArrayList<>();

    /** The test that {@code Row}s must pass to be taken in parts; null for other forms. */
    private final @Nullable RowColumns rowColumns;

    /** Created when the first object is encoded. */
    private @Nullable ColumnWriter writer;

    /** Created when the first lists or maps are encoded from their child vectors. */
    private @Nullable CollectionEncoder collections;

    BatchProjection(RecordLoops records, RowForm form, Batch into) {
        this.records = records;
        this.form = form;
        this.into = into;
        RowType rowType = into.rowType();
        this.rowColumns = form instanceof RowForm.Elements row && hasSchema(rowType.withoutNull(), row)
                ? RowColumns.of(form).orElse(null)
                : null;
        if (form instanceof OrNull orNull) {
            parts.add(new BatchProjection(records, orNull.form(), isNullable() ? into.part(0) : into));
        } else if (isNullable()
                && (rowColumns != null
                        || isSameList(rowType.withoutNull())
                        || form instanceof Struct
                        || form instanceof RowForm.Logical
                        || isNumber(form))) {
            parts.add(new BatchProjection(records, form, into.part(0)));
        } else if (rowColumns != null
                || isSameList(rowType)
                || (form instanceof Struct
                        && rowType.kind() == RowType.Kind.PARTS
                        && rowType.type() == form.valueType())) {
            for (int i = 0; i < form.parts().size(); i++) {
                parts.add(new BatchProjection(records, form.parts().get(i), into.part(i)));
            }
        }
    }

    private static boolean hasSchema(RowType type, RowForm.Elements row) {
        return type.kind() == RowType.Kind.PARTS
                && type.schema().filter(schema -> schema.equals(row.schema())).isPresent();
    }

    private boolean isSameList(RowType type) {
        return form instanceof RowForm.Elements list
                && list.type() == List.class
                && type.type() == List.class
                && type.parts().size() == list.parts().size();
    }

    private boolean isNullable() {
        return into.rowType().kind() == RowType.Kind.NULLABLE;
    }

    private static boolean isNumber(RowForm form) {
        return form instanceof Column column && column.type().isPrimitive();
    }

    /** Takes the rows at one or more positions. Returns false if the type does not fit all, or they are too large. */
    boolean take(Vector[] columns, int[] positions, int count) {
        into.size(count);
        boolean isPrimitive = into.rowType().codec() == null;
        if (form instanceof OrNull orNull) {
            return takePresent(columns[orNull.number()], columns, positions, count);
        } else if (!parts.isEmpty()) {
            boolean isUnchanged = rowColumns == null || isNullable() || rowColumns.accepts(columns, positions, count);
            return isUnchanged ? takeParts(columns, positions, count) : encode(columns, positions, count);
        } else if (form instanceof Unread) {
            into.blank();
            return isPrimitive || isNullable() || encode(columns, positions, 1);
        }
        return takeWords(columns, positions, count)
                || (form instanceof Column column
                        && !isNumber(form)
                        && takeIds(columns[column.number()], positions, count))
                || encode(columns, positions, count);
    }

    /** Gathers a number or a value of a logical type. Returns false for another form, or if the batch has another type. */
    private boolean takeWords(Vector[] columns, int[] positions, int count) {
        if (form instanceof RowForm.Logical logical) {
            return takeWords(logical, columns, positions, count);
        } else if (form instanceof Column column
                && isNumber(form)
                && (into.rowType().codec() == null || into.rowType().type() == column.type())) {
            into.column(0).pick(columns[column.number()], positions, 0, count);
            return true;
        }
        return false;
    }

    /** Gathers the columns of a logical type. Returns false if the batch has another type. */
    private boolean takeWords(RowForm.Logical logical, Vector[] columns, int[] positions, int count) {
        RowType type = into.rowType();
        if (type.kind() != RowType.Kind.LOGICAL
                || type.type() != logical.valueType()
                || (logical.overflow() >= 0
                        && !columns[logical.overflow()].dictionary().isEncodedBy(type.ownCodec()))) {
            return false;
        }
        for (int i = 0; i < logical.parts().size(); i++) {
            into.column(i).pick(columns[logical.parts().get(i).number()], positions, 0, count);
        }
        return true;
    }

    private boolean takeParts(Vector[] columns, int[] positions, int count) {
        if (isNullable()) {
            into.column(0).fill(1);
        }
        for (BatchProjection part : parts) {
            if (!part.take(columns, positions, count)) {
                return false;
            }
        }
        return true;
    }

    /** Words are gathered for all rows. Any other value is projected where it is not null, and then spread to its position. */
    private boolean takePresent(Vector isPresent, Vector[] columns, int[] positions, int count) {
        if (isPresent.isAlwaysSet()) {
            return takeParts(columns, positions, count);
        }
        if (isNullable() && parts.get(0).takeWords(columns, positions, count)) {
            Vector flags = into.column(0);
            flags.pick(isPresent, positions, 0, count);
            flags.markPresent(flags, count);
            for (int column = 1; column < into.columns(); column++) {
                into.column(column).clearAbsent(flags, count);
            }
            into.settle();
            return true;
        }
        int[] present = new int[count];
        int[] among = new int[count];
        int found = 0;
        for (int row = 0; row < count; row++) {
            present[found] = positions[row];
            among[row] = isPresent.get(positions[row]) != 0 ? found++ : -1;
        }
        if (found == count) {
            return takeParts(columns, positions, count);
        } else if (found == 0 && isNullable()) {
            into.blank();
            return true;
        } else if (!isNullable() || !takeParts(columns, present, found)) {
            return encode(columns, positions, count);
        }
        Batch taken = new Batch(into.rowType().withoutNull());
        into.size(found);
        taken.append(into.part(0));
        into.pickPresent(taken, among, count);
        return true;
    }

    /**
     * Gathers ids and shares their dictionary, or encodes lists and maps from their child vectors. Returns false if its
     * encoding is not that of the type.
     */
    private boolean takeIds(Vector source, int[] positions, int count) {
        RowType value = into.rowType().withoutNull();
        if (source.dictionary().size() == 1 && isNullable()) {
            into.blank();
            return true;
        } else if (value.kind() != RowType.Kind.ENCODED) {
            return false;
        }
        Vector ids = into.column(into.columns() - 1);
        if (source.dictionary().isEncodedBy(value.ownCodec())) {
            ids.pick(source, positions, 0, count);
        } else if (!takeCollections(source, positions, count, ids)) {
            return false;
        }
        boolean hasNull = ids.hasZero(count);
        if (isNullable() && hasNull) {
            into.column(0).markPresent(ids, count);
            into.settle();
        } else if (isNullable()) {
            into.column(0).fill(1);
        }
        return isNullable() || !hasNull;
    }

    /** Encodes lists or maps from their child vectors. Returns false for other values, or if the codec needs objects. */
    private boolean takeCollections(Vector source, int[] positions, int count, Vector ids) {
        if (source.dictionary().listElements() == null) {
            return false;
        }
        CollectionEncoder encoder = collections == null
                ? CollectionEncoder.of(into.rowType().withoutNull().ownCodec())
                : collections;
        if (encoder == null) {
            return false;
        }
        collections = encoder;
        ids.pick(source, positions, 0, count);
        if (!encoder.encode(ids, count)) {
            ids.use(null);
            return false;
        }
        return true;
    }

    /** Returns the function from positions to values. A single column of objects needs no generated code. */
    private IntFunction<@Nullable Object> values(Vector[] columns) {
        if (form instanceof Column column && !isNumber(form)) {
            return columns[column.number()]::value;
        }
        RowAssembler assembler = records.on(form).assembler();
        assembler.preload(columns);
        return position -> assembler.make(columns, position);
    }

    private boolean encode(Vector[] columns, int[] positions, int count) {
        IntFunction<@Nullable Object> values = values(columns);
        ColumnWriter output = writer == null ? ColumnWriter.of(into) : writer;
        writer = output;
        output.reset();
        long bytes = 0;
        for (int row = 0; row < count; row++) {
            long written = bytes > Batch.MAX_BYTES ? -1 : output.write(values.apply(positions[row]), row);
            if (written < 0) {
                return false;
            }
            bytes += written;
        }
        into.size(count);
        into.settle();
        return true;
    }
}
