package io.evenkeel.dataset;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.optimizer.KeyPartitioning;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the values of one key. Stateless. */
final class Lookup {

    private Lookup() {}

    /** Broadcasts the key, which encodes it as a shuffle does: a record need not be serializable. */
    static <K, V> List<V> of(KeyedDataset<K, V> rows, CallSite site, K key) {
        Broadcast<K> wanted = rows.session.broadcast(key);
        TreeMap<PartitionIndex, List<Pair<K, V>>> parts = new TreeMap<>();
        try {
            FilterOperator<Pair<K, V>> isKey =
                    new FilterOperator<>(pair -> StructuralEquality.equals(wanted.value(), pair.key()));
            PipeNode found = new PipeNode(rows.session.newNode(), site, rows.node, isKey, Determinism.DETERMINATE);
            rows.session.run(found, Actions.<Pair<K, V>>collect(), partitions(rows, site, key), site, parts::put);
        } finally {
            wanted.destroy();
        }
        return parts.values().stream()
                .flatMap(List::stream)
                .map(Pair::value)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Returns the partition that contains the key if the partitioning is known, and otherwise all partitions. */
    private static List<PartitionIndex> partitions(KeyedDataset<?, ?> rows, CallSite site, Object key) {
        Partitioning partitioning = KeyPartitioning.of(rows.base, rows.key()).orElse(null);
        if (partitioning instanceof Partitioning.Hash hash) {
            return List.of(new PartitionIndex(StructuralHash.reducer(StructuralHash.hash(key), hash.partitions())));
        }
        if (partitioning instanceof Partitioning.Custom custom) {
            SerializableFunction<Object, Integer> rule = custom.partitioner()::partition;
            return List.of(new PartitionIndex(DriverFunctions.apply(site, rule, key)));
        }
        return IntStream.range(0, rows.node.partitions())
                .mapToObj(PartitionIndex::new)
                .toList();
    }
}
