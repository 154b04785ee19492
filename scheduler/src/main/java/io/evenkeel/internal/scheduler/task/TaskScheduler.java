package io.evenkeel.internal.scheduler.task;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.JobId;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.shuffle.MapStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Assigns tasks to free slots, in the order of jobs. An attempt that waits lends its slot to a job that has no running
 * task, since that job may be what it waits for.
 *
 * <p>A task that is to run alone comes before all others. It reserves the slots of one executor as they become free, and
 * starts when it has them all. If all running attempts wait for a long time, possibly for this task, it borrows a slot
 * instead. Confined to the scheduler's thread.
 */
final class TaskScheduler {

    /** The number of pending tasks whose preferred locations are checked. */
    private static final int MOST_LOOKED_AT = 1000;

    /** If all running attempts are blocked for this long, they are probably in a deadlock. */
    static final long DEADLOCK_MILLIS = 10_000;

    private final ExecutorSlots executors;
    private final MapOutputTracker tracker;
    private final OutputCommitCoordinator coordinator;
    private final TaskLocality places;
    private final SchedulingSettings settings;
    private final Decisions decisions;
    private final Map<TaskAttemptId, RunningAttempt> running = new LinkedHashMap<>();
    /** The pool of each running job; only under fair scheduling. */
    private final Map<JobId, String> pools = new HashMap<>();

    private final FailingExecutors failing;
    private Set<TaskAttemptId> waiting = Set.of();
    /** The time of the first of the consecutive reports that all running attempts are blocked. */
    private OptionalLong blockedSinceMillis = OptionalLong.empty();

    private boolean seemsDeadlocked;
    private long nowMillis;

    TaskScheduler(
            ExecutorSlots executors,
            MapOutputTracker tracker,
            OutputCommitCoordinator coordinator,
            TaskLocality places,
            SchedulingSettings settings,
            Decisions decisions) {
        this.executors = executors;
        this.tracker = tracker;
        this.coordinator = coordinator;
        this.places = places;
        this.settings = settings;
        this.failing = new FailingExecutors(settings.exclusion());
        this.decisions = decisions;
    }

    int runningCount() {
        return running.size();
    }

    /** Fills free slots: stage by stage in the order given, or, where pools share them, in turns. */
    void launch(Map<StageState, JobId> stages) {
        Map<ExecutorId, Integer> reserved = new HashMap<>();
        stages.forEach((stage, job) -> launchExclusive(stage, job, reserved));
        if (settings.pools().isFair() && stages.size() > 1) {
            launchInTurns(stages);
        }
        stages.forEach(this::launch);
        reserved.forEach(executors::giveBack);
    }

    /** Gives each task that is to run alone an idle executor, or else reserves the free slots of the least busy one. */
    private void launchExclusive(StageState stage, JobId job, Map<ExecutorId, Integer> reserved) {
        TaskSet set = stage.active();
        if (set == null) {
            return;
        }
        for (Task task : set.pendingExclusive()) {
            if (isLaunchable(task) && tracker.areComplete(stage.spec().inputs())) {
                executors.choose(excluded(), Set.of()).ifPresent(executor -> {
                    if (executors.isIdle(executor) && !hasBorrower(executor)) {
                        launch(job, task, executor, executors.takeAll(executor), false);
                    } else {
                        reserved.put(executor, executors.takeAll(executor));
                    }
                });
                if (seemsDeadlocked && task.running().isEmpty()) {
                    lender().ifPresent(executor -> launch(job, task, executor, 0, false));
                }
            }
        }
    }

    private boolean hasBorrower(ExecutorId executor) {
        return running.values().stream()
                .anyMatch(run -> run.isBorrowed() && run.executor().equals(executor));
    }

    private void launch(StageState stage, JobId job) {
        TaskSet set = stage.active();
        if (set != null && executors.free() == 0 && !waiting.isEmpty()) {
            borrow(set, job);
        }
        if (set != null
                && executors.free() > 0
                && tracker.areComplete(stage.spec().inputs())) {
            launchNear(set, job);
            for (Task task : set.pending(executors.free(), this::goesAnywhere)) {
                launch(job, task, Set.of(), false);
            }
            // a copy goes to another executor, where there is one;
            // it must not read parts of other rows than the siblings of the task that it copies
            boolean copied = !stage.reading().isStale(tracker);
            for (Task task : set.slow()) {
                if (copied && isLaunchable(task)) {
                    launch(job, task, executors.areAll(task.runningOn()) ? Set.of() : task.runningOn(), true);
                }
            }
        }
    }

