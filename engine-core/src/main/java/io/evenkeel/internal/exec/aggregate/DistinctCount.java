package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import java.util.List;

/** Counts the distinct values that are not null. Stateless. */
@SuppressWarnings("NullAway") // null is the state of no values
public final class DistinctCount {

    /** Collects the values in a {@link DistinctSet}. The planner recognizes this instance. */
    public static final Combiner<Object, Object> COMBINER = Combiners.untyped(new ObjectCombiner<Object, Object[]>(
            value -> value == null ? null : DistinctSet.of(value),
            (set, value) -> value == null ? set : set == null ? DistinctSet.of(value) : DistinctSet.add(set, value),
            (set, more) -> more == null ? set : set == null ? more : DistinctSet.merge(set, more)));

    /** Collects the arrays that {@link #placing} returns for one key. */
    public static final Combiner<Object, Object> COLLECTING = Combiners.untyped(
            new ObjectCombiner<Object[], Object[]>(states -> states.clone(), DistinctCount::fill, DistinctCount::fill));

    private DistinctCount() {}

    /** Returns the function that moves the states in a pair to their places in a longer array. The other places are null. */
    public static SerializableFunction<Pair<Object, Object[]>, Pair<Object, Object[]>> placing(
            List<Integer> given, int length) {
        List<Integer> places = List.copyOf(given);
        return group -> {
            Object[] all = new Object[length];
            for (int i = 0; i < places.size(); i++) {
                all[places.get(i)] = group.value()[i];
            }
            return new Pair<>(group.key(), all);
        };
    }

    private static Object[] fill(Object[] states, Object[] more) {
        for (int i = 0; i < states.length; i++) {
            states[i] = states[i] == null ? more[i] : states[i];
        }
        return states;
    }

    /** Returns the count of a state: a set, or the count itself if the plan has grouped by the values first. */
    public static long size(Object state) {
        return state == null ? 0 : state instanceof Long count ? count : DistinctSet.size((Object[]) state);
    }
}
