package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.ListEncoding;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Elements;
import io.evenkeel.internal.codegen.RowForm.OrNull;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Presents the batches of one {@link RowType} to user functions. The vectors are not copied. A nullable part is treated
 * as always present until a null has been seen, because functions on it can then be analysed. Confined to the task's
 * thread.
 */
public final class BatchView {

    private final RowType rowType;

    /** The form leaves out the null flags that were always set. */
    private final ObservedNulls nulls;

    /** The columns of mutable values. Each row gets one object of its own, which all steps share. */
    private final BitSet mutable = new BitSet();

    private RecordLoops loops;

    public BatchView(RowType rowType) {
        this(rowType, new ObservedNulls());
    }

    private BatchView(RowType rowType, ObservedNulls nulls) {
        this.rowType = rowType;
        this.nulls = nulls;
        this.loops = RecordLoops.of(form(rowType, 0));
    }

    /** Returns the form of rows in which only the parts that have had a null may be null. */
    public static RowForm formOf(RowType rowType, ObservedNulls nulls) {
        return new BatchView(rowType, nulls).loops.form();
    }

    public RowType rowType() {
        return rowType;
    }

    /** Returns the rows of a batch, which are valid as long as it is. Mutable values are decoded when their column is read. */
    public ColumnRows of(Batch batch) {
        int size = batch.size();
        Vector[] columns = columns(batch);
        for (int column = mutable.nextSetBit(0); column >= 0; column = mutable.nextSetBit(column + 1)) {
            Vector ids = columns[column];
            columns[column] = new Vector();
            columns[column].defer(new MutableColumn(ids, size));
        }
        return new ColumnRows(loops, columns, size, null);
    }

    /** Returns no rows, in the current form. */
    ColumnRows none() {
        return new ColumnRows(loops, Vector.array(rowType.columns()), 0, null);
    }

    /** Works like {@link #of}, but decodes a mutable value anew whenever its row is created. */
    ColumnRows unshared(Batch batch) {
        Vector[] columns = columns(batch);
        for (int column = mutable.nextSetBit(0); column >= 0; column = mutable.nextSetBit(column + 1)) {
            columns[column] = columns[column].unshared(batch.size());
        }
        return new ColumnRows(loops, columns, batch.size(), null);
    }

    private Vector[] columns(Batch batch) {
        Vector[] columns = new Vector[batch.columns()];
        Arrays.setAll(columns, batch::column);
        if (nulls.observe(batch)) {
            loops = RecordLoops.of(form(rowType, 0));
        }
        return columns;
    }

    /** The vectors of a frozen batch as user functions read them. Any thread may read them, or pick rows from them. */
    @SuppressWarnings("ArrayRecordComponent") // shared for reading
    public record Shared(RowForm form, Vector[] columns) {}

    /** Returns the vectors of a {@linkplain Batch#freeze frozen} batch. All readers share the objects of mutable columns. */
    public static Shared share(Batch frozen) {
        BatchView view = new BatchView(frozen.rowType());
        Vector[] columns = view.columns(frozen);
        return new Shared(view.loops.form(), columns);
    }

    /** Returns the form of a part whose columns start at {@code first}. */
    private RowForm form(RowType part, int first) {
        if (part.parts().isEmpty()) {
            mutable.set(first, part.kind() == RowType.Kind.ENCODED && !part.isImmutable());
            boolean isList = part.type() == Object.class && part.codec() instanceof ListEncoding;
            return new Column(first, isList ? List.class : part.type());
        } else if (part.kind() == RowType.Kind.LOGICAL) {
            int[] next = {first};
            return RowForm.Logical.of(LogicalType.of(part.type()).orElseThrow(), () -> next[0]++);
        } else if (part.kind() == RowType.Kind.NULLABLE) {
            RowForm value = form(part.withoutNull(), first + 1);
            if (part.withoutNull().kind() != RowType.Kind.ENCODED) {
                nulls.watch(first);
            }
            return nulls.hasNull(first) ? new OrNull(first, value) : value;
        }
        return partsOf(part, first);
    }

    private RowForm partsOf(RowType part, int first) {
        List<RowForm> forms = new ArrayList<>();
        int next = first;
        for (RowType inner : part.parts()) {
            forms.add(form(inner, next));
            next += inner.columns();
        }
        return part.type().isArray() || part.isListOrRow()
                ? new Elements(part.type(), forms, part.schema().orElse(null))
                : new Struct(RecordShape.of(part.type()), forms);
    }
}
