package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.AsyncCalls;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Maps each row to one row, in order, with a blocking function that runs on the task's own thread pool.
 *
 * @param calls the number of threads
 */
public record BlockingMapOperator<I, O>(SerializableFunction<? super I, ? extends O> function, int calls)
        implements Operator<I, O> {

    /** The blocking function is responsible for its own timeout. */
    private static final Duration NO_TIMEOUT = Duration.ofDays(36_500);

    @Override
    public String name() {
        return "mapBlocking";
    }

    @Override
    public boolean seesPartitions() {
        return false;
    }

    @Override
    public Records<O> open(Records<I> input, TaskContext context) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        ExecutorService threads = Executors.newFixedThreadPool(calls, work -> {
            Thread thread = new Thread(work, "evenkeel-blocking");
            thread.setDaemon(true);
            thread.setContextClassLoader(loader);
            return thread;
        });
        AsyncMapOperator<I, O> called = new AsyncMapOperator<>(
                row -> call(row, threads), AsyncCalls.ordered(calls).withTimeout(NO_TIMEOUT));
        return new Called<>(called.open(input, context), threads);
    }

    private CompletionStage<O> call(I row, ExecutorService threads) {
        CompletableFuture<O> answer = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                answer.complete(function.apply(row));
            } catch (Throwable e) { // the task's thread throws it
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }

    /** Shuts the threads down when the rows are closed; abandoned calls are interrupted. */
    private record Called<O>(Records<O> rows, ExecutorService threads) implements Records<O> {

        @Override
        public boolean tryAdvance(Sink<? super O> sink) throws Exception {
            return rows.tryAdvance(sink);
        }

        @Override
        public boolean forEachRemaining(Sink<? super O> sink) throws Exception {
            return rows.forEachRemaining(sink);
        }

        @Override
        public void close() throws IOException {
            threads.shutdownNow();
            rows.close();
        }
    }
}
