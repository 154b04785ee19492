package io.evenkeel.internal.skew.strategy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.exec.join.BloomFilter;
import io.evenkeel.internal.exec.join.RuntimeFilterOperator;
import io.evenkeel.internal.exec.operator.KeyHashBatch;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.result.ResultBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Drops rows of one side of a join before its shuffle, using a {@link BloomFilter} of the other side's keys. The
 * decision depends only on the key, so a retried task writes the same rows. Stateless.
 */
final class KeyFiltering {

    /** With fewer file bytes per key of the other side, most rows would pass. A few thousand keys cost nothing. */
    private static final int BYTES_OF_KEY = 32;

    /** The same for a join that is expected to drop most rows. */
    private static final int BYTES_OF_SELECTIVE_KEY = 8;

    private static final int FEW_KEYS = 1 << 16;

    /** The bytes of driver heap required per collected hash. */
    private static final int HEAP_OF_KEY = 256;

    private KeyFiltering() {}

    /** As {@link SkewStrategies#withKeys}. */
    static <K, V> Optional<KeyedDataset<K, V>> filter(
            SkewRewriting rewriting,
            KeyedDataset<K, V> rows,
            long bytes,
            boolean isSelective,
            Dataset<KeyHashBatch> hashes) {
        StrategySettings settings = StrategySettings.from(rewriting.configuration());
        long most = Math.min(
                Math.min(settings.filteredKeys(), Runtime.getRuntime().maxMemory() / HEAP_OF_KEY),
                Math.max(FEW_KEYS, bytes / (isSelective ? BYTES_OF_SELECTIVE_KEY : BYTES_OF_KEY)));
        if (most == 0 || bytes < settings.filteredFiles().bytes()) {
            return Optional.empty();
        }
        Gathered all = new Gathered(most);
        boolean fits = ResultBudget.tryRun(() -> rewriting.runAsPlanned(
                hashes, gathering(most), "build Bloom filter", (partition, some) -> all.addAll(some)));
        return !fits || all.areTooMany()
                ? Optional.empty()
                : rewriting
                        .broadcast(BloomFilter.of(all.hashes))
                        .map(filter -> rewriting.pipe(rows, new RuntimeFilterOperator<>(filter)));
    }

    /** A task's result: the number of keys that it has seen, and their hashes unless there are too many. */
    record Seen(long keys, List<long[]> hashes) {}

    /** Collects hashes up to a limit. Confined to one thread. */
    private static final class Gathered {
        private final long most;
        private final List<long[]> hashes = new ArrayList<>();
        private long keys;

        Gathered(long most) {
            this.most = most;
        }

        /** Adds a task's result; returns false once there are too many keys. */
        boolean addAll(Seen more) {
            keys += more.keys();
            hashes.addAll(more.hashes());
            if (areTooMany()) {
                hashes.clear();
            }
            return !areTooMany();
        }

        boolean areTooMany() {
            return keys > most;
        }
    }

    /** A task stops at its first batch if the size of the shuffle shows that there are clearly too many keys. */
    private static PartitionAction<KeyHashBatch, Seen> gathering(long most) {
        return PartitionAction.ofAnyPartitions((rows, context) -> {
            Gathered own = new Gathered(most);
            rows.forEachRemaining(some -> own.addAll(
                    some.estimatedTotal() > most + most / 4
                            ? new Seen(some.estimatedTotal(), List.of())
                            : new Seen(some.hashes().length, List.of(some.hashes()))));
            return new Seen(own.keys, own.hashes);
        });
    }
}
