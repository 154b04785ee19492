package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.plan.JoinInput;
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

    JoinAdvice(ApplicationLog application, StageFacts facts) {
        this.application = application;
        this.facts = facts;
        this.skewed = Shuffles.skewedInput(facts);
        this.join = skewed.map(JoinInput::join)
                .orElseGet(() -> JoinText.of(facts.plan().detail()));
    }

    /** Returns the remedy for a task that outputs far more rows than the others. */
    Advice forOutput() {
        return REWRITTEN.contains(join.type()) ? rewrite("exploding-join", isRightSplit()) : findKeys();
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
        List<Long> sides = sideBytes();
        // Only the side whose rows need a match can be broadcast.
        if (hasSmallSide(sides) && (type.equals("Inner") || type.equals("RightOuter") == isRightLarger(sides))) {
            return rewrite("broadcast", isRightLarger(sides)).with("size", Words.bytes(Collections.min(sides)));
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

    /** The rewrite keeps the result only if the keys are the whole condition. */
    Advice forFullJoin() {
        List<Long> sides = sideBytes();
        return join.type().equals("FullOuter") && join.condition().isEmpty() && hasSmallSide(sides)
                ? rewrite("split-full-join", isRightLarger(sides)).with("size", Words.bytes(Collections.min(sides)))
                : findKeys();
    }

    private Advice findKeys() {
        Advice advice = new Advice("find-keys", facts);
        return skewed.map(input -> advice.withKeys(input.keys())).orElse(advice);
    }

    /** Returns whether the right side is split: the preserved side, or of an inner join the skewed or else larger one. */
    private boolean isRightSplit() {
        return join.type().matches("Inner|Cross")
                ? skewed.map(JoinInput::isRight).orElseGet(() -> isRightLarger(sideBytes()))
                : join.type().equals("RightOuter");
    }

    private Advice withAqe(Advice advice) {
        Optional<JoinInput> input =
                skewed.or(() -> facts.plan().joinInputs().stream().findFirst());
        if (input.isEmpty() || !input.get().isSplittable()) {
            return facts.plan().sql() ? advice.with("noAqe", "") : advice;
        }
        AqeSettings aqe = new AqeSettings(application, facts);
        long kilobytes = aqe.joinKilobytes();
        return advice.with("kb", kilobytes)
                .with("moreSettings", aqe.moreForJoin(kilobytes, input.get().consumers()));
    }

    private Advice rewrite(String name, boolean isRightFirst) {
        JoinKeys keys = JoinKeys.of(join, isRightFirst);
        List<String> own = keys.own();
        JoinNames names = switch (join.type()) {
            case "LeftOuter", "RightOuter" -> new JoinNames("left", "LEFT JOIN", "leftOuterJoin");
            case "LeftSemi" -> new JoinNames("left_semi", "LEFT SEMI JOIN", "semiJoin");
            case "LeftAnti" -> new JoinNames("left_anti", "LEFT ANTI JOIN", "antiJoin");
            default -> new JoinNames("inner", "JOIN", "join");
        };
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
                .with("engineJoin", names.engine());
    }

    /** Returns the bytes of each shuffle that the stage reads; if these are two, the left side first. */
    private List<Long> sideBytes() {
        return facts.plan().sql()
                ? Shuffles.written(application, facts.plan(), "shuffle bytes written")
                : facts.stage().parents().stream().map(this::written).toList();
    }

    private static boolean isRightLarger(List<Long> sides) {
        return sides.size() == 2 && sides.get(1) > sides.get(0);
    }

    private static boolean hasSmallSide(List<Long> sides) {
        long small = sides.size() == 2 ? Collections.min(sides) : 0;
        return small > 0 && small <= BROADCAST_BYTES && 4 * small <= Collections.max(sides);
    }

    private long written(int stageId) {
        return application.stages().stream()
                .filter(stage -> stage.id() == stageId)
                .mapToLong(stage -> StageTasks.of(stage).sum(Measure.SHUFFLE_WRITE_BYTES))
                .max()
                .orElse(0);
    }

    /** The names of a join type in Spark's DataFrame API, in SQL and in Evenkeel. */
    private record JoinNames(String dataFrame, String sql, String engine) {}
}
