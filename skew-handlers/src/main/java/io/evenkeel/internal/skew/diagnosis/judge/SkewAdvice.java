package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.plan.Language;
import io.evenkeel.internal.skew.diagnosis.plan.SortKey;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import io.evenkeel.internal.skew.diagnosis.plan.WindowText;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Chooses the remedy for skewed data by the operator that reads it. Immutable. */
final class SkewAdvice {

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
            return new JoinAdvice(application, facts).forOutput();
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
            case JOIN -> new JoinAdvice(application, facts).forInput();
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
            case FULL_OUTER_JOIN -> new JoinAdvice(application, facts).forFullJoin();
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
}
