package io.evenkeel.internal.scheduler.process;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.exec.broadcast.DriverBroadcasts;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.rpc.DaemonThreads;
import io.evenkeel.internal.rpc.Endpoint;
import io.evenkeel.internal.rpc.EndpointRef;
import io.evenkeel.internal.rpc.Peer;
import io.evenkeel.internal.rpc.RpcEnvironment;
import io.evenkeel.internal.rpc.Secret;
import io.evenkeel.internal.scheduler.driver.AttemptEnded;
import io.evenkeel.internal.scheduler.driver.DriverRunner;
import io.evenkeel.internal.scheduler.job.Providers;
import io.evenkeel.internal.scheduler.task.SchedulingSettings;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.internal.task.AccumulatorUpdates;
import io.evenkeel.internal.task.JavaBytes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs plans on executors that are processes of this machine. One that dies, or is silent for too long, is replaced;
 * its data is recomputed. Thread-safe.
 */
public final class ProcessRunner extends DriverRunner {

    private static final long LOOK_MILLIS = 1000;

    /** The time that a process may take to start, before its first heartbeat is due. */
    private static final Duration START_TIME = Duration.ofMinutes(1);

    /** The number of consecutive failed starts after which the runner gives up, if no other executor is alive. */
    private static final int MOST_BAD_STARTS = 5;

    private final ExecutorProcesses size;
    private final ClassLoader loader;
    private final IntUnaryOperator way;
    private final RpcEnvironment environment;
    private final Secret secret = Secret.random();
    private final int port;
    private final ExecutorCommand command;

    /** The first processes. They start while this one sets up its RPC. */
    private final Queue<Process> begun = new ConcurrentLinkedQueue<>();

    private final Map<ExecutorId, RemoteExecutor> processes = new ConcurrentHashMap<>();
    private final AtomicInteger nextExecutor = new AtomicInteger();
    private final AtomicInteger badStarts = new AtomicInteger();

    /** Runs user code that computes splits, and starts replacement executors. */
    private final ExecutorService work = Executors.newCachedThreadPool(new DaemonThreads("evenkeel-cluster"));

