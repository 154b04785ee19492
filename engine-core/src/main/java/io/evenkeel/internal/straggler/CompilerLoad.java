package io.evenkeel.internal.straggler;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/**
 * Tells a straggler whether the JIT compilers occupy the few slots that seem idle. They do in the first second or two of a
 * job. Subtasks would then find no core, and give the compilers more to do. Confined to the task's thread.
 */
public final class CompilerLoad {

    /** With more slots the compilers cannot take many of them. */
    private static final int MAX_SLOTS = 4;

    /** The share of the other slots from which they count as occupied. */
    private static final double BUSY_SHARE = 0.25;

    /** The compile time only grows when a compilation ends, so shorter windows would miss some. */
    private static final long WINDOW_NANOS = 100_000_000;

    /** Other jobs may keep the compilers busy for ever. */
    private static final long MAX_WAIT_NANOS = 2_000_000_000;

    private final LongSupplier wallClock;
    private final LongSupplier compileClock;
    private boolean isStarted;
    private boolean hasSettled;
    private long startNanos;
    private long windowNanos;
    private long windowCompileNanos;

    /** Creates one for the compilers of this JVM. */
    public CompilerLoad() {
        this(System::nanoTime, CompilerLoad::compileNanos);
    }

    CompilerLoad(LongSupplier wallClock, LongSupplier compileClock) {
        this.wallClock = wallClock;
        this.compileClock = compileClock;
    }

    private static long compileNanos() {
        CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
        return compilers != null && compilers.isCompilationTimeMonitoringSupported()
                ? compilers.getTotalCompilationTime() * 1_000_000
                : 0;
    }

    /** Returns whether a task with this many slots in its cluster should not be split yet. Measures from the first call on. */
    public boolean occupies(int slots) {
        if (hasSettled || slots > MAX_SLOTS) {
            return false;
        }
        long now = wallClock.getAsLong();
        if (!isStarted || now - windowNanos >= WINDOW_NANOS) {
            long compiled = compileClock.getAsLong();
            startNanos = isStarted ? startNanos : now;
            hasSettled = isStarted
                    && (compiled - windowCompileNanos < BUSY_SHARE * (slots - 1) * (now - windowNanos)
                            || now - startNanos >= MAX_WAIT_NANOS);
            isStarted = true;
            windowNanos = now;
            windowCompileNanos = compiled;
        }
        return !hasSettled;
    }
}
