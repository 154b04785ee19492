package io.evenkeel.dataset;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.aggregate.LongCombiner;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import java.util.List;
import java.util.Map;

/**
 * The actions that only a {@link KeyedDataset} has. Immutable and thread-safe.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
abstract sealed class KeyedActions<K, V> extends KeyedJoins<K, V> permits KeyedDataset {

    KeyedActions(EngineSession session, PlanNode node) {
        super(session, node);
    }

    /**
     * Returns the values of a key, which must fit in the driver's memory. Reads only one partition if the dataset is
     * partitioned by key.
     */
    public List<V> lookup(K wanted) {
        return Lookup.of(keyed(), CallSites.of("lookup"), wanted);
    }

    /**
     * Returns the pairs as a map, which must fit in the driver's memory. If a key has several values, the last one
     * wins. Keys are compared as in {@link java.util.HashMap}.
     */
    public Map<K, V> collectAsMap() {
        CallSite site = CallSites.of("collectAsMap");
        return Results.toMap(site, answers(site, Actions.collect()));
    }

    /** Returns the number of pairs for each key. The keys must fit in the driver's memory. */
    public Map<K, Long> countByKey() {
        return counted(CallSites.of("countByKey"));
    }

    final Map<K, Long> counted(CallSite site) {
        KeyedDataset<K, Long> counts = keyed().combined(site, new LongCombiner<Object>(LongCombiner.Kind.COUNT));
        return Results.toMap(site, counts.answers(site, Actions.collect()));
    }

    /** Returns the result of {@link KeyedDataset#reduceByKey} as a map, which must fit in the driver's memory. */
    public Map<K, V> reduceByKeyLocally(SerializableBiFunction<V, V, V> function) {
        CallSite site = checked("reduceByKeyLocally", function);
        KeyedDataset<K, V> reduced = keyed().combined(site, Combiners.reducing(function));
        return Results.toMap(site, reduced.answers(site, Actions.collect()));
    }
}
