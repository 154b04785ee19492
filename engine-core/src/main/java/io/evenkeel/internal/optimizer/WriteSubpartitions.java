package io.evenkeel.internal.optimizer;

import io.evenkeel.config.Configuration;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.SourceNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lets map tasks write each partition of a hash shuffle as several ranges of hashes, which the reducer processes in
 * turn. Its hash tables then need little memory and are garbage before they are promoted, as with more reducers,
 * but no dataset or output changes its partitions. This is the radix partitioning of DuckDB's joins and aggregations,
 * in the pass that the shuffle makes anyway.
 *
 * <p>It acts when a stage is planned, and remembers its decision as long as the shuffle exists, because the order of
 * groups depends on it. Confined to one thread at a time.
 */
public final class WriteSubpartitions {

    /** The size of the input files for each subpartition. */
    private static final long FILE_BYTES = 4 << 20;

    /** States that are objects take about this many times the memory of columns. */
    private static final int OBJECT_FACTOR = 8;

    /** The number for each partition: 1 turns the rule off, and 0 derives it from the input. */
    private final int configured;

    private final Map<ShuffleId, Integer> decided = new HashMap<>();
    private final Set<ShuffleId> dividedForFilters = new HashSet<>();

    private WriteSubpartitions(int configured) {
        this.configured = configured;
    }

    /** Returns a rule that divides nothing. */
    public static WriteSubpartitions off() {
        return new WriteSubpartitions(1);
    }

    /** Returns the rule as the settings enable it. */
    public static WriteSubpartitions of(Configuration configuration) {
        return OptimizerSettings.from(configuration).isEnabled(RuleName.WRITE_SUBPARTITIONS)
                ? new WriteSubpartitions(configuration.get(OptimizerSettings.SUBPARTITIONS))
                : off();
    }

    /**
     * Decides for the shuffles of a job that no earlier job had. A JDBC ledger expects the orders of earlier releases.
     */
    public void plan(List<PlanNode> nodes, PartitionVisibility sight) {
        long fileBytes = configured == 0 ? fileBytes(nodes) : 0;
        Set<PlanNode> joinedInPlace = new HashSet<>();
        for (PlanNode node : nodes) {
            if (node instanceof MergeNode
                    && ReduceNode.operatorOf(node).orElse(null) instanceof ReduceOperator.AnyJoin) {
                joinedInPlace.addAll(node.inputs());
            }
        }
        for (PlanNode node : nodes) {
            if (node instanceof ReduceNode reduce) {
                boolean hasObjects = reduce.operator() instanceof ReduceOperator.Aggregate aggregate
                        && aggregate.combiner().mayBuildObjects();
                long bySize = fileBytes * (hasObjects ? OBJECT_FACTOR : 1) / FILE_BYTES;
                int inAll = (int) Math.min(
                        OptimizerSettings.MAX_SUBPARTITIONS, Math.max(bySize, (long) configured * reduce.partitions()));
                int count = sight == PartitionVisibility.NUMBERS || !gains(reduce, joinedInPlace.contains(reduce))
                        ? 1
                        : ofFilteringSide(reduce).orElse(Math.max(1, inAll / reduce.partitions()));
                reduce.exchanges().forEach(exchange -> decided.putIfAbsent(exchange.shuffle(), count));
                if (count > 1 && reduce.operator() instanceof ReduceOperator.KeyHashes) {
                    dividedForFilters.add(reduce.exchanges().get(0).shuffle());
                }
            }
        }
    }

    /** The sides of a join need equal counts, also if the job of its runtime filter has shuffled one. */
    private Optional<Integer> ofFilteringSide(ReduceNode reduce) {
        return reduce.exchanges().stream()
                .map(ExchangeNode::shuffle)
                .filter(dividedForFilters::contains)
                .findFirst()
                .map(this::count);
    }

    private static long fileBytes(List<PlanNode> nodes) {
        long bytes = 0;
        for (PlanNode node : nodes) {
            if (node instanceof SourceNode scan && scan.source() instanceof FileSource<?> files) {
                bytes += files.files().stream().mapToLong(StoredFile::size).sum();
            }
        }
        return bytes;
    }

    private static boolean gains(ReduceNode reduce, boolean isJoinedInPlace) {
        ReduceOperator operator = reduce.operator();
        boolean hashesKeys = operator instanceof ReduceOperator.Aggregate
                || operator instanceof ReduceOperator.AnyJoin
                || (operator instanceof ReduceOperator.Pairs && isJoinedInPlace)
                || (operator instanceof ReduceOperator.KeyHashes forJoin && forJoin.allowsSubpartitions())
                || operator instanceof ReduceOperator.Group
                || operator instanceof ReduceOperator.Cogroup
                || operator instanceof ReduceOperator.Window;
        return hashesKeys
                && reduce.partitions() > 1
                && reduce.exchanges().stream()
                        .allMatch(exchange -> exchange.partitioning() instanceof Partitioning.Hash);
    }

    /** Returns the number of subpartitions in each partition of a shuffle. */
    public int count(ShuffleId shuffle) {
        return decided.getOrDefault(shuffle, 1);
    }

    /** Returns whether one of some shuffles has subpartitions. */
    public boolean dividesAny(List<ShuffleId> shuffles) {
        return shuffles.stream().anyMatch(shuffle -> count(shuffle) > 1);
    }

    /** Forgets a shuffle that no plan references any more. */
    public void forget(ShuffleId shuffle) {
        decided.remove(shuffle);
        dividedForFilters.remove(shuffle);
    }
}
