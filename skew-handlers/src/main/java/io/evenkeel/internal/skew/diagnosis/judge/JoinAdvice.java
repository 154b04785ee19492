package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.plan.JoinInput;
import io.evenkeel.internal.skew.diagnosis.plan.JoinInput.Load;
import io.evenkeel.internal.skew.diagnosis.plan.JoinText;
import io.evenkeel.internal.skew.diagnosis.plan.Language;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Chooses the remedy for the skewed join of a stage. Its code calls the side that is split {@code a}. Immutable. */
final class JoinAdvice {

    /** A join side up to this size fits into the memory of every executor. */
    private static final long BROADCAST_BYTES = 200L << 20;

    /** The types of joins that keep their result if one side is salted or the other is broadcast. */
    private static final Set<String> REWRITTEN =
            Set.of("Inner", "Cross", "LeftOuter", "RightOuter", "LeftSemi", "LeftAnti");

    /** The joins of Evenkeel that split hot keys. */
    private static final Set<String> SPLIT_BY_ENGINE =
            Set.of("join", "leftOuterJoin", "rightOuterJoin", "semiJoin", "antiJoin");

    private final ApplicationLog application;
    private final StageFacts facts;
    private final Optional<JoinInput> skewed;

    /** The join that reads the skewed input, or the stage's first one if that is unknown. */
    private final JoinText join;

    /** An input of that join. */
    private final Optional<JoinInput> input;

    /** The shuffle bytes of that join's sides, the left one first. They are unknown unless there are two. */
    private final List<Long> sides;

    JoinAdvice(ApplicationLog application, StageFacts facts) {
        this.application = application;
        this.facts = facts;
        this.skewed = facts.plan().joinInputs().stream()
                .filter(each -> each.load() == Load.SKEWED)
                .findFirst();
        this.join = skewed.map(JoinInput::join)
                .orElseGet(() -> JoinText.of(facts.plan().detail()));
        this.input = skewed.or(() -> facts.plan().joinInputs().stream().findFirst());
        this.sides = facts.plan().sql()
                ? Shuffles.written(application, input.map(JoinInput::sides).orElse(List.of()), "shuffle bytes written")
                : facts.stage().parents().stream()
                        .map(parent -> written(application, parent))
                        .toList();
    }

    /** Returns the remedy for a task that outputs far more rows than the others. */
    Advice forOutput() {
        if (!REWRITTEN.contains(join.type())) {
            return findKeys();
        }
        Advice advice = rewrite("exploding-join", isRightSplit());
        long joins = facts.plan().nodes().stream()
                .filter(node -> node.name().contains("Join"))
                .count();
        return joins > 1 ? advice.with("joins", joins) : advice;
    }

    /** Returns the remedy for a task that reads far more than the others. */
    Advice forInput() {
        StagePlan plan = facts.plan();
        if (facts.language() == Language.EVENKEEL) {
            return new Advice(SPLIT_BY_ENGINE.contains(plan.operator()) ? "salted-join" : "find-keys", facts)
                    .with("engineJoin", plan.operator());
        }
        String type = plan.sql() ? join.type() : plan.operator().equals("join") ? "Inner" : "";
        if (!REWRITTEN.contains(type)) {
            return findKeys(); // the RDD snippets are inner joins
        }
        if (isSkewInScan()) {
            return findKeys();
        }
        // Only the side whose rows need a match can be broadcast.
        if (hasSmallSide() && (type.equals("Inner") || type.equals("RightOuter") == isRightLarger())) {
            return rewrite("broadcast", isRightLarger()).with("size", Words.bytes(Collections.min(sides)));
        }
        if (skewed.isPresent() && skewed.get().isRight() != isRightSplit()) {
            return findKeys(); // neither AQE nor a salt can split the side that is not preserved
        }
        Optional<String> hot = facts.hotKeys().stream().findFirst().map(HotKey::key);
        boolean nulls = type.endsWith("Outer")
                && hot.map("null"::equals).orElse(true)
                && JoinKeys.of(join, false).nullsNeverMatch();
        return withAqe(rewrite(nulls ? "null-keys" : "salted-join", isRightSplit()));
    }

