package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.vector.Batch;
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
            StateColumns.mergeObjects(
                    states,
                    groups,
                    rows.size(),
                    row -> late == null ? rows.value(input, row) : CombiningLoops.value(late, rows, row));
            return input + 1;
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
        void resize(int groups) {
            states.resize(groups);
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
