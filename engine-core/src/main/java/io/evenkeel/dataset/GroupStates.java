package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.PartsCombiner;
import io.evenkeel.internal.exec.aggregate.ValueLists;
import io.evenkeel.internal.exec.group.CollectedValues;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Purity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes the state of a {@link PartsCombiner} from all values of a key, if one of its parts is their list. The other
 * parts go through that list. Immutable.
 */
record GroupStates(List<PartsCombiner.Part> parts) implements SerializableFunction<Iterable<?>, Object[]> {

    GroupStates {
        parts = List.copyOf(parts);
    }

    /**
     * Returns whether one of some aggregates is the list of the whole values, so that combining before the shuffle saves
     * nothing, and no function can tell that it runs after the shuffle.
     */
    static boolean appliesTo(List<PartsCombiner.Part> parts) {
        return parts.stream().anyMatch(GroupStates::isList) && parts.stream().allMatch(GroupStates::isPure);
    }

    /** Returns the states of each key, for parts that it {@linkplain #appliesTo applies to}. */
    static <K> KeyedDataset<K, Object[]> plan(KeyedDataset<K, ?> rows, CallSite site, List<PartsCombiner.Part> parts) {
        return rows.groupedByKey(site).mapped(site, new GroupStates(parts));
    }

    private static boolean isPure(PartsCombiner.Part part) {
        return Purity.isPure(part.input())
                && (part.combiner().equals(ValueLists.COMBINER)
                        || DistinctCounts.hasSet(part)
                        || Purity.isPureCombiner(part.combiner()));
    }

    private static boolean isList(PartsCombiner.Part part) {
        return part.input() instanceof SameValue && part.combiner().equals(ValueLists.COMBINER);
    }

    @Override
    public Object[] apply(Iterable<?> group) throws Exception {
        List<@Nullable Object> values = CollectedValues.of(group);
        Object[] states = new Object[parts.size()];
        boolean isTaken = false;
        for (int i = 0; i < states.length; i++) {
            boolean takesList = !isTaken && isList(parts.get(i));
            states[i] = takesList ? values : combine(parts.get(i), values);
            isTaken |= takesList;
        }
        return states;
    }

    @SuppressWarnings("NullAway") // values may be null
    private static Object combine(PartsCombiner.Part part, List<@Nullable Object> values) throws Exception {
        Combiner<Object, Object> combiner = part.combiner();
        Object state = combiner.create(part.input().apply(values.get(0)));
        for (int i = 1; i < values.size(); i++) {
            state = combiner.add(state, part.input().apply(values.get(i)));
        }
        return state;
    }
}
