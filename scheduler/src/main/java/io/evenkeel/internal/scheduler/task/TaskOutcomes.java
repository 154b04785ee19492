package io.evenkeel.internal.scheduler.task;

import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.shuffle.MapStatistics;
import io.evenkeel.internal.shuffle.MapStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Applies the end of an attempt to its task, its stage and its jobs. Confined to the scheduler's thread. */
final class TaskOutcomes {

    /**
     * The number of tries after failures that are not the task's fault, even if its own failure would end the job at
     * once.
     */
    private static final int MOST_MISHAPS = 4;

    private final DagScheduler dag;
    private final TaskScheduler tasks;
    private final ExecutorSlots executors;
    private final MapOutputTracker tracker;
    private final OutputCommitCoordinator coordinator;
    private final SchedulingSettings settings;
    private final Decisions decisions;

    TaskOutcomes(
            DagScheduler dag,
            TaskScheduler tasks,
            ExecutorSlots executors,
            MapOutputTracker tracker,
            OutputCommitCoordinator coordinator,
            SchedulingSettings settings,
            Decisions decisions) {
        this.dag = dag;
        this.tasks = tasks;
        this.executors = executors;
        this.tracker = tracker;
        this.coordinator = coordinator;
        this.settings = settings;
        this.decisions = decisions;
    }

    /** Handles a successful attempt. Whether it counts depends on what has happened since its launch. */
    void succeeded(SchedulerEvent.TaskSucceeded success) {
        Optional<MapStatus> output = success.output();
        Optional<RunningAttempt> ended = tasks.end(success.attempt(), success.executor());
        if (ended.isEmpty()) {
            output.ifPresent(this::dropUnlessRegistered);
            return;
        }
        RunningAttempt run = ended.get();
        StageState stage = run.stage();
        if (stage instanceof MapStageState map) {
            mapSucceeded(run, map, output, success.counted());
        } else if (stage instanceof ResultStageState result) {
            resultSucceeded(run, result);
        }
        release(run);
    }

    private boolean counts(RunningAttempt run) {
        StageState stage = run.stage();
        return dag.isLive(stage)
                && stage.isMissing(run.task().partition())
                && stage.accepts(run.set())
                && run.isOfCurrentCut();
    }

    private void mapSucceeded(
            RunningAttempt run, MapStageState stage, Optional<MapStatus> output, Optional<MapStatistics> counted) {
        Optional<String> defect = defect(run, stage, output);
        if (defect.isPresent()) {
            failed(run, new TaskFailure.Failed(ErrorCode.INTERNAL, true, defect.get(), ""));
        } else if (counts(run)) {
            stage.outputs().register(output.orElseThrow(), counted);
            List<TaskAttemptId> settled = stage.reading().mustHold(run.task().partition()) ? hold(run) : List.of();
            RoutingChecksums.Change change = routingChange(stage, run.task().partition(), counted);
            boolean isNewVersion = !stage.isRepeatable() || change != RoutingChecksums.Change.NONE;
            decisions.add(new Decision.AcceptMapOutput(output.orElseThrow(), isNewVersion));
            settled.forEach(attempt -> decisions.add(new Decision.AcceptUpdates(run.job(), attempt)));
            done(run);
            if (stage.isDone()) {
                stage.resetFetchFailures();
                dag.close(stage, StageOutcome.SUCCEEDED, "");
            }
            if (change == RoutingChecksums.Change.MOVED) {
                dag.rollBackReaders(stage);
            }
        } else {
            output.ifPresent(this::dropUnlessRegistered);
        }
    }

    private static RoutingChecksums.Change routingChange(
            MapStageState stage, PartitionIndex task, Optional<MapStatistics> counted) {
        // The readers of an auxiliary shuffle are siblings, which are all rerun in any case.
        if (counted.isEmpty() || stage.spec().output().isOfParts()) {
            return RoutingChecksums.Change.NONE;
        }
        return stage.outputs()
                .routingChecksums()
                .replace(
                        task,
                        counted.get().routingChecksum(),
                        stage.reading().reads().isSibling(task),
                        stage.isDone());
    }