    /**
     * The rewrite keeps the result only if equal columns are the whole condition. It takes the distinct values of these
     * columns, which a cast or another expression may tell apart.
     */
    Advice forFullJoin() {
        JoinKeys keys = JoinKeys.of(join, false);
        boolean isOnColumns =
                keys.isTranslated() && !keys.hasCast() && join.condition().isEmpty();
        return join.type().equals("FullOuter") && isOnColumns && hasSmallSide()
                ? rewrite("split-full-join", isRightLarger()).with("size", Words.bytes(Collections.min(sides)))
                : findKeys();
    }

    /** Returns whether the extra rows come from a table that is joined without a shuffle, such as a bucketed one. */
    private boolean isSkewInScan() {
        return input.filter(found -> found.load() == Load.EVEN).isPresent()
                && facts.plan().node("Scan").isPresent();
    }

    private Advice findKeys() {
        Advice advice = new Advice("find-keys", facts);
        if (isSkewInScan()) {
            List<String> ofTable = join.keys(!input.orElseThrow().isRight());
            return advice.withKeys(facts.plan().joinInputs().size() == 1 ? ofTable : List.of());
        }
        return skewed.map(JoinInput::keys).map(advice::withKeys).orElse(advice);
    }

    /** Returns whether the right side is split: the preserved side, or of an inner join the skewed or else larger one. */
    private boolean isRightSplit() {
        return join.type().matches("Inner|Cross")
                ? skewed.map(JoinInput::isRight).orElseGet(this::isRightLarger)
                : join.type().equals("RightOuter");
    }

    private Advice withAqe(Advice advice) {
        if (input.isEmpty() || !input.get().isSplittable()) {
            return facts.plan().sql() ? advice.with("noAqe", "") : advice;
        }
        return advice.with(
                "aqe", new AqeSettings(application, facts).forJoin(input.get().consumers()));
    }

    private Advice rewrite(String name, boolean isRightFirst) {
        JoinKeys keys = JoinKeys.of(join, isRightFirst);
        List<String> own = keys.ownColumns();
        JoinNames names = switch (join.type()) {
            case "LeftOuter", "RightOuter" -> new JoinNames("left", "LEFT JOIN", "leftOuterJoin");
            case "LeftSemi" -> new JoinNames("left_semi", "LEFT SEMI JOIN", "semiJoin");
            case "LeftAnti" -> new JoinNames("left_anti", "LEFT ANTI JOIN", "antiJoin");
            default -> new JoinNames("inner", "JOIN", "join");
        };
        Advice advice = new Advice(name, facts);
        if (facts.plan().sql()) {
            advice.with("saltWarning", JoinLimits.saltWarning(join, keys, isRightFirst))
                    .with("joinWarning", JoinLimits.warning(join, keys))
                    .with("joinLimits", JoinLimits.limits(join, keys, isRightFirst));
        }
        return advice.with("k", keys.own().get(0).sql(""))
                .with("ownKeys", String.join(", ", own))
                .with("quotedOwnKeys", '"' + String.join("\", \"", own) + '"')
                .with("otherKey", keys.other().get(0).sql(""))
                .with("column", own.get(0))
                .with("otherColumn", keys.other().get(0).column())
                .with("on", keys.on())
                .with("anyKey", String.join(" or ", own))
                .with("anyNull", keys.anyNull())
                .with("noNull", keys.noNull())
                .with("how", names.dataFrame())
                .with("join", names.sql())
                .with("engineJoin", names.engine());
    }

    private boolean isRightLarger() {
        return sides.size() == 2 && sides.get(1) > sides.get(0);
    }

    private boolean hasSmallSide() {
        long small = sides.size() == 2 ? Collections.min(sides) : 0;
        return small > 0 && small <= BROADCAST_BYTES && 4 * small <= Collections.max(sides);
    }

    private static long written(ApplicationLog application, int stageId) {
        return application.stages().stream()
                .filter(stage -> stage.id() == stageId)
                .mapToLong(stage -> StageTasks.of(stage).sum(Measure.SHUFFLE_WRITE_BYTES))
                .max()
                .orElse(0);
    }

    /** The names of a join type in Spark's DataFrame API, in SQL and in Evenkeel. */
    private record JoinNames(String dataFrame, String sql, String engine) {}
}
