package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.FailedTask;
import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import io.evenkeel.internal.skew.diagnosis.plan.JoinText;
import io.evenkeel.internal.skew.diagnosis.plan.Language;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlans;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Picks the one remedy that fits a cause and the operator of its stage. Confined to one thread. */
final class Remedies {

    private static final Pattern TWO_EQUALITIES =
            Pattern.compile("\\(\\((\\w+) = (\\w+)\\) OR \\((\\w+) = (\\w+)\\)\\)");

    private static final RemedyCatalog CATALOG = new RemedyCatalog();
    private final Language language;
    private final SkewAdvice skew;
    private final ExtensionAdvice extension;
    private final PartitionAdvice partitions;

    Remedies(ApplicationLog application, StagePlans plans) {
        this.language = plans.language();
        this.skew = new SkewAdvice(application);
        this.extension = new ExtensionAdvice(application);
        this.partitions = new PartitionAdvice(plans);
    }

    /** Returns the remedy for the class of a stage. */
    Optional<Remedy> of(StageFacts facts, StageFinding finding) {
        Optional<Advice> advice = switch (finding.stageClass()) {
            case DATA_SKEW ->
                finding.skew()
                        .map(found ->
                                skew.of(facts, found.side(), found.measure().equals("records")));
            case NESTED_LOOP_JOIN -> Optional.of(nestedLoop(facts));
            case STRAGGLER -> finding.cause().flatMap(cause -> straggler(cause, facts));
            case LOCALITY_WAIT -> Optional.of(partitions.locality(facts));
            case TOO_FEW_TASKS -> Optional.of(partitions.more(facts));
            case SINGLE_MERGE ->
                Optional.of(new Advice(facts.plan().sql() ? "work-before-merging" : "merge-in-steps", facts));
            case TOO_MANY_TASKS -> Optional.of(partitions.fewer(facts));
            case SPILL -> Optional.of(partitions.spill(facts));
            case EMPTY_PARTITIONS, NONE -> Optional.empty();
        };
        String flags = finding.skew()
                .filter(found -> finding.stageClass() == StageClass.DATA_SKEW)
                .map(found -> extension.flags(facts.plan(), found.side()))
                .orElse("");
        // The program cannot repartition the RDDs of Spark's own jobs.
        return advice.map(
                        found -> fill(found, facts, finding.recoverableMillis()).withExtensionFlags(flags))
                .filter(remedy -> !facts.listsFiles()
                        || remedy.code().startsWith("--conf")
                        || remedy.kind() == RemedyKind.LOOK_INSIDE);
    }

    /** Returns the remedy for a cause that is not the class of its stage, at a line of the program if that is not empty. */
    Optional<Remedy> of(FindingKind kind, StageFacts facts, String callSite, long saving) {
        if (kind == FindingKind.STRAGGLER) {
            return Optional.empty(); // speculation has replaced the slow attempts already
        }
        boolean memory = kind == FindingKind.GARBAGE_COLLECTION
                || (kind == FindingKind.FAILED_ATTEMPTS
                        && facts.stage().failures().stream().anyMatch(FailedTask::outOfMemory));
        return Optional.of(fill(
                memory ? partitions.memory("more-memory", facts, 2) : new Advice(kind.key(), facts).at(callSite),
                facts,
                saving));
    }

    /** Returns the remedy for a failure, in a stage or on the driver. */
    Optional<Remedy> of(Failure failure, Optional<StageFacts> stage) {
        if (failure.causedBySkew().orElse(false) && stage.isPresent()) {
            return Optional.of(fill(skew.of(stage.get(), DataSide.READ, false), stage.get(), 0)
                    .withExtensionFlags(extension.flags(stage.get().plan(), DataSide.READ)));
        }
        return switch (failure.cause()) {
            case OUT_OF_MEMORY ->
                stage.map(facts -> fill(partitions.memory("out-of-memory", facts, 2), facts, 0))
                        .or(() -> Optional.of(general("driver-memory", 0)));
            case EXECUTOR_LOST, FETCH_FAILURE -> Optional.of(general("executor-lost", 0));
            case RESULT_TOO_LARGE -> Optional.of(general("result-too-large", 0));
            case EXCEPTION, CANCELLED, UNKNOWN -> Optional.empty();
        };
    }

    /** Returns a catalog entry that is not specific to a stage. */
    Remedy general(String name, long saving) {
        return CATALOG.remedy(name, language, false, "", Map.of(), saving);
    }

    private Remedy fill(Advice advice, StageFacts facts, long saving) {
        return CATALOG.remedy(advice.name(), language, facts.plan().sql(), advice.callSite(), advice.values(), saving);
    }

    private Optional<Advice> straggler(StragglerCause cause, StageFacts facts) {
        return switch (cause) {
            case FIRST_WAVE, OVERHEAD -> Optional.empty();
            case FETCH_WAIT -> Optional.of(new Advice("fetch-wait", facts));
            case HOST -> Optional.of(new Advice("speculation", facts));
            case GARBAGE_COLLECTION -> Optional.of(partitions.memory("more-memory", facts, 2));
            case LOCALITY -> Optional.of(new Advice("persist-on-disk", facts).at(facts, RddInfo::persisted));
            case EXPENSIVE_ROWS -> Optional.of(expensiveRows(facts));
            case UNKNOWN ->
                Optional.of(
                        facts.runsPython()
                                ? expensiveRows(facts)
                                : new Advice(
                                        facts.plan().kind().isJoin()
                                                        && !facts.plan().sql()
                                                ? "count-pairs"
                                                : "thread-dump",
                                        facts));
        };
    }

    /** Fewer partitions than before would make every task larger. */
    private static Advice expensiveRows(StageFacts facts) {
        return new Advice("expensive-rows", facts)
                .withPartitions(facts, Math.max(2 * facts.cores(), facts.tasks().count()));
    }

    private static Advice nestedLoop(StageFacts facts) {
        JoinText join = JoinText.of(
                NestedLoopRule.join(facts.plan()).map(PlanNode::text).orElse(""));
        Matcher or = TWO_EQUALITIES.matcher(join.condition());
        if (!or.matches() || !(join.type().equals("Inner") || join.type().equals("Cross"))) {
            return new Advice("add-equality", facts);
        }
        return new Advice("union-of-joins", facts)
                .with("first", equality(or.group(1), or.group(2)))
                .with("second", equality(or.group(3), or.group(4)));
    }

    private static String equality(String one, String other) {
        return one.equals(other) ? "a." + one + " = b." + other : one + " = " + other;
    }
}
