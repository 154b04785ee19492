package io.evenkeel.internal.task;

import io.evenkeel.error.EngineException;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.exec.aggregate.MergeableAction;
import io.evenkeel.internal.exec.operator.Divisible;
import io.evenkeel.internal.exec.operator.InputSlice;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.PacedRows;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.RowPacer;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.straggler.StageHistory;
import io.evenkeel.internal.straggler.StatelessCode;
import io.evenkeel.internal.straggler.StragglerDetector;
import io.evenkeel.internal.straggler.SubtaskPool;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.stats.Accumulator;
import io.evenkeel.stats.TaskMetrics;
import io.evenkeel.stats.TaskTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Splits one attempt while it runs, if it turns out to be a straggler.
 *
 * <p>Confined to the task's thread, except as a parent of subtasks and where stated. The task closes it.
 */
final class TaskSplitter implements SubtaskRun.Parent, AutoCloseable {

    /*
     * As in Dataflow's dynamic work rebalancing, a running task gives up the unread rest of its input. As in SkewTune,
     * the rest is divided into consecutive slices whose outputs are concatenated, so the order is that of an unsplit
     * task.  Unlike in both, the slices stay part of the attempt: it takes their outputs, writes the one shuffle file,
     * part file or cached block of its partition, and succeeds or fails as a whole. No other task can observe whether
     * it was split, and a retry or a speculative copy may split elsewhere or not at all.
     */

    /** Longer pipelines are not split. They may need {@link PipedRows}' links, or a large stack. */
    private static final int MAX_OPERATORS = 64;

    private static final long MIN_SLICE_BYTES = 1 << 16;
    private static final long MAX_SLICE_BYTES = 1 << 22;

    private record Running(
            SplittableChain chain,
            SubtaskPool<InputSlice> pool,
            Consumer<TaskMetrics> finished,
            Callable<?> afterwards) {}

    private final TaskRun task;
    private final ExecutorServices services;
    private final StageHistory history;
    private final OpenedProgram opened;
    private final Supplier<OpenedProgram> copies;
    private final LastRow lastRow;
    private final List<SplitPoint> points = new ArrayList<>();
    private final SubtaskReports reports;
    private String reason = "";

    /** Read by subtasks too. */
    private volatile @Nullable Running running;

    private volatile @Nullable RecordLayout layout;

    /** @param copies reads a new copy of the program, on any thread */
    TaskSplitter(
            TaskRun task,
            ExecutorServices services,
            StageHistory history,
            OpenedProgram opened,
            Supplier<OpenedProgram> copies,
            LastRow lastRow) {
        this.task = task;
        this.services = services;
        this.history = history;
        this.opened = opened;
        this.copies = copies;
        this.lastRow = lastRow;
        this.reports = new SubtaskReports(services.load().slots());
    }

    /**
     * Applies operators to rows, with split points where they are row-wise. Closes the rows if that fails.
     *
     * @param share as {@link RowSource#shareOf} returns it if the rows come straight from a source; otherwise negative
     * @param endsInOutput whether the stage's output reads the result
     */
    Records<Object> pipe(
            Records<Object> origin,
            double share,
            List<RowPositionTracking.Pipe> pipes,
            IntFunction<TaskContext> contexts,
            boolean endsInOutput)
            throws Exception {
        boolean splits = services.load().splitsTasks() && pipes.size() <= MAX_OPERATORS;
        PipedRows rows = new PipedRows(origin, lastRow);
        for (int next = 0; next <= pipes.size(); next++) {
            List<Operator<Object, Object>> chain = new ArrayList<>();
            boolean isFirst = next == 0;
            while (splits
                    && next < pipes.size()
                    && StatelessCode.isRowWise(pipes.get(next).operator())) {
                chain.add(pipes.get(next++).operator());
            }
            boolean isLast = endsInOutput && next == pipes.size();
            if (!chain.isEmpty() || (splits && isFirst && isLast && origin instanceof LastRow.Watched)) {
                rows.wrap(input -> new SplittableChain(this, inputOf(input, isFirst ? share : -1), chain, isLast));
            }
            if (next < pipes.size()) {
                rows.put(
                        pipes.get(next).operator(),
                        contexts.apply(pipes.get(next).partition()));
            }
        }
        return rows.rows();
    }

