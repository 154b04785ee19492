package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.Endings;
import io.evenkeel.internal.skew.diagnosis.log.ErrorText;
import io.evenkeel.internal.skew.diagnosis.log.FailedTask;
import io.evenkeel.internal.skew.diagnosis.log.JobLog;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlans;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the job, query or stage with which an application failed. Confined to one thread. */
final class FailureSearch {

    private final ApplicationLog application;
    private final List<JudgedStage> stages;
    private final StagePlans plans;

    /** When the last job that succeeded was submitted. */
    private final long lastSuccess;

    FailureSearch(ApplicationLog application, List<JudgedStage> stages, StagePlans plans) {
        this.application = application;
        this.stages = stages;
        this.plans = plans;
        this.lastSuccess = application.jobs().stream()
                .filter(job -> job.ended() > 0 && !job.failed())
                .mapToLong(JobLog::submitted)
                .max()
                .orElse(0);
    }

    /** Returns the failure that ended the application, or else the first one that it survived. */
    Optional<Failure> find() {
        List<JobLog> failed = application.jobs().stream()
                .filter(job -> job.failed() && !isRoutineCancellation(job))
                .sorted(Comparator.comparing((JobLog job) -> FailureChain.isCancellation(error(job)))
                        .thenComparingLong(JobLog::ended))
                .toList();
        Optional<JobLog> last =
                failed.stream().filter(job -> job.ended() > lastSuccess).findFirst();
        // A query that fails on the driver cancels its jobs, so its error goes before theirs.
        return last.filter(job -> !FailureChain.isCancellation(error(job)))
                .map(job -> ofJob(job, Outcome.FAILED))
                .or(this::ofQuery)
                .or(() -> last.map(job -> ofJob(job, Outcome.FAILED)))
                .or(this::ofUnfinishedJob)
                .or(this::ofExitCode)
                .or(() -> failed.stream().findFirst().map(job -> ofJob(job, Outcome.CONTINUED_AFTER_FAILURE)));
    }

    /** Returns the last stage that was running when the log ended. */
    Optional<JudgedStage> running() {
        return stages.stream()
                .filter(stage -> !stage.verdict().finished()
                        && hasUnfinishedTasks(stage)
                        && isJobUnfinished(stage)
                        && !stage.verdict().plan().streaming())
                .reduce((first, last) -> last);
    }

    private ErrorText error(JobLog job) {
        return application.endings().jobError(job.id());
    }

    /** Spark cancels the stages that a query no longer needs, and the batch of a stream that is stopped. */
    private boolean isRoutineCancellation(JobLog job) {
        boolean queryWasDone = application
                .endings()
                .query(job.sqlExecution())
                .filter(query -> query.ended() > 0
                        && query.ended() < job.ended()
                        && query.error().isEmpty())
                .isPresent();
        return FailureChain.isCancellation(error(job))
                && (job.streaming()
                        || queryWasDone
                        || job.ended() <= lastSuccess
                        || error(job).error().contains("Adaptive query execution"));
    }

    private Failure ofJob(JobLog job, Outcome outcome) {
        Optional<JudgedStage> stage = stages.stream()
                .filter(each -> job.stages().contains(each.verdict().stageId())
                        && !each.facts().stage().succeeded())
                .max(Comparator.comparing(
                                (JudgedStage each) -> each.verdict().tasks().failed() > 0)
                        .thenComparingLong(each -> each.load().end()));
        return new FailureChain(application, stages, stage, error(job), job.submitted())
                .explain("Job " + job.id(), outcome);
    }

    private Optional<Failure> ofQuery() {
        return application.endings().queries().stream()
                .filter(query -> !query.error().isEmpty()
                        && query.ended() > lastSuccess
                        && !FailureChain.isCancellation(query.error()))
                .filter(query -> application.jobs().stream()
                        .noneMatch(job -> job.streaming() && job.sqlExecution() == query.id()))
                .max(Comparator.comparingLong(Endings.Query::ended))
                .map(query -> new FailureChain(application, stages, Optional.empty(), query.error(), query.started())
                        .explain("Query " + query.id() + Headline.inParentheses(callSite(query.id())), Outcome.FAILED));
    }

    private String callSite(long query) {
        return application
                .sqlExecution(query)
                .map(found -> Words.fileName(StagePlans.lineOf(found.description())))
                .orElse("");
    }

    /** A driver that dies does not write the end of its job. */
    private Optional<Failure> ofUnfinishedJob() {
        boolean isLive = application.quality().bytes() == 0;
        Optional<JudgedStage> last = stages.stream()
                .max(Comparator.comparingLong(stage -> stage.load().end()))
                .filter(stage -> !isLive
                        && isJobUnfinished(stage)
                        && !stage.facts().stage().succeeded());
        if (last.isPresent()) {
            StageLog log = last.get().facts().stage();
            if (!log.failureReason().isEmpty() || log.failures().stream().anyMatch(FailedTask::outOfMemory)) {
                return Optional.of(new FailureChain(
                                application,
                                stages,
                                last,
                                ErrorText.of(log.failureReason()),
                                last.get().load().start())
                        .explain("The application", Outcome.FAILED));
            }
        }
        return running()
                .filter(stage -> application.endSeen())
                .map(stage -> new FailureChain(
                                application,
                                stages,
                                Optional.of(stage),
                                ErrorText.of("it ended while tasks were running"),
                                stage.load().start())
                        .explain("The application", Outcome.KILLED));
    }

    private Optional<Failure> ofExitCode() {
        int code = application.endings().exitCode();
        String error = "the driver exited with code " + code;
        return code == 0
                ? Optional.empty()
                : Optional.of(new Failure(
                        Outcome.FAILED,
                        Failure.Cause.UNKNOWN,
                        "The application failed: " + error + ".",
                        List.of(),
                        error,
                        "",
                        List.of(error),
                        Optional.empty(),
                        ""));
    }

    private static boolean hasUnfinishedTasks(JudgedStage stage) {
        StageLog log = stage.facts().stage();
        return log.tasks().rows() > log.taskEnds() || log.count(TaskOutcome.SUCCEEDED) < log.declaredTasks();
    }

    private boolean isJobUnfinished(JudgedStage stage) {
        return plans.job(stage.facts().stage()).map(job -> job.ended() == 0).orElse(true);
    }
}
