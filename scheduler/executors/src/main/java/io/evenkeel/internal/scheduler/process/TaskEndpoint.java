package io.evenkeel.internal.scheduler.process;

import io.evenkeel.config.Configuration;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.rpc.DaemonThreads;
import io.evenkeel.internal.rpc.Endpoint;
import io.evenkeel.internal.rpc.EndpointRef;
import io.evenkeel.internal.rpc.Peer;
import io.evenkeel.internal.scheduler.driver.AttemptEnded;
import io.evenkeel.internal.scheduler.driver.FailedAttempt;
import io.evenkeel.internal.scheduler.local.InProcessExecutor;
import io.evenkeel.internal.scheduler.local.InterruptTimer;
import io.evenkeel.internal.scheduler.task.SchedulingSettings;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.storage.CachedSize;
import io.evenkeel.internal.task.AccumulatorUpdates;
import io.evenkeel.internal.task.ExecutorServices;
import io.evenkeel.internal.task.JavaBytes;
import io.evenkeel.internal.task.TaskDescription;
import io.evenkeel.internal.task.TaskOutcome;
import io.evenkeel.internal.task.TaskPayload;
import io.evenkeel.stats.TaskMetrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/** Executes the driver's commands in an executor process, and reports the results. */
final class TaskEndpoint implements Endpoint {

    /** The heartbeat interval. */
    private static final long BEAT_MILLIS = 1000;

    private final ExecutorServices services;
    private final InProcessExecutor executor;
    private final EndpointRef driver;
    private final Runnable end;

    /** The start times of the running attempts. */
    private final Map<TaskAttemptId, Long> running = new ConcurrentHashMap<>();

    /** The parts that tasks share, by the driver's numbers; belongs to the endpoint. */
    private final Map<Integer, Object> shared = new HashMap<>();

    private final AtomicBoolean isStopping = new AtomicBoolean();
    private final ScheduledExecutorService heart =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("evenkeel-heart"));

    /** @param end ends the process */
    TaskEndpoint(ExecutorServices services, int slots, Configuration configuration, EndpointRef driver, Runnable end) {
        this.end = end;
        this.services = services;
        this.driver = driver;
        this.executor = new InProcessExecutor(
                services,
                slots,
                this::report,
                new InterruptTimer(),
                configuration.get(SchedulingSettings.CANCEL_TIMEOUT));
        executor.expectSerializedTasks();
    }

    long memoryBytes() {
        return executor.memoryBytes();
    }

    @Override
    public void onStart() {
        var unused = heart.scheduleAtFixedRate(this::beat, BEAT_MILLIS, BEAT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void beat() {
        long now = System.nanoTime();
        Map<TaskAttemptId, TaskMetrics> progress = new HashMap<>();
        running.forEach((attempt, start) -> {
            TaskMetrics metrics = executor.progress(attempt, now - start);
            if (metrics != null) {
                progress.put(attempt, metrics);
            }
        });
        driver.send(new ToDriver.Alive(executor.waiting(), progress));
    }

    @Override
    public void onDisconnected(Peer peer) {
        if (peer.equals(ExecutorProtocol.THE_DRIVER)) {
            end.run();
        }
    }

    @Override
    public void receive(Object message, Peer sender, Answer answer) throws Exception {
        if (message instanceof ToExecutor.RunTask run) {
            launch(run);
        } else if (message instanceof ToExecutor.CancelTask cancel) {
            executor.cancel(cancel.attempt(), cancel.reason());
        } else if (message instanceof ToExecutor.DropOutput drop) {
            executor.drop(drop.output());
        } else if (message instanceof ToExecutor.DropBroadcast drop) {
            executor.drop(drop.broadcast());
        } else if (message instanceof ToExecutor.PublishBlock publish) {
            services.blocks().publish(publish.block(), publish.producer());
        } else if (message instanceof ToExecutor.DiscardBlocks discard) {
            services.blocks().discard(discard.producer());
        } else if (message instanceof ToExecutor.RemoveDataset remove) {
            services.blocks().remove(remove.dataset());
        } else if (message instanceof ToExecutor.MeasureCache) {
            answer.give(services.blocks().sizes().toArray(CachedSize[]::new));
        } else if (message instanceof ToExecutor.DumpThreads) {
            answer.give(executor.threadDump());
        } else if (message instanceof ToExecutor.Stop) {
            stop();
        }
    }

    @Override
    public void onError(Throwable problem) {
        Endpoint.super.onError(problem);
        driver.send(new ToDriver.Broken(Thrown.textOf(problem)));
    }

    /** Stops on a separate thread: it waits for tasks, which may still send messages. */
    private void stop() {
        if (isStopping.getAndSet(true)) {
            return; // the process must not end before the first call has finished
        }
        heart.shutdownNow();
        Thread stopping = new Thread(
                () -> {
                    executor.close();
                    end.run();
                },
                "evenkeel-stop");
        stopping.start();
    }

    private void launch(ToExecutor.RunTask run) {
        run.forget().forEach(shared::remove);
        if (run.programBytes() != null) {
            shared.put(run.program(), run.programBytes());
        }
        if (run.outputs() != null) {
            shared.put(run.inputs(), run.outputs());
        }
        byte[] program = (byte[]) Objects.requireNonNull(shared.get(run.program()));
        @SuppressWarnings("unchecked") // the type that was stored above
        Map<ShuffleId, List<MapStatus>> inputs =
                (Map<ShuffleId, List<MapStatus>>) Objects.requireNonNull(shared.get(run.inputs()));
        running.put(run.attempt(), System.nanoTime());
        executor.launch(new TaskDescription(
                run.job(),
                run.attempt(),
                TaskPayload.ofBytes(program),
                TaskPayload.ofSplit(run.split()),
                run.slice(),
                inputs,
                run.stackBytes()));
    }

    /** Sends the end of an attempt, on the thread that ran it. */
    private void report(AttemptEnded ended) {
        running.remove(ended.attempt());
        TaskOutcome outcome = ended.outcome();
        ToDriver.End end;
        if (outcome instanceof TaskOutcome.Mapped mapped) {
            end = new ToDriver.Mapped(
                    mapped.status(),
                    mapped.statistics(),
                    AccumulatorUpdates.encode(mapped.added(), services.codecs()),
                    mapped.split());
        } else if (outcome instanceof TaskOutcome.Answered answered) {
            end = new ToDriver.Answered(
                    answered.answer(),
                    AccumulatorUpdates.encode(answered.added(), services.codecs()),
                    answered.split());
        } else {
            end = failed(Objects.requireNonNull(ended.failure()), (TaskOutcome.Failed) outcome);
        }
        ToDriver.Ended message = new ToDriver.Ended(
                ended.attempt(),
                end,
                outcome.metrics(),
                outcome.rows(),
                services.blocks().unpublished(ended.attempt()));
        try {
            driver.sendInTurn(message);
        } catch (InterruptedException e) {
            driver.send(message); // the driver also waits for a cancelled attempt
            Thread.currentThread().interrupt();
        }
    }

    private static ToDriver.Failed failed(FailedAttempt failure, TaskOutcome.Failed outcome) {
        byte[] thrown = null;
        try {
            thrown = JavaBytes.write(failure.cause());
        } catch (RuntimeException | StackOverflowError e) {
            LoggerFactory.getLogger(TaskEndpoint.class).debug("the driver gets the failure as a string", e);
        }
        return new ToDriver.Failed(
                failure.failure(),
                failure.className(),
                outcome.thrown().text(),
                failure.cause().getStackTrace(),
                thrown,
                failure.recordAtHand());
    }
}
