package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.task.TaskOutcome;
import io.evenkeel.internal.task.TaskRun;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.spark.TaskContext;
import org.apache.spark.TaskContext$;
import org.apache.spark.TaskKilledException;
import org.jspecify.annotations.Nullable;

/**
 * Runs an engine task on a thread of its own while Spark's task thread waits for it. The engine pushes records and Spark's
 * shuffle writer pulls them, so frames cross between the two in a short queue. The waiting thread also passes on Spark's
 * request to kill the task.
 *
 * <p>Thread-safe: one lock. {@link #emit} belongs to the engine's thread, all else to Spark's.
 */
final class TaskThread {

    private static final int BATCH_BYTES = 256 << 10;
    private static final int MAX_QUEUED_BATCHES = 2;
    private static final long KILL_CHECK_MILLIS = 100;

    private final TaskContext spark;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    // guarded by the lock
    private final Deque<List<Frame>> queued = new ArrayDeque<>();
    private boolean isStopped;
    private @Nullable TaskOutcome outcome;
    private boolean hasEnded;

    // confined to the engine's thread
    private List<Frame> batch = new ArrayList<>();
    private long batchBytes;

    // confined to Spark's thread
    private @Nullable TaskRun task;
    private @Nullable Thread thread;

    TaskThread(TaskContext spark) {
        this.spark = spark;
    }

    /** @param stackBytes the stack size that the task needs; 0 for the default */
    void start(TaskRun run, long stackBytes) {
        Thread started = new Thread(null, () -> run(run), Thread.currentThread().getName() + " (evenkeel)", stackBytes);
        started.setDaemon(true);
        started.start();
        task = run;
        thread = started;
    }

    private void run(TaskRun run) {
        TaskOutcome result = null;
        try {
            TaskContext$.MODULE$.setTaskContext(spark);
            result = run.run();
        } finally {
            lock.lock();
            try {
                if (result instanceof TaskOutcome.Mapped && !batch.isEmpty()) {
                    queued.add(batch);
                }
                outcome = result;
                hasEnded = true;
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    /** Passes a frame to Spark's thread; blocks while that thread is behind. */
    void emit(Frame frame) {
        batch.add(frame);
        batchBytes += frame.bytes().length + Frame.OVERHEAD_BYTES;
        if (batchBytes < BATCH_BYTES) {
            return;
        }
        lock.lock();
        try {
            while (queued.size() >= MAX_QUEUED_BATCHES && !isStopped) {
                changed.awaitUninterruptibly();
            }
            if (isStopped) {
                throw new EngineException(ErrorCode.TASK_CANCELLED, "the task was cancelled: Spark ended it");
            }
            queued.add(batch);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        batch = new ArrayList<>();
        batchBytes = 0;
    }

    /** Waits for the next frames; returns an empty list when the task has ended. */
    List<Frame> take() {
        lock.lock();
        try {
            while (true) {
                spark.killTaskIfInterrupted();
                List<Frame> next = queued.poll();
                if (next != null) {
                    changed.signalAll();
                    return next;
                } else if (hasEnded) {
                    return List.of();
                }
                boolean unused = changed.await(KILL_CHECK_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            throw new TaskKilledException("interrupted");
        } finally {
            lock.unlock();
        }
    }

    /** Returns the outcome, after {@link #take} has reported the end. */
    TaskOutcome outcome() {
        lock.lock();
        try {
            return Objects.requireNonNull(outcome, "the task's thread died");
        } finally {
            lock.unlock();
        }
    }

    /** Cancels the task if it still runs and waits for its thread, so that Spark can release what it reads. Idempotent. */
    void stop() {
        TaskRun running = task;
        Thread worker = thread;
        if (running == null || worker == null) {
            return;
        }
        task = null;
        running.cancel("Spark ended it");
        lock.lock();
        try {
            isStopped = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        running.interruptIfRunning();
        boolean wasInterrupted = false;
        while (worker.isAlive()) {
            try {
                worker.join();
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
