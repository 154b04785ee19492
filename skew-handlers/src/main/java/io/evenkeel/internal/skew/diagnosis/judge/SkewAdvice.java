package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import io.evenkeel.internal.skew.diagnosis.plan.JoinText;
import io.evenkeel.internal.skew.diagnosis.plan.Language;
import io.evenkeel.internal.skew.diagnosis.plan.PartitionedBy;
import io.evenkeel.internal.skew.diagnosis.plan.SortKey;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import io.evenkeel.internal.skew.diagnosis.plan.WindowText;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the remedy for skewed data by the operator that reads it. Immutable. */
final class SkewAdvice {

    /** A join side up to this size fits into the memory of every executor. */
    private static final long BROADCAST_BYTES = 200L << 20;

    /** AQE coalesces smaller partitions unless that is disabled, which would undo a split. */
    private static final long MIN_COALESCED_KILOBYTES = 1_024;

    /** The types of joins that keep their result if one side is salted or the other is broadcast. */
    private static final Set<String> REWRITTEN =
            Set.of("Inner", "Cross", "LeftOuter", "RightOuter", "LeftSemi", "LeftAnti");

    /** The joins of Evenkeel that split hot keys. */
    private static final Set<String> SPLIT_BY_ENGINE =
            Set.of("join", "leftOuterJoin", "rightOuterJoin", "semiJoin", "antiJoin");

    /** The advice for operations of Evenkeel that Spark lacks, or has with other remedies. */
    private static final Map<String, String> BY_OPERATION =
            Map.of("sortedGroups", "window-instead", "cogroup", "aggregate-then-join", "window", "find-keys");

    private final ApplicationLog application;

    SkewAdvice(ApplicationLog application) {
        this.application = application;
    }

    Advice of(StageFacts facts, DataSide side, boolean byRecords) {
        StagePlan plan = facts.plan();
        if (side == DataSide.MADE) {
            if (!plan.kind().isJoin()) {
                return new Advice(plan.node("Generate").isPresent() ? "after-explode" : "after-join", facts);
            }
            return REWRITTEN.contains(JoinText.of(plan.detail()).type())
                    ? join("exploding-join", facts, List.of())
                    : new Advice("find-keys", facts);
        }
        if (side == DataSide.PAIRED && facts.language() != Language.PYTHON) {
            return new Advice("count-pairs", facts);
        }
        if (side == DataSide.KEPT) {
            return new Advice("after-filter", facts);
        }
        if (!facts.tasks().readsShuffle() && plan.parents().isEmpty()) {
            return new Advice("skewed-input", facts).atSource(facts);
        }
        if (facts.language() == Language.EVENKEEL && BY_OPERATION.containsKey(plan.operator())) {
            return new Advice(BY_OPERATION.getOrDefault(plan.operator(), ""), facts);
        }
        return switch (plan.kind()) {
            case JOIN -> join(facts);
            case GROUP_BY_KEY -> new Advice(plan.sql() ? "group-in-parts" : "combine-first", facts);
            case AGGREGATION -> aggregation(facts, byRecords);
            case SORT -> sort(facts);
            case WINDOW -> new Advice("smaller-windows", facts).with(WindowText.of(plan.detail()));
            case REPARTITION ->
                plan.write()
                                .filter(files -> !files.partitionColumns().isEmpty())
                                .isPresent()
                        ? new Advice("salt-writes", facts).with("kb", usualKilobytes(facts))
                        : new Advice("repartition-evenly", facts);
            case FULL_OUTER_JOIN -> fullJoin(facts);
            case EXPLODE, SCAN, OTHER -> new Advice("find-keys", facts);
        };
    }

    private static Advice sort(StageFacts facts) {
        List<SortKey> keys = SortKey.of(facts.plan().detail());
        List<String> names =
                Advice.columns(keys.stream().map(SortKey::expression).toList());
        if (names.contains(Advice.ANY_KEY)) {
            return new Advice("sort-by-more", facts).with("order", "yourOrder").with("orderColumns", "yourOrder");
        }
        List<SortKey> named = keys.stream()
                .map(key ->
                        new SortKey(Advice.columns(List.of(key.expression())).get(0), key.direction()))
                .toList();
        return new Advice("sort-by-more", facts)
                .with("order", named.stream().map(SortKey::sql).collect(Collectors.joining(", ")))
                .with("orderColumns", named.stream().map(SortKey::call).collect(Collectors.joining(", ")));
    }

    /** Spark combines each key in the map tasks, so a task that reads many records has many keys. */
    private static Advice aggregation(StageFacts facts, boolean byRecords) {
        if (facts.language() == Language.EVENKEEL) {
            return new Advice("two-stages", facts);
        }
        int prime =
                BigInteger.valueOf(facts.tasks().count()).nextProbablePrime().intValue();
        return facts.plan().sql() || !byRecords
                ? new Advice("find-keys", facts)
                : new Advice("other-number", facts).withPartitions(facts, prime);
    }

