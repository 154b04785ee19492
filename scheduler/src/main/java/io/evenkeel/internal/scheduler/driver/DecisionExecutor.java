package io.evenkeel.internal.scheduler.driver;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.JobId;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.event.EventDetail;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.scheduler.dag.PlannedJob;
import io.evenkeel.internal.scheduler.dag.PlannedStage;
import io.evenkeel.internal.scheduler.job.Accumulations;
import io.evenkeel.internal.scheduler.job.DecidedReads;
import io.evenkeel.internal.scheduler.job.RunningJob;
import io.evenkeel.internal.scheduler.job.ShuffleCounts;
import io.evenkeel.internal.scheduler.job.StageBytes;
import io.evenkeel.internal.scheduler.task.Decision;
import io.evenkeel.internal.scheduler.task.ExclusionSettings;
import io.evenkeel.internal.scheduler.task.StageOutcome;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.task.TaskDescription;
import io.evenkeel.internal.task.TaskOutcome;
import io.evenkeel.stats.Accumulator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Carries out the scheduler's decisions: starts and cancels attempts, answers commits, hands results to jobs, deletes
 * unused outputs, and publishes events.
 *
 * <p>Confined to the driver's loop.
 */
final class DecisionExecutor {

    /** How many failures are remembered, so that the one that ended a job can be shown with its stack. */
    private static final int REMEMBERED_FAILURES = 1000;