    private static Optional<String> defect(RunningAttempt run, MapStageState stage, Optional<MapStatus> output) {
        if (output.isEmpty()) {
            return Optional.of(run.id() + " succeeded without reporting what it wrote");
        }
        MapStatus status = output.get();
        boolean fits = status.shuffle().equals(stage.spec().output())
                && status.map().value() == run.task().partition().value()
                && status.attempt().equals(run.id())
                && status.executor().equals(run.executor());
        return fits ? Optional.empty() : Optional.of(run.id() + " reports an output that is not its own: " + status);
    }

    private void resultSucceeded(RunningAttempt run, ResultStageState stage) {
        PartitionIndex partition = run.task().partition();
        boolean published = coordinator
                .holder(stage.spec().id(), partition)
                .map(holder -> holder.equals(run.id()))
                .orElse(true);
        if (published && counts(run)) {
            stage.accept(partition);
            for (TaskAttemptId attempt : stage.reading().mustHold(partition) ? hold(run) : List.of(run.id())) {
                decisions.add(new Decision.AcceptResult(stage.job(), attempt.partition(), attempt));
            }
            done(run);
        }
    }

    /** Returns the attempts that count now: those of all siblings, or none. */
    private List<TaskAttemptId> hold(RunningAttempt run) {
        decisions.add(new Decision.HoldAttempt(run.id()));
        return run.stage().reading().hold(run.id());
    }

    private void done(RunningAttempt run) {
        run.set().recordDuration(tasks.nowMillis() - run.startMillis());
        List<RunningAttempt> late = run.stage().done(run.task().partition());
        if (!late.isEmpty()) {
            tasks.cancel(late, "another attempt was faster: " + run.id());
        }
    }

    private void dropUnlessRegistered(MapStatus status) {
        if (executors.isLiving(status.executor()) && !tracker.isRegistered(status)) {
            decisions.add(new Decision.DropMapOutput(status));
        }
    }

    /** Handles an attempt that ended without a result. */
    void failed(TaskAttemptId attempt, ExecutorId executor, TaskFailure failure) {
        tasks.end(attempt, executor).ifPresent(run -> {
            coordinator.release(attempt);
            failed(run, failure);
            dag.ended(
                    attempt,
                    failure instanceof TaskFailure.GivenUp ? Optional.of(failure.message()) : Optional.empty());
        });
    }

    /**
     * A task that ran out of memory beside others is retried alone, with the limit of mishaps, since a retry may have to
     * share its executor too. One that had all of the memory is only retried if there is another executor.
     */
    private void failed(RunningAttempt run, TaskFailure failure) {
        if (failure instanceof TaskFailure.FetchFailure fetch) {
            fetchFailed(run, fetch);
        } else if (failure instanceof TaskFailure.Failed failed
                && dag.isLive(run.stage())
                && run.set().isActive()
                && !run.isCancelled()) {
            boolean isMishap = failed.isMishap();
            tasks.failedOn(run.executor());
            int failures = isMishap
                    ? run.task().countMishap(run.executor())
                    : run.task().countFailure(run.executor());
            int most = isMishap ? Math.max(MOST_MISHAPS, settings.maxTaskFailures()) : settings.maxTaskFailures();
            boolean isOutOfMemory = failed.code() == ErrorCode.OUT_OF_MEMORY;
            if (isOutOfMemory && run.hasSharedExecutor() && failures < Math.max(MOST_MISHAPS, most)) {
                run.set().makeExclusive(run.task());
            } else if (!failed.retryable() || (isOutOfMemory && executors.areAll(Set.of(run.executor())))) {
                boolean wasAlone = run.set().isExclusive(run.task()) && !run.hasSharedExecutor();
                String alone = wasAlone ? ", which ran no other task" : "";
                String message = place(run) + alone + ": " + failed.message();
                dag.failJobsThatNeed(run.stage(), failed.code(), message, Optional.of(run.id()));
            } else if (failures >= most) {
                String times = failures == 1
                        ? ""
                        : "the task failed " + failures + " times (" + SchedulingSettings.MAX_TASK_FAILURES.key()
                                + "), the last time with: ";
                String message = place(run) + ": " + times + failed.message();
                dag.failJobsThatNeed(run.stage(), failed.code(), message, Optional.of(run.id()));
            }
        }
    }

