package io.evenkeel.internal.straggler;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs the slices of a split task on threads, and returns their outputs in order. One thread uses the task's own slot, and
 * others are added while the executor has idle slots. After these, a thread stands for each idle slot of another executor.
 * The task's thread detaches the slices and takes the outputs.
 *
 * <p>Thread-safe: one lock. {@link #next} and {@link #close} belong to the task's thread, which must close the pool.
 */
public final class SubtaskPool<S> implements AutoCloseable {

    /** How often a waiting task checks for idle slots and cancellation, and how long a thread waits for a slice. */
    private static final long PATIENCE_MILLIS = 10;

    /** The maximum number of finished slices per thread that may wait for a slower predecessor. */
    private static final int SLICES_PER_THREAD = 4;

    /** Detaches slices from the task's input. */
    @FunctionalInterface
    public interface Input<S> {

        /** Returns null after the last slice. */
        @Nullable
        S next() throws Exception;
    }

    /** Receives the output of one slice. */
    @FunctionalInterface
    public interface Output {

        /** Waits while the buffer is full, and throws once the pool is closed. */
        void emit(Object output, long bytes);
    }

    /** Processes slices, on one thread. */
    @FunctionalInterface
    public interface Worker<S> {
        void run(S slice, Output output) throws Exception;
    }

    /** Has another executor process slices. Used by one thread, which closes it. */
    public interface RemoteWorker<S> extends Worker<S>, AutoCloseable {

        /** Borrows the slot, and returns whether that has worked. */
        boolean open();

        /** Returns whether it must get no further slice. */
        boolean isSpent();

        @Override
        void close();
    }

    /**
     * The resource limits of a pool. Each thread may hold one further output.
     *
     * @param sliceBytes the buffered output of each slice
     * @param totalBytes all slices and their buffered output, which only the first slice may exceed
     * @param bytesOf returns the size of a slice itself
     */
    public record Limits<S>(int threads, long sliceBytes, long totalBytes, ToLongFunction<S> bytesOf) {}

    private final Limits<S> limits;
    private final ExecutorLoad load;
    private final Input<S> input;
    private final Supplier<Worker<S>> workers;
    private final Supplier<@Nullable RemoteWorker<S>> remoteWorkers;
    private final ThreadFactory threadFactory;
    private final Runnable checkCancelled;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition hasSlice = lock.newCondition();
    private final Condition hasOutput = lock.newCondition();
    private final Condition hasRoom = lock.newCondition();

    // guarded by the lock
    private final SliceQueue<S> queue;
    private int running;
    private int working;

    private volatile boolean isClosed;

    // changed by the task's thread only
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private boolean isExhausted;

    /**
     * Creates a pool without threads.
     *
     * @param remoteWorkers returns null if no other executor can help now; must not wait
     */
    public SubtaskPool(
            ExecutorLoad load,
            Input<S> input,
            Supplier<Worker<S>> workers,
            Supplier<@Nullable RemoteWorker<S>> remoteWorkers,
            ThreadFactory threadFactory,
            Runnable checkCancelled,
            Limits<S> limits) {
        this.limits = limits;
        this.load = load;
        this.input = input;
        this.workers = workers;
        this.remoteWorkers = remoteWorkers;
        this.threadFactory = threadFactory;
        this.checkCancelled = checkCancelled;
        this.queue = new SliceQueue<>(limits.sliceBytes(), limits.totalBytes());
    }

    /** Returns the next output, or null after the last. Throws what a slice has thrown, after the output before it. */
    public @Nullable Object next() throws Exception {
        S slice = null;
        while (true) {
            checkCancelled.run();
            lock.lock();
            try {
                if (slice != null) {
                    queue.add(slice, limits.bytesOf().applyAsLong(slice));
                    hasSlice.signal();
                }
                addThreads();
                if (!wantsSlice()) {
                    Object output = queue.poll();
                    hasRoom.signalAll(); // even without an output, another slice may be the first now
                    if (output != null || (isExhausted && queue.size() == 0)) {
                        return output;
                    } else if (!wantsSlice()) {
                        awaitOutput();
                        slice = null;
                        continue;
                    }
                }
            } finally {
                lock.unlock();
            }
            slice = input.next();
            isExhausted = slice == null;
        }
    }

    private boolean wantsSlice() {
        return !isExhausted
                && !queue.isFull()
                && queue.unclaimed() <= 2 * running
                && queue.size() <= SLICES_PER_THREAD * running;
    }

    @SuppressWarnings("WaitNotInLoop") // the caller loops
    private void awaitOutput() {
        try {
            boolean unused = hasOutput.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException(ErrorCode.TASK_CANCELLED, "the task was interrupted while its subtasks ran", e);
        }
    }

    private void addThreads() {
        while (queue.unclaimed() > running - working && running < limits.threads()) {
            if (running == 0) {
                start(() -> work(workers, this::claimForOwnSlot), () -> {});
            } else if (load.tryBorrow()) {
                start(() -> work(workers, () -> claim(load::tryYield, load::release)), load::release);
            } else {
                RemoteWorker<S> remote = remoteWorkers.get();
                if (remote == null) {
                    return;
                }
                start(() -> workRemotely(remote), remote::close);
            }
        }
    }

    private void start(Runnable work, Runnable undo) {
        try {
            Thread thread = threadFactory.newThread(work);
            threads.removeIf(earlier -> !earlier.isAlive());
            threads.add(thread);
            thread.start();
            running++;
        } catch (OutOfMemoryError e) {
            undo.run();
            throw e;
        }
    }

    private void workRemotely(RemoteWorker<S> remote) {
        try (remote) {
            boolean isOpen = remote.open();
            work(() -> remote, () -> claim(() -> !isOpen || remote.isSpent(), () -> {}));
        }
    }

    private void work(Supplier<Worker<S>> source, Supplier<SliceQueue.@Nullable Entry<S>> claims) {
        Worker<S> worker = null;
        for (SliceQueue.Entry<S> entry = claims.get(); entry != null; entry = claims.get()) {
            SliceQueue.Entry<S> claimed = entry;
            Throwable failure = null;
            try {
                worker = worker == null ? source.get() : worker;
                worker.run(claimed.slice, (output, bytes) -> emit(claimed, output, bytes));
            } catch (Throwable e) {
                failure = e;
            }
            lock.lock();
            try {
                queue.end(claimed, failure);
                working--;
                hasOutput.signal();
            } finally {
                lock.unlock();
            }
        }
    }

    private SliceQueue.@Nullable Entry<S> claimForOwnSlot() {
        return claim(() -> false, null);
    }

    /**
     * Returns the next slice, or null if the thread must end.
     *
     * @param yields returns true if the slot is needed elsewhere, and has then released it
     * @param release releases a borrowed slot; null for the task's own, whose thread stays until the pool is closed
     */
    private SliceQueue.@Nullable Entry<S> claim(BooleanSupplier yields, @Nullable Runnable release) {
        lock.lock();
        try {
            for (boolean isPatient = true; ; isPatient = awaitSlice()) {
                boolean hasYielded = yields.getAsBoolean();
                SliceQueue.Entry<S> entry = isClosed || hasYielded ? null : queue.claim();
                if (entry != null) {
                    working++;
                    hasOutput.signal(); // the task may detach another slice
                    return entry;
                } else if (isClosed || hasYielded || (release != null && !isPatient)) {
                    if (release != null && !hasYielded) {
                        release.run();
                    }
                    running--;
                    hasSlice.signal(); // it may have taken the signal for a slice
                    return null;
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns false if it waited in vain. An interrupt comes from {@link #close}, or was left by a function. */
    @SuppressWarnings("WaitNotInLoop") // the caller loops
    private boolean awaitSlice() {
        try {
            return hasSlice.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return true;
        }
    }

    private void emit(SliceQueue.Entry<S> entry, Object output, long bytes) {
        lock.lock();
        try {
            for (checkOpen(); !queue.offer(entry, output, bytes); checkOpen()) {
                hasRoom.awaitUninterruptibly();
            }
            hasOutput.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Throws if the pool is closed. Long loops of workers call this. */
    public void checkOpen() {
        if (isClosed) {
            throw new EngineException(ErrorCode.TASK_CANCELLED, "the subtask was cancelled: its task has ended");
        }
    }

    /** Returns whether the caller is one of the threads. */
    public boolean isRunningThis() {
        return threads.contains(Thread.currentThread());
    }

    /** Stops the threads and waits for them, because they use the task's resources. Idempotent. */
    @Override
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            hasSlice.signalAll();
            hasRoom.signalAll();
        } finally {
            lock.unlock();
        }
        threads.forEach(Thread::interrupt);
        boolean wasInterrupted = false;
        for (Thread thread : threads) {
            while (thread.isAlive()) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    wasInterrupted = true;
                    threads.forEach(Thread::interrupt);
                }
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
