package io.evenkeel.internal.exec.result;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.memory.HeapGuard;
import java.util.function.Supplier;

/**
 * Fails an action whose result does not fit into the heap: early if its estimated size exceeds the whole heap of the driver,
 * otherwise when this JVM's heap is full. Confined to one thread.
 */
public final class ResultBudget {

    private final String subject;
    private final long driverHeapBytes;
    private final HeapGuard guard = new HeapGuard();
    private long expectedBytes;

    /**
     * @param subject the name of the result in messages
     */
    public ResultBudget(String subject, long driverHeapBytes) {
        this.subject = subject;
        this.driverHeapBytes = driverHeapBytes;
    }

    /** Returns the budget of an action, on the driver. */
    public static ResultBudget ofAction(Object action) {
        return new ResultBudget("the result of " + action, Runtime.getRuntime().maxMemory());
    }

    /** Runs a job that only an optimisation needs. Returns false if its result is too large for the driver. */
    public static boolean tryRun(Runnable job) {
        try {
            job.run();
            return true;
        } catch (EngineException e) {
            if (e.code() != ErrorCode.RESULT_TOO_LARGE) {
                throw e;
            }
            return false;
        }
    }

    /** Counts bytes that the driver will have to hold later. */
    public void expect(long bytes) {
        expectedBytes += bytes;
        if (expectedBytes > driverHeapBytes) {
            throw tooLarge("needs more than the driver's heap of " + (driverHeapBytes >> 20) + " MB");
        }
    }

    /** Counts bytes that this JVM is about to allocate. */
    public void allocate(long bytes) {
        if (!guard.admits(bytes)) {
            throw heapIsFull();
        }
    }

    /**
     * Runs code that allocates large arrays. One of those can fail although the heap has enough free bytes in total, as it
     * must fit into one generation.
     */
    public <R> R withLargeArrays(Supplier<R> code) {
        try {
            return code.get();
        } catch (OutOfMemoryError e) {
            EngineException failure = heapIsFull();
            failure.addSuppressed(e);
            throw failure;
        }
    }

    EngineException heapIsFull() {
        return tooLarge("does not fit into the heap of " + (Runtime.getRuntime().maxMemory() >> 20) + " MB");
    }

    EngineException tooLarge(String reason) {
        return new EngineException(
                ErrorCode.RESULT_TOO_LARGE,
                subject + " " + reason + ". Instead of collecting the rows, write them to files, aggregate them first,"
                        + " or read them one partition at a time (toLocalIterator, with more partitions if necessary);"
                        + " or raise --driver-memory (and --executor-memory where executors are processes).");
    }
}
