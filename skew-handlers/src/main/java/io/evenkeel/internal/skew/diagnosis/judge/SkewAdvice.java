package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.plan.JoinText;
import io.evenkeel.internal.skew.diagnosis.plan.Language;
import io.evenkeel.internal.skew.diagnosis.plan.PartitionedBy;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import io.evenkeel.internal.skew.diagnosis.plan.WindowText;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Chooses the remedy for skewed data by the operator that reads it. Immutable. */
final class SkewAdvice {

    /** A join side up to this size fits into the memory of every executor. */
    private static final long BROADCAST_BYTES = 200L << 20;

    /** AQE coalesces smaller partitions unless it is told not to, which would undo a split. */
    private static final long MIN_COALESCED_KILOBYTES = 1_024;

    private static final Pattern KEYS_ONLY = Pattern.compile("FullOuter(?:, Build\\w+)?\\s*$");

    private final ApplicationLog application;

    SkewAdvice(ApplicationLog application) {
        this.application = application;
    }

    Advice of(StageFacts facts, DataSide side, boolean byRecords) {
        StagePlan plan = facts.plan();
        if (side == DataSide.MADE) {
            boolean shuffled = plan.kind().isJoin();
            return shuffled
                    ? join("exploding-join", facts, List.of())
                    : new Advice(plan.node("Generate").isPresent() ? "after-explode" : "after-join", facts);
        }
        if (side == DataSide.PAIRED && facts.language() != Language.PYTHON) {
            return new Advice("count-pairs", facts);
        }
        if (side == DataSide.KEPT) {
            return new Advice("after-filter", facts);
        }
        if (!facts.tasks().readsShuffle() && plan.parents().isEmpty()) {
            return new Advice("skewed-input", facts);
        }
        return switch (plan.kind()) {
            case JOIN -> join(facts);
            case GROUP_BY_KEY -> new Advice(plan.sql() ? "group-in-parts" : "combine-first", facts);
            case AGGREGATION -> aggregation(facts, byRecords);
            case SORT -> new Advice("sort-by-more", facts);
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
            return new Advice("salted-join", facts);
        }
        String type = JoinText.of(plan.detail()).type();
        List<Long> sides = plan.sql()
                ? Shuffles.written(application, plan, "shuffle bytes written")
                : facts.stage().parents().stream().map(this::written).toList();
        if (!plan.sql() && !plan.operator().equals("join")) {
            return new Advice("find-keys", facts); // the RDD snippets are inner joins
        }
        boolean outer = type.equals("LeftOuter") || type.equals("RightOuter");
        if (sides.size() == 2) {
            // Only the side whose rows need a match can be broadcast.
            boolean allowed = type.equals("Inner") || type.equals("RightOuter") == (sides.get(0) < sides.get(1));
            if (allowed && hasSmallSide(sides)) {
                return join("broadcast", facts, sides).with("size", Words.bytes(Collections.min(sides)));
            }
        }
        Optional<String> hot = facts.hotKeys().stream().findFirst().map(HotKey::key);
        return join(outer && hot.map("null"::equals).orElse(true) ? "null-keys" : "salted-join", facts, sides);
    }

    /** The rewrite keeps the result only if the keys are the whole condition. */
    private Advice fullJoin(StageFacts facts) {
        List<Long> sides = Shuffles.written(application, facts.plan(), "shuffle bytes written");
        return KEYS_ONLY.matcher(facts.plan().detail()).find() && sides.size() == 2 && hasSmallSide(sides)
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
        List<String> own = Advice.columns(swapped ? join.rightKeys() : join.leftKeys());
        List<String> other = Advice.columns(swapped ? join.leftKeys() : join.rightKeys());
        String how = switch (join.type()) {
            case "LeftOuter", "RightOuter" -> "left";
            case "LeftSemi" -> "left_semi";
            case "LeftAnti" -> "left_anti";
            default -> "inner";
        };
        String on = IntStream.range(0, Math.min(own.size(), other.size()))
                .mapToObj(i -> "a." + own.get(i) + " = b." + other.get(i))
                .collect(Collectors.joining(" AND "));
        long usual = usualKilobytes(facts);
        String more = (usual < MIN_COALESCED_KILOBYTES
                        ? "SET spark.sql.adaptive.coalescePartitions.minPartitionSize = " + usual + "k;\n"
                        : "")
                + (needsSameKey(facts.plan()) ? "SET spark.sql.adaptive.forceOptimizeSkewedJoin = true;" : "");
        return new Advice(name, facts)
                .with("k", own.get(0))
                .with("ownKeys", String.join(", ", own))
                .with("quotedOwnKeys", '"' + String.join("\", \"", own) + '"')
                .with("otherKey", other.get(0))
                .with("on", on)
                .with("how", how)
                .with(
                        "join",
                        how.equals("inner") ? "JOIN" : how.replace('_', ' ').toUpperCase(Locale.ROOT) + " JOIN")
                .with("kb", usual)
                .with("moreSettings", more);
    }

    /** Returns whether an operator after the join relies on its partitioning; AQE then leaves skewed partitions whole. */
    private static boolean needsSameKey(StagePlan plan) {
        return plan.nodes().stream()
                .takeWhile(node -> !node.name().contains("Join"))
                .anyMatch(node -> node.name().contains("Window")
                        || (node.name().contains("Aggregate") && !node.text().contains("partial_")));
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
