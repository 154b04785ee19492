package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.exec.operator.KeyReservoir;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.RowRandom;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the range bounds of sorts. A one-time job samples the keys, and the bounds give each range about the same
 * number of rows. Each partition uses reservoir sampling (Vitter 1985, algorithm R), and a sampled key is weighted by
 * the number of rows that it represents. Stateless.
 */
final class RangeBounds {

    private static final int SAMPLES_PER_RANGE = 60;
    private static final int MIN_SAMPLES_PER_PARTITION = 20;
    private static final int MAX_SAMPLES_PER_PARTITION = 100_000;
    private static final int MAX_ATTEMPTS = 4;

    private RangeBounds() {}

    /** The row count and sampled keys of one partition. Must be accessible to the codecs, but not to users. */
    record KeySample(long rows, List<Object> keys) {}

    /** A sampled key and the number of rows that it represents. */
    record WeightedKey(Object key, double weight) {}

    /** Chooses bounds for every sort in a plan that has none, inputs first. */
    static void settle(EngineSession session, PlanNode plan) {
        for (PlanNode node : PlanOrder.of(plan)) {
            if (node instanceof ExchangeNode exchange
                    && exchange.partitioning() instanceof Partitioning.Range range
                    && range.bounds().get() == null) {
                choose(
                        exchange,
                        range.partitions() == 1 ? List.of() : runSampling(session, exchange, keysOnly(exchange)));
            }
        }
    }

    private static PartitionAction<Object, KeySample> keysOnly(ExchangeNode exchange) {
        SerializableFunction<Object, Object> key = exchange.key();
        int size = sampleSize(exchange);
        return PartitionAction.ofAnyPartitions((rows, context) -> sample(rows, context, key, size, null));
    }

    /** Returns the number of keys to draw from each input partition of a range exchange. */
    static int sampleSize(ExchangeNode exchange) {
        long wanted = (long) SAMPLES_PER_RANGE
                * exchange.partitions()
                / exchange.input().partitions();
        return (int) Math.max(MIN_SAMPLES_PER_PARTITION, Math.min(MAX_SAMPLES_PER_PARTITION, wanted));
    }

    /** Samples a partition. The observer also receives every row until it returns false. */
    static KeySample sample(
            Records<Object> rows,
            TaskContext context,
            SerializableFunction<Object, Object> key,
            int size,
            @Nullable Sink<Object> observer)
            throws Exception {
        KeyReservoir drawn = new KeyReservoir(
                key, size, RowRandom.stream(0, context.partition().value()));
        drawn.sample(rows, observer);
        return new KeySample(drawn.rows(), drawn.keys());
    }

    /**
     * Runs an action on the input of an exchange, and returns its answers in partition order. A job fails if indeterminate
     * rows are lost after its first result. A sample has no reader yet, so it starts again.
     */
    static <R> List<R> runSampling(EngineSession session, ExchangeNode exchange, PartitionAction<Object, R> action) {
        CallSite site = new CallSite(
                "sample for " + exchange.callSite().operation(),
                exchange.callSite().place());
        for (int attempt = 1; ; attempt++) {
            try {
                TreeMap<PartitionIndex, R> answers = new TreeMap<>();
                session.runAsPlanned(exchange.input(), action, site, answers::put);
                return new ArrayList<>(answers.values());
            } catch (EngineException e) {
                if (e.code() != ErrorCode.SHUFFLE_OUTPUT_LOST
                        || exchange.input().determinism() != Determinism.INDETERMINATE
                        || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Sets the bounds of a range exchange, unless another job has done so meanwhile. */
    static void choose(ExchangeNode exchange, List<KeySample> samples) {
        Partitioning.Range range = (Partitioning.Range) exchange.partitioning();
        List<WeightedKey> keys = new ArrayList<>();
        for (KeySample sample : samples) {
            sample.keys()
                    .forEach(key -> keys.add(new WeightedKey(
                            key, (double) sample.rows() / sample.keys().size())));
        }
        withOrder(exchange, order -> range.bounds().compareAndSet(null, cut(keys, range.partitions(), order)));
    }

    /** Runs code that compares the keys of a range exchange on the driver, and explains its failure. */
    static void withOrder(ExchangeNode exchange, Consumer<Comparator<Object>> comparing) {
        try {
            comparing.accept(((Partitioning.Range) exchange.partitioning()).order());
        } catch (RuntimeException e) {
            throw new EngineException(
                    ErrorCode.JOB_FAILED,
                    exchange.callSite().operation() + " at "
                            + exchange.callSite().place()
                            + ": the keys cannot be sorted: " + Thrown.textOf(e)
                            + ". The comparator or the compareTo of the keys' class must define a total order.",
                    e);
        }
    }

    /**
     * Returns bounds that divide the total weight into equal ranges. A key that outweighs one range gets a range of its
     * own, and therefore appears twice among the bounds.
     */
    private static List<Object> cut(List<WeightedKey> sample, int ranges, Comparator<Object> order) {
        sample.sort(Comparator.comparing(WeightedKey::key, order));
        double total = sample.stream().mapToDouble(WeightedKey::weight).sum();
        double left = total;
        double inRange = 0;
        List<Object> bounds = new ArrayList<>();
        for (int next = 0; next < sample.size(); ) {
            Object key = sample.get(next).key();
            double weight = sample.get(next++).weight(); // even if its compareTo is not reflexive
            while (next < sample.size() && order.compare(sample.get(next).key(), key) == 0) {
                weight += sample.get(next++).weight();
            }
            int boundsLeft = ranges - 1 - bounds.size();
            inRange += weight;
            if (weight > total / ranges && boundsLeft >= 2) {
                bounds.add(key);
                bounds.add(key);
            } else if (boundsLeft >= 1 && inRange >= left / (boundsLeft + 1)) {
                bounds.add(key);
            } else {
                continue;
            }
            left -= inRange;
            inRange = 0;
        }
        return bounds;
    }
}
