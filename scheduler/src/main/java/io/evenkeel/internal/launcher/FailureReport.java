package io.evenkeel.internal.launcher;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.error.ErrorKind;
import io.evenkeel.internal.error.Credentials;
import io.evenkeel.internal.error.Thrown;
import java.io.PrintStream;
import java.util.List;

/**
 * Reports why a program failed: the engine's message, then the location in the user's own code. Confined to one thread.
 */
final class FailureReport {

    private static final int MAX_FRAMES = 12;
    private static final String ENGINE = "io.evenkeel.";
    private static final String EXAMPLES = "io.evenkeel.examples.";
    private static final List<String> PLATFORM = List.of("java.", "javax.", "jdk.", "sun.");

    private final PrintStream err;
    private final boolean verbose;

    /**
     * @param err where it is printed
     * @param verbose whether whole stack traces follow
     */
    FailureReport(PrintStream err, boolean verbose) {
        this.err = err;
        this.verbose = verbose;
    }

    /** Prints what is known about a failure. */
    @SuppressWarnings("ReferenceEquality") // the cause may be the exception that was shown
    void print(Throwable failure) {
        Throwable shown = Thrown.of(failure).printable();
        List<Throwable> chain = Thrown.causes(shown);
        if (failure instanceof EngineException engine) {
            err.println("evenkeel: " + engine.code() + ": " + engine.getMessage());
        } else {
            err.println("evenkeel: the program failed: " + Credentials.redact(shown.toString()));
        }
        Throwable cause = chain.stream()
                .filter(link -> !(link instanceof EngineException))
                .findFirst()
                .orElse(shown);
        if (cause != shown) {
            err.println("caused by " + Credentials.redact(cause.toString()));
        }
        boolean shortened = printFrames(cause);
        for (Throwable link : chain.subList(chain.indexOf(cause) + 1, chain.size())) {
            err.println("caused by " + Credentials.redact(link.toString()));
            shortened |= printFrames(link);
        }
        // A task's out-of-memory error has its own advice, and may concern the heap of another process.
        boolean isOfTask = failure instanceof EngineException engine && engine.code() == ErrorCode.OUT_OF_MEMORY;
        if (!isOfTask && chain.stream().anyMatch(OutOfMemoryError.class::isInstance)) {
            err.println("The heap has " + Runtime.getRuntime().maxMemory() / (1 << 20)
                    + " MB: --driver-memory SIZE gives the program more.");
        }
        if (verbose || isDefect(failure)) {
            err.print(Credentials.stackTrace(shown));
        } else if (shortened) {
            err.println("(--verbose prints full stack traces)");
        }
    }

    private static boolean isDefect(Throwable failure) {
        return failure instanceof EngineException engine && engine.kind() == ErrorKind.INTERNAL;
    }

    /**
     * Prints the frames of the user's code and those above it, not the engine's below; of an engine exception only the
     * user's. Returns whether something was left out.
     */
    private boolean printFrames(Throwable link) {
        StackTraceElement[] frames = link.getStackTrace();
        int lastOwn = -1;
        for (int i = 0; i < frames.length; i++) {
            if (isOwn(frames[i])) {
                lastOwn = i;
            }
        }
        int printed = 0;
        for (int i = 0; i <= lastOwn && printed < MAX_FRAMES; i++) {
            if (isOwn(frames[i]) || !(link instanceof EngineException || isEngine(frames[i]))) {
                err.println("    at " + frames[i]);
                printed++;
            }
        }
        return printed < frames.length;
    }

    private static boolean isEngine(StackTraceElement frame) {
        return frame.getClassName().startsWith(ENGINE) && !frame.getClassName().startsWith(EXAMPLES);
    }

    private static boolean isOwn(StackTraceElement frame) {
        return !isEngine(frame) && PLATFORM.stream().noneMatch(frame.getClassName()::startsWith);
    }
}
