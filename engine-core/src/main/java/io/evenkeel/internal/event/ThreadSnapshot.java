package io.evenkeel.internal.event;

import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.error.Credentials;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One thread of a thread dump. Immutable.
 *
 * @param frames the innermost call first
 * @param lock the lock that it waits for; empty if there is none
 * @param lockOwner the id of the thread that holds this lock, or -1
 * @param heldLocks the monitors that it holds
 * @param task the attempt that it runs; null if it runs none
 */
public record ThreadSnapshot(
        long id,
        String name,
        Thread.State state,
        List<String> frames,
        String lock,
        long lockOwner,
        List<String> heldLocks,
        @Nullable TaskAttemptId task)
        implements Serializable {

    private static final int MAX_FRAMES = 512;

    /** Copies the lists. */
    public ThreadSnapshot {
        frames = List.copyOf(frames);
        heldLocks = List.copyOf(heldLocks);
    }

    /**
     * Returns all threads of this JVM.
     *
     * @param tasks the running attempts, by the id of their thread
     */
    public static List<ThreadSnapshot> ofThisJvm(Map<Long, TaskAttemptId> tasks) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.dumpAllThreads(threads.isObjectMonitorUsageSupported(), false, MAX_FRAMES))
                .map(thread -> new ThreadSnapshot(
                        thread.getThreadId(),
                        Credentials.redact(thread.getThreadName()),
                        thread.getThreadState(),
                        Arrays.stream(thread.getStackTrace())
                                .map(ThreadSnapshot::frame)
                                .toList(),
                        Objects.requireNonNullElse(thread.getLockName(), ""),
                        thread.getLockOwnerId(),
                        Arrays.stream(thread.getLockedMonitors())
                                .map(String::valueOf)
                                .toList(),
                        tasks.get(thread.getThreadId())))
                .toList();
    }

    /** Omits the class loader and the module. */
    private static String frame(StackTraceElement frame) {
        return new StackTraceElement(
                        frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber())
                .toString();
    }
}
