package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.optimizer.CacheRegistry.KeyedEntry;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator.KeyedSide;
import io.evenkeel.internal.plan.MergeOperator.ReduceInPlace;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.Projections.PairKey;
import io.evenkeel.internal.plan.Projections.PairValue;
import io.evenkeel.internal.plan.Projections.ToPair;
import io.evenkeel.internal.plan.Projections.ToPairs;
import io.evenkeel.internal.plan.Purity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@link UseCachedData} for keyed datasets. Guarded by the lock of the registry.
 *
 * <p>A keyed dataset is an input with a key function and a chain of value functions, and an operation on it applies
 * these functions to that input directly. Such an operation can read cached pairs instead if it uses the same key
 * function, and a chain that starts with the cached one.
 */
@SuppressWarnings("ReferenceEquality") // functions are matched by identity: their equals is user code
final class CachedPairs {

    /** Cached pairs, whose values have passed the first {@code steps} functions of a chain. */
    private record Match(PlanNode pairs, int steps) {

        SerializableFunction<Object, Object> key() {
            return Projections.untyped(new PairKey<>());
        }

        /** Returns the function of cached pairs that is equivalent to a function of the input. */
        SerializableFunction<Object, Object> value(SerializableFunction<?, ?> value) {
            if (value instanceof Projections.Constant) {
                return Projections.untyped(value);
            } else if (value instanceof ToPair<?, ?, ?> pair) {
                return Projections.untyped(new ToPair<>(key(), value(pair.value())));
            }
            List<SerializableFunction<Object, Object>> chain = Projections.steps(value);
            SerializableFunction<Object, Object> rest = Projections.untyped(new PairValue<>());
            for (SerializableFunction<Object, Object> step : chain.subList(steps, chain.size())) {
                rest = Projections.inTurn(rest, step);
            }
            return rest;
        }
    }

    private final CacheRegistry registry;
    private final NodeCopies copies;
    private final PlanContext context;
    private final BiFunction<CacheEntry, PlanNode, PlanNode> cacheOn;

    /** @param cacheOn returns the cache node of an entry, given the plan of its rows */
    CachedPairs(
            CacheRegistry registry,
            NodeCopies copies,
            PlanContext context,
            BiFunction<CacheEntry, PlanNode, PlanNode> cacheOn) {
        this.registry = registry;
        this.copies = copies;
        this.context = context;
        this.cacheOn = cacheOn;
    }

    /**
     * Returns a node that reads cached pairs in place of this one, if there are any that it can use.
     *
     * @param inputs the rewritten inputs of the node
     */
    Optional<PlanNode> rewrite(PlanNode node, List<PlanNode> inputs) {
        if (node instanceof ExchangeNode exchange) {
            return match(exchange.input(), inputs.get(0), exchange.key(), exchange.value())
                    .map(match -> copies.once(
                            node,
                            List.of(match.pairs()),
                            () -> context.exchangeLike(
                                    exchange, match.pairs(), match.key(), match.value(exchange.value()))));
        } else if (node instanceof MergeNode merge && merge.operator() instanceof ReduceInPlace reduce) {
            return rewrite(merge, reduce, inputs);
        }
        return node instanceof PipeNode pipe ? rewrite(pipe, inputs.get(0)) : Optional.empty();
    }

    private Optional<PlanNode> rewrite(MergeNode merge, ReduceInPlace reduce, List<PlanNode> inputs) {
        List<PlanNode> rows = new ArrayList<>();
        List<KeyedSide> sides = new ArrayList<>();
        for (int i = 0; i < inputs.size(); i++) {
            KeyedSide side = reduce.sides().get(i);
            Match match = match(merge.inputs().get(i), inputs.get(i), side.key(), side.value())
                    .orElse(null);
            rows.add(match == null ? inputs.get(i) : match.pairs());
            sides.add(match == null ? side : new KeyedSide(match.key(), match.value(side.value())));
        }
        return rows.equals(inputs)
                ? Optional.empty()
                : Optional.of(copies.once(
                        merge,
                        rows,
                        () -> new MergeNode(
                                context.newNode(),
                                merge.callSite(),
                                rows,
                                new ReduceInPlace(reduce.operator(), sides, reduce.combinesOnMapSide()))));
    }

