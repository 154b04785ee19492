package io.evenkeel.internal.scheduler.process;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.rpc.Endpoint;
import io.evenkeel.internal.rpc.EndpointRef;
import io.evenkeel.internal.rpc.Peer;
import io.evenkeel.internal.scheduler.driver.AttemptEnded;
import io.evenkeel.internal.scheduler.driver.ExecutorHandle;
import io.evenkeel.internal.scheduler.driver.FailedAttempt;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.task.TaskDescription;
import io.evenkeel.internal.task.TaskOutcome;
import io.evenkeel.internal.task.TaskPayload;
import io.evenkeel.stats.TaskMetrics;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The driver's handle of an executor process, and the endpoint for its messages. The requests of the driver's loop are
 * sent, and never waited for.
 *
 * <p>Thread-safe: one lock for the attempts that run.
 */
final class RemoteExecutor implements ExecutorHandle, Endpoint {

    private static final Duration THREAD_DUMP_TIMEOUT = Duration.ofSeconds(10);

    private final ExecutorId id;
    private final int slots;
    private final Process process;
    private final ProcessRunner runner;
    private final RemoteBlocks blocks = new RemoteBlocks(this);
    private final CompletableFuture<ToDriver.Ready> ready = new CompletableFuture<>();
    private volatile @Nullable EndpointRef tasks;
    private volatile ToDriver.Alive state = new ToDriver.Alive(List.of(), Map.of());
    private volatile long heardNanos = System.nanoTime();
    private volatile @Nullable String ender;
    private volatile boolean inHurry;

    @GuardedBy("this")
    private final Set<TaskAttemptId> running = new LinkedHashSet<>();

    /** Those that have not been sent, because the program is still computing their splits. */
    @GuardedBy("this")
    private final Set<TaskAttemptId> unsent = new LinkedHashSet<>();

    @GuardedBy("this")
    private final SentParts sent = new SentParts();

    RemoteExecutor(ExecutorId id, int slots, Process process, ProcessRunner runner) {
        this.id = id;
        this.slots = slots;
        this.process = process;
        this.runner = runner;
    }

    /** Returns a future that completes when the process can accept tasks. */
    CompletableFuture<ToDriver.Ready> ready() {
        return ready;
    }

    /** Returns the port at which other executors reach it. */
    int port() {
        return ready.join().port();
    }

    Process process() {
        return process;
    }

    /** Returns the time since its last message. */
    Duration silence() {
        return Duration.ofNanos(System.nanoTime() - heardNanos);
    }

    /** Returns the function that ended the process; null if there is none or it is unknown. */
    @Nullable
    String ender() {
        return ender;
    }

    synchronized int idleSlots() {
        return slots - running.size();
    }

    /** Returns the attempts that were running when the process ended. */
    synchronized List<TaskAttemptId> running() {
        return List.copyOf(running);
    }

    void tell(ToExecutor message) {
        EndpointRef known = tasks;
        if (known != null) {
            known.send(message);
        }
    }

