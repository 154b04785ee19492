package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.SqlKeys;
import io.evenkeel.internal.lambda.FieldType;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.lambda.StateFunction;
import io.evenkeel.record.Pair;
import java.util.List;

/** Groups by the {@link SqlKeys} of fields, and restores one of the original values for each group. Stateless. */
public final class GroupKeys {

    /** Selects the value of a field that stands for its group. */
    public static final Combiner<Object, Object> ORIGINAL = new ObjectCombiner<Object, Object>(
            first -> first,
            (one, other) -> SqlKeys.preferred(one, other),
            (one, other) -> SqlKeys.preferred(one, other));

    /** Selects the row that stands for its group: the first to arrive. */
    public static final Combiner<Object, Object> FIRST_ROW = Combiners.reducing(new Selection.First());

    private GroupKeys() {}

    /** Returns the function from the values of a field to their keys: the identity if their class needs no conversion. */
    public static SerializableFunction<Object, Object> conversion(SerializableFunction<?, ?> field) {
        FieldType result = FieldType.of(field);
        return result.has(SqlKeys::converts)
                ? new StateFunction(new Convert(SqlKeys.isScalar(result.type())))
                : SameValue.function();
    }

    /**
     * Returns the function that puts the original values into a pair of nested keys and their array of states.
     *
     * @param states the index of the {@link #ORIGINAL} state of each key; -1 for a key that was not converted
     */
    public static SerializableFunction<Object, Object> restoring(List<Integer> states) {
        return new StateFunction(new Restore(List.copyOf(states)));
    }

    /** Returns whether a function is one of this class, which between them leave the values of the keys unchanged. */
    public static boolean keepsValues(Object function) {
        return function instanceof StateFunction own
                && (own.function() instanceof Convert || own.function() instanceof Restore);
    }

    private record Convert(boolean isScalar) implements SerializableFunction<Object, Object> {
        @Override
        public Object apply(Object value) {
            return isScalar ? SqlKeys.ofScalar(value) : SqlKeys.of(value);
        }
    }

    private record Restore(List<Integer> states) implements SerializableFunction<Object, Object> {
        @Override
        public Object apply(Object row) {
            Pair<?, ?> group = (Pair<?, ?>) row;
            return new Pair<>(restored(group.key(), 0, (Object[]) group.value()), group.value());
        }

        private Object restored(Object keys, int first, Object[] values) {
            int state = states.get(first);
            if (first == states.size() - 1) {
                return state < 0 ? keys : values[state];
            }
            Pair<?, ?> both = (Pair<?, ?>) keys;
            return new Pair<>(state < 0 ? both.key() : values[state], restored(both.value(), first + 1, values));
        }
    }
}
