package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.JobLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.PlanMetric;
import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Builds the graphs of those queries that findings are in, or that took longest. Confined to one thread. */
final class PlanGraphs {

    private static final int MAX_GRAPHS = 5;
    private static final int MAX_BOXES = 40;
    private static final long UNKNOWN = -1;
    private static final double NANOS = 1e6;
    private static final String WRITTEN_ROWS = "shuffle records written";
    private static final String WRITTEN_BYTES = "shuffle bytes written";
    private static final String MADE_ROWS = "number of output rows";
    /** The wrapper nodes that Spark puts between operators. */
    private static final Pattern WRAPPER =
            Pattern.compile("WholeStageCodegen.*|InputAdapter|AdaptiveSparkPlan|ColumnarToRow"
                    + "|AQEShuffleRead|CustomShuffleReader|.*QueryStage|.*Exchange|.*SubqueryBroadcast|SerializeFromObject"
                    + "|DeserializeToObject|CommandResult");

    private final ApplicationLog application;
    private final Map<Integer, StageLog> logs = new HashMap<>();

    private PlanGraphs(ApplicationLog application) {
        this.application = application;
        for (StageLog stage : application.stages()) {
            logs.merge(stage.id(), stage, (one, other) -> one.attempt() > other.attempt() ? one : other);
        }
    }

    static List<PlanGraph> of(ApplicationLog application, List<StageVerdict> stages) {
        PlanGraphs graphs = new PlanGraphs(application);
        return graphs.groups(stages).stream()
                .sorted(Comparator.comparingLong(PlanGraphs::recoverable)
                        .thenComparingLong(PlanGraphs::millis)
                        .reversed())
                .limit(MAX_GRAPHS)
                .map(graphs::graph)
                .toList();
    }

    private static long recoverable(List<StageVerdict> stages) {
        return stages.stream()
                .filter(StageVerdict::isFinding)
                .mapToLong(StageVerdict::recoverableMillis)
                .sum();
    }

    private static long millis(List<StageVerdict> stages) {
        return stages.stream().mapToLong(StageVerdict::millis).sum();
    }

    /** Returns the last attempts of the stages of each query, or of each job that belongs to none. */
    private Collection<List<StageVerdict>> groups(List<StageVerdict> stages) {
        Map<Integer, Integer> jobOf = new HashMap<>();
        for (JobLog job : application.jobs()) {
            job.stages().forEach(stage -> jobOf.putIfAbsent(stage, job.id()));
        }
        Map<Integer, StageVerdict> last = new LinkedHashMap<>();
        stages.forEach(stage ->
                last.merge(stage.stageId(), stage, (one, other) -> one.attempt() > other.attempt() ? one : other));
        Map<String, List<StageVerdict>> groups = new LinkedHashMap<>();
        for (StageVerdict stage : last.values()) {
            String group = stage.plan().sql()
                    ? "query " + stage.plan().execution()
                    : "job " + jobOf.getOrDefault(stage.stageId(), -1);
            groups.computeIfAbsent(group, key -> new ArrayList<>()).add(stage);
        }
        return groups.values();
    }

    private PlanGraph graph(List<StageVerdict> stages) {
        List<StageVerdict> shown = stages.stream()
                .sorted(Comparator.comparingLong(StageVerdict::millis).reversed())
                .limit(MAX_BOXES)
                .sorted(Comparator.comparingInt(StageVerdict::stageId))
                .toList();
        List<PlanGraph.Box> boxes = new ArrayList<>();
        for (StageVerdict stage : shown) {
            boxes.add(new PlanGraph.Box(stage, operators(stage)));
        }
        List<PlanGraph.Edge> edges = new ArrayList<>();
        for (int to = 0; to < shown.size(); to++) {
            for (int from = 0; from < shown.size(); from++) {
                int end = to;
                int start = from;
                Optional<long[]> amount = from == to ? Optional.empty() : between(shown.get(from), shown.get(to));
                amount.ifPresent(rows -> edges.add(new PlanGraph.Edge(start, end, rows[0], rows[1])));
            }
        }
        String title = shown.get(0).plan().query();
        return new PlanGraph(title, boxes, edges, shown.size() == stages.size());
    }