    private Optional<PlanNode> rewrite(PipeNode pipe, PlanNode input) {
        if (pipe.operator() instanceof FlatMapOperator<?, ?> flatMap
                && flatMap.function() instanceof ToPairs<?, ?, ?> pairs) {
            return match(pipe.input(), input, pairs.key(), pairs.values()).map(match -> {
                SerializableFunction<Object, Iterable<Object>> values =
                        Projections.untyped(match.value(pairs.values()));
                return onPairs(pipe, match, new FlatMapOperator<>(new ToPairs<>(match.key(), values)));
            });
        }
        if (!(pipe.operator() instanceof MapOperator<?, ?> map)) {
            return Optional.empty();
        }
        SerializableFunction<?, ?> function = map.function();
        if (function instanceof ToPair<?, ?, ?> pair) {
            return match(pipe.input(), input, pair.key(), pair.value())
                    .map(match -> match.value(pair.value()) instanceof PairValue
                            ? match.pairs()
                            : onPairs(pipe, match, new MapOperator<>(map.name(), match.value(pair))));
        } else if (map.name().equals("keys")) {
            return match(pipe.input(), input, function, null)
                    .map(match -> onPairs(pipe, match, new MapOperator<>(map.name(), match.key())));
        } else if (map.name().equals("values")) {
            return match(pipe.input(), input, null, function)
                    .map(match -> onPairs(pipe, match, new MapOperator<>(map.name(), match.value(function))));
        }
        return Optional.empty();
    }

    private PlanNode onPairs(PipeNode pipe, Match match, Operator<?, ?> operator) {
        return copies.once(
                pipe,
                List.of(match.pairs()),
                () -> new PipeNode(context.newNode(), pipe.callSite(), match.pairs(), operator, pipe.promise()));
    }

    /**
     * Returns the cached pairs that leave the least to compute.
     *
     * @param key null if the operation does not use the key
     * @param value null if it does not use the value
     */
    private Optional<Match> match(
            PlanNode input,
            PlanNode rewrittenInput,
            @Nullable SerializableFunction<?, ?> key,
            @Nullable SerializableFunction<?, ?> value) {
        List<KeyedEntry> entries = registry.keyedEntries(input);
        entries.sort(Comparator.comparingInt(
                entry -> Projections.steps(entry.value()).size()));
        return entries.stream()
                .filter(entry -> provides(entry, key, value))
                .reduce((shorter, longer) -> longer)
                .map(best -> plan(entries, best, rewrittenInput));
    }

    /** Plans cached pairs on top of those that are cached at an earlier point of the same chain. */
    private Match plan(List<KeyedEntry> entries, KeyedEntry best, PlanNode input) {
        Match match = null;
        for (KeyedEntry entry : entries) {
            if (provides(entry, best.key(), best.value())) {
                PlanNode pairs = match == null
                        ? copies.pairs(entry.site(), input, entry.key(), entry.value())
                        : copies.pairs(entry.site(), match.pairs(), match.key(), match.value(entry.value()));
                match = new Match(
                        cacheOn.apply(entry.entry(), pairs),
                        Projections.steps(entry.value()).size());
            }
        }
        return Objects.requireNonNull(match);
    }

    /**
     * Returns whether cached pairs can serve an operation. An operation omits only removable functions, so pairs with any
     * other function in the omitted half belong to another dataset, whose side effects and exceptions it must not cause.
     */
    private static boolean provides(
            KeyedEntry entry, @Nullable SerializableFunction<?, ?> key, @Nullable SerializableFunction<?, ?> value) {
        if (key == null ? !Purity.isRemovable(entry.key()) : key != entry.key()) {
            return false;
        } else if (value == null || value instanceof Projections.Constant) {
            return Purity.isRemovable(entry.value());
        } else if (value instanceof ToPair<?, ?, ?> pair) {
            return provides(entry, pair.key(), pair.value());
        }
        List<SerializableFunction<Object, Object>> cached = Projections.steps(entry.value());
        List<SerializableFunction<Object, Object>> wanted = Projections.steps(value);
        return cached.size() <= wanted.size()
                && IntStream.range(0, cached.size()).allMatch(i -> cached.get(i) == wanted.get(i));
    }
}