    private final EventBus events;
    private final StageBytes stages;
    private final Accumulations accumulations;
    private final ExecutorBlocks blocks;
    private final RunningAttempts attempts;
    private final ShuffleCounts counts;
    private final DecidedReads readings;
    private final Map<ExecutorId, ExecutorHandle> executors = new LinkedHashMap<>();
    private final Map<JobId, RunningJob> jobs = new LinkedHashMap<>();
    private final Map<TaskAttemptId, CompletableFuture<Boolean>> commits = new HashMap<>();
    private final Map<TaskAttemptId, EncodedRows> answers = new HashMap<>();
    private final Map<TaskAttemptId, JobId> launchedFor = new HashMap<>();
    private final Map<TaskAttemptId, FailedAttempt> failures = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<TaskAttemptId, FailedAttempt> eldest) {
            return size() > REMEMBERED_FAILURES;
        }
    };

    DecisionExecutor(
            EventBus events, StageBytes stages, ExecutorBlocks blocks, ShuffleCounts counts, DecidedReads readings) {
        this.counts = counts;
        this.readings = readings;
        this.blocks = blocks;
        this.events = events;
        this.stages = stages;
        this.accumulations = new Accumulations(stages);
        this.attempts = new RunningAttempts(events, stages);
    }

    void added(ExecutorHandle executor) {
        executors.put(executor.id(), executor);
    }

    /** Returns the live executors. */
    List<ExecutorHandle> executors() {
        return List.copyOf(executors.values());
    }

    /** Returns the executors that cache partitions which a task reads. */
    Set<ExecutorId> holders(StageId stage, TaskReadSpec task) {
        Set<ExecutorId> holders = new LinkedHashSet<>();
        for (BlockId block : stages.kept(stage, task)) {
            holders.addAll(blocks.holders(block));
        }
        return holders;
    }

    /** Returns whether any attempt runs. */
    boolean isBusy() {
        return !attempts.isEmpty();
    }

    /** Periodically publishes the progress of attempts. */
    void tellProgress() {
        attempts.tellProgress(executors);
    }

    void lost(ExecutorId executor, String reason) {
        executors.remove(executor);
        attempts.lost(executor, reason);
    }

    void started(RunningJob job, PlannedJob plan) {
        jobs.put(job.id(), job);
        int tasks = 0;
        for (PlannedStage stage : plan.stages()) {
            if (stage.isAhead()) {
                continue;
            }
            tasks += stage.spec().id().equals(job.resultStage())
                    ? plan.graph().partitions().size()
                    : stage.spec().tasks();
        }
        events.publish(new EngineEvent.JobStarted(job.id(), job.description(), plan.describe(), tasks));
    }

    List<JobId> jobs() {
        return List.copyOf(jobs.keySet());
    }

    /** Registers an attempt's pending commit request. */
    void asked(TaskAttemptId attempt, CompletableFuture<Boolean> answer) {
        commits.put(attempt, answer);
    }

    /** Retains the result of a finished attempt until the scheduler has accepted or rejected it. */
    void ended(AttemptEnded ended) {
        attempts.ended(ended);
        TaskAttemptId attempt = ended.attempt();
        TaskOutcome outcome = ended.outcome();
        if (outcome instanceof TaskOutcome.Answered answered) {
            answers.put(attempt, answered.answer());
            accumulations.ended(attempt, answered.added());
        } else if (outcome instanceof TaskOutcome.Mapped mapped) {
            accumulations.ended(attempt, mapped.added());
            counts.ended(attempt, mapped.statistics());
        } else if (ended.failure() != null) {
            failures.put(attempt, ended.failure());
            blocks.settled(attempt);
        }
    }

    /** Releases a shuffle that is no longer read. */
    void released(ShuffleId shuffle) {
        counts.released(shuffle);
        blocks.released(shuffle);
    }

    void forget(TaskAttemptId attempt) {
        answers.remove(attempt);
        launchedFor.remove(attempt);
        accumulations.forget(attempt);
        counts.forget(attempt);
        blocks.settled(attempt);
        commits.remove(attempt);
    }

    void carryOut(Decision decision) {
        if (decision instanceof Decision.LaunchTask launch) {
            launch(launch);
        } else if (decision instanceof Decision.CancelTask cancel) {
            ExecutorHandle executor = executors.get(cancel.executor());
            if (executor != null) {
                executor.cancel(cancel.attempt(), cancel.reason());
            }
        } else if (decision instanceof Decision.AnswerCommit answer) {
            CompletableFuture<Boolean> waiting = commits.remove(answer.attempt());
            if (waiting != null) {
                waiting.complete(answer.granted());
            }
        } else if (decision instanceof Decision.AcceptResult accepted) {
            accept(accepted);
        } else if (decision instanceof Decision.HoldAttempt held) {
            hold(held.attempt());
        } else if (decision instanceof Decision.AcceptUpdates accepted) {
            settle(accumulations.acceptedHeld(accepted.attempt()), jobs.get(accepted.job()));
        } else if (decision instanceof Decision.AcceptMapOutput accepted) {
            TaskAttemptId attempt = accepted.output().attempt();
            settle(accumulations.accepted(attempt), jobs.get(launchedFor.get(attempt)));
            if (accepted.isNewVersion()) {
                blocks.changed(accepted.output().shuffle());
            }
            blocks.accepted(accepted.output().attempt());
            counts.accepted(accepted.output());
        } else if (decision instanceof Decision.DropMapOutput drop) {
            drop(drop.output());
        } else if (decision instanceof Decision.JobSucceeded succeeded) {
            end(succeeded.job(), new RunningJob.Succeeded(), Optional.empty(), null);
        } else if (decision instanceof Decision.JobFailed failed) {
            EventDetail detail = failed.cause()
                    .map(failures::get)
                    .map(cause -> cause.detail(failed.message()))
                    .orElseGet(() -> new EventDetail.Failure(failed.message(), "", null));
            end(failed.job(), new RunningJob.Failed(failure(failed)), Optional.of(failed.code()), detail);
        } else {
            notice(decision);
        }
    }

    private void launch(Decision.LaunchTask launch) {
        ExecutorHandle executor = executors.get(launch.executor());
        if (executor == null) {
            return; // lost meanwhile; the scheduler learns of that next
        }
        attempts.started(launch);
        launchedFor.put(launch.attempt(), launch.job());
        blocks.started(launch.attempt(), launch.executor());
        StageId stage = launch.attempt().stage();
        try {
            TaskReadSpec slice = launch.slice().orElse(null);
            int planned = slice == null ? launch.attempt().partition().value() : slice.partition();
            executor.launch(new TaskDescription(
                    launch.job(),
                    launch.attempt(),
                    stages.program(stage, planned),
                    stages.split(stage, planned),
                    slice,
                    launch.inputs(),
                    stages.stackBytes(stage)));
        } catch (RuntimeException e) {
            executor.refuse(launch.attempt(), e);
        }
    }

    /** Has the thread that waits for a job call the program's functions that merge accumulators. */
    private static void settle(List<Accumulator> unsettled, @Nullable RunningJob job) {
        if (!unsettled.isEmpty() && job != null) {
            job.tell(new RunningJob.Counted(unsettled));
        }
    }

    private void hold(TaskAttemptId attempt) {
        accumulations.hold(attempt);
        RunningJob job = jobs.get(launchedFor.get(attempt));
        EncodedRows answer = answers.remove(attempt);
        if (job != null && answer != null) {
            blocks.accepted(attempt);
            job.hold(attempt.partition(), answer);
        }
    }

    private void accept(Decision.AcceptResult accepted) {
        RunningJob job = jobs.get(accepted.job());
        EncodedRows answer = answers.get(accepted.attempt());
        if (answer == null) {
            settle(accumulations.acceptedHeld(accepted.attempt()), job);
            if (job != null) {
                job.answerHeld(accepted.partition());
            }
            return;
        }
        settle(accumulations.accepted(accepted.attempt()), job);
        blocks.accepted(accepted.attempt());
        if (job != null) {
            job.answer(accepted.partition(), answer);
        }
    }

    private void drop(MapStatus output) {
        ExecutorHandle executor = executors.get(output.executor());
        if (executor != null) {
            executor.drop(output);
        }
    }

    private void end(JobId id, RunningJob.News news, Optional<ErrorCode> error, @Nullable EventDetail detail) {
        RunningJob job = jobs.remove(id);
        if (job == null) {
            return;
        }
        accumulations.stageEnded(job.resultStage());
        stages.remove(job.resultStage());
        events.publish(new EngineEvent.JobEnded(id, error, System.nanoTime() - job.startNanos()), detail);
        job.tell(news);
        if (jobs.isEmpty()) {
            failures.clear();
            launchedFor.clear();
        }
    }

    private EngineException failure(Decision.JobFailed failed) {
        FailedAttempt cause = failed.cause().map(failures::get).orElse(null);
        RunningJob job = jobs.get(failed.job());
        String name = failed.job().toString();
        StringBuilder message = new StringBuilder(failed.message());
        if (job != null && failed.message().startsWith(name)) {
            message.insert(name.length(), " (" + job.description() + ")");
        }
        if (cause != null && cause.recordAtHand() != null) {
            message.append("; current record: ").append(cause.recordAtHand());
        }
        return new EngineException(failed.code(), message.toString(), cause == null ? null : cause.cause());
    }

    private void notice(Decision decision) {
        if (decision instanceof Decision.ExecutorExcluded excluded) {
            LoggerFactory.getLogger(DecisionExecutor.class)
                    .warn(
                            "{} is temporarily excluded from scheduling ({}): {} have failed there",
                            excluded.executor(),
                            ExclusionSettings.TIMEOUT.key(),
                            excluded.failures());
        } else if (decision instanceof Decision.ReadDecided decided) {
            readings.decided(decided);
        } else if (decision instanceof Decision.StageStarted started) {
            events.publish(new EngineEvent.StageStarted(
                    started.stage(), started.attempt(), stages.name(started.stage()), started.tasks()));
        } else if (decision instanceof Decision.StageEnded ended) {
            boolean isGood = ended.outcome() == StageOutcome.SUCCEEDED;
            if (isGood) {
                counts.written(ended.stage());
            }
            events.publish(new EngineEvent.StageEnded(
                    ended.stage(), ended.attempt(), isGood ? Optional.empty() : Optional.of(ended.reason())));
        } else if (decision instanceof Decision.StageSkipped skipped) {
            events.publish(new EngineEvent.StageSkipped(skipped.stage(), stages.tasks(skipped.stage())));
        }
    }

    /** Ends all jobs without the scheduler: it has failed, or the session is over. */
    void failAll(ErrorCode code, String message) {
        commits.values().forEach(waiting -> waiting.complete(false));
        commits.clear();
        attempts.giveUpAll(message);
        for (RunningJob job : List.copyOf(jobs.values())) {
            String text = job.id() + " (" + job.description() + ") ended: " + message;
            end(
                    job.id(),
                    new RunningJob.Failed(new EngineException(code, text)),
                    Optional.of(code),
                    new EventDetail.Failure(text, "", null));
        }
    }
}