    /** Assigns slots one at a time to the pool that is first in fair order; jobs within a pool are served FIFO. */
    private void launchInTurns(Map<StageState, JobId> stages) {
        Map<String, Deque<Map.Entry<StageState, JobId>>> waitingByPool = new LinkedHashMap<>();
        stages.entrySet()
                .forEach(stage -> waitingByPool
                        .computeIfAbsent(poolOf(stage.getValue()), pool -> new ArrayDeque<>())
                        .add(stage));
        Map<String, Integer> runningByPool = new HashMap<>();
        running.values().forEach(run -> runningByPool.merge(poolOf(run.job()), 1, Integer::sum));
        while (executors.free() > 0 && !waitingByPool.isEmpty()) {
            String next = null;
            for (String pool : waitingByPool.keySet()) {
                if (next == null
                        || settings.pools()
                                .pool(pool)
                                .isBefore(
                                        runningByPool.getOrDefault(pool, 0),
                                        settings.pools().pool(next),
                                        runningByPool.getOrDefault(next, 0))) {
                    next = pool;
                }
            }
            String pool = Objects.requireNonNull(next);
            Deque<Map.Entry<StageState, JobId>> ofPool = Objects.requireNonNull(waitingByPool.get(pool));
            if (launchOne(ofPool.getFirst().getKey(), ofPool.getFirst().getValue())) {
                runningByPool.merge(pool, 1, Integer::sum);
            } else {
                ofPool.removeFirst();
                if (ofPool.isEmpty()) {
                    waitingByPool.remove(pool);
                }
            }
        }
    }

    private boolean launchOne(StageState stage, JobId job) {
        TaskSet set = stage.active();
        if (set == null || !tracker.areComplete(set.stage().spec().inputs())) {
            return false;
        }
        int before = running.size();
        set.pending(1, this::goesAnywhere).forEach(task -> launch(job, task, Set.of(), false));
        return running.size() > before;
    }

    private String poolOf(JobId job) {
        return pools.getOrDefault(job, PoolSettings.DEFAULT_POOL);
    }

    /** A job belongs to a pool as long as it runs. */
    void join(JobId job, String pool) {
        if (settings.pools().isFair()) {
            pools.put(job, pool);
        }
    }

    void leave(JobId job) {
        pools.remove(job);
    }

    /** Records a task that failed by its own or its executor's fault. */
    void failedOn(ExecutorId executor) {
        if (failing.failed(executor, nowMillis)) {
            decisions.add(
                    new Decision.ExecutorExcluded(executor, settings.exclusion().maxFailures()));
        }
    }

    void lost(ExecutorId executor) {
        failing.lost(executor);
    }

    /** Returns the excluded executors; none if all would be excluded. */
    private Set<ExecutorId> excluded() {
        if (!settings.exclusion().isEnabled()) {
            return Set.of();
        }
        Set<ExecutorId> excluded = executors.living(executor -> failing.isExcluded(executor, nowMillis));
        return executors.areAll(excluded) ? Set.of() : excluded;
    }

    /** Returns whether a task can be launched and is not in a locality wait. */
    private boolean goesAnywhere(Task task) {
        if (!fitsOneSlot(task)) {
            return false;
        } else if (settings.placeWaitMillis() == 0
                || executors.count() < 2
                || task.set().stage().reading().reads().isAdapted()) {
            return true;
        }
        Set<ExecutorId> excluded = excluded();
        boolean mayComeThere = task.holders(places).stream()
                .anyMatch(holder -> executors.isLiving(holder)
                        && !excluded.contains(holder)
                        && !task.failedOn().contains(holder));
        return !mayComeThere || nowMillis - task.waitsSince(nowMillis) >= settings.placeWaitMillis();
    }

    /** Launches first the tasks that have a free slot at a preferred location. */
    private void launchNear(TaskSet set, JobId job) {
        if (executors.count() < 2 || set.stage().reading().reads().isAdapted()) {
            return;
        }
        for (Task task : set.pending(MOST_LOOKED_AT, this::fitsOneSlot)) {
            Set<ExecutorId> holders = task.holders(places);
            if (!holders.isEmpty()) {
                executors.chooseOf(holders, task.failedOn(), excluded()).ifPresent(near -> {
                    executors.take(near);
                    launch(job, task, near, 1, false);
                });
                if (executors.free() == 0) {
                    return;
                }
            }
        }
    }

    /** Records which attempts wait. */
    void lend(Set<TaskAttemptId> attempts, long millis) {
        waiting = attempts;
        if (attempts.containsAll(running.keySet())) {
            long since = blockedSinceMillis.orElse(millis);
            blockedSinceMillis = OptionalLong.of(since);
            seemsDeadlocked = millis - since >= DEADLOCK_MILLIS;
        } else {
            noteProgress();
        }
    }

    private void noteProgress() {
        blockedSinceMillis = OptionalLong.empty();
        seemsDeadlocked = false;
    }

    private void borrow(TaskSet set, JobId job) {
        if (!tracker.areComplete(set.stage().spec().inputs())
                || running.values().stream().anyMatch(run -> run.job().equals(job))) {
            return;
        }
        lender().ifPresent(executor ->
                set.pending(1, this::fitsOneSlot).forEach(task -> launch(job, task, executor, 0, false)));
    }

