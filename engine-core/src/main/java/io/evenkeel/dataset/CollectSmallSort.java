package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.BuiltInAction;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.result.DriverHeap;
import io.evenkeel.internal.exec.result.ResultWriter;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.record.Pair;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Answers {@code collect()} on a small sort of shuffled rows, such as an aggregation's, from the job that samples its
 * keys. That job reads every row anyway, so a task that finds only few returns them beside its sample. If all tasks do,
 * the driver sorts the rows and no shuffle follows. The range bounds are chosen in either case. Stateless.
 */
final class CollectSmallSort {

    /** The limits for all partitions together, of which each has an equal share. */
    private static final int MAX_ROWS = 2_000;

    private static final int MAX_BYTES = 1 << 20;

    private CollectSmallSort() {}

    /** Returns the rows of a plan, or empty if it is no such sort or has too many. */
    static <T> Optional<List<T>> rows(EngineSession session, PlanNode plan, CallSite site) {
        if (unsampledExchange(plan).isEmpty()
                || !OptimizerSettings.from(session.configuration()).isEnabled(RuleName.COLLECT_SMALL_SORT)) {
            return Optional.empty();
        }
        PartitionAction<T, List<T>> collect = Actions.collect();
        session.prepare(plan, collect, site);
        try {
            return unsampledExchange(session.optimizer().optimize(plan, collect, false))
                    .flatMap(exchange -> sampleAndSort(session, exchange, site));
        } catch (EngineException e) {
            if (e.code() != ErrorCode.RESULT_TOO_LARGE) {
                throw e;
            }
            return Optional.empty(); // the rows alone, without their keys and the sample, may fit
        } finally {
            Reference.reachabilityFence(plan); // the optimizer's decisions last as long as the original plan
        }
    }

    private static Optional<ExchangeNode> unsampledExchange(PlanNode plan) {
        return Sorts.unsampledExchange(plan).filter(exchange -> readsOnlyShuffles(exchange.input()));
    }

    /** Later actions sort the rows again, and must not depend on a source that may have changed or gone by then. */
    private static boolean readsOnlyShuffles(PlanNode rows) {
        return PlanOrder.of(rows, node -> node instanceof ExchangeNode ? List.of() : node.inputs()).stream()
                .noneMatch(SourceNode.class::isInstance);
    }

    @SuppressWarnings("unchecked") // the answers are as the action wrote them
    private static <T> Optional<List<T>> sampleAndSort(EngineSession session, ExchangeNode exchange, CallSite site) {
        List<RangeBounds.KeySample> samples = new ArrayList<>();
        List<Pair<Object, T>> pairs = new ArrayList<>();
        for (List<Object> answer : RangeBounds.runSampling(session, exchange, sampleWithRows(exchange))) {
            List<Object> decoded = Results.toList(site, new ArrayList<>(List.of(answer)));
            samples.add((RangeBounds.KeySample) decoded.remove(decoded.size() - 1));
            decoded.forEach(pair -> pairs.add((Pair<Object, T>) pair));
        }
        RangeBounds.choose(exchange, samples);
        if (pairs.size()
                < samples.stream().mapToLong(RangeBounds.KeySample::rows).sum()) {
            return Optional.empty();
        }
        RangeBounds.withOrder(exchange, order -> pairs.sort(Comparator.comparing(Pair::key, order)));
        List<T> rows = new ArrayList<>(pairs.size());
        pairs.forEach(pair -> rows.add(pair.value()));
        return Optional.of(rows);
    }

    /** Returns an action whose answer is the pairs of a small partition, or none of a large one, and then the key sample. */
    private static PartitionAction<Object, List<Object>> sampleWithRows(ExchangeNode exchange) {
        SerializableFunction<Object, Object> key = exchange.key();
        SerializableFunction<Object, Object> value = exchange.value();
        int size = RangeBounds.sampleSize(exchange);
        int maxRows = Math.max(size, MAX_ROWS / exchange.input().partitions());
        int maxBytes = MAX_BYTES / exchange.input().partitions();
        DriverHeap driver = DriverHeap.current();
        return new BuiltInAction<>((rows, context) -> {
            ResultWriter<Object> pairs = new ResultWriter<>(context.codecs(), driver);
            RangeBounds.KeySample sample = RangeBounds.sample(rows, context, key, size, row -> {
                pairs.add(new Pair<>(key.apply(row), value.apply(row)));
                return pairs.size() < maxRows && pairs.bytes() < maxBytes;
            });
            ResultWriter<Object> answer =
                    pairs.size() == sample.rows() ? pairs : new ResultWriter<>(context.codecs(), driver);
            answer.add(sample);
            return answer.finish();
        });
    }
}
