package io.evenkeel.internal.skew.diagnosis.plan;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.JobLog;
import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import io.evenkeel.internal.skew.diagnosis.log.SqlExecution;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds what each stage of an application ran. Confined to one thread. */
public final class StagePlans {

    private final ApplicationLog application;
    private final Map<Integer, JobLog> jobOfStage = new HashMap<>();
    private final Map<Long, SqlPlan> plans = new HashMap<>();
    private final Map<Integer, StageLog> stages = new HashMap<>();
    private final Language language;

    /** Creates the lookup for the stages of an application. */
    public StagePlans(ApplicationLog application) {
        this.application = application;
        this.language = Language.of(application);
        application.stages().forEach(stage -> stages.put(stage.id(), stage));
        for (JobLog job : application.jobs()) {
            for (int stage : job.stages()) {
                jobOfStage.putIfAbsent(stage, job);
            }
        }
    }

    /** Returns a stage's plan. */
    public StagePlan of(StageLog stage) {
        Optional<JobLog> job = job(stage);
        boolean streaming = job.map(JobLog::streaming).orElse(false);
        Optional<SqlExecution> query = job.flatMap(found -> application.sqlExecution(found.sqlExecution()));
        String line = lineOf(stage.name());
        String callSite = line.isEmpty()
                ? query.map(found -> lineOf(found.description())).orElseGet(() -> lineOfLastRdd(stage))
                : line;
        if (query.isPresent()) {
            SqlExecution found = query.get();
            SqlPlan plan = plans.computeIfAbsent(found.id(), id -> new SqlPlan(application, found));
            Optional<StagePlan> ofSql = plan.of(stage, streaming, callSite);
            if (ofSql.isPresent()) {
                return ofSql.get();
            }
        }
        Optional<StageLog> writer = stage.parents().stream()
                .flatMap(id -> Optional.ofNullable(stages.get(id)).stream())
                .filter(StagePlans::runsPython)
                .findFirst();
        // PySpark builds every shuffle from partitionBy; only the name of the stage that writes it has the real
        // operator.
        return writer.isPresent()
                ? RddPlan.afterPythonShuffle(stage, writer.get())
                : RddPlan.of(stage, query, streaming, callSite);
    }

    private static String lineOfLastRdd(StageLog stage) {
        return stage.rdds().stream()
                .max(Comparator.comparingInt(RddInfo::id))
                .map(rdd -> lineOf(rdd.callSite()))
                .orElse("");
    }

    public Language language() {
        return language;
    }

    /** Returns whether tasks of a stage run a Python RDD function. */
    public static boolean runsPython(StageLog stage) {
        return stage.rdds().stream().anyMatch(rdd -> rdd.name().equals("PythonRDD"));
    }

    /** Returns the job that a stage was first planned for. */
    public Optional<JobLog> job(StageLog stage) {
        return Optional.ofNullable(jobOfStage.get(stage.id()));
    }

    /** Returns a setting as the stage's session had it, else as the application was started with. */
    public Optional<String> setting(StageLog stage, String key) {
        return job(stage).map(job -> job.settings().get(key)).or(() -> application.setting(key));
    }

    /** Returns whether adaptive execution ran the query of a stage. */
    public boolean isAdaptive(StagePlan plan) {
        return application.sqlExecution(plan.execution()).stream()
                .flatMap(query -> query.nodes().stream())
                .anyMatch(node -> node.name().equals("AdaptiveSparkPlan"));
    }

    /** Spark names the line in which an action was called; a helper thread's frame is no use, the query's is. */
    public static String lineOf(String name) {
        int at = name.indexOf(" at ");
        boolean internal = name.contains("withThreadLocalCaptured")
                || name.contains("ThreadPoolExecutor.java")
                || name.contains("NativeMethodAccessorImpl")
                || name.contains("FutureTask.java")
                || name.contains("<unknown>")
                || name.contains("SparkHadoopWriter.scala")
                || name.contains("PythonRDD.scala")
                || name.contains("/py4j/")
                || !name.matches(".*:\\d+");
        return at < 0 || internal ? "" : name.substring(at + 4);
    }
}