    private Advice join(StageFacts facts) {
        StagePlan plan = facts.plan();
        if (facts.language() == Language.EVENKEEL) {
            return new Advice(SPLIT_BY_ENGINE.contains(plan.operator()) ? "salted-join" : "find-keys", facts);
        }
        JoinText join = JoinText.of(plan.detail());
        String type = plan.sql() ? join.type() : plan.operator().equals("join") ? "Inner" : "";
        if (!REWRITTEN.contains(type)) {
            return new Advice("find-keys", facts); // the RDD snippets are inner joins
        }
        List<Long> sides = plan.sql()
                ? Shuffles.written(application, plan, "shuffle bytes written")
                : facts.stage().parents().stream().map(this::written).toList();
        boolean outer = type.equals("LeftOuter") || type.equals("RightOuter");
        if (sides.size() == 2) {
            // Only the side whose rows need a match can be broadcast.
            boolean allowed = type.equals("Inner") || type.equals("RightOuter") == (sides.get(0) < sides.get(1));
            if (allowed && hasSmallSide(sides)) {
                return join("broadcast", facts, sides).with("size", Words.bytes(Collections.min(sides)));
            }
        }
        Optional<String> hot = facts.hotKeys().stream().findFirst().map(HotKey::key);
        boolean nulls = outer
                && hot.map("null"::equals).orElse(true)
                && JoinKeys.of(join, false).nullsNeverMatch();
        return join(nulls ? "null-keys" : "salted-join", facts, sides);
    }

    /** The rewrite keeps the result only if the keys are the whole condition. */
    private Advice fullJoin(StageFacts facts) {
        List<Long> sides = Shuffles.written(application, facts.plan(), "shuffle bytes written");
        JoinText join = JoinText.of(facts.plan().detail());
        return join.type().equals("FullOuter") && join.condition().isEmpty() && sides.size() == 2 && hasSmallSide(sides)
                ? join("split-full-join", facts, sides).with("size", Words.bytes(Collections.min(sides)))
                : new Advice("find-keys", facts);
    }

    private static boolean hasSmallSide(List<Long> sides) {
        long small = Collections.min(sides);
        return small > 0 && small <= BROADCAST_BYTES && 4 * small <= Collections.max(sides);
    }

    /** Names the sides so that {@code a} is the preserved side of a left or right join, and otherwise the larger one. */
    private static Advice join(String name, StageFacts facts, List<Long> sides) {
        JoinText join = JoinText.of(facts.plan().detail());
        boolean swapped = join.type().equals("RightOuter")
                || (join.type().matches("Inner|FullOuter") && sides.size() == 2 && sides.get(1) > sides.get(0));
        JoinKeys keys = JoinKeys.of(join, swapped);
        List<String> own = keys.own();
        String how = switch (join.type()) {
            case "LeftOuter", "RightOuter" -> "left";
            case "LeftSemi" -> "left_semi";
            case "LeftAnti" -> "left_anti";
            default -> "inner";
        };
        long usual = usualKilobytes(facts);
        return new Advice(name, facts)
                .with("k", own.get(0))
                .with("ownKeys", String.join(", ", own))
                .with("quotedOwnKeys", '"' + String.join("\", \"", own) + '"')
                .with("otherKey", keys.other().get(0))
                .with("on", keys.on())
                .with(
                        "condition",
                        join.condition().isEmpty()
                                ? ""
                                : "In the plan, yourOtherCondition is " + Words.cut(join.condition()) + ".")
                .with("how", how)
                .with(
                        "join",
                        how.equals("inner") ? "JOIN" : how.replace('_', ' ').toUpperCase(Locale.ROOT) + " JOIN")
                .with("kb", usual)
                .with("moreSettings", moreSettings(facts.plan(), usual));
    }

    /** Returns the statements that AQE needs to split the partitions of this join, besides those that every join needs. */
    private static String moreSettings(StagePlan plan, long usualKilobytes) {
        List<String> settings = new ArrayList<>();
        if (usualKilobytes < MIN_COALESCED_KILOBYTES) {
            settings.add("SET spark.sql.adaptive.coalescePartitions.minPartitionSize = " + usualKilobytes + "k;");
        }
        if (needsSameKey(plan)) {
            settings.add("SET spark.sql.adaptive.forceOptimizeSkewedJoin = true;");
        }
        if (aggregatesInOneStep(plan)) {
            settings.add("SET spark.sql.execution.combineAdjacentAggregation = false;");
        }
        return String.join("\n", settings);
    }

    /** Returns whether an operator after the join relies on its partitioning; AQE then leaves skewed partitions whole. */
    private static boolean needsSameKey(StagePlan plan) {
        return afterJoin(plan)
                .anyMatch(node -> node.name().contains("Window") || (isAggregate(node) && !isPartial(node)));
    }

    /**
     * Returns whether the first aggregation of the join's rows has no partial step, as from Spark 4.3 on if it is by the join's key.
     * The shuffle that AQE adds after a split would then bring all rows of the hot key together again.
     */
    private static boolean aggregatesInOneStep(StagePlan plan) {
        return afterJoin(plan)
                .filter(SkewAdvice::isAggregate)
                .reduce((later, earlier) -> earlier)
                .filter(first -> !isPartial(first))
                .isPresent();
    }

    /** Returns the operators that follow the join, the last one first. */
    private static Stream<PlanNode> afterJoin(StagePlan plan) {
        return plan.nodes().stream().takeWhile(node -> !node.name().contains("Join"));
    }

    private static boolean isAggregate(PlanNode node) {
        return node.name().contains("Aggregate");
    }

    private static boolean isPartial(PlanNode node) {
        return node.text().contains("partial_");
    }

    /** Returns the size of a typical shuffle partition, before any coalescing. */
    private static long usualKilobytes(StageFacts facts) {
        Distribution bytes = Distribution.of(facts.tasks().bytes());
        boolean coalesced = facts.plan().partitioning().by() == PartitionedBy.ADAPTIVE;
        return Math.max(1, Math.round((coalesced ? bytes.sum() / (4 * facts.cores()) : bytes.median()) / 1024));
    }

    private long written(int stageId) {
        return application.stages().stream()
                .filter(stage -> stage.id() == stageId)
                .mapToLong(stage -> StageTasks.of(stage).sum(Measure.SHUFFLE_WRITE_BYTES))
                .max()
                .orElse(0);
    }
}