    <T> Optional<T> ask(ToExecutor question, Duration patience, Class<T> type) {
        EndpointRef known = tasks;
        if (known == null) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(type.cast(known.ask(question, patience).join()));
        } catch (CompletionException e) {
            LoggerFactory.getLogger(RemoteExecutor.class).debug("{} does not answer", id, e);
            return Optional.empty();
        }
    }

    @Override
    public ThreadDump threadDump() {
        return ask(new ToExecutor.DumpThreads(), THREAD_DUMP_TIMEOUT, ThreadDump.class)
                .orElseGet(
                        () -> ThreadDump.unavailable("Executor " + id.value() + " did not respond. It may be paused by"
                                + " garbage collection. Try: jstack " + process.pid()));
    }

    @Override
    public void receive(Object message, Peer sender, Answer answer) throws Exception {
        heardNanos = System.nanoTime();
        if (message instanceof ToDriver.Alive alive) {
            state = alive;
        } else if (message instanceof ToDriver.Ended ended) {
            try {
                ended(ended);
            } catch (RuntimeException | Error e) { // a job waits for the attempt
                refuse(ended.attempt(), AttemptEnded.undeliverable(ended.attempt(), e));
            }
        } else if (message instanceof ToDriver.Broken broken) {
            runner.ended(this, "it could not handle a message of the driver: " + broken.problem());
        } else if (message instanceof ToDriver.MayCommit ask) {
            runner.mayCommit(ask.attempt(), id, answer);
        } else if (message instanceof ToDriver.WhoElse ask) {
            answer.give(runner.places(id, ask.block(), ask.isHeld()));
        } else if (message instanceof ToDriver.WhoIsIdle) {
            answer.give(runner.idle(id));
        } else if (message instanceof ToDriver.IsKept ask) {
            answer.give(runner.isKept(ask.dataset()));
        } else if (message instanceof ToDriver.CanRepeat ask) {
            answer.give(runner.canRepeat(ask.dataset()));
        } else if (message instanceof ToDriver.AskBroadcast ask) {
            answer.give(runner.piece(ask));
        } else if (message instanceof ToDriver.TookCopy copy) {
            blocks.made(copy.producer(), List.of(copy.block()));
            answer.give(true);
        } else if (message instanceof ToDriver.LostBlock lost) {
            blocks.lost(lost.block());
        } else if (message instanceof ToDriver.Exits exits) {
            ender = exits.function();
            answer.give(true);
        } else if (message instanceof ToDriver.Ready said) {
            tasks = runner.tasksOf(sender);
            ready.complete(new ToDriver.Ready(runner.wayTo(said.port()), said.memoryBytes()));
        }
    }

    /** The message may have been the end of an attempt. Giving up the executor ends all of its attempts. */
    @Override
    public void onError(Throwable problem) {
        Endpoint.super.onError(problem);
        runner.ended(this, "the driver could not handle a message from it: " + Thrown.textOf(problem));
    }

    private void ended(ToDriver.Ended ended) {
        synchronized (this) {
            running.remove(ended.attempt());
        }
        blocks.made(ended.attempt(), ended.made());
        ToDriver.End end = ended.end();
        if (end instanceof ToDriver.Mapped mapped) {
            report(
                    ended,
                    new TaskOutcome.Mapped(
                            mapped.status(),
                            mapped.statistics(),
                            runner.decoded(mapped.added()),
                            ended.metrics(),
                            ended.rows(),
                            mapped.split()),
                    null);
        } else if (end instanceof ToDriver.Answered answered) {
            report(
                    ended,
                    new TaskOutcome.Answered(
                            answered.answer(),
                            runner.decoded(answered.added()),
                            ended.metrics(),
                            ended.rows(),
                            answered.split()),
                    null);
        } else {
            ToDriver.Failed failed = (ToDriver.Failed) end;
            Throwable cause = runner.thrown(failed);
            report(
                    ended,
                    new TaskOutcome.Failed(cause, failed.recordAtHand(), ended.metrics()),
                    new FailedAttempt(failed.failure(), failed.className(), cause, failed.recordAtHand()));
        }
    }

    private void report(ToDriver.Ended ended, TaskOutcome outcome, @Nullable FailedAttempt failure) {
        runner.report(new AttemptEnded(ended.attempt(), id, outcome, failure));
    }

    /** Reports each attempt of the dead process as lost. */
    void died(String reason) {
        ready.completeExceptionally(new EngineException(ErrorCode.EXECUTOR_LOST, reason));
        for (TaskAttemptId attempt : running()) {
            refuse(attempt, new EngineException(ErrorCode.EXECUTOR_LOST, reason));
        }
    }

    @Override
    public void onDisconnected(Peer peer) {
        if (peer.name().equals(id.value())) {
            runner.disconnected(this);
        }
    }

    @Override
    public ExecutorId id() {
        return id;
    }

    @Override
    public int slots() {
        return slots;
    }

    @Override
    public long memoryBytes() {
        return ready.join().memoryBytes();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // compared with a sentinel
    public void launch(TaskDescription description) {
        TaskAttemptId attempt = description.attempt();
        synchronized (this) {
            running.add(attempt);
            unsent.add(attempt);
        }
        if (description.split() == TaskDescription.NO_SPLIT) {
            send(description, null);
            return;
        }
        runner.askProgram(() -> {
            try {
                TaskPayload split = description.split().get();
                send(description, split == null ? null : split.bytes());
            } catch (RuntimeException e) {
                refuse(attempt, e);
            } catch (Error e) { // a job waits for the task
                refuse(attempt, new EngineException(ErrorCode.INTERNAL, attempt + " can't be sent: " + e, e));
            }
        });
    }

    /** One at a time, so that shared parts are sent before the tasks that only refer to them. */
    private synchronized void send(TaskDescription description, byte @Nullable [] split) {
        if (!unsent.remove(description.attempt())) {
            return; // cancelled meanwhile
        }
        byte[] programBytes = description.program().bytes();
        boolean isNewProgram = sent.isNew(programBytes);
        int program = sent.number(programBytes);
        boolean areNewInputs = sent.isNew(description.inputs());
        int inputs = sent.number(description.inputs());
        tell(new ToExecutor.RunTask(
                description.job(),
                description.attempt(),
                program,
                isNewProgram ? programBytes : null,
                split,
                description.slice(),
                inputs,
                areNewInputs ? description.inputs() : null,
                description.stackBytes(),
                sent.forgotten()));
    }

    @Override
    public void refuse(TaskAttemptId attempt, RuntimeException problem) {
        synchronized (this) {
            running.remove(attempt);
            unsent.remove(attempt);
        }
        TaskOutcome.Failed outcome = new TaskOutcome.Failed(problem, null, TaskMetrics.none());
        runner.report(new AttemptEnded(attempt, id, outcome, FailedAttempt.of(outcome)));
    }

    @Override
    public void cancel(TaskAttemptId attempt, String reason) {
        synchronized (this) {
            if (!unsent.contains(attempt)) {
                tell(new ToExecutor.CancelTask(attempt, reason));
                return;
            }
        }
        refuse(attempt, new EngineException(ErrorCode.TASK_CANCELLED, "the task was cancelled: " + reason));
    }

    @Override
    public void cancelAll(String reason) {
        running().forEach(attempt -> cancel(attempt, reason));
    }

    @Override
    public List<TaskAttemptId> waiting() {
        return state.waiting();
    }

    @Override
    public @Nullable TaskMetrics progress(TaskAttemptId attempt, long nanos) {
        return state.running().get(attempt);
    }

    @Override
    public void drop(MapStatus output) {
        tell(new ToExecutor.DropOutput(output));
    }

    @Override
    public void drop(BroadcastId broadcast) {
        tell(new ToExecutor.DropBroadcast(broadcast));
    }

    @Override
    public RemoteBlocks blocks() {
        return blocks;
    }

    /** Its tasks have no session to call. */
    @Override
    public boolean isRunningThis() {
        return false;
    }

    @Override
    public void hurry() {
        inHurry = true;
    }

    /** Asks the process to end, and ends it when it does not. */
    @Override
    public void close() {
        tell(new ToExecutor.Stop());
        try {
            Duration patience = runner.patience(inHurry);
            process.onExit().get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            LoggerFactory.getLogger(RemoteExecutor.class).warn("{} did not stop on request, and is killed", id);
            process.destroyForcibly();
        } catch (ExecutionException e) {
            process.destroyForcibly();
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
