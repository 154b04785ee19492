package io.evenkeel.internal.skew.spark.sql;

import io.evenkeel.internal.skew.spark.PluginSettings;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.spark.SparkContext;
import org.apache.spark.SparkException;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.rules.Rule;
import org.apache.spark.sql.catalyst.trees.TreeNodeTag;
import org.apache.spark.sql.execution.CoalesceExec;
import org.apache.spark.sql.execution.CollectLimitExec;
import org.apache.spark.sql.execution.LocalLimitExec;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.UnionExec;
import org.apache.spark.sql.execution.adaptive.ShuffleQueryStageExec;
import org.apache.spark.sql.execution.aggregate.BaseAggregateExec;
import org.apache.spark.sql.execution.datasources.WriteFilesExec;
import org.apache.spark.sql.execution.exchange.Exchange;
import org.apache.spark.sql.internal.SQLConf;

/**
 * Replaces the skewed regions of a new stage by scans of RDDs that compute the same rows in balanced tasks. Such a
 * scan has the columns of its region and the same order within partitions, and claims no partitioning. The RDDs are
 * built here, so that any failure to plan them leaves Spark's own plan in place. Thread-safe.
 */
final class StageRewriter extends Rule<SparkPlan> {

    /**
     * On an exchange, the decisions about the regions that read it. Spark runs equal stages once, and recognizes them
     * only if they scan the same RDD.
     */
    private static final TreeNodeTag<Map<SparkPlan, CompletableFuture<Optional<RDD<InternalRow>>>>> DECISIONS =
            new TreeNodeTag<>("evenkeel.decisions");

    /** False while Spark plans a cache whose partitioning later queries are to reuse. */
    private static final String OPTIMIZE_FINAL_STAGE = "spark.sql.adaptive.applyFinalStageShuffleOptimizations";

    private final SparkContext context;

    StageRewriter(SparkContext context) {
        this.context = context;
    }

    @Override
    public SparkPlan apply(SparkPlan stage) {
        boolean redactKeys = true;
        try {
            SQLConf conf = SQLConf.get();
            redactKeys = ExtensionSettings.get(conf, PluginSettings.REDACT_KEYS);
            if (Plans.nodes(stage).noneMatch(ShuffleQueryStageExec.class::isInstance)
                    || !ExtensionSettings.get(conf, ExtensionSettings.ENABLED)) {
                return stage;
            }
            ExtensionSettings settings = ExtensionSettings.from(conf, context);
            if (stage instanceof Exchange) {
                return Plans.withChildren(stage, List.of(visit(Plans.child(stage), stage, false, settings)));
            }
            boolean mayChange = Boolean.parseBoolean(conf.getConfString(OPTIMIZE_FINAL_STAGE, "true"));
            return mayChange ? visit(stage, stage, true, settings) : stage;
        } catch (Throwable e) {
            if (isCancellation(e)) {
                throw e;
            }
            RewriteLog.failed(e, redactKeys);
            return stage;
        }
    }

    /** A query must stop if its user cancels one of the extension's jobs. Spark 3 says so only in the message. */
    private static boolean isCancellation(Throwable failure) {
        return failure instanceof InterruptedException
                || (failure instanceof SparkException
                        && String.valueOf(failure.getMessage()).matches("(?s)(\\[\\w+] )?Job \\d+ cancelled.*"));
    }

    /** Visits a node; {@code isObservable} says whether the program can see how the node's rows are partitioned. */
    private SparkPlan visit(SparkPlan node, SparkPlan stage, boolean isObservable, ExtensionSettings settings) {
        if (Operator.reliesOnPartitioning(node)) {
            return rewrite(node, stage, isObservable, settings);
        }
        if (node instanceof CoalesceExec || node instanceof CollectLimitExec || node instanceof LocalLimitExec) {
            return node; // more tasks would be merged again, or would not be needed
        }
        if (settings.rules().contains(SkewRule.WRITES) && isRepartitionedWrite(node)) {
            return Plans.withChildren(node, List.of(rewrite(Plans.child(node), stage, false, settings)));
        }
        boolean observes = isObservable || revealsPartitioning(node);
        return Plans.withChildren(
                node,
                Plans.children(node).stream()
                        .map(child -> visit(child, stage, observes, settings))
                        .toList());
    }

    /** Returns whether a node's results can show which rows share a partition, as a partial {@code first} does. */
    private static boolean revealsPartitioning(SparkPlan node) {
        if (Operator.of(node) != Operator.ROW_WISE) {
            return !(node instanceof UnionExec);
        }
        return node instanceof BaseAggregateExec aggregate
                && !Aggregates.calls(aggregate).stream().allMatch(Aggregates::isDecomposable);
    }

