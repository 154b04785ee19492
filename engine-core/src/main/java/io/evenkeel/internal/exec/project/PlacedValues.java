package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Made;
import io.evenkeel.internal.codegen.SeenForm;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import io.evenkeel.internal.vector.ValueColumn;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Values that are asked for by their places, as they are sent to executors: in the columns of their {@link SeenForm}. Immutable by convention: nobody writes to the arrays.
 *
 * @param samples the values that the form was seen in
 * @param columns arrays of primitive values, or {@link Objects}
 */
@SuppressWarnings("ArrayRecordComponent") // made once and broadcast
public record PlacedValues(List<Pair<Boolean, Object>> samples, Object[] columns) {

    /**
     * A column of objects.
     *
     * @param codes the numbers of the values, by place; null if the values stand at their places themselves
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record Objects(int @Nullable [] codes, @Nullable Object[] values) {}

    /** Takes values apart as far as they are alike. There is a first place in any case. */
    @SuppressWarnings("NullAway") // values may be null
    public static PlacedValues of(List<?> values) {
        List<Pair<Boolean, Object>> rows = new ArrayList<>();
        (values.isEmpty() ? List.of(false) : values).forEach(value -> rows.add(new Pair<>(true, value)));
        List<Pair<Boolean, Object>> samples = new ArrayList<>(List.of(rows.get(0)));
        RecordLoops loops = loops(samples);
        int next = 0;
        while (next < rows.size()) {
            Pair<Boolean, Object> row = rows.get(next++);
            if (!loops.store().takes(row)) {
                samples.add(row);
                loops = loops(samples);
                next = 0; // what was null in all samples may have a narrower form now
            }
        }
        OpenColumns open = new OpenColumns(loops, new RowSizes(new ObjectSizes()), rows.size());
        rows.forEach(open::add);
        open.finish();
        open.finishShared();
        Object[] columns = new Object[loops.form().columns().length()];
        Arrays.setAll(columns, column -> sent(open.column(column)));
        return new PlacedValues(samples, columns);
    }

    private static RecordLoops loops(List<?> pairs) {
        return Optional.ofNullable(SeenForm.of(pairs)).flatMap(RecordLoops::of).orElseThrow();
    }

    private static Object sent(Object column) {
        return column instanceof ValueColumn values ? new Objects(values.codes(), values.array()) : column;
    }

    /** The columns, to be read by one task. */
    HeldColumns open() {
        RowForm form = ((Made) loops(samples).form()).parts().get(1);
        Class<?>[] types = new Class<?>[columns.length];
        form.addTypes(types);
        Object[] opened = columns.clone();
        for (int i = 0; i < opened.length; i++) {
            if (opened[i] instanceof Objects objects) {
                opened[i] = ValueColumn.of(types[i], objects.codes(), objects.values());
            }
        }
        return new HeldColumns(form, opened);
    }

    /** Makes the values that a task asks for. */
    public java.util.function.IntFunction<@Nullable Object> values() {
        HeldColumns open = open();
        RecordLoops loops = loops(samples).on(open.form());
        return place -> loops.row(open.columns(), place);
    }
}
