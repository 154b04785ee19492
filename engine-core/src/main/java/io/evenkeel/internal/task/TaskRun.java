package io.evenkeel.internal.task;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.MapIndex;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.error.Interrupts;
import io.evenkeel.internal.exec.broadcast.TaskBroadcasts;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.operator.FailureReport;
import io.evenkeel.internal.exec.result.Answers;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.memory.MemoryAccounts;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.shuffle.MapOutput;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ReducerSizes;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.sketch.RoutingChecksum;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.storage.DiskFailedException;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.internal.straggler.StageHistory;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.stats.Accumulator;
import io.evenkeel.stats.TaskCounters;
import io.evenkeel.stats.TaskMetrics;
import java.io.IOException;
import java.io.Serializable;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * One attempt at a task, from its description to its outcome.
 *
 * <p>Runs on one thread; {@link #cancel} and {@link #interruptIfRunning} may be called from any.
 */
public final class TaskRun implements TaskContext, MemoryAccounts, RoutingChecksum, FailureReport {

    /**
     * Output sizes of at least this are stored exactly; smaller ones as an average, unless they are outliers. Large
     * enough that the statuses of 10,000 maps with 10,000 reducers, all alike, stay small.
     */
    private static final long EXACT_FROM_BYTES = 32 << 20;

    private final TaskDescription description;
    private final ExecutorServices services;
    private final TaskCounters counters = new TaskCounters();
    private long routingChecksum;
    private @Nullable TaskAccounts accounts;
    private final LastRow lastRow;
    private final AtomicInteger nextFile = new AtomicInteger();
    /** Set by other threads; the task notices it at its next check. */
    private volatile @Nullable String cancelReason;

    /** Null until the program is read. */
    private volatile @Nullable TaskSplitter splitter;

    /** Read and written only under this object's lock. */
    private @Nullable Thread thread;

    @GuardedBy("this")
    private final List<Runnable> interruptible = new ArrayList<>(0);

    public TaskRun(TaskDescription description, ExecutorServices services) {
        this.description = description;
        this.services = services;
        this.lastRow = new LastRow(services.columnRules());
    }

    /** Detects the timers, which is slow in a JVM's first task. An executor does this while the driver is still planning. */
    public static void getReady() {
        new TaskMeter().runs();
    }

    /** Warms up the deserialization of nested records, which every program from another process needs. */
    public static void getReadyToDeserialize() {
        TaskAttemptId records =
                new TaskAttemptId(new StageId(0), new StageAttempt(0), new PartitionIndex(0), new AttemptNumber(0));
        JavaBytes.read(JavaBytes.write(records), TaskRun.class.getClassLoader());
    }

    /** Runs the task; whatever is thrown becomes the outcome. */
    public TaskOutcome run() {
        long stackBytes = description.stackBytes();
        return stackBytes == 0 ? runHere() : LargeStack.call(stackBytes, this::runHere);
    }

    private TaskOutcome runHere() {
        TaskMeter meter = new TaskMeter();
        enter();
        StageHistory history = services.load().start(attempt().stage());
        try (TaskBroadcasts broadcasts = services.broadcasts().forTask()) {
            checkCancelled();
            OpenedProgram program = services.programs().open(description.program(), services.loader(), broadcasts);
            lastRow.prepareFor(program);
            meter.runs();
            TaskMemory memory = services.memory().forTask(description.attempt());
            Supplier<OpenedProgram> copies =
                    () -> services.programs().open(description.program(), services.loader(), broadcasts);
            try {
                TaskOutcome outcome;
                try (TaskAccounts opened = new TaskAccounts(memory);
                        TaskSplitter splits = new TaskSplitter(this, services, history, program, copies, lastRow)) {
                    accounts = opened;
                    splitter = splits;
                    outcome = runProgram(program, memory, meter);
                    splits.succeeded(outcome.metrics());
                }
                refuseLeaks(memory);
                services.programs().leave(program);
                return outcome;
            } finally {
                counters.notePeakExecutionBytes(memory.peakBytes());
                reportLeaks(memory);
                memory.close();
            }
        } catch (Throwable thrown) {
            return new TaskOutcome.Failed(translate(thrown), lastRow.text(), metricsWithSubtasks(meter));
        } finally {
            services.load().release();
            leave();
        }
    }

    private TaskOutcome runProgram(OpenedProgram opened, TaskMemory memory, TaskMeter meter) throws Exception {
        StageProgram program = opened.program();
        SpillContext spills = new SpillContext(
                description.attempt(),
                memory,
                services.directories(),
                services.files(),
                counters,
                services.sortSettings());
        if (program.output() instanceof StageOutput.ToLanes lanes) {
            TaskInput input = TaskInput.root(program, description.read());
            ReduceInputs inputs = new ReduceStepOpener(this, services, spills)
                    .inputs(program.steps().get(0), input);
            ShuffleTask.Written written =
                    ShuffleTask.write(inputs, lanes, Objects.requireNonNull(input.redirect()), services);
            return mapped(lanes.spec(), written, opened, memory, meter);
        }
        try (StepOpener opener = new StepOpener(this, services, description, program, spills, split(), lastRow);
                Records<Object> rows = opener.open()) {
            if (program.output() instanceof StageOutput.ToShuffle shuffle) {
                ShuffleTask.Written written =
                        ShuffleTask.write(rows, shuffle, description.plannedPartition(), this, services, spills);
                return mapped(shuffle.spec(), written, opened, memory, meter);
            }
            Object answer = splitter().answer(((StageOutput.ToAnswer) program.output()).action(), rows);
            long encodes = System.nanoTime();
            EncodedRows encoded = Answers.encode(answer, services.codecs());
            meter.addResultNanos(System.nanoTime() - encodes);
            counters.addResult(encoded.bytes().length);
            counters.notePeakExecutionBytes(memory.peakBytes());
            return new TaskOutcome.Answered(
                    encoded,
                    added(opened.accumulators()),
                    metrics(meter),
                    lastRow.counts(),
                    splitter().report());
        }
    }

    private @Nullable Serializable split() {
        TaskPayload split = description.split().get();
        return split == null ? null : (Serializable) split.open(services.loader(), part -> {});
    }

    private TaskOutcome mapped(
            ShuffleSpec shuffle,
            ShuffleTask.Written written,
            OpenedProgram opened,
            TaskMemory memory,
            TaskMeter meter) {
        counters.notePeakExecutionBytes(memory.peakBytes());
        return new TaskOutcome.Mapped(
                status(shuffle, written),
                written.statistics(shuffle.reducers(), shuffle.reducers() > 1 ? routingChecksum : 0),
                added(opened.accumulators()),
                metrics(meter),
                lastRow.counts(),
                splitter().report());
    }

    private MapStatus status(ShuffleSpec shuffle, ShuffleTask.Written written) {
        MapOutput output = written.output();
        ReducerSizes stored = ReducerSizes.of(output.reducerBytes(), EXACT_FROM_BYTES);
        return new MapStatus(
                shuffle.shuffle(),
                new MapIndex(partition().value()),
                description.attempt(),
                services.executor(),
                output.indexFile(),
                output.indexChecksum(),
                output.layouts(),
                stored.reducers() == shuffle.reducers()
                        ? stored
                        : ReducerSizes.of(written.bytesByReducer(shuffle.reducers()), EXACT_FROM_BYTES),
                stored);
    }

    private Map<AccumulatorId, Object> added(List<Accumulator> accumulators) {
        Map<AccumulatorId, Object> added = new LinkedHashMap<>();
        for (Accumulator accumulator : accumulators) {
            accumulator.gathered().ifPresent(gathered -> added.put(accumulator.identity(), copied(gathered)));
        }
        return added;
    }

    /** Returns the value as the driver receives it: encoded and decoded, so that it shares nothing with this task. */
    private Object copied(Object gathered) {
        return gathered instanceof Number
                ? gathered
                : EncodedRows.encode(List.of(gathered), services.codecs())
                        .decode(services.codecs())
                        .get(0);
    }

    /** Returns the splitter of this attempt, once its program is read. */
    TaskSplitter splitter() {
        return Objects.requireNonNull(splitter);
    }

    /** A failed attempt reports no subtasks, and counts their rows itself. */
    private TaskMetrics metricsWithSubtasks(TaskMeter meter) {
        TaskSplitter splits = splitter;
        for (TaskSplit.Subtask subtask : (splits == null ? TaskSplit.NONE : splits.report()).subtasks()) {
            counters.addRead(subtask.metrics().recordsRead(), subtask.metrics().bytesRead());
        }
        return metrics(meter);
    }

    private TaskMetrics metrics(TaskMeter meter) {
        return counters.snapshot(meter.times());
    }

    /** Wraps failures that hide their cause: any failure in a cancelled task, and running out of disk or heap. */
    private Throwable translate(Throwable thrown) {
        String reason = cancelReason;
        boolean isCancelled = thrown instanceof EngineException known && known.code() == ErrorCode.TASK_CANCELLED;
        if (reason != null && !isCancelled) {
            return cancelled(reason, thrown);
        }
        if (reason == null && (isCancelled || thrown instanceof ClosedByInterruptException)) {
            return new EngineException(
                    ErrorCode.TASK_INTERRUPTED,
                    description.attempt() + ": the thread of the task was interrupted by code that is not the engine's",
                    thrown);
        }
        if (thrown instanceof DiskFailedException) {
            return new EngineException(
                    ErrorCode.DISK_FAILED, description.attempt() + ": " + thrown.getMessage(), thrown);
        }
        if (thrown instanceof NoSuchFileException missing
                && services.directories().hold(Path.of(missing.getFile()))) {
            return new EngineException(
                    ErrorCode.CORRUPT_DATA,
                    description.attempt() + ": another process removed " + missing.getFile()
                            + " while it was in use (see " + LocalDirectories.ROOTS.key() + ")",
                    thrown);
        }
        return thrown instanceof OutOfMemoryError ? outOfHeap(thrown) : thrown;
    }

    private EngineException outOfHeap(Throwable thrown) {
        String function = services.shortages().function(description.attempt().stage(), thrown.getStackTrace());
        return new EngineException(
                ErrorCode.OUT_OF_MEMORY,
                description.attempt() + ": the heap of " + Runtime.getRuntime().maxMemory() / (1024 * 1024)
                        + " MB ran out (" + thrown.getMessage()
                        + ")" + (function.isEmpty() ? "" : ", in " + function)
                        + ". Give the process more memory (--driver-memory, or --executor-memory where"
                        + " executors are processes), run fewer tasks at a time (local[N]), or check"
                        + " the current record: it may be very large.",
                thrown);
    }

    private static EngineException cancelled(String reason, @Nullable Throwable cause) {
        return new EngineException(ErrorCode.TASK_CANCELLED, "the task was cancelled: " + reason, cause);
    }

    private void refuseLeaks(TaskMemory memory) {
        if (services.leaksFail() && !memory.holders().isEmpty()) {
            throw new EngineException(
                    ErrorCode.INTERNAL,
                    description.attempt() + " ended with memory still held, by " + memory.holders());
        }
    }

    private void reportLeaks(TaskMemory memory) {
        Map<String, Long> holders = memory.holders();
        if (!holders.isEmpty()) {
            LoggerFactory.getLogger(TaskRun.class)
                    .warn("{} ended with memory still held, by {}", description.attempt(), holders);
        }
    }

    /** Returns the metrics so far, with the time since launch; any thread may call this. */
    public TaskMetrics progress(long nanos) {
        return counters.snapshot(nanos);
    }

    /** Asks the task to end. */
    public void cancel(String reason) {
        cancelReason = reason;
    }

    /** Interrupts the task's thread if it is still running, and aborts operations that ignore interrupts. */
    public void interruptIfRunning() {
        List<Runnable> others;
        synchronized (this) {
            if (thread == null) {
                return;
            }
            thread.interrupt();
            others = List.copyOf(interruptible);
        }
        others.forEach(Runnable::run);
    }

    /** Returns whether the calling thread belongs to this task. */
    public synchronized boolean isRunningThis() {
        TaskSplitter splits = splitter;
        return thread == Thread.currentThread() || (splits != null && splits.isRunningThis());
    }

    /** Returns whether the task's thread is blocked, waiting or sleeping. */
    public synchronized boolean isWaiting() {
        return thread != null
                && switch (thread.getState()) {
                    case WAITING, TIMED_WAITING, BLOCKED -> true;
                    case NEW, RUNNABLE, TERMINATED -> false;
                };
    }

    /** Returns the id of the task's thread, or -1 if the task is not running. */
    public synchronized long threadId() {
        return thread == null ? -1 : thread.getId();
    }

    /** Returns the stack trace of the task's thread, innermost call first; empty if the task is not running. */
    public StackTraceElement[] stackTrace() {
        Thread running;
        synchronized (this) {
            running = thread;
        }
        return running == null ? new StackTraceElement[0] : running.getStackTrace();
    }

    private synchronized void enter() {
        thread = Thread.currentThread();
    }

    /** Also clears an interrupt that came late, so that the next task on this thread is not hit by it. */
    private synchronized void leave() {
        thread = null;
        boolean ignored = Thread.interrupted();
    }

    @Override
    public TaskAttemptId attempt() {
        return description.attempt();
    }

    @Override
    public PartitionIndex partition() {
        return description.attempt().partition();
    }

    @Override
    public TaskCounters counters() {
        return counters;
    }

    @Override
    public CodecRegistry codecs() {
        return services.codecs();
    }

    @Override
    public void checkCancelled() {
        String reason = cancelReason;
        if (reason != null) {
            throw cancelled(reason, null);
        }
    }

    @Override
    public synchronized void onInterrupt(Runnable end) {
        interruptible.add(end);
    }

    @Override
    public Path newFile() throws IOException {
        return Files.createFile(
                services.directories().fileFor("task-" + attempt().fileToken() + "-" + nextFile.getAndIncrement()));
    }

    @Override
    public void addToChecksum(long term) {
        routingChecksum += term;
    }

    @Override
    public void failedAt(Object row) {
        lastRow.keep(row, false);
    }

    @Override
    public void requireCommit() {
        checkCancelled();
        try {
            if (!Interrupts.aside(() -> services.commits().mayCommit(description.attempt()))) {
                throw new EngineException(
                        ErrorCode.COMMIT_DENIED,
                        description.attempt() + " may not commit: another attempt of this partition does");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw cancelled("interrupted while it waited to commit", e);
        }
    }

    @Override
    public LongPredicate newAccount(String name) {
        return accounts == null ? bytes -> true : accounts.open(name);
    }

    @Override
    public long operatorBytes() {
        return services.combineBytes();
    }

    /** Returns the inputs of one shuffle, in map order. */
    List<MapStatus> inputs(ShuffleId shuffle) {
        List<MapStatus> statuses = description.inputs().get(shuffle);
        if (statuses == null) {
            throw new IllegalStateException(description.attempt() + " was sent without the outputs of " + shuffle);
        }
        return statuses;
    }
}
