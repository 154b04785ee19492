package io.evenkeel.internal.exec.operator;

import io.evenkeel.error.Cleanup;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Interrupts;
import io.evenkeel.operator.TaskContext;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An external process. A dedicated thread copies its output straight to a file, so that it never waits for its reader
 * and memory does not grow; the tail of its standard error is retained. Closing kills it and its descendants.
 *
 * <p>Confined to the task's thread.
 */
final class RunningProgram implements Closeable {

    private static final int COMPLAINT_BYTES = 2000;
    private static final long LOOK_EVERY_MILLIS = 50;
    private static final long END_MILLIS = 1000;

    private final List<String> command;
    private final UnnamedFile file;
    private final LastBytes complaint = new LastBytes(COMPLAINT_BYTES);
    private final Process process;
    private final Copier output;
    private final Copier errors;

    RunningProgram(List<String> command, TaskContext context) throws IOException {
        this.command = command;
        this.file = new UnnamedFile(context.newFile());
        try {
            this.process = new ProcessBuilder(command).start();
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
        this.output = new Copier(process.getInputStream(), file.output());
        this.errors = new Copier(process.getErrorStream(), complaint);
    }

    List<String> command() {
        return command;
    }

    /** Returns the program's standard input. */
    OutputStream input() {
        return process.getOutputStream();
    }

    /** Kills the process and its descendants; any thread may call this. */
    void kill() {
        if (process.isAlive()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Returns whether it exits within a second: an exiting process stops reading, and its pipe breaks first. */
    boolean endsSoon() throws InterruptedException {
        return Interrupts.aside(() -> process.waitFor(1, TimeUnit.SECONDS));
    }

    /** Waits until the process exits or the task is cancelled, and returns the exit code. */
    int await(TaskContext context) throws InterruptedException {
        Interrupts.aside(() -> awaitThreads(context));
        IOException failure = output.failure;
        if (failure != null) {
            throw new EngineException(
                    ErrorCode.DISK_FAILED,
                    "pipe: the output of " + command + " cannot be written to a file in evenkeel.local.dirs: "
                            + failure,
                    failure);
        }
        return process.exitValue();
    }

    private boolean awaitThreads(TaskContext context) throws InterruptedException {
        while (!process.waitFor(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS)) {
            context.checkCancelled();
        }
        output.thread.join();
        errors.thread.join();
        return true;
    }

    /** Returns its standard output; call after it has exited. */
    BufferedReader output() {
        return new BufferedReader(new InputStreamReader(file.input(), StandardCharsets.UTF_8));
    }

    /** Returns the tail of its standard error; call after it has exited. */
    String complaint() {
        return complaint.text();
    }

    @Override
    public void close() throws IOException {
        kill();
        Cleanup cleanup = new Cleanup();
        cleanup.run(output::close);
        cleanup.run(errors::close);
        cleanup.run(file::close);
        cleanup.throwFailure();
    }

    /**
     * Copies the program's output until it ends. Its own thread writes; the task's thread reads after that has
     * finished.
     */
    private final class Copier implements Closeable {

        private final InputStream from;
        private final OutputStream to;
        private final Thread thread = new Thread(this::copy, "evenkeel-pipe");
        private @Nullable IOException failure;

        Copier(InputStream from, OutputStream to) {
            this.from = from;
            this.to = to;
            thread.setDaemon(true);
            thread.start();
        }

        /** Kills the program on failure, as it would block forever once its output is no longer read. */
        private void copy() {
            try {
                from.transferTo(to);
            } catch (IOException e) {
                failure = e;
                kill();
            }
        }

        /** Waits for the thread, unless an escaped process still holds the other end of the pipe. */
        @Override
        public void close() throws IOException {
            try {
                Interrupts.aside(() -> {
                    thread.join(END_MILLIS);
                    return true;
                });
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                from.close();
            }
        }
    }
}
