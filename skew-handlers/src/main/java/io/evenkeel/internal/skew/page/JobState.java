package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.JobLog;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The progress of a job. Counts of tasks are over the stage attempts that ran for it.
 *
 * @param name operation and call site of its last stage
 * @param tasks as its stages were planned
 * @param stages how many of them are in each state
 */
record JobState(
        JobLog job,
        String name,
        int tasks,
        int active,
        int succeeded,
        int failed,
        int killed,
        int skipped,
        Map<StageState, Integer> stages) {

    /** Returns the attempts of each stage of an application. */
    static Map<Integer, List<StageLog>> attempts(ApplicationLog application) {
        Map<Integer, List<StageLog>> attempts = new HashMap<>();
        for (StageLog stage : application.stages()) {
            attempts.computeIfAbsent(stage.id(), id -> new ArrayList<>()).add(stage);
        }
        return attempts;
    }

    static JobState of(ApplicationLog application, JobLog job, Map<Integer, List<StageLog>> attempts) {
        int tasks = 0;
        int active = 0;
        int succeeded = 0;
        int failed = 0;
        int killed = 0;
        int skipped = 0;
        Map<StageState, Integer> states = new EnumMap<>(StageState.class);
        for (int id : job.stages()) {
            int declared = application
                    .details()
                    .planned(id)
                    .map(StageLog::declaredTasks)
                    .orElseGet(() -> attempts.getOrDefault(id, List.of()).stream()
                            .mapToInt(StageLog::declaredTasks)
                            .max()
                            .orElse(0));
            tasks += declared;
            StageState state = job.ended() > 0 ? StageState.SKIPPED : StageState.PENDING;
            for (StageLog stage : attempts.getOrDefault(id, List.of())) {
                if (ranFor(stage, job)) {
                    state = StageState.of(stage);
                    active += stage.runningTasks();
                    succeeded += stage.count(TaskOutcome.SUCCEEDED);
                    failed += stage.count(TaskOutcome.FAILED);
                    killed += stage.count(TaskOutcome.KILLED);
                }
            }
            skipped += state == StageState.SKIPPED ? declared : 0;
            states.merge(state, 1, Integer::sum);
        }
        return new JobState(
                job, nameOf(application, job, attempts), tasks, active, succeeded, failed, killed, skipped, states);
    }

    /** Returns whether a stage attempt ran during the job: its output may have existed before. */
    static boolean ranFor(StageLog stage, JobLog job) {
        return stage.submitted() > 0
                && (stage.completed() == 0 || stage.completed() >= job.submitted())
                && (job.ended() == 0 || stage.submitted() <= job.ended());
    }

    private static String nameOf(ApplicationLog application, JobLog job, Map<Integer, List<StageLog>> attempts) {
        if (job.stages().isEmpty()) {
            return "";
        }
        int last = Collections.max(job.stages());
        return application
                .details()
                .planned(last)
                .map(StageLog::name)
                .orElseGet(() -> attempts.getOrDefault(last, List.of()).stream()
                        .map(StageLog::name)
                        .findFirst()
                        .orElse(""));
    }

    int count(StageState state) {
        return stages.getOrDefault(state, 0);
    }

    /** Returns its description, or else its action and call site. */
    String title() {
        return job.description().isEmpty() ? name : job.description();
    }

    /** Returns its status as the Spark UI names it. */
    String status() {
        return job.ended() == 0 ? "RUNNING" : job.failed() ? "FAILED" : "SUCCEEDED";
    }
}