    private static String place(RunningAttempt run) {
        return run.stage() + ", " + run.id() + " on " + run.executor();
    }

    /**
     * Marks the unreadable output as lost, and restarts the stage when it is recomputed. When that happens to a stage a
     * second time in a row, all its inputs on that executor are marked as lost: a dead disk would otherwise cost a
     * stage attempt per file or shuffle. Other inputs whose rows may move are retained, because recomputing them can
     * fail the job. If they are unreadable too, that failure does not count. Nor does one that the loss of the
     * executor explains, whichever of the two is reported first.
     */
    private void fetchFailed(RunningAttempt run, TaskFailure.FetchFailure failure) {
        ShuffleId shuffle = failure.shuffle();
        tracker.unregister(shuffle, failure.map(), failure.mapAttempt())
                .ifPresent(output -> unreadable(shuffle, List.of(output)));
        StageState stage = run.stage();
        if (!dag.isLive(stage) || !run.set().isActive()) {
            return;
        }
        dag.close(stage, StageOutcome.FETCH_FAILED, failure.message());
        if (stage instanceof MapStageState map && !map.isRepeatable()) {
            tasks.cancel(stage.running(), stage + " is restarted: " + failure.message());
        }
        if (executors.isGone(failure.mapExecutor()) && run.reads(failure)) {
            return;
        }
        if (stage.takeIfSuspect(shuffle, failure.mapExecutor())) {
            unreadable(shuffle, failure.mapExecutor());
            return;
        }
        int failures = stage.countFetchFailure(failure.mapExecutor());
        if (failures > 1) {
            for (ShuffleId input : stage.spec().inputs()) {
                if (!input.equals(shuffle)
                        && tracker.find(input)
                                .filter(ShuffleOutputs::mayMoveRows)
                                .isPresent()) {
                    stage.suspect(input, failure.mapExecutor());
                } else {
                    unreadable(input, failure.mapExecutor());
                }
            }
        }
        if (failures >= settings.maxConsecutiveStageAttempts()) {
            String message =
                    place(run) + ": " + failures + " attempts of the stage in a row could not read their input ("
                            + SchedulingSettings.MAX_CONSECUTIVE_STAGE_ATTEMPTS.key() + "), the last one: "
                            + failure.message();
            dag.failJobsThatNeed(stage, ErrorCode.SHUFFLE_OUTPUT_LOST, message, Optional.of(run.id()));
        }
    }

    private void unreadable(ShuffleId shuffle, ExecutorId executor) {
        tracker.find(shuffle)
                .map(outputs -> outputs.unregister(executor))
                .filter(outputs -> !outputs.isEmpty())
                .ifPresent(outputs -> unreadable(shuffle, outputs));
    }

    private void unreadable(ShuffleId shuffle, List<MapStatus> outputs) {
        decisions.drop(outputs);
        lost(
                shuffle,
                outputs.stream()
                        .map(output -> new PartitionIndex(output.map().value()))
                        .toList());
    }

    /** Handles the loss of an executor, with its attempts and its map outputs. */
    void executorLost(ExecutorId executor) {
        if (!executors.lose(executor)) {
            return;
        }
        tasks.lost(executor);
        dag.stages().forEach(stage -> stage.discountFetchFailures(executor));
        tasks.endAll(executor).forEach(this::release);
        tracker.unregister(executor).forEach(this::lost);
    }

    /** A running attempt of the producing stage also computes the outputs that were lost meanwhile. */
    private void lost(ShuffleId shuffle, List<PartitionIndex> partitions) {
        StageState producer = dag.producerOf(shuffle);
        TaskSet active = producer == null ? null : producer.active();
        if (active != null) {
            partitions.forEach(active::require);
        }
    }

    private void release(RunningAttempt run) {
        coordinator.release(run.id());
        dag.ended(run.id());
    }
}
