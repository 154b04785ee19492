package io.evenkeel.internal.scheduler.local;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.BlockStore;
import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.internal.exec.broadcast.ExecutorBroadcasts;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.scheduler.driver.AttemptEnded;
import io.evenkeel.internal.scheduler.driver.ExecutorHandle;
import io.evenkeel.internal.scheduler.driver.FailedAttempt;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.format.ShuffleFiles;
import io.evenkeel.internal.task.ExecutorServices;
import io.evenkeel.internal.task.RunningFunction;
import io.evenkeel.internal.task.TaskDescription;
import io.evenkeel.internal.task.TaskOutcome;
import io.evenkeel.internal.task.TaskRun;
import io.evenkeel.stats.TaskMetrics;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An executor in the driver's JVM: slots that run tasks on threads of their own, with memory and directories of its
 * own. It can be killed, and then behaves like a dead process: its tasks report nothing more, its files can't be read.
 *
 * <p>A cancelled task that does not end is interrupted repeatedly and finally abandoned: its end is reported, and
 * another thread takes its slot. Its later result is reported too, for the driver to discard.
 *
 * <p>Thread-safe: one lock for the running tasks.
 */
public final class InProcessExecutor implements ExecutorHandle {

    /** How long a cancelled task may take to notice before its thread is interrupted, and between two interrupts. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /** An unreported end would block its job for ever, so the report is retried when the heap is short. */
    private static final int REPORT_TRIES = 10;

    private final ExecutorServices services;
    private final int slots;
    private final Consumer<AttemptEnded> reports;
    private final TaskThreads threads;
    private final InterruptTimer interrupts;
    private final Duration cancelTimeout;

    @GuardedBy("this")
    private final Map<TaskAttemptId, TaskRun> running = new HashMap<>();

    /** The abandoned attempts that still run. */
    @GuardedBy("this")
    private final Set<TaskAttemptId> givenUp = new HashSet<>();

    /** Never true again once it is false; what a task reports at that moment may still arrive. */
    private volatile boolean alive = true;

    private volatile boolean inHurry;

    /**
     * Starts the executor.
     *
     * @param reports receives the end of each attempt, mostly on the thread that ran it
     * @param cancelTimeout how long a task may continue after it was cancelled
     */
    public InProcessExecutor(
            ExecutorServices services,
            int slots,
            Consumer<AttemptEnded> reports,
            InterruptTimer interrupts,
            Duration cancelTimeout) {
        this.services = services;
        this.slots = slots;
        this.reports = reports;
        this.interrupts = interrupts;
        this.cancelTimeout = cancelTimeout;
        this.threads = new TaskThreads(services.executor(), slots);
        threads.execute(TaskRun::getReady);
    }

    /** Prepares for tasks from another process, on a separate thread. */
    public void expectSerializedTasks() {
        threads.execute(TaskRun::getReadyToDeserialize);
    }

    @Override
    public ExecutorId id() {
        return services.executor();
    }

    @Override
    public int slots() {
        return slots;
    }

    @Override
    public long memoryBytes() {
        return services.memory().executionBytes();
    }

    @Override
    public void drop(MapStatus output) {
        services.raw().deleted(output.indexFile());
        try {
            ShuffleFiles.delete(output, services.files(), services.groups());
        } catch (IOException e) {
            LoggerFactory.getLogger(InProcessExecutor.class)
                    .warn("{} stays until the executor ends", output.indexFile(), e);
        }
    }

    @Override
    public void drop(BroadcastId broadcast) {
        services.broadcasts().drop(broadcast);
    }

    ExecutorBroadcasts broadcasts() {
        return services.broadcasts();
    }

    @Override
    public BlockStore blocks() {
        return services.blocks();
    }

    ExecutorServices services() {
        return services;
    }

    boolean alive() {
        return alive;
    }

    @Override
    public synchronized boolean isRunningThis() {
        return running.values().stream().anyMatch(TaskRun::isRunningThis);
    }

    /** An attempt on one of the threads. */
    private final class Launched implements Runnable {

        private final TaskAttemptId attempt;
        private final TaskRun task;

        Launched(TaskAttemptId attempt, TaskRun task) {
            this.attempt = attempt;
            this.task = task;
        }

        @Override
        public void run() {
            TaskOutcome outcome;
            try {
                Thread.currentThread().setContextClassLoader(services.loader()); // an earlier task may have set another
                outcome = task.run();
            } catch (Throwable e) { // also from user code that is called to describe a failure
                outcome = new TaskOutcome.Failed(e, null, TaskMetrics.none());
            }
            forget(attempt);
            report(attempt, outcome);
        }
    }

    @Override
    public void launch(TaskDescription description) {
        TaskRun task = new TaskRun(description, services);
        synchronized (this) {
            running.put(description.attempt(), task);
            resize();
        }
        try {
            threads.execute(new Launched(description.attempt(), task));
        } catch (RejectedExecutionException e) {
            forget(description.attempt());
            refuse(description.attempt(), new EngineException(ErrorCode.EXECUTOR_LOST, id() + " is shut down", e));
        } catch (OutOfMemoryError e) {
            forget(description.attempt());
            refuse(
                    description.attempt(),
                    new EngineException(
                            ErrorCode.OUT_OF_MEMORY, id() + " cannot start a thread for the task: " + e, e));
        }
    }

    private synchronized void forget(TaskAttemptId attempt) {
        running.remove(attempt);
        givenUp.remove(attempt);
        resize();
    }

    /** Provides a thread for each slot, for each task that has one to itself, and for each abandoned task. */
    @GuardedBy("this")
    private void resize() {
        threads.resize(Math.max(slots, running.size()) + givenUp.size());
    }

