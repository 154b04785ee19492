package io.evenkeel.internal.exec.operator;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.error.Interrupts;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.RowText;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.AsyncCalls;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Maps each row to one row with an asynchronous function. */
public record AsyncMapOperator<I, O>(
        SerializableFunction<? super I, ? extends CompletionStage<? extends O>> function, AsyncCalls calls)
        implements Operator<I, O> {

    @Override
    public String name() {
        return "mapAsync";
    }

    @Override
    public boolean seesPartitions() {
        return false;
    }

    @Override
    public Records<O> open(Records<I> input, TaskContext context) {
        return new Called<>(input, function, calls, context);
    }

    /** A started call. Any thread sets the result and then opens the latch, after which the task's thread reads it. */
    private static final class Call<O> {

        private final @Nullable Object row;
        private final long deadlineNanos;
        private final CompletionStage<? extends O> stage;
        private final CountDownLatch ended = new CountDownLatch(1);
        private @Nullable O answer;
        private @Nullable Throwable failure;

        Call(@Nullable Object row, long deadlineNanos, CompletionStage<? extends O> stage) {
            this.row = row;
            this.deadlineNanos = deadlineNanos;
            this.stage = stage;
        }

        boolean hasEnded() {
            return ended.getCount() == 0;
        }
    }

    /** Confined to the task's thread, except for the queue of completed calls. */
    private static final class Called<I, O> implements Records<O> {

        private static final long LOOK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

        private final Records<I> input;
        private final SerializableFunction<? super I, ? extends CompletionStage<? extends O>> function;
        private final AsyncCalls calls;
        private final TaskContext context;
        private final Deque<Call<O>> outstanding = new ArrayDeque<>();
        /** In completion order; stays empty if results are emitted in input order. */
        private final LinkedBlockingQueue<Call<O>> ended = new LinkedBlockingQueue<>();

        private boolean atEnd;

        Called(
                Records<I> input,
                SerializableFunction<? super I, ? extends CompletionStage<? extends O>> function,
                AsyncCalls calls,
                TaskContext context) {
            this.input = input;
            this.function = function;
            this.calls = calls;
            this.context = context;
        }

        @Override
        public boolean tryAdvance(Sink<? super O> sink) throws Exception {
            Call<O> call = next();
            if (call == null) {
                return false;
            }
            sink.accept(answer(call));
            return true;
        }

        @Override
        public boolean forEachRemaining(Sink<? super O> sink) throws Exception {
            for (Call<O> call = next(); call != null; call = next()) {
                if (!sink.accept(answer(call))) {
                    return false;
                }
            }
            return true;
        }

        /** Starts calls up to the concurrency limit, and waits for the one whose result is due. */
        private @Nullable Call<O> next() throws Exception {
            while (!atEnd && outstanding.size() < calls.maxConcurrency()) {
                atEnd = !input.tryAdvance(this::call);
            }
            if (outstanding.isEmpty()) {
                return null;
            }
            Call<O> due = due();
            while (due == null) {
                context.checkCancelled();
                requireInTime();
                due = due();
            }
            outstanding.remove(due);
            return due;
        }

        /** Returns the call whose result comes next; null if it does not complete soon. */
        private @Nullable Call<O> due() throws InterruptedException {
            if (!calls.ordered()) {
                return Interrupts.aside(() -> ended.poll(LOOK_EVERY_NANOS, TimeUnit.NANOSECONDS));
            }
            Call<O> first = outstanding.getFirst();
            boolean hasEnded = Interrupts.aside(() -> first.ended.await(LOOK_EVERY_NANOS, TimeUnit.NANOSECONDS));
            return hasEnded ? first : null;
        }

        @SuppressWarnings({"unchecked", "NullAway"}) // a copy has the row's user-visible type; rows may be null
        private boolean call(I row) throws Exception {
            Object lasting = DetachedRows.detach(row);
            long deadline = System.nanoTime() + calls.timeout().toNanos();
            CompletionStage<? extends O> stage = function.apply((I) lasting);
            Call<O> call = new Call<>(lasting, deadline, stage);
            outstanding.add(call);
            stage.whenComplete((answer, failure) -> {
                call.answer = answer;
                call.failure = failure;
                call.ended.countDown();
                if (!calls.ordered()) {
                    ended.add(call);
                }
            });
            return true;
        }

        private void requireInTime() {
            long now = System.nanoTime();
            Optional<Call<O>> late = outstanding.stream()
                    .filter(call -> !call.hasEnded() && call.deadlineNanos - now < 0)
                    .findFirst();
            if (late.isPresent()) {
                throw new EngineException(
                        ErrorCode.JOB_FAILED,
                        "mapAsync: the call for row " + RowText.of(late.get().row) + " took longer than "
                                + calls.timeout());
            }
        }

        @SuppressWarnings("NullAway") // results may be null
        private static <O> O answer(Call<O> call) throws Exception {
            Throwable failure = call.failure;
            if (failure instanceof CompletionException wrapper && wrapper.getCause() != null) {
                failure = wrapper.getCause();
            }
            if (failure instanceof Exception exception) {
                throw exception;
            } else if (failure instanceof Error error) {
                throw error;
            }
            return call.answer;
        }

        /** Cancels the outstanding calls. */
        @Override
        public void close() throws IOException {
            atEnd = true;
            for (Call<O> call : outstanding) {
                call.stage.toCompletableFuture().cancel(true);
            }
            outstanding.clear();
            input.close();
        }
    }
}