    private static boolean isRepartitionedWrite(SparkPlan node) {
        return node instanceof WriteFilesExec write
                && write.bucketSpec().isEmpty()
                && !Reflection.list(write, "partitionColumns", Object.class).isEmpty()
                && Plans.nodes(Plans.child(node)).noneMatch(Operator::reliesOnPartitioning);
    }

    private SparkPlan rewrite(SparkPlan root, SparkPlan stage, boolean isObservable, ExtensionSettings settings) {
        boolean isSuspect = false;
        try {
            Region region = new Region(root);
            Suspects suspects = new Suspects(region, settings);
            if (suspects.reducers().isEmpty()) {
                return root;
            }
            isSuspect = true;
            Declined.unless(
                    !isObservable || RepartitionMarks.noneFollows(region.inputs()),
                    "the program may rely on its partitioning");
            Declined.unless(Determinism.of(stage) != Determinism.RANDOM, "the stage or its input is not deterministic");
            Declined.unless(
                    SampleMarks.noneFollows(stage),
                    "a non-deterministic expression or a sample depends on its partitioning");
            Optional<RDD<InternalRow>> rows = decideOnce(region, suspects, settings);
            if (rows.isEmpty()) {
                return root;
            }
            // Spark does not canonicalize the order of a scan, so equal stages would differ if the scan declared one.
            SparkPlan scan = Plans.scan(rows.get(), Plans.output(root), List.of(), "Evenkeel split " + region.name());
            return new SplitExec(scan, root);
        } catch (Declined reason) {
            if (isSuspect || readsUnevenShuffle(root, settings)) {
                RewriteLog.declined(root, reason);
            }
            return root;
        }
    }

    private Optional<RDD<InternalRow>> decideOnce(Region region, Suspects suspects, ExtensionSettings settings) {
        SparkPlan exchange = region.inputs().get(0).exchange();
        Map<SparkPlan, CompletableFuture<Optional<RDD<InternalRow>>>> decisions;
        synchronized (exchange) {
            if (exchange.getTagValue(DECISIONS).isEmpty()) {
                exchange.setTagValue(DECISIONS, new ConcurrentHashMap<>());
            }
            decisions = exchange.getTagValue(DECISIONS).get();
        }
        SparkPlan canonical = region.root().canonicalized();
        CompletableFuture<Optional<RDD<InternalRow>>> decision = new CompletableFuture<>();
        CompletableFuture<Optional<RDD<InternalRow>>> earlier = decisions.putIfAbsent(canonical, decision);
        if (earlier != null) {
            return earlier.join(); // subqueries are planned concurrently, so another thread may still be deciding
        }
        Optional<RDD<InternalRow>> rows = Optional.empty();
        try {
            rows = decide(region, suspects, settings);
            return rows;
        } finally {
            decision.complete(rows);
        }
    }

    private Optional<RDD<InternalRow>> decide(Region region, Suspects suspects, ExtensionSettings settings) {
        Eligibility.checkRegion(region, settings);
        Eligibility.checkInput(region, region.inputs().get(suspects.largestInput()), settings);
        List<Boolean> isSplittable = region.inputs().stream()
                .map(input -> isSplittable(region, input, settings))
                .toList();
        KeyCensus census = new KeyCensus(region, suspects, settings);
        SplitPlan plan = new SplitPlanner(region, census, isSplittable, settings).plan(suspects);
        // Building can still decline, so a dry run builds too, unless that would evaluate the query's own expressions.
        Optional<RDD<InternalRow>> rows = settings.dryRun() && KeyedRewrite.runsJobs(region, plan)
                ? Optional.empty()
                : Optional.of(
                        region.isSort()
                                ? SortRewrite.build(region, census, plan)
                                : KeyedRewrite.build(region, census, plan));
        RewriteLog.rewritten(region, plan, settings, context);
        return settings.dryRun() ? Optional.empty() : rows;
    }

    private static boolean isSplittable(Region region, ShuffleInput input, ExtensionSettings settings) {
        try {
            Eligibility.checkInput(region, input, settings);
            return true;
        } catch (Declined reason) {
            return false;
        }
    }

    /** Returns whether it is worth a line in the log that a plan is not supported. */
    private static boolean readsUnevenShuffle(SparkPlan root, ExtensionSettings settings) {
        return Plans.nodes(root)
                .anyMatch(node -> node instanceof ShuffleQueryStageExec stage
                        && stage.isMaterialized()
                        && stage.mapStats().isDefined()
                        && isUneven(stage.mapStats().get().bytesByPartitionId(), settings));
    }

    private static boolean isUneven(long[] sizes, ExtensionSettings settings) {
        LongSummaryStatistics bytes = Arrays.stream(sizes).summaryStatistics();
        return bytes.getMax() > Math.max(settings.minTaskBytes(), 3 * bytes.getAverage());
    }
}
