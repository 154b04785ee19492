package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.plan.JoinText;
import io.evenkeel.internal.skew.diagnosis.plan.Language;
import io.evenkeel.internal.skew.diagnosis.plan.SortKey;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import io.evenkeel.internal.skew.diagnosis.plan.WindowText;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the remedy for skewed data by the operator that reads it. Immutable. */
final class SkewAdvice {

    /** A join side up to this size fits into the memory of every executor. */
    private static final long BROADCAST_BYTES = 200L << 20;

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
                        ? new Advice("salt-writes", facts)
                                .with("kb", new AqeSettings(application, facts).usualKilobytes())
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
            return new Advice(SPLIT_BY_ENGINE.contains(plan.operator()) ? "salted-join" : "find-keys", facts)
                    .with("engineJoin", plan.operator());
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
        List<Long> excess = Shuffles.excessRecords(facts);
        if (excess.size() == 2 && isRightFirst(type, excess) != (excess.get(1) > excess.get(0))) {
            return new Advice("find-keys", facts); // neither AQE nor a salt can split the side that is not preserved
        }
        Optional<String> hot = facts.hotKeys().stream().findFirst().map(HotKey::key);
        boolean nulls = outer
                && hot.map("null"::equals).orElse(true)
                && JoinKeys.of(join, false).nullsNeverMatch();
        return join(nulls ? "null-keys" : "salted-join", facts, excess.isEmpty() ? sides : excess);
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

    /** Returns whether {@code a} is the right side. It is the preserved side if there is one, and otherwise the larger. */
    private static boolean isRightFirst(String type, List<Long> sides) {
        return type.equals("RightOuter")
                || (type.matches("Inner|FullOuter") && sides.size() == 2 && sides.get(1) > sides.get(0));
    }

    /** Fills in an entry for a join whose sides have these sizes, in the measure that matters to the entry. */
    private Advice join(String name, StageFacts facts, List<Long> sides) {
        JoinText join = JoinText.of(facts.plan().detail());
        JoinKeys keys = JoinKeys.of(join, isRightFirst(join.type(), sides));
        List<String> own = keys.own();
        JoinNames names = switch (join.type()) {
            case "LeftOuter", "RightOuter" -> new JoinNames("left", "LEFT JOIN", "leftOuterJoin");
            case "LeftSemi" -> new JoinNames("left_semi", "LEFT SEMI JOIN", "semiJoin");
            case "LeftAnti" -> new JoinNames("left_anti", "LEFT ANTI JOIN", "antiJoin");
            default -> new JoinNames("inner", "JOIN", "join");
        };
        AqeSettings aqe = new AqeSettings(application, facts);
        long kilobytes = aqe.joinKilobytes();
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
                .with("how", names.dataFrame())
                .with("join", names.sql())
                .with("engineJoin", names.engine())
                .with("kb", kilobytes)
                .with("moreSettings", aqe.moreForJoin(kilobytes));
    }

    /** The names of a join type in Spark's DataFrame API, in SQL and in Evenkeel. */
    private record JoinNames(String dataFrame, String sql, String engine) {}

    private long written(int stageId) {
        return application.stages().stream()
                .filter(stage -> stage.id() == stageId)
                .mapToLong(stage -> StageTasks.of(stage).sum(Measure.SHUFFLE_WRITE_BYTES))
                .max()
                .orElse(0);
    }
}