    /** Returns the rows and bytes that flowed from one stage to another; empty if none did. */
    private Optional<long[]> between(StageVerdict from, StageVerdict to) {
        StageLog writer = logs.get(from.stageId());
        if (writer == null) {
            return Optional.empty();
        }
        if (!from.plan().sql() || !to.plan().sql() || from.plan().nodes().isEmpty()) {
            if (!to.plan().parents().contains(from.stageId())) {
                return Optional.empty();
            }
            StageTasks tasks = StageTasks.of(writer);
            return Optional.of(
                    new long[] {tasks.sum(Measure.SHUFFLE_WRITE_RECORDS), tasks.sum(Measure.SHUFFLE_WRITE_BYTES)});
        }
        for (PlanNode node : to.plan().nodes()) {
            OptionalLong rows = node.accumulator(WRITTEN_ROWS);
            if (rows.isPresent() && writer.reported(rows.getAsLong())) {
                OptionalLong bytes = node.accumulator(WRITTEN_BYTES);
                return Optional.of(new long[] {
                    writer.accumulated(rows.getAsLong()),
                    bytes.isPresent() ? writer.accumulated(bytes.getAsLong()) : UNKNOWN
                });
            }
        }
        return broadcast(from.plan(), to.plan());
    }

    /** A broadcast has no shuffle: its topmost operator is directly below the exchange of the other stage. */
    private Optional<long[]> broadcast(StagePlan from, StagePlan to) {
        int above = from.nodes().get(0).parent();
        List<PlanNode> all = application
                .sqlExecution(from.execution())
                .map(execution -> execution.nodes())
                .orElse(List.of());
        if (above < 0 || above >= all.size() || from.execution() != to.execution()) {
            return Optional.empty();
        }
        PlanNode exchange = all.get(above);
        return exchange.name().contains("BroadcastExchange") && to.nodes().contains(exchange)
                ? Optional.of(new long[] {counted(exchange, MADE_ROWS), counted(exchange, "data size")})
                : Optional.empty();
    }

    private long counted(PlanNode node, String metric) {
        OptionalLong accumulator = node.accumulator(metric);
        long count = accumulator.isPresent() ? application.driverMetric(accumulator.getAsLong()) : 0;
        return count == 0 ? UNKNOWN : count;
    }

    private List<PlanGraph.Operator> operators(StageVerdict stage) {
        StageLog log = logs.get(stage.stageId());
        List<PlanGraph.Operator> found = new ArrayList<>();
        List<PlanNode> nodes = stage.plan().nodes();
        for (int i = nodes.size() - 1; i >= 0 && log != null; i--) {
            PlanNode node = nodes.get(i);
            if (!WRAPPER.matcher(node.name()).matches()) {
                OptionalLong rows = node.accumulator(MADE_ROWS);
                boolean known = rows.isPresent() && log.reported(rows.getAsLong());
                found.add(new PlanGraph.Operator(
                        node.name(), known ? log.accumulated(rows.getAsLong()) : UNKNOWN, millis(log, node)));
            }
        }
        if (nodes.isEmpty() && log != null) {
            log.rdds().stream()
                    .sorted(Comparator.comparingInt(RddInfo::id))
                    .map(rdd ->
                            rdd.operator().isEmpty() || rdd.operator().equals("setName") ? rdd.name() : rdd.operator())
                    .distinct()
                    .forEach(name -> found.add(new PlanGraph.Operator(name, UNKNOWN, UNKNOWN)));
        }
        return found;
    }

    /** Returns the longest of the times that Spark records for an operator: some include others. */
    private static long millis(StageLog stage, PlanNode node) {
        double longest = 0;
        for (PlanMetric metric : node.metrics()) {
            boolean isTime = metric.type().equals("timing") || metric.type().equals("nsTiming");
            if (isTime && stage.reported(metric.accumulator())) {
                double value = stage.accumulated(metric.accumulator());
                longest = Math.max(longest, metric.type().equals("nsTiming") ? value / NANOS : value);
            }
        }
        return longest == 0 ? UNKNOWN : Math.round(longest);
    }
}