    private SplitPoint.Input inputOf(Records<Object> rows, double share) {
        if (rows instanceof LastRow.Watched watched) {
            Divisible divisible = share >= 0 && watched.origin() instanceof Divisible source ? source : null;
            return new SplitPoint.Input(
                    rows, watched.pacer(), divisible, share >= 0, share > 0 && hasOneSource() ? share : 0);
        }
        RowPacer pacer = new RowPacer();
        return new SplitPoint.Input(new PacedRows(rows, pacer), pacer, null, false, 0);
    }

    private boolean hasOneSource() {
        return opened.program().steps().stream()
                        .filter(step -> step.inputs().size() != 1)
                        .count()
                == 1;
    }

    /** Returns the lists of a {@code flatMap} as divisible, unless they may hold groups, which only the task can read. */
    @Nullable
    Divisible listsOf(Records<Object> flatMapped) {
        for (Step step : opened.program().steps()) {
            if ((step instanceof Step.ReduceStep reduce && !(reduce.operator() instanceof ReduceOperator.Join))
                    || (step instanceof Step.MergeStep merge
                            && merge.operator() instanceof MergeOperator.ReduceInPlace)) {
                return null;
            }
        }
        return (Divisible) flatMapped;
    }

    /** Adds a split point before the operator at a position of a chain. */
    void watch(SplittableChain chain, int position, SplitPoint.Input input) {
        StragglerDetector detector = new StragglerDetector(
                services.load(), history, points.size(), input.share(), System::nanoTime, TaskMeter::cpuNanos);
        int most = services.load().settings().forcedRows();
        int forcedRows = most == 0 ? 0 : 1 + Math.floorMod(task.attempt().hashCode() + 7 * points.size(), most);
        SplitPoint point = new SplitPoint(this, chain, position, input, detector, forcedRows);
        input.pacer().checkWith(point);
        points.add(point);
    }

    /** Returns what subtasks may run of some operators. */
    @SuppressWarnings("ReferenceEquality") // equal operators may be in several steps, and equals may be the user's
    Optional<SubtaskPlan> plan(List<Operator<Object, Object>> operators, boolean endsInOutput) {
        if (opened.comparesIdentity()) {
            return Optional.empty(); // a subtask has its own copy of a captured sentinel
        }
        List<Step> all = opened.program().steps();
        List<Integer> steps = new ArrayList<>();
        for (Operator<Object, Object> operator : operators) {
            int[] found = IntStream.range(0, all.size())
                    .filter(step -> all.get(step) instanceof Step.PipeStep pipe && pipe.operator() == operator)
                    .toArray();
            if (found.length != 1) {
                return Optional.empty();
            }
            steps.add(found[0]);
        }
        try {
            return SubtaskPlan.of(
                    copies.get().program(),
                    steps,
                    endsInOutput,
                    services.load().settings().trustsFunctions());
        } catch (EngineException e) {
            return Optional.empty(); // a function that cannot be serialised a second time
        }
    }

    /** Returns whether subtasks are running. A task has one split at a time. */
    boolean isSplit() {
        return running != null;
    }

    /** Returns the slots that subtasks could use. */
    int clusterSlots() {
        return services.load().clusterSlots();
    }

    /** Returns whether other executors may run subtasks. These may run a slice again, so the functions must be proven stateless. */
    boolean mayUseOthers() {
        return services.load().clusterSlots() > services.load().slots()
                && !services.load().settings().trustsFunctions();
    }

    /**
     * Starts a split, whose outputs the caller takes.
     *
     * @param usesOthers whether slices are worth sending to other executors
     * @param finished receives the metrics of each slice, after its output
     * @param afterwards runs after the last output
     */
    void start(
            SplittableChain chain,
            SubtaskPlan plan,
            SubtaskPool.Input<InputSlice> input,
            boolean usesOthers,
            String why,
            Consumer<TaskMetrics> finished,
            Callable<?> afterwards) {
        RemoteSubtasks remote = usesOthers ? new RemoteSubtasks(this, services, opened.bytes(), plan) : null;
        SubtaskPool<InputSlice> pool = new SubtaskPool<>(
                services.load(),
                input,
                () -> new SubtaskRun(this, services, plan),
                () -> remote == null ? null : remote.reserve(),
                subtaskThreads(),
                task::checkCancelled,
                new SubtaskPool.Limits<>(Integer.MAX_VALUE, sliceBytes(), Long.MAX_VALUE, slice -> 0));
        running = new Running(chain, pool, finished, afterwards);
        reason = reason.isEmpty() ? why : reason;
    }

