package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlans;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds RDDs that several stages computed. The log has no time per RDD, so a saving is claimed only if a stage does little but
 * compute the shared RDD, or if the stages are so alike that the shared part probably is most of each. Stateless.
 */
final class RepeatedDatasets {

    private static final long MIN_MILLIS = 1_000;

    /** The shortest task of one stage over that of another, from which on the two are alike. */
    private static final double ALIKE = 0.75;

    /** Shorter Python tasks are alike because of their fixed overhead. */
    private static final long MIN_PYTHON_TASK_MILLIS = 500;

    private static final long MIN_WORKER_START_MILLIS = 700;
    private static final long MAX_WORKER_START_MILLIS = 3_000;
    private static final Set<String> CHEAP =
            Set.of("filter", "keys", "values", "keyBy", "sample", "sortByKey", "sortBy", "saveAsTextFile");

    private RepeatedDatasets() {}

    static List<Repeat> find(List<JudgedStage> stages) {
        Map<Integer, List<JudgedStage>> stagesOf = new TreeMap<>();
        Set<Integer> cached = new HashSet<>();
        for (JudgedStage stage : stages) {
            StageVerdict verdict = stage.verdict();
            // Work that queries repeat shows in their plans.
            boolean counts = !verdict.plan().sql()
                    && !verdict.plan().streaming()
                    && verdict.attempt() == 0
                    && stage.facts().stage().succeeded()
                    && runsMostPartitions(stage);
            for (RddInfo rdd : counts ? computed(stage.facts().stage(), cached) : List.<RddInfo>of()) {
                stagesOf.computeIfAbsent(rdd.id(), key -> new ArrayList<>()).add(stage);
            }
            rdds(stage).stream().filter(RddInfo::persisted).forEach(rdd -> cached.add(rdd.id()));
        }
        // The last RDD that a set of stages shares stands for those before it.
        Map<List<Integer>, Integer> shared = new LinkedHashMap<>();
        stagesOf.forEach((rdd, users) -> {
            if (users.size() > 1
                    && users.stream()
                                    .filter(stage -> stage.verdict().millis() >= MIN_MILLIS)
                                    .count()
                            > 1) {
                shared.put(
                        users.stream().map(stage -> stage.verdict().stageId()).toList(), rdd);
            }
        });
        return shared.values().stream()
                .flatMap(rdd -> repeat(rdd, stagesOf.getOrDefault(rdd, List.of())).stream())
                .toList();
    }

    private static Optional<Repeat> repeat(int id, List<JudgedStage> stages) {
        List<RddInfo> lineage =
                rdds(stages.get(0)).stream().filter(rdd -> rdd.id() <= id).toList();
        RddInfo rdd = Collections.max(lineage, Comparator.comparingInt(RddInfo::id));
        boolean python = stages.stream()
                .allMatch(stage -> StagePlans.runsPython(stage.facts().stage()));
        String source =
                Collections.min(lineage, Comparator.comparingInt(RddInfo::id)).operator();
        boolean sharesFunction = lineage.stream()
                .anyMatch(each -> each.name().equals("PythonRDD")
                        || (!python
                                && !each.parents().isEmpty()
                                && !each.name().matches("Shuffled.*|CoGrouped.*|Union.*|Coalesced.*")
                                && !each.operator().equals(source)));
        String name = rdd.callSite().startsWith("readRDDFromFile at PythonRDD")
                ? "the same parallelize"
                : !rdd.callSite().isEmpty() ? rdd.callSite() : rdd.operator().isEmpty() ? rdd.name() : rdd.operator();
        String users = Words.stages(
                stages.stream().map(stage -> stage.verdict().stageId()).toList());
        String text = users + " each compute the result of " + name;
        String line = sharesFunction ? StagePlans.lineOf(rdd.callSite()) : "";
        if (sharesFunction && stages.stream().anyMatch(stage -> !runsAction(stage) && addsLittle(stage, id))) {
            return Optional.of(Repeat.measured(stages, text).at(line));
        }
        boolean alike = stages.stream().noneMatch(RepeatedDatasets::runsAction) && areAlike(stages, python);
        if (alike && (sharesFunction || python)) {
            // PySpark fuses its functions into one new RDD per action, so the log shows only their common source.
            return Optional.of(Repeat.measured(
                            stages,
                            users + " start from " + name
                                    + " and take equally long, so they probably repeat the same work")
                    .at(line));
        }
        return sharesFunction
                ? Optional.of(
                        new Repeat(stages, text + "; the log does not show its part of their time", Map.of(), line))
                : Optional.empty();
    }

    /** Returns whether the action itself is a function that may take all the time. */
    private static boolean runsAction(JudgedStage stage) {
        return stage.verdict().name().startsWith("foreach");
    }

    /** Unlike take, zipWithIndex runs all partitions but the last. */
    private static boolean runsMostPartitions(JudgedStage stage) {
        int tasks = stage.facts().stage().declaredTasks();
        return !stage.facts().isPartial() || rdds(stage).stream().allMatch(rdd -> rdd.partitions() < 2 * tasks);
    }

    private static boolean addsLittle(JudgedStage stage, int shared) {
        return rdds(stage).stream().allMatch(rdd -> rdd.id() <= shared || CHEAP.contains(rdd.operator()));
    }

    private static boolean areAlike(List<JudgedStage> stages, boolean python) {
        double[] shortest = stages.stream()
                .mapToDouble(stage -> stage.verdict().durations().min())
                .toArray();
        // If the first stage had one wave of tasks, each of them may also have started a Python worker.
        StageFacts first = stages.get(0).facts();
        if (python && first.tasks().count() <= first.cores() && shortest[0] > shortest[1]) {
            shortest[0] = Math.max(
                    shortest[1],
                    shortest[0]
                            - Math.min(
                                    MAX_WORKER_START_MILLIS,
                                    MIN_WORKER_START_MILLIS + first.cluster().coldStartMillis()));
        }
        Arrays.sort(shortest);
        double longest = shortest[shortest.length > 2 ? shortest.length - 2 : 1];
        return shortest[0] >= ALIKE * longest && (!python || shortest[0] >= MIN_PYTHON_TASK_MILLIS);
    }

    private static List<RddInfo> rdds(JudgedStage stage) {
        return stage.facts().stage().rdds();
    }

    /** Returns the RDDs that a stage computed: not those before an RDD that an earlier stage had cached. */
    private static List<RddInfo> computed(StageLog stage, Set<Integer> cached) {
        Map<Integer, RddInfo> byId = new HashMap<>();
        stage.rdds().forEach(rdd -> byId.put(rdd.id(), rdd));
        Set<Integer> read = new HashSet<>();
        List<Integer> open =
                new ArrayList<>(byId.keySet().stream().filter(cached::contains).toList());
        while (!open.isEmpty()) {
            RddInfo rdd = byId.get(open.remove(/* index */ open.size() - 1));
            if (rdd != null && read.add(rdd.id())) {
                open.addAll(rdd.parents());
            }
        }
        return stage.rdds().stream()
                .filter(rdd -> !read.contains(rdd.id()) && !rdd.persisted())
                .toList();
    }
}
