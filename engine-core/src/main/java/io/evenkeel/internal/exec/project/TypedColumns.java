package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.PickedRows;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Elements;
import io.evenkeel.internal.codegen.RowForm.Made;
import io.evenkeel.internal.codegen.RowForm.Perhaps;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.ValueColumn;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.Pair;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes typed columns of flat rows. A part counts as always there until it has been missing once: functions on it can be looked
 * into then. Confined to the task's thread.
 */
final class TypedColumns {
    /** What is kept of values that were decoded takes so much at most: nobody has granted the memory for that. */
    private static final long MOST_DECODED_BYTES =
            Math.min(1 << 25, Runtime.getRuntime().maxMemory() / 32);

    private final RowType rowType;
    private final Source[] sources;

    private @Nullable RecordLoops loops;

    /** Who read last, and the columns and components that it looks at; null for all. */
    private @Nullable ColumnSink lastReader;

    private @Nullable BitSet looked;
    private @Nullable BitSet components;

    /** What is known of a column. */
    private static final class Source {
        /** What is in it; null where no typed column is made of it. */
        @Nullable
        RowType part;

        /** Whether it tells of a part, which was always there so far. */
        boolean isWatched;

        boolean hadGaps;

        @Nullable
        DecodedValues decoded;

        /** The column of rows none of which has a value. */
        @Nullable
        Object blank;
    }

    TypedColumns(RowType rowType) {
        this.rowType = rowType;
        this.sources = new Source[rowType.columns()];
        Arrays.setAll(sources, column -> new Source());
    }

    /**
     * The rows in columns that are never written again.
     *
     * @param reader what it does not look at is blank, of rows that are records; null for nothing
     */
    ColumnBatch of(Batch rows, @Nullable ColumnSink reader) {
        RecordLoops before = loops;
        RecordLoops known = loops(rows);
        if (known != before || reader != lastReader) {
            lastReader = reader;
            looked = reader == null ? null : reader.componentsRead(known.reads());
            components = looked == null ? null : components((Made) known.form(), looked);
        }
        Object[] columns = new Object[sources.length];
        for (int i = 0; i < columns.length; i++) {
            RowType part = sources[i].part;
            if (part != null) {
                columns[i] = column(
                        sources[i], part, looked == null || looked.get(i) ? rows.column(i) : new Vector(), rows.size());
            }
        }
        return new ColumnBatch(known, columns, rows.size(), 0, components);
    }

    /** Those all of whose columns are there. */
    private static BitSet components(Made record, BitSet columns) {
        BitSet whole = new BitSet();
        for (int i = 0; i < record.parts().size(); i++) {
            whole.set(i, record.parts().get(i).columns().stream().allMatch(columns::get));
        }
        return whole;
    }

    private RecordLoops loops(Batch rows) {
        if (loops == null) {
            form(rowType, 0);
        }
        for (int i = 0; i < sources.length; i++) {
            if (sources[i].isWatched) {
                rows.column(i).settle(rows.size());
                if (!rows.column(i).isConstant() || rows.column(i).get(0) == 0) {
                    sources[i].hadGaps = true;
                    loops = null;
                }
            }
        }
        if (loops == null) {
            RowForm form = form(rowType, 0);
            loops = RecordLoops.of(form instanceof Made made ? made.shape().type() : Pair.class)
                    .orElseThrow()
                    .on(form);
        }
        return loops;
    }

    /** The form of a part whose columns begin there; tells the sources what is made of them. */
    private RowForm form(RowType part, int first) {
        Source source = sources[first];
        if (part.parts().isEmpty()) {
            source.part = part;
            return new Column(first, part.type());
        } else if (part.kind() == RowType.Kind.NULLABLE) {
            RowForm value = form(part.withoutNull(), first + 1);
            source.isWatched = !source.hadGaps && part.withoutNull().kind() != RowType.Kind.ENCODED;
            source.part = source.hadGaps ? part : null;
            return source.hadGaps ? new Perhaps(first, value) : value;
        }
        List<RowForm> forms = new ArrayList<>();
        int next = first;
        for (RowType inner : part.parts()) {
            forms.add(form(inner, next));
            next += inner.columns();
        }
        return part.type().isArray() ? new Elements(part.type(), forms) : new Made(RecordShape.of(part.type()), forms);
    }

    private Object column(Source source, RowType part, Vector column, int rows) {
        boolean isEncoded = part.kind() == RowType.Kind.ENCODED;
        Class<?> type = part.kind() == RowType.Kind.NULLABLE ? boolean.class : part.type();
        if (!column.isConstant() || column.get(0) != 0) {
            return isEncoded ? values(source, part, column, rows) : numbers(type, column.words(rows), rows);
        } else if (source.blank == null) {
            source.blank = PickedRows.blank(type, Batch.MOST_ROWS);
        }
        return source.blank;
    }

    /** The column that holds most gives up where all hold too much. */
    private ValueColumn values(Source source, RowType part, Vector column, int rows) {
        DecodedValues decoded = source.decoded == null ? new DecodedValues(part) : source.decoded;
        source.decoded = decoded;
        ValueColumn values = decoded.of(column, rows);
        long bytes = 0;
        DecodedValues largest = decoded;
        for (Source each : sources) {
            if (each.decoded != null) {
                bytes += each.decoded.bytes();
                largest = each.decoded.bytes() > largest.bytes() ? each.decoded : largest;
            }
        }
        if (bytes > MOST_DECODED_BYTES) {
            largest.giveUp();
        }
        return values;
    }

    private static Object numbers(Class<?> type, long[] words, int rows) {
        if (type == int.class) {
            return ints(words, rows);
        } else if (type == long.class) {
            return Arrays.copyOf(words, rows);
        } else if (type == double.class) {
            return doubles(words, rows);
        }
        PrimitiveKind kind = PrimitiveKind.of(type);
        Object numbers = Array.newInstance(type, rows);
        for (int row = 0; row < rows; row++) {
            kind.put(words[row], numbers, row);
        }
        return numbers;
    }

    static int[] ints(long[] words, int rows) {
        int[] numbers = new int[rows];
        for (int row = 0; row < rows; row++) {
            numbers[row] = (int) words[row];
        }
        return numbers;
    }

    private static double[] doubles(long[] words, int rows) {
        double[] numbers = new double[rows];
        for (int row = 0; row < rows; row++) {
            numbers[row] = Double.longBitsToDouble(words[row]);
        }
        return numbers;
    }
}