    @Override
    public synchronized List<TaskAttemptId> waiting() {
        return running.entrySet().stream()
                .filter(entry -> entry.getValue().isWaiting())
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public @Nullable TaskMetrics progress(TaskAttemptId attempt, long nanos) {
        TaskRun task;
        synchronized (this) {
            task = running.get(attempt);
        }
        return task == null ? null : task.progress(nanos);
    }

    @Override
    public ThreadDump threadDump() {
        Map<TaskAttemptId, TaskRun> tasks;
        synchronized (this) {
            tasks = Map.copyOf(running);
        }
        Map<Long, TaskAttemptId> byThread = new HashMap<>();
        tasks.forEach((attempt, task) -> byThread.put(task.threadId(), attempt));
        return ThreadDump.ofThisJvm(byThread);
    }

    private void report(TaskAttemptId attempt, TaskOutcome outcome) {
        try {
            deliver(attempt, outcome);
        } catch (RuntimeException | Error e) {
            deliver(attempt, new TaskOutcome.Failed(AttemptEnded.undeliverable(attempt, e), null, outcome.metrics()));
        }
    }

    private void deliver(TaskAttemptId attempt, TaskOutcome outcome) {
        for (int left = REPORT_TRIES; alive && left > 0; left--) {
            try {
                FailedAttempt failure = outcome instanceof TaskOutcome.Failed failed ? FailedAttempt.of(failed) : null;
                reports.accept(new AttemptEnded(attempt, id(), outcome, failure));
                return;
            } catch (OutOfMemoryError e) {
                if (left == 1) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void refuse(TaskAttemptId attempt, RuntimeException problem) {
        report(attempt, new TaskOutcome.Failed(problem, null, TaskMetrics.none()));
    }

    /** If the task does not stop, its thread is interrupted and finally abandoned. */
    @Override
    public void cancel(TaskAttemptId attempt, String reason) {
        TaskRun task;
        synchronized (this) {
            task = running.get(attempt);
        }
        if (task != null) {
            task.cancel(reason);
            remindLater(attempt, task, System.nanoTime() + cancelTimeout.toNanos());
        }
    }

    @Override
    public void cancelAll(String reason) {
        List<TaskAttemptId> attempts;
        synchronized (this) {
            attempts = List.copyOf(running.keySet());
        }
        attempts.forEach(attempt -> cancel(attempt, reason));
    }

    private void remindLater(TaskAttemptId attempt, TaskRun task, long endNanos) {
        long left = Math.max(0, endNanos - System.nanoTime());
        interrupts.later(() -> remind(attempt, task, endNanos), Math.min(left, PATIENCE.toNanos()));
    }

    private void remind(TaskAttemptId attempt, TaskRun task, long endNanos) {
        synchronized (this) {
            if (running.get(attempt) != task) {
                return;
            }
        }
        task.interruptIfRunning();
        if (endNanos - System.nanoTime() > 0) {
            remindLater(attempt, task, endNanos);
        } else {
            giveUp(attempt, task);
        }
    }

    private void giveUp(TaskAttemptId attempt, TaskRun task) {
        String function = RunningFunction.of(task.stackTrace());
        synchronized (this) {
            if (!running.remove(attempt, task)) {
                return;
            }
            givenUp.add(attempt);
            resize();
        }
        log().warn("{} was cancelled and still runs; it is abandoned. It is in {}", attempt, function);
        FailedAttempt failure = FailedAttempt.givenUp(attempt, function, cancelTimeout);
        TaskOutcome outcome = new TaskOutcome.Failed(failure.cause(), null, TaskMetrics.none());
        if (alive) {
            reports.accept(new AttemptEnded(attempt, id(), outcome, failure));
        }
    }

    /** Simulates a crash: nothing more is reported, and its files are deleted. Idempotent. */
    void kill(String reason) {
        alive = false;
        stopTasks(reason);
        release();
    }

    private void release() {
        services.broadcasts().close();
        services.blocks().close();
        services.directories().close();
    }

    private void stopTasks(String reason) {
        List<TaskRun> tasks;
        synchronized (this) {
            tasks = List.copyOf(running.values());
        }
        tasks.forEach(task -> {
            task.cancel(reason);
            task.interruptIfRunning();
        });
        for (Runnable left : threads.stop()) {
            if (left instanceof Launched launched) {
                forget(launched.attempt);
            }
        }
    }

    @Override
    public void hurry() {
        inHurry = true;
    }

    @Override
    public void close() {
        stopTasks("the session is closed");
        if (!isRunningThis()) {
            awaitTasks(System.nanoTime());
        }
        alive = false;
        release();
    }

    private void awaitTasks(long startNanos) {
        try {
            while (!threads.awaitEnd(Math.min(PATIENCE.toNanos(), leftNanos(startNanos)))) {
                if (leftNanos(startNanos) <= 0 || areAllGivenUp()) {
                    tellWhatRuns();
                    return;
                }
                stopTasks("the session is closed");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private long leftNanos(long startNanos) {
        long patience = inHurry ? Math.min(PATIENCE.toNanos(), cancelTimeout.toNanos()) : cancelTimeout.toNanos();
        return startNanos + patience - System.nanoTime();
    }

    private synchronized boolean areAllGivenUp() {
        return running.isEmpty() && !givenUp.isEmpty();
    }

    private void tellWhatRuns() {
        Map<TaskAttemptId, TaskRun> left;
        synchronized (this) {
            left = Map.copyOf(running);
        }
        left.forEach((attempt, task) -> log().warn(
                        "{} still runs after its session was closed, in {}",
                        attempt,
                        RunningFunction.of(task.stackTrace())));
    }

    private static Logger log() {
        return LoggerFactory.getLogger(InProcessExecutor.class);
    }
}
