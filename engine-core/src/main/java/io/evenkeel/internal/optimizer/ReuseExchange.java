package io.evenkeel.internal.optimizer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.RangeSource;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.SourceNode;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Shuffles the unchanging side of the joins in a loop once, such as the edges of a graph. The exchanges stay separate nodes and
 * share only their shuffle, so other rules and the fingerprints in JDBC ledgers see the plan that the program has built. Unlike a
 * {@link Rule} it is applied as exchanges are created, so all actions agree on it. Thread-safe: one lock.
 */
public final class ReuseExchange {
    /** The previous iteration is looked for among this many nodes. */
    private static final int MAX_SEARCHED_NODES = 100;

    /**
     * How an exchange is read, which decides where it writes null keys.
     *
     * @param isInPlace whether the other side is not shuffled
     */
    public record Reader(JoinType type, int side, boolean isInPlace) {}

    /** The exchanges of one input of a loop, and the copies that rules have made of them. */
    private record Family(Reader reader, Set<ExchangeNode> owners) {}

    private final boolean isEnabled;

    @GuardedBy("this")
    private final Map<PlanNode, Family> families = new WeakHashMap<>();

    ReuseExchange(OptimizerSettings settings) {
        this.isEnabled = settings.isEnabled(RuleName.REUSE_EXCHANGE);
    }

    /** Returns a new exchange of a join, with the shuffle of an equal one if the join's other side depends on that. */
    public synchronized ExchangeNode ofJoin(ExchangeNode created, Reader reader, PlanNode otherSide) {
        return isEnabled
                        && created.partitioning() instanceof Partitioning.Hash
                        && created.combiner().isEmpty()
                ? add(created, familyOf(created.input(), reader, otherSide))
                : created;
    }

    /** Does the same for a rule's copy of an exchange, which is read as the original is. */
    public synchronized ExchangeNode ofCopy(ExchangeNode copy, ExchangeNode original) {
        Family family = families.get(original);
        return family == null ? copy : add(copy, family);
    }

    @GuardedBy("this")
    private Family familyOf(PlanNode rows, Reader reader, PlanNode otherSide) {
        Deque<PlanNode> open = new ArrayDeque<>(List.of(otherSide));
        Set<PlanNode> seen = new HashSet<>(open);
        while (!open.isEmpty() && seen.size() <= MAX_SEARCHED_NODES) {
            PlanNode node = open.remove();
            Family family = families.get(node);
            if (family != null
                    && family.reader().equals(reader)
                    && node.inputs().get(0).equals(rows)) {
                return family;
            }
            node.inputs().stream().filter(seen::add).forEach(open::add);
        }
        return new Family(reader, Collections.newSetFromMap(new WeakHashMap<>()));
    }

    @GuardedBy("this")
    private ExchangeNode add(ExchangeNode created, Family family) {
        ExchangeNode added = family.owners().stream()
                .filter(owner -> isSame(owner, created))
                .findAny()
                .filter(owner -> isRepeatable(created))
                .map(created::reusing)
                .orElse(created);
        if (!added.isReused()) {
            family.owners().add(added);
        }
        families.put(added, family);
        return added;
    }

    private static boolean isSame(ExchangeNode one, ExchangeNode other) {
        return one.input().equals(other.input())
                && one.partitioning().equals(other.partitioning())
                && isSame(one.key(), other.key())
                && isSame(one.value(), other.value());
    }

    private static boolean isSame(SerializableFunction<?, ?> one, SerializableFunction<?, ?> other) {
        Optional<FunctionKey> key = FunctionKey.of(one);
        return key.isPresent() && key.equals(FunctionKey.of(other));
    }

    /** Returns whether running the map stage again would have no effect, and write the same rows. */
    private static boolean isRepeatable(ExchangeNode exchange) {
        return exchange.determinism() != Determinism.INDETERMINATE
                && ScannedBeans.hasPureRowFunctions(exchange)
                && PlanOrder.of(exchange.input(), node -> node instanceof ReduceNode ? List.of() : node.inputs())
                        .stream()
                        .allMatch(ReuseExchange::isUnchanging);
    }

    /** A program may modify cached objects, or the table that a source reads. */
    private static boolean isUnchanging(PlanNode node) {
        if (node instanceof SourceNode source) {
            return source.source() instanceof FileSource || source.source() instanceof RangeSource;
        }
        return !(node instanceof CacheNode cache) || hasImmutableRows(cache.input());
    }

    private static boolean hasImmutableRows(PlanNode node) {
        PlanNode rows = node;
        while (rows instanceof PipeNode pipe && pipe.operator() instanceof FilterOperator) {
            rows = pipe.input();
        }
        if (rows instanceof PipeNode pipe && pipe.operator() instanceof MapOperator<?, ?> map) {
            return isImmutable(LambdaAnalyzer.analyze(map.function(), null).result());
        }
        return rows instanceof SourceNode source
                && ScannedRows.layout(source.source())
                        .filter(layout -> RecordShape.isImmutable(layout.form().valueType()))
                        .isPresent();
    }

    private static boolean isImmutable(Value value) {
        return RecordShape.isImmutable(value.type())
                || (value instanceof Value.Struct struct
                        && struct.type().isRecord()
                        && struct.parts().stream().allMatch(ReuseExchange::isImmutable));
    }
}
