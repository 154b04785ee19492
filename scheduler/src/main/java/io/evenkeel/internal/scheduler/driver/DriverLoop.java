package io.evenkeel.internal.scheduler.driver;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.plan.adapt.AdaptiveRules;
import io.evenkeel.internal.scheduler.job.RunningJob;
import io.evenkeel.internal.scheduler.task.SchedulerCore;
import io.evenkeel.internal.scheduler.task.SchedulerEvent;
import io.evenkeel.internal.scheduler.task.SchedulingSettings;
import io.evenkeel.internal.scheduler.task.TaskFailure;
import io.evenkeel.internal.task.TaskOutcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one thread on which the driver's state changes: takes messages, hands them to the scheduler, and has its decisions
 * carried out.
 *
 * <p>{@link #tell}, {@link #mayCommit} and {@link #close} are thread-safe; everything else belongs to the loop's thread.
 */
final class DriverLoop implements AutoCloseable {

    private static final Duration SPECULATION_INTERVAL = Duration.ofMillis(100);

    /** An upper bound on the attempts of one stage under one scheduler instance. */
    private static final int ATTEMPTS_OF_ONE = 1 << 20;

    private final BlockingQueue<DriverMessage> messages = new LinkedBlockingQueue<>();
    private final SchedulingSettings settings;
    private final AdaptiveRules rules;
    private final boolean ticking;
    private final EventBus events;
    private final DecisionExecutor carrier;
    private final WaitingTasks waiting = new WaitingTasks();
    private final Thread thread;
    private volatile boolean stopped;

    /** Confined to the loop's thread, as are all fields below. */
    private SchedulerCore scheduler;

    /** The scheduler's failure, after which its state can't be trusted. */
    private @Nullable Throwable failure;

    private int failures;

    private @Nullable DriverMessage atHand;

    DriverLoop(SchedulingSettings settings, AdaptiveRules rules, EventBus events, DecisionExecutor carrier) {
        this.settings = settings;
        this.rules = rules;
        this.scheduler = new SchedulerCore(settings, rules, carrier::holders, 0);
        this.ticking = settings.needsTime();
        this.events = events;
        this.carrier = carrier;
        this.thread = new Thread(this::loop, "evenkeel-driver");
        thread.setDaemon(true);
        thread.start();
    }

    /** Sends the loop a message; if the loop has ended, a request is rejected at once. */
    void tell(DriverMessage message) {
        messages.add(message);
        if (stopped) {
            refuseWaiting();
        }
    }

    /** Rejects the requests that remain after the loop has ended, so that their senders do not wait. */
    private void refuseWaiting() {
        for (DriverMessage left = messages.poll(); left != null; left = messages.poll()) {
            refuse(left, ErrorCode.SESSION_CLOSED, "the session is closed");
        }
    }

    private static void refuse(DriverMessage message, ErrorCode code, String reason) {
        if (message instanceof DriverMessage.Submit submit) {
            submit.job()
                    .tell(new RunningJob.Failed(
                            new EngineException(code, submit.job().id() + ": " + reason)));
        } else if (message instanceof DriverMessage.MayCommit ask) {
            ask.answer().complete(false);
        }
    }

    /** Asks whether an attempt may publish, and waits for the answer. */
    boolean mayCommit(TaskAttemptId attempt, ExecutorId executor) throws InterruptedException {
        try {
            return askCommit(attempt, executor).get();
        } catch (ExecutionException e) {
            throw new EngineException(ErrorCode.INTERNAL, "the driver could not decide on a commit", e);
        }
    }

    /** Asks whether an attempt may publish, without waiting. */
    CompletableFuture<Boolean> askCommit(TaskAttemptId attempt, ExecutorId executor) {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        tell(new DriverMessage.MayCommit(attempt, executor, answer));
        return answer;
    }

    private void loop() {
        while (true) {
            try {
                if (failure != null) {
                    beginAgain(failure);
                }
                if (stopped) {
                    carrier.failAll(ErrorCode.JOB_CANCELLED, "the session was closed");
                    refuseWaiting();
                    return;
                }
                atHand = next();
                if (atHand != null) {
                    take(atHand);
                }
                if (ticking) {
                    handle(new SchedulerEvent.Tick(nowMillis()));
                }
                carrier.tellProgress();
            } catch (InterruptedException e) {
                log().debug("The driver's event loop does not stop on interrupts", e);
            } catch (RuntimeException | Error e) {
                failure = e;
            }
        }
    }

    private static long nowMillis() {
        return System.nanoTime() / 1_000_000;
    }

    /** Waits for a message, at most until the next periodic work is due. */
    private @Nullable DriverMessage next() throws InterruptedException {
        if (!ticking && !carrier.isBusy()) {
            return messages.take();
        }
        Duration most = ticking ? SPECULATION_INTERVAL : RunningAttempts.PROGRESS_INTERVAL;
        return messages.poll(most.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Ends all jobs, and starts a new scheduler with only the executors: later jobs recompute the shuffles that they
     * need.
     */
    private void beginAgain(Throwable cause) {
        boolean isShort = cause instanceof OutOfMemoryError;
        ErrorCode code = isShort ? ErrorCode.OUT_OF_MEMORY : ErrorCode.INTERNAL;
        String reason = isShort
                ? "the driver ran out of heap. Give the process more memory"
                        + " (--driver-memory), or run fewer tasks at a time (local[N])"
                : "the driver failed, please report this: " + cause;
        carrier.failAll(code, reason);
        if (atHand != null) {
            refuse(atHand, code, reason);
        }
        failures++;
        scheduler = new SchedulerCore(settings, rules, carrier::holders, failures * ATTEMPTS_OF_ONE);
        for (ExecutorHandle executor : carrier.executors()) {
            executor.cancelAll("the driver has restarted");
            handle(new SchedulerEvent.ExecutorAdded(executor.id(), executor.slots()));
        }
        failure = null;
        log().error("The driver's loop failed; all jobs ended, and it has restarted", cause);
    }

    private void take(DriverMessage message) {
        if (message instanceof DriverMessage.Stop) {
            stopped = true;
        } else if (message instanceof DriverMessage.Event event) {
            if (event.event() instanceof SchedulerEvent.ShuffleReleased released) {
                carrier.released(released.shuffle());
            }
            handle(event.event());
        } else if (message instanceof DriverMessage.Submit submit) {
            carrier.started(submit.job(), submit.plan());
            handle(new SchedulerEvent.JobSubmitted(submit.plan().graph(), submit.pool()));
        } else if (message instanceof DriverMessage.Add add) {
            carrier.added(add.executor());
            events.publish(new EngineEvent.ExecutorAdded(
                    add.executor().id(), add.executor().slots(), add.executor().memoryBytes()));
            handle(new SchedulerEvent.ExecutorAdded(
                    add.executor().id(), add.executor().slots()));
        } else if (message instanceof DriverMessage.Lost lost) {
            carrier.lost(lost.executor(), lost.reason());
            events.publish(new EngineEvent.ExecutorLost(lost.executor(), lost.reason()));
            handle(new SchedulerEvent.ExecutorLost(lost.executor(), lost.reason()));
        } else if (message instanceof DriverMessage.Ended ended) {
            ended(ended.attempt());
        } else if (message instanceof DriverMessage.MayCommit ask) {
            carrier.asked(ask.attempt(), ask.answer());
            handle(new SchedulerEvent.CommitRequested(ask.attempt(), ask.executor()));
        } else if (message instanceof DriverMessage.NoNews) {
            handle(new SchedulerEvent.TasksWait(waiting.look(carrier.executors()), nowMillis()));
        } else if (message instanceof DriverMessage.CancelAll cancel) {
            carrier.jobs().forEach(job -> handle(new SchedulerEvent.JobCancelled(job, cancel.reason())));
        }
    }

    private void ended(AttemptEnded ended) {
        carrier.ended(ended);
        handle(eventOf(ended));
        carrier.forget(ended.attempt());
    }

    private SchedulerEvent eventOf(AttemptEnded ended) {
        TaskOutcome outcome = ended.outcome();
        if (outcome instanceof TaskOutcome.Mapped mapped) {
            return new SchedulerEvent.TaskSucceeded(
                    ended.attempt(), ended.executor(), Optional.of(mapped.status()), Optional.of(mapped.statistics()));
        } else if (ended.failure() != null) {
            TaskFailure failure = ended.failure().failure();
            if (failure instanceof TaskFailure.FetchFailure fetch) {
                events.publish(new EngineEvent.MapOutputLost(
                        fetch.shuffle(), fetch.map(), fetch.mapAttempt(), fetch.message()));
            }
            return new SchedulerEvent.TaskFailed(ended.attempt(), ended.executor(), failure);
        }
        return new SchedulerEvent.TaskSucceeded(ended.attempt(), ended.executor(), Optional.empty());
    }

    private void handle(SchedulerEvent event) {
        scheduler.handle(event).forEach(carrier::carryOut);
    }

    /** Ends the loop; jobs that still run fail. Idempotent. */
    @Override
    public void close() {
        tell(new DriverMessage.Stop());
        try {
            thread.join(Duration.ofSeconds(10).toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Logger log() {
        return LoggerFactory.getLogger(DriverLoop.class);
    }
}
