package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Made;
import io.evenkeel.internal.codegen.SeenForm;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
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
 * @param columns the words and dictionary values
 */
@SuppressWarnings("ArrayRecordComponent") // made once and broadcast
public record PlacedValues(List<Pair<Boolean, Object>> samples, Sent[] columns) {

    /** A column: its words, and the values by id if these are ids. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Sent(long[] words, @Nullable Object[] values) {}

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
        Class<?>[] types = loops.form().types();
        VectorWriter[] writers = new VectorWriter[types.length];
        Arrays.setAll(writers, column -> new VectorWriter(types[column], VectorWriter.Usage.CACHE, new ObjectSizes()));
        for (int row = 0; row < rows.size(); row++) {
            loops.store().store(rows.get(row), writers, row);
        }
        Sent[] columns = new Sent[writers.length];
        Arrays.setAll(columns, column -> sent(writers[column].vector(), rows.size()));
        return new PlacedValues(samples, columns);
    }

    private static RecordLoops loops(List<?> pairs) {
        return Optional.ofNullable(SeenForm.of(pairs)).map(RecordLoops::of).orElseThrow();
    }

    private static Sent sent(Vector column, int rows) {
        @Nullable Object[] values = new Object[column.dictionary().size()];
        Arrays.setAll(values, column.dictionary()::value);
        return new Sent(Arrays.copyOf(column.words(rows), rows), values);
    }

    /** The columns, to be read by one task. */
    HeldColumns open() {
        RowForm form = ((Made) loops(samples).form()).parts().get(1);
        Class<?>[] types = loops(samples).form().types();
        Vector[] opened = new Vector[columns.length];
        for (int i = 0; i < opened.length; i++) {
            long[] words = columns[i].words();
            Codec<Object> codec = CodecRegistry.forImmutable(types[i]).orElse(null);
            Dictionary values = Dictionary.of(codec);
            for (Object value : columns[i].values()) {
                if (value != null && codec != null && codec.accepts(value)) {
                    values.add(value);
                } else if (value != null) {
                    values.addObject(value);
                }
            }
            opened[i] = new Vector();
            opened[i].use(types[i].isPrimitive() ? null : values);
            System.arraycopy(words, 0, opened[i].open(words.length), 0, words.length);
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
