package io.evenkeel.internal.task;

import java.util.List;

/** Finds the program's function that a task is in, for messages. Stateless. */
public final class RunningFunction {

    /** The engine packages that call user functions; no other engine package is above a user function on the stack. */
    private static final List<String> CALLERS = List.of(
            "io.evenkeel.aggregate.",
            "io.evenkeel.file.",
            "io.evenkeel.internal.codec.",
            "io.evenkeel.internal.codegen.",
            "io.evenkeel.internal.format.scan.",
            "io.evenkeel.internal.exec.",
            "io.evenkeel.internal.record.",
            "io.evenkeel.internal.sort.",
            "io.evenkeel.internal.task.");

    /** Marks the JVM's generated lambda classes, which only call the lambda's body and have no source location. */
    private static final String LAMBDA = "$$Lambda";

    private static final List<String> PLATFORM = List.of("java.", "javax.", "jdk.", "sun.");

    private RunningFunction() {}

    /**
     * Returns the function's name, such as {@code Main.lambda$main$0 (Main.java:12)}, and its callee unless that is in
     * the JDK.
     *
     * @param frames the stack of the task's thread, innermost call first
     */
    public static String of(StackTraceElement[] frames) {
        StackTraceElement called = null;
        StackTraceElement function = null;
        for (StackTraceElement frame : frames) {
            if (startsWithAny(frame, CALLERS)) {
                break;
            }
            if (!startsWithAny(frame, PLATFORM) && !frame.getClassName().contains(LAMBDA)) {
                called = called == null ? frame : called;
                function = frame;
            }
        }
        if (function == null || called == null) {
            return frames.length == 0 ? "the engine" : "the engine, at " + frames[0];
        }
        return called.equals(function) ? text(function) : text(function) + ", which has called " + text(called);
    }

    private static boolean startsWithAny(StackTraceElement frame, List<String> packages) {
        return packages.stream().anyMatch(frame.getClassName()::startsWith);
    }

    private static String text(StackTraceElement frame) {
        return frame.getClassName() + "." + frame.getMethodName() + " (" + frame.getFileName() + ":"
                + frame.getLineNumber() + ")";
    }
}
