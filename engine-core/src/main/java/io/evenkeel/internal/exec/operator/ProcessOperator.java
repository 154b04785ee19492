package io.evenkeel.internal.exec.operator;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Pipes the rows as UTF-8 lines through an external program, one process per partition, and emits its output lines. A
 * nonzero exit code fails the task.
 */
public record ProcessOperator<I>(List<String> command) implements Operator<I, String> {

    /** Copies the command, and refuses one without a program. */
    public ProcessOperator {
        command = List.copyOf(command);
        if (command.isEmpty()) {
            throw new IllegalArgumentException("a command must not be empty");
        }
    }

    @Override
    public String name() {
        return "pipe " + command.get(0);
    }

    @Override
    public Records<String> open(Records<I> input, TaskContext context) throws IOException {
        RunningProgram program = new RunningProgram(command, context);
        context.onInterrupt(program::kill);
        return new Piped<>(input, program, context);
    }

    /** Writes all rows, then reads the program's output. Confined to the task's thread. */
    private static final class Piped<I> implements Records<String> {

        private final Records<I> input;
        private final RunningProgram program;
        private final TaskContext context;
        private @Nullable BufferedReader output;
        private boolean ended;

        Piped(Records<I> input, RunningProgram program, TaskContext context) {
            this.input = input;
            this.program = program;
            this.context = context;
        }

        @Override
        public boolean tryAdvance(Sink<? super String> sink) throws Exception {
            String line = next();
            if (line == null) {
                return false;
            }
            sink.accept(line);
            return true;
        }

        @Override
        public boolean forEachRemaining(Sink<? super String> sink) throws Exception {
            for (String line = next(); line != null; line = next()) {
                if (!sink.accept(line)) {
                    return false;
                }
            }
            return true;
        }

        private @Nullable String next() throws Exception {
            if (ended) {
                return null;
            }
            BufferedReader lines = output;
            if (lines == null) {
                feed();
                requireSuccess();
                lines = program.output();
                output = lines;
            }
            String line = lines.readLine();
            ended = line == null;
            return line;
        }

        private interface Write {
            void run() throws IOException;
        }

        private void feed() throws Exception {
            // The program's input is closed with it if the rows fail.
            BufferedWriter to = new BufferedWriter(new OutputStreamWriter(program.input(), StandardCharsets.UTF_8));
            input.forEachRemaining(row -> {
                String line = String.valueOf(row);
                return isWritten(() -> to.append(line).append('\n')) && program.isAlive();
            });
            isWritten(to::close);
        }

        /** Returns false if a write fails because the program has ended before reading everything, which it may. */
        @CanIgnoreReturnValue
        private boolean isWritten(Write write) throws Exception {
            try {
                write.run();
                return true;
            } catch (IOException e) {
                if (!program.endsSoon()) {
                    throw e;
                }
                return false;
            }
        }

        private void requireSuccess() throws Exception {
            int code = program.await(context);
            if (code != 0) {
                throw new EngineException(
                        ErrorCode.JOB_FAILED,
                        "pipe: " + program.command() + " ended with code " + code + ": " + program.complaint());
            }
        }

        @Override
        public void close() throws IOException {
            ended = true;
            output = null;
            try (input) {
                program.close();
            }
        }
    }
}