    /** Returns a factory of threads that are named after the calling one. */
    static ThreadFactory subtaskThreads() {
        String name = Thread.currentThread().getName() + "-subtask";
        return work -> {
            Thread thread = new Thread(work, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Records a subtask that has run outside of a split. */
    void addSubtask(TaskSplit.Subtask report, String why) {
        reports.add(report);
        reason = reason.isEmpty() ? why : reason;
    }

    /** Returns the next output of the subtasks, or null when the split has ended. */
    @Nullable
    Object nextOutput() throws Exception {
        Running split = running;
        if (split == null) {
            return null;
        }
        Object output = split.pool().next();
        for (; output instanceof SubtaskRun.End end; output = split.pool().next()) {
            count(end);
            split.finished().accept(end.report().metrics());
        }
        if (output == null) {
            close();
            split.afterwards().call();
        }
        return output;
    }

    private void count(SubtaskRun.End end) {
        lastRow.adopt(end.lastRow());
        for (Accumulator accumulator : opened.accumulators()) {
            Object gathered = end.added().get(accumulator.identity());
            if (gathered != null) {
                accumulator.merge(gathered);
            }
        }
        reports.add(end.report());
    }

    /** Returns the rows that the subtasks of the current split return. They count as read by the task. */
    Records<Object> returnedRows() {
        return new ReturnedRows(this);
    }

    /** Runs an action on the rows of the stage, and merges in the answers of subtasks. */
    Object answer(PartitionAction<Object, Object> action, Records<Object> rows) throws Exception {
        Object answer = action.run(rows, task);
        while (isSplit() && action instanceof MergeableAction<?, ?> mergeable) {
            for (Object output = nextOutput(); output != null; output = nextOutput()) {
                answer = mergeable.merge(answer, ((SubtaskRun.Answer) output).value());
            }
            answer = mergeable.merge(answer, action.run(rows, task));
        }
        return answer;
    }

    /** Sets the shuffle layout that further subtasks start with; null for that of their first row. */
    void shareLayout(@Nullable RecordLayout current) {
        layout = current;
    }

    @Override
    public @Nullable RecordLayout layout() {
        return layout;
    }

    /** Returns what the driver records of the splits. */
    TaskSplit report() {
        List<TaskSplit.Subtask> subtasks = reports.all();
        return subtasks.isEmpty() ? TaskSplit.NONE : new TaskSplit(reason, subtasks);
    }

    /** Records the cost of the task, which has succeeded, as a yardstick for the other tasks of its stage. */
    void succeeded(TaskMetrics metrics) {
        TaskTimes times = metrics.times();
        for (TaskSplit.Subtask subtask : reports.all()) {
            times = times.plus(subtask.metrics().times());
        }
        List<Long> rows = new ArrayList<>(points.size());
        for (SplitPoint point : points) {
            rows.add(point.rows());
        }
        history.finished(new StageHistory.Sample(times.runNanos(), times.cpuNanos(), rows));
    }

    TaskContext context() {
        return task;
    }

    @Override
    public TaskAttemptId attempt() {
        return task.attempt();
    }

    @Override
    public long sliceBytes() {
        return Math.max(MIN_SLICE_BYTES, Math.min(MAX_SLICE_BYTES, services.combineBytes() / 32));
    }

    @Override
    public OpenedProgram copyOfProgram() {
        return copies.get();
    }

    @Override
    public void checkSubtaskCancelled() {
        task.checkCancelled();
        Objects.requireNonNull(running).pool().checkOpen();
    }

    /** Returns whether the caller is a subtask. Thread-safe. */
    boolean isRunningThis() {
        Running split = running;
        return split != null && split.pool().isRunningThis();
    }

    void stopSubtasksOf(SplittableChain chain) {
        Running split = running;
        if (split != null && split.chain() == chain) {
            close();
        }
    }

    /** Ends the current split. Idempotent. */
    @Override
    public void close() {
        Running split = running;
        if (split != null) {
            split.pool().close();
            running = null;
        }
    }
}
