package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The second step of an aggregation in two steps: its values are the states of another combiner. These must consist of primitives, and
 * stay in that combiner's arrays. Immutable.
 */
record MergingCombiner(Combiner<Object, Object> inner) implements Combiner<Object, Object> {

    @Override
    public Object create(Object value) {
        return ValueCopier.copy(value);
    }

    @Override
    public Object add(Object combined, Object value) throws Exception {
        return inner.merge(combined, value);
    }

    @Override
    public Object merge(Object first, Object second) throws Exception {
        return inner.merge(first, second);
    }

    @Override
    public GroupedAccumulator<Object, Object> accumulator() {
        return new Accumulator(inner.accumulator());
    }

    @Override
    public String describe() {
        return inner.describe();
    }

    private static final class Accumulator extends GroupedAccumulator<Object, Object> {
        private final GroupedAccumulator<Object, Object> states;

        /** The last form of the values, its columns, and a batch for them; null if they have to be merged as objects. */
        private @Nullable RowForm lastForm;

        private final List<Integer> columns = new ArrayList<>();
        private @Nullable Batch batch;

        Accumulator(GroupedAccumulator<Object, Object> states) {
            this.states = states;
        }

        @Override
        void create(int group, @Nullable Object value) throws Exception {
            put(group, value);
        }

        @Override
        void add(int group, @Nullable Object value) throws Exception {
            merge(group, value);
        }

        @Override
        void put(int group, @Nullable Object state) throws Exception {
            states.put(group, state);
        }

        @Override
        void merge(int group, @Nullable Object state) throws Exception {
            states.merge(group, state);
        }

        @Override
        @Nullable
        Object get(int group) {
            return states.get(group);
        }

        @Override
        int addAll(int[] groups, RowValues rows, int input) throws Exception {
            LateValues late = rows.late(input);
            Batch copied = late == null || states.hasNulls() ? null : copied(late.copied(), rows);
            if (copied != null) {
                states.mergeAll(groups, copied);
                return input + 1;
            }
            StateColumns.mergeObjects(
                    states,
                    groups,
                    rows.size(),
                    row -> late == null ? rows.value(input, row) : CombiningLoops.value(late, rows, row));
            return input + 1;
        }

        /** Returns the states as a batch if they are columns of numbers; otherwise null. */
        @SuppressWarnings("ReferenceEquality") // a shortcut, since it runs for every batch
        private @Nullable Batch copied(@Nullable RowForm form, RowValues rows) {
            if (form != lastForm) {
                lastForm = form;
                columns.clear();
                RowType type = form == null ? null : typeOf(form);
                batch = type != null
                                && stateDescriptor()
                                        .equals(Optional.of(type.ownCodec().descriptor()))
                        ? new Batch(type)
                        : null;
            }
            if (batch != null) {
                for (int i = 0; i < columns.size(); i++) {
                    batch.column(i).pick(rows.columns()[columns.get(i)], rows.positions(), 0, rows.size());
                }
                batch.size(rows.size());
            }
            return batch;
        }

        /** Returns the type of a long, or of arrays of these and of doubles, and lists their columns. Returns null for other forms. */
        private @Nullable RowType typeOf(RowForm form) {
            if (form instanceof RowForm.Column column && column.type() == long.class) {
                columns.add(column.number());
                return RowType.LONG;
            } else if (form instanceof RowForm.Elements && form.valueType() == double[].class) {
                for (RowForm part : form.parts()) {
                    if (!(part instanceof RowForm.Column column)) {
                        return null;
                    }
                    columns.add(column.number());
                }
                return RowType.doubles(form.parts().size());
            }
            List<RowType> parts = new ArrayList<>();
            for (RowForm part : form.parts()) {
                RowType type = typeOf(part);
                if (type == null) {
                    return null;
                }
                parts.add(type);
            }
            return form instanceof RowForm.Elements && form.valueType() == Object[].class ? RowType.tuple(parts) : null;
        }

        @Override
        Optional<String> stateDescriptor() {
            return states.stateDescriptor();
        }

        @Override
        boolean hasNulls() {
            return states.hasNulls();
        }

        @Override
        void store(int first, Batch into) {
            states.store(first, into);
        }

        @Override
        void mergeAll(int[] groups, Batch partial) throws Exception {
            states.mergeAll(groups, partial);
        }

        @Override
        void prefetch(int[] groups, int count) {
            states.prefetch(groups, count);
        }

        @Override
        void resize(int groups, SpareArrays arrays) {
            states.resize(groups, arrays);
        }

        @Override
        void release(SpareArrays arrays) {
            states.release(arrays);
        }

        @Override
        long groupBytes() {
            return states.groupBytes();
        }

        @Override
        long variableBytes() {
            return states.variableBytes();
        }
    }
}
