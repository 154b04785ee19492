package io.evenkeel.internal.skew.spark;

import io.evenkeel.internal.skew.diagnosis.judge.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.spark.SparkContext;
import org.apache.spark.sql.catalyst.rules.Rule;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.adaptive.OptimizeSkewedJoin;
import org.apache.spark.sql.execution.adaptive.ShuffleQueryStageExec;
import org.apache.spark.sql.execution.exchange.EnsureRequirements;
import org.apache.spark.sql.internal.SQLConf;
import org.slf4j.LoggerFactory;
import scala.Function0;
import scala.Option;

/**
 * Reruns Spark's skew join rule on joins that it left unchanged, with thresholds derived from this query's shuffle
 * statistics instead of the session's. Spark's rule decides what may be split and how. Thread-safe.
 */
final class LevelledJoins extends Rule<SparkPlan> {

    /** A partition is hot if its size exceeds this multiple of the median. */
    private static final double FACTOR = 1.8;

    /** Smaller partitions take less time to process than to replan. */
    private static final long LEAST_BYTES = 1 << 20;

    /** A partition is not split if it can delay the join by at most 1/PARTS_OF_CORE of the join's time. */
    private static final int PARTS_OF_CORE = 8;

    private static final String SKEW_JOIN = "spark.sql.adaptive.skewJoin.";

    private final SparkContext context;
    private final RepartitionedQueries repartitioned;
    private volatile boolean isOff;

    LevelledJoins(SparkContext context, RepartitionedQueries repartitioned) {
        this.context = context;
        this.repartitioned = repartitioned;
    }

    @Override
    public SparkPlan apply(SparkPlan plan) {
        if (isOff || repartitioned.ofThisThread()) {
            return plan;
        }
        try {
            Optional<Long> limit = limit(shuffles(plan));
            return limit.isEmpty() ? plan : levelled(plan, limit.get());
        } catch (Throwable e) {
            isOff = true;
            LoggerFactory.getLogger(LevelledJoins.class)
                    .warn("Evenkeel skew join splitting is disabled, and queries run unchanged: {}", Surprise.of(e));
            return plan;
        }
    }

    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    private static SparkPlan levelled(SparkPlan plan, long limit) {
        SQLConf conf = SQLConf.get().clone();
        conf.setConfString(SKEW_JOIN + "skewedPartitionFactor", String.format(Locale.ROOT, "%.1f", FACTOR));
        conf.setConfString(SKEW_JOIN + "skewedPartitionThresholdInBytes", limit + "b");
        conf.setConfString("spark.sql.adaptive.advisoryPartitionSizeInBytes", limit + "b");
        // The query's output has no required distribution: RepartitionedQueries has checked that.
        OptimizeSkewedJoin rule = new OptimizeSkewedJoin(new EnsureRequirements(false, Option.empty()));
        Function0<SparkPlan> work = () -> rule.apply(plan);
        SparkPlan changed = SQLConf.withExistingConf(conf, work);
        if (changed != plan && !changed.equals(plan)) {
            LoggerFactory.getLogger(LevelledJoins.class)
                    .info(
                            "Evenkeel splits a skewed join: partitions over {} are read by several tasks",
                            Words.bytes(limit));
        }
        return changed;
    }

    /** Returns the partition sizes in bytes of each materialized shuffle that the plan reads. */
    private static List<long[]> shuffles(SparkPlan plan) throws ReflectiveOperationException {
        List<long[]> found = new ArrayList<>();
        for (Object leaf :
                ScalaSeq.toList(SparkPlan.class.getMethod("collectLeaves").invoke(plan))) {
            if (leaf instanceof ShuffleQueryStageExec stage
                    && stage.isMaterialized()
                    && stage.mapStats().isDefined()) {
                found.add(stage.mapStats().get().bytesByPartitionId());
            }
        }
        return found;
    }

    /** Returns the size in bytes above which a partition is split; empty if no partition is skewed. */
    private Optional<Long> limit(List<long[]> shuffles) {
        if (shuffles.size() < 2) {
            return Optional.empty();
        }
        long all = shuffles.stream().flatMapToLong(Arrays::stream).sum();
        long limit = Math.max(LEAST_BYTES, all / ((long) PARTS_OF_CORE * Math.max(1, context.defaultParallelism())));
        boolean isSkewed = shuffles.stream().anyMatch(sizes -> {
            long[] sorted = sizes.clone();
            Arrays.sort(sorted);
            return sorted.length > 0
                    && sorted[sorted.length - 1] > Math.max((double) limit, FACTOR * sorted[sorted.length / 2]);
        });
        return isSkewed ? Optional.of(limit) : Optional.empty();
    }
}