    private final ScheduledExecutorService watch =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("evenkeel-watch"));

    private volatile boolean isClosing;

    /** The reason why no executors can be started; null while the runner still tries. */
    private volatile @Nullable String whyNone;

    /**
     * Starts the executors.
     *
     * @param way maps a process's port to the port at which others reach it
     */
    ProcessRunner(
            ExecutorProcesses size,
            Configuration configuration,
            EventBus events,
            ClassLoader loader,
            IntUnaryOperator way) {
        super(configuration, events, loader, Providers.localRules(configuration));
        this.size = size;
        this.loader = loader;
        this.way = way;
        this.command = new ExecutorCommand(size, configuration, loader);
        beginSome();
        this.environment = new RpcEnvironment(ExecutorProtocol.THE_DRIVER, secret, ExecutorProtocol.protocol(), 4);
        try {
            this.port = way.applyAsInt(environment.listen());
        } catch (IOException e) {
            begun.forEach(Process::destroyForcibly);
            environment.close();
            throw new EngineException(ErrorCode.EXECUTOR_LOST, "the driver can't listen for executors: " + e, e);
        }
        start(this::startAll);
        var unused = watch.scheduleAtFixedRate(this::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void beginSome() {
        try {
            for (int i = 0; i < size.executors(); i++) {
                begun.add(command.start());
            }
        } catch (IOException e) {
            log().debug("{} processes have started", begun.size(), e); // the next try reports the reason
        }
    }

    /** Returns before they can take tasks: the program continues meanwhile, and its first job waits for one of them. */
    private void startAll() {
        for (int i = 0; i < size.executors(); i++) {
            replace();
        }
        String reason = whyNone;
        if (reason != null) {
            throw new EngineException(ErrorCode.EXECUTOR_LOST, reason);
        }
    }

    /** Starts a process; the returned future completes when it accepts tasks. */
    private CompletableFuture<?> startOne() {
        ExecutorId id = new ExecutorId(Integer.toString(nextExecutor.getAndIncrement()));
        String endpoint = "executor-" + id.value();
        Process process;
        try {
            Process first = begun.poll();
            process = first == null ? command.start() : first;
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
        RemoteExecutor executor = new RemoteExecutor(id, size.slots(), process, this);
        processes.put(id, executor);
        environment.register(endpoint, executor);
        command.greet(process, id, endpoint, secret, port);
        var unused = process.onExit()
                .thenAccept(ended -> ended(executor, "its process ended with exit code " + ended.exitValue()));
        return executor.ready().thenAccept(ready -> {
            badStarts.set(0);
            join(executor);
        });
    }

    /** Adds an executor, unless it has exited meanwhile. */
    private void join(RemoteExecutor executor) {
        synchronized (processes) {
            if (processes.containsKey(executor.id())) {
                added(executor);
            }
        }
    }

    /** Checks for executors that have missed their heartbeats. */
    private void look() {
        Duration timeout = configuration().get(ProcessSettings.HEARTBEAT_TIMEOUT);
        for (RemoteExecutor executor : processes.values()) {
            Duration patience = executor.ready().isDone() ? timeout : timeout.plus(START_TIME);
            if (executor.silence().compareTo(patience) > 0) {
                ended(
                        executor,
                        "it has sent no heartbeat for " + patience.toSeconds() + " s ("
                                + ProcessSettings.HEARTBEAT_TIMEOUT.key() + ")");
            }
        }
    }

    void disconnected(RemoteExecutor executor) {
        if (isClosing) {
            return;
        }
        // The process's exit gives a better reason; a process that lives without its connection is of no use.
        var unused = watch.schedule(
                () -> ended(executor, "its connection to the driver was closed"), LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Removes a failed executor and starts a replacement. */
    void ended(RemoteExecutor executor, String how) {
        synchronized (processes) {
            if (!processes.remove(executor.id(), executor) || isClosing) {
                return;
            }
        }
        executor.process().destroyForcibly();
        environment.unregister("executor-" + executor.id().value());
        String function = executor.ender();
        String reason = executor.id() + " is lost: " + how
                + (function == null ? "" : ", as requested by a function of the program: " + function);
        boolean wasReady = executor.ready().isDone();
        executor.died(reason);
        lost(executor.id(), reason);
        log().warn("{}", reason);
        if (!wasReady
                && badStarts.incrementAndGet() >= MOST_BAD_STARTS
                && executors().isEmpty()) {
            whyNone = "executors can't be started: " + reason;
            cancelJobs(whyNone);
        } else {
            work.execute(this::replace);
        }
    }

    private void replace() {
        var unused = startOne().whenComplete((ready, problem) -> {
            if (problem instanceof IOException) { // there is no process whose exit would be reported
                whyNone = "executors can't be started: " + problem.getMessage();
                log().warn("{}", whyNone);
                if (executors().isEmpty()) {
                    cancelJobs(whyNone);
                }
            }
        });
    }

    @Override
    public <T, R> void run(
            PlanNode plan,
            PartitionAction<T, R> action,
            List<PartitionIndex> partitions,
            CallSite callSite,
            ResultHandler<R> results) {
        String reason = whyNone;
        if (reason != null && executors().isEmpty()) {
            throw new EngineException(ErrorCode.EXECUTOR_LOST, callSite + ": " + reason);
        }
        super.run(plan, action, partitions, callSite, results);
    }

    /** Returns the port at which others reach a process that listens on a port. */
    int wayTo(int listening) {
        return way.applyAsInt(listening);
    }

    EndpointRef tasksOf(Peer executor) {
        return environment.ref(executor, ExecutorProtocol.TASKS);
    }

    void report(AttemptEnded attempt) {
        ended(attempt);
    }

    void mayCommit(TaskAttemptId attempt, ExecutorId executor, Endpoint.Answer answer) {
        var unused = askCommit(attempt, executor).thenAccept(answer::give);
    }

    /** Runs code that calls the program's functions, which may take long. */
    void askProgram(Runnable code) {
        work.execute(code);
    }

    boolean canRepeat(NodeId dataset) {
        return blocks().isRepeatable(dataset);
    }

    /** Returns the addresses of the other executors, or of those that hold a block. */
    List<BetweenExecutors.Place> places(ExecutorId asker, BlockId block, boolean isHeld) {
        List<BetweenExecutors.Place> places = new ArrayList<>();
        for (ExecutorId other : blocks().others(asker, block, isHeld)) {
            RemoteExecutor executor = processes.get(other);
            if (executor != null) {
                places.add(new BetweenExecutors.Place(
                        other, executor.port(), executor.blocks().producer(block)));
            }
        }
        return places;
    }

    List<BetweenExecutors.Idle> idle(ExecutorId asker) {
        List<BetweenExecutors.Idle> idle = new ArrayList<>();
        for (ExecutorId other : executors()) {
            RemoteExecutor executor = processes.get(other);
            if (executor != null && !other.equals(asker) && executor.idleSlots() > 0) {
                idle.add(new BetweenExecutors.Idle(other, executor.port(), executor.idleSlots()));
            }
        }
        return idle;
    }

    DriverBroadcasts.Part piece(ToDriver.AskBroadcast ask) {
        return broadcasts().fetch(ask.broadcast(), ask.createdAt(), ask.piece(), ask.piece() + 1);
    }

    Map<AccumulatorId, Object> decoded(Map<AccumulatorId, EncodedRows> added) {
        return AccumulatorUpdates.decode(added, codecs());
    }

    /** Returns a task's exception, as the program's own object if it can be deserialised. */
    Throwable thrown(ToDriver.Failed failed) {
        if (failed.thrown() != null) {
            try {
                return (Throwable) JavaBytes.read(failed.thrown(), loader);
            } catch (RuntimeException | LinkageError | StackOverflowError e) {
                log().debug("the exception of a task can't be read", e);
            }
        }
        RuntimeException words = new RuntimeException(failed.text());
        words.setStackTrace(failed.stackTrace());
        return words;
    }

    /** Returns how long a process may take to end. */
    Duration patience(boolean inHurry) {
        Duration tasks = configuration().get(SchedulingSettings.CANCEL_TIMEOUT);
        return inHurry ? Duration.ofSeconds(3) : tasks.plusSeconds(5);
    }

    @Override
    public int slots() {
        return size.executors() * size.slots();
    }

    @Override
    protected void beforeExecutorsClose() {
        isClosing = true;
        watch.shutdownNow();
        processes.values().forEach(executor -> executor.tell(new ToExecutor.Stop()));
    }

    @Override
    protected void afterExecutorsClosed() {
        processes.values().forEach(executor -> executor.process().destroyForcibly());
        work.shutdownNow();
        environment.close();
        for (RemoteExecutor executor : processes.values()) {
            executor.process()
                    .onExit()
                    .completeOnTimeout(executor.process(), LOOK_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
        LocalDirectories.removeStale(configuration()); // a killed process has not removed its own
    }

    private static Logger log() {
        return LoggerFactory.getLogger(ProcessRunner.class);
    }
}