    /** Returns the executor of a waiting attempt, unless all of these have lent their slots. */
    private Optional<ExecutorId> lender() {
        List<RunningAttempt> lenders = running.values().stream()
                .filter(run -> waiting.contains(run.id()))
                .toList();
        long borrowed =
                running.values().stream().filter(RunningAttempt::isBorrowed).count();
        return lenders.size() > borrowed ? Optional.of(lenders.get(0).executor()) : Optional.empty();
    }

    private boolean fitsOneSlot(Task task) {
        return isLaunchable(task) && !task.set().isExclusive(task);
    }

    /** Returns false while an attempt holds the right to commit the task's partition. */
    boolean isLaunchable(Task task) {
        return !coordinator.isHeld(task.set().stage().spec().id(), task.partition());
    }

    private void launch(JobId job, Task task, Set<ExecutorId> forbidden, boolean speculative) {
        Set<ExecutorId> excluded = excluded();
        Set<ExecutorId> notThese = forbidden;
        if (!excluded.isEmpty()) {
            notThese = new LinkedHashSet<>(forbidden);
            notThese.addAll(excluded);
        }
        Optional<ExecutorId> chosen = executors.choose(notThese, task.failedOn());
        if (chosen.isPresent()) {
            executors.take(chosen.get());
            launch(job, task, chosen.get(), 1, speculative);
        }
    }

    private void launch(JobId job, Task task, ExecutorId executor, int slots, boolean speculative) {
        Map<ShuffleId, List<MapStatus>> inputs = task.set().inputs(tracker);
        RunningAttempt run = new RunningAttempt(task.nextAttempt(), task, job, executor, slots, inputs, nowMillis);
        noteSharing(run);
        noteProgress();
        running.put(run.id(), run);
        task.set().started(run);
        Optional<TaskReadSpec> slice = task.set().stage().reading().reads().slice(task.partition());
        decisions.add(new Decision.LaunchTask(job, run.id(), executor, speculative, slice, inputs));
    }

    /** Marks a new attempt and those on its executor, if there are any, as having shared it. */
    private void noteSharing(RunningAttempt run) {
        for (RunningAttempt other : running.values()) {
            if (other.executor().equals(run.executor())) {
                other.shareExecutor();
                run.shareExecutor();
            }
        }
    }

    /** Ends an attempt, unless it has ended before. */
    Optional<RunningAttempt> end(TaskAttemptId attempt, ExecutorId executor) {
        RunningAttempt run = running.get(attempt);
        if (run == null || !run.executor().equals(executor)) {
            return Optional.empty();
        }
        running.remove(attempt);
        executors.giveBack(executor, run.slots());
        run.set().ended(run);
        return Optional.of(run);
    }

    /** Ends every attempt on an executor that is gone. */
    List<RunningAttempt> endAll(ExecutorId executor) {
        List<RunningAttempt> lost = new ArrayList<>();
        for (RunningAttempt run : running.values()) {
            if (run.executor().equals(executor)) {
                lost.add(run);
            }
        }
        for (RunningAttempt run : lost) {
            running.remove(run.id());
            run.set().ended(run);
        }
        return lost;
    }

    /** Asks attempts to stop; each is asked once. */
    void cancel(Collection<RunningAttempt> attempts, String reason) {
        for (RunningAttempt run : new LinkedHashSet<>(attempts)) {
            if (run.cancel()) {
                decisions.add(new Decision.CancelTask(run.id(), run.executor(), reason));
            }
        }
    }

    /** Answers whether an attempt may publish; sends nothing to an executor that is gone. */
    void answerCommit(TaskAttemptId attempt, ExecutorId executor) {
        if (!executors.isLiving(executor)) {
            return;
        }
        String denial = denial(attempt, executor);
        decisions.add(new Decision.AnswerCommit(attempt, executor, denial.isEmpty(), denial));
    }

    private String denial(TaskAttemptId attempt, ExecutorId executor) {
        RunningAttempt run = running.get(attempt);
        if (run == null || !run.executor().equals(executor)) {
            return attempt + " is not known to run on " + executor;
        }
        boolean holds = coordinator
                .holder(attempt.stage(), attempt.partition())
                .filter(attempt::equals)
                .isPresent();
        if (!run.set().isActive() && !holds) {
            return run.stage() + " runs in a later attempt, or has ended";
        }
        if (run.task().isDone()) {
            return "another attempt has committed " + attempt.partition();
        }
        if (!run.set().isOfCurrentGeneration() || !run.isOfCurrentCut()) {
            return "the rows that " + attempt + " has read are no longer valid";
        }
        return coordinator.grant(attempt) ? "" : "another attempt is committing " + attempt.partition();
    }

    long nowMillis() {
        return nowMillis;
    }

    /** Advances the time, and looks for tasks that run unusually long. */
    void tick(long millis, Collection<StageState> stages) {
        nowMillis = Math.max(nowMillis, millis);
        if (settings.speculation()) {
            for (StageState stage : stages) {
                TaskSet set = stage.active();
                if (set != null) {
                    set.findSlow(nowMillis, settings);
                }
            }
        }
    }
}
