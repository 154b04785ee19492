package io.evenkeel.internal.skew.diagnosis.plan;

import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import io.evenkeel.internal.skew.diagnosis.log.SqlExecution;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Derives a stage's plan from its datasets, if there is no SQL plan, or the log lacks it. Stateless. */
final class RddPlan {

    private static final Pattern NAME = Pattern.compile("^([A-Za-z$][\\w$]*) at .*");

    private RddPlan() {}

    static StagePlan of(StageLog stage, Optional<SqlExecution> query, boolean streaming, String callSite) {
        Operator operator = stage.rdds().isEmpty() ? fromName(stage) : fromDatasets(stage);
        return new StagePlan(
                operator.name,
                operator.kind,
                "",
                operator.callSite.isEmpty() ? callSite : operator.callSite,
                stage.parents(),
                query.map(SqlExecution::id).orElse(-1L),
                streaming,
                query.map(SqlExecution::description).orElse(""),
                partitioning(stage),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    /** Describes a PySpark stage by the operation that the stage before it wrote its shuffle for. */
    static StagePlan afterPythonShuffle(StageLog stage, StageLog writer) {
        Operator operator = fromName(writer);
        return new StagePlan(
                operator.name,
                operator.kind,
                "",
                StagePlans.lineOf(writer.name()),
                stage.parents(),
                -1,
                false,
                "",
                partitioning(stage),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    /** Returns the operator of the dataset that reads a shuffle, else the one that remedies know best. */
    private static Operator fromDatasets(StageLog stage) {
        List<RddInfo> readers =
                stage.rdds().stream().filter(RddPlan::readsShuffle).toList();
        return known(readers).or(() -> known(stage.rdds())).orElseGet(() -> fromName(stage));
    }

    private static Optional<Operator> known(List<RddInfo> rdds) {
        return rdds.stream()
                .map(RddPlan::operator)
                .filter(operator -> operator.kind != OperatorKind.OTHER)
                .min(Comparator.comparing(Operator::kind));
    }

    private static Operator operator(RddInfo rdd) {
        String name = rdd.operator().isEmpty() ? rdd.name() : rdd.operator();
        String prefix = name + " at ";
        String callSite = rdd.callSite().startsWith(prefix) ? StagePlans.lineOf(rdd.callSite()) : "";
        return new Operator(name, OperatorKind.of(name, ""), callSite);
    }

    private static boolean readsShuffle(RddInfo rdd) {
        return rdd.name().startsWith("Shuffled")
                || rdd.name().equals("CoGroupedRDD")
                || rdd.name().equals("SubtractedRDD");
    }

    /** Logs before Spark 1.4 and short ones name the operation only in the stage. */
    private static Operator fromName(StageLog stage) {
        Matcher matcher = NAME.matcher(stage.name());
        String name = matcher.matches() ? matcher.group(1) : "";
        return new Operator(name, OperatorKind.of(name, ""), "");
    }

    private static Partitioning partitioning(StageLog stage) {
        Optional<RddInfo> coalesced = stage.rdds().stream()
                .filter(rdd -> rdd.name().equals("CoalescedRDD"))
                .max(Comparator.comparingInt(RddInfo::id));
        if (coalesced.isPresent()) {
            PartitionedBy by =
                    coalesced.get().operator().equals("repartition") ? PartitionedBy.PROGRAM : PartitionedBy.COALESCE;
            return new Partitioning(by, stage.declaredTasks(), List.of());
        }
        if (stage.rdds().stream().anyMatch(RddPlan::readsShuffle)) {
            return new Partitioning(PartitionedBy.PROGRAM, stage.declaredTasks(), List.of());
        }
        Set<Integer> known =
                new HashSet<>(stage.rdds().stream().map(RddInfo::id).collect(Collectors.toSet()));
        PartitionedBy by = PartitionedBy.UNKNOWN;
        for (RddInfo rdd : stage.rdds()) {
            boolean first = rdd.parents().stream().noneMatch(known::contains);
            if (first) {
                by = OperatorKind.of(rdd.operator(), "") == OperatorKind.SCAN
                                || rdd.name().contains("/")
                                || rdd.name().contains("HadoopRDD")
                                || rdd.name().startsWith("FileScanRDD")
                        ? PartitionedBy.FILES
                        : PartitionedBy.SOURCE;
            }
        }
        return new Partitioning(by, stage.declaredTasks(), List.of());
    }

    /** @param callSite where the operator itself was called; empty if only the stage's call site is known */
    private record Operator(String name, OperatorKind kind, String callSite) {}
}
