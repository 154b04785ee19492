package io.evenkeel.internal.task;

import io.evenkeel.error.Cleanup;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.exec.merge.ConcatenatedParts;
import io.evenkeel.internal.exec.merge.InputPartition;
import io.evenkeel.internal.exec.merge.ReplayableRows;
import io.evenkeel.internal.exec.operator.FailureReport;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.exec.operator.StoredSource;
import io.evenkeel.internal.memory.MemoryAccounts;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.shuffle.sketch.RoutingChecksum;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.task.Step.Place;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.stats.TaskCounters;
import java.io.Closeable;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Opens a stage's program on one partition. Operators and unions are traversed iteratively; only caches and merges
 * recurse.
 *
 * <p>Confined to the task's thread. The creator closes it, after closing the rows it has opened.
 */
final class StepOpener implements Closeable {

    /** How many times a partition is computed as merge input; further requests read buffered rows. */
    private static final int MOST_COMPUTED = 2;

    private final TaskRun task;
    private final ExecutorServices services;
    private final TaskDescription description;
    private final StageProgram program;
    private final SpillContext spills;
    private final LastRow lastRow;
    private final ReduceStepOpener reduces;
    private final TaskReadSpec taskRead;
    private final Map<Place, Serializable> splits = new HashMap<>();
    private final Map<Place, Integer> computed = new HashMap<>();
    private final Map<Place, ReplayableRows> kept = new HashMap<>();

    /**
     * @param split the splits of the program's sources, as returned by {@link StageProgram#split}
     */
    StepOpener(
            TaskRun task,
            ExecutorServices services,
            TaskDescription description,
            StageProgram program,
            SpillContext spills,
            @Nullable Serializable split,
            LastRow lastRow) {
        this.task = task;
        this.services = services;
        this.description = description;
        this.program = program;
        this.spills = spills;
        this.lastRow = lastRow;
        this.reduces = new ReduceStepOpener(task, services, spills);
        this.taskRead = description.read();
        if (split != null) {
            List<Place> sources = program.sources(description.plannedPartition());
            List<?> sent = sources.size() == 1 ? List.of(split) : (List<?>) split;
            for (int source = 0; source < sources.size(); source++) {
                splits.put(sources.get(source), (Serializable) sent.get(source));
            }
        }
    }

    /** Opens the rows of the stage. */
    Records<Object> open() throws Exception {
        return new Path(TaskInput.root(program, taskRead)).open(true);
    }

    /**
     * Opens an input of a merge. If several steps read one step, and several read each of those, a partition would be
     * computed once per path to it, which doubles with every merge.
     */
    private Records<Object> openPart(Place place) throws Exception {
        ReplayableRows rows = kept.get(place);
        if (rows == null) {
            if (computed.merge(place, 1, Integer::sum) <= MOST_COMPUTED) {
                return new Path(new TaskInput(place, null)).open();
            }
            rows = ReplayableRows.of(() -> new Path(new TaskInput(place, null)).open(), task, spills);
            kept.put(place, rows);
        }
        return rows.open();
    }

    private InputPartition partAt(Place place) {
        Step step = program.steps().get(place.step());
        TaskInput input = new TaskInput(place, null);
        boolean readsPairs = step instanceof Step.ReduceStep reduce
                && reduce.operator() instanceof ReduceOperator.Pairs
                && input.parts(step, taskRead).isEmpty();
        return readsPairs
                ? new InPlaceOpener.ShuffledPairs(() -> openPart(place), () -> reduces.inputs(step, input))
                : () -> openPart(place);
    }

    /** Follows a partition upstream to the origin of its rows. */
    private final class Path implements Step.Visitor<Optional<Records<Object>>, Exception> {

        private final List<Place> pipes = new ArrayList<>();
        private Place at;

        /** The share of its source that the path reads; negative if it does not start at a source. */
        private double share = -1;

        /** How the partition is read; null if as planned. */
        private final @Nullable TaskReadSpec read;

        /** The path that reads this one as one of its parts; null if there is none. */
        private final @Nullable Path whole;

        Path(TaskInput start) {
            this(start, null);
        }

        Path(TaskInput start, @Nullable Path whole) {
            this.whole = whole;
            this.at = start.place();
            this.read = start.read();
        }

        private TaskInput input() {
            return new TaskInput(at, read);
        }

        /** Opens the step that the path has reached, or moves on to its input. */
        private Optional<Records<Object>> advance() throws Exception {
            Step step = program.steps().get(at.step());
            List<InputPartition> parts = new ArrayList<>();
            input().parts(step, taskRead).forEach(part -> parts.add(() -> new Path(part, this).open()));
            if (parts.isEmpty()) {
                return step.accept(this);
            }
            return Optional.of(parts.size() == 1 ? parts.get(0).open() : new ConcatenatedParts(parts));
        }

        Records<Object> open() throws Exception {
            return open(false);
        }

        Records<Object> open(boolean endsInOutput) throws Exception {
            Optional<Records<Object>> found = Optional.empty();
            while (found.isEmpty()) {
                found = advance();
            }
            List<RowPositionTracking.Pipe> placed = new ArrayList<>();
            for (int next = pipes.size() - 1; next >= 0; next--) {
                Place pipe = pipes.get(next);
                placed.add(new RowPositionTracking.Pipe(operator(pipe.step()), pipe.partition()));
            }
            return task.splitter()
                    .pipe(found.get(), share, RowPositionTracking.of(placed), StepOpener.this::contextOf, endsInOutput);
        }

        @SuppressWarnings("unchecked") // rows have the user's declared types
        private Operator<Object, Object> operator(int step) {
            return (Operator<Object, Object>) ((Step.PipeStep) program.steps().get(step)).operator();
        }

        /** Returns the operators that read the step that the path has reached, upstream first. */
        private List<Operator<?, ?>> readers() {
            List<Operator<?, ?>> readers = new ArrayList<>();
            for (Path path = this; path != null; path = path.whole) {
                for (int next = path.pipes.size() - 1; next >= 0; next--) {
                    readers.add(operator(path.pipes.get(next).step()));
                }
            }
            return readers;
        }

        /** Gives a window the limit that its readers imply, unless the task has only a range of a key's rows. */
        private ReduceOperator limited(ReduceOperator operator) {
            return operator instanceof ReduceOperator.Window window
                            && input().redirect() == null
                            && services.columnRules().eliminatesCalls()
                    ? window.readBy(readers())
                    : operator;
        }

        @Override
        public Optional<Records<Object>> pipe(Step.PipeStep step) {
            pipes.add(at);
            at = new Place(step.input(), at.partition());
            return Optional.empty();
        }

        @Override
        public Optional<Records<Object>> union(Step.UnionStep step) {
            at = step.at(at.partition());
            return Optional.empty();
        }

        @Override
        @SuppressWarnings("unchecked") // rows have the user's declared types
        public Optional<Records<Object>> source(Step.SourceStep step) throws Exception {
            if (step.source() instanceof StoredSource stored) {
                return Optional.of(lastRow.watch(stored.open(at.partition(), input().piece(), task)));
            }
            RowSource<Object> typed = (RowSource<Object>) step.source();
            Serializable split = Objects.requireNonNull(
                    splits.get(at), () -> description.attempt() + " was sent without the split of " + at);
            share = typed.shareOf(split);
            return Optional.of(lastRow.watch(typed.open(split, contextOf(at.partition()))));
        }

        @Override
        public Optional<Records<Object>> cache(Step.CacheStep step) throws Exception {
            TaskInput input = new TaskInput(new Place(step.input(), at.partition()), read);
            boolean[] isComputed = {false};
            Records<Object> rows = services.blocks()
                    .readOrKeep(
                            input().block(step.dataset()),
                            step.level(),
                            step.temporary(),
                            task.attempt(),
                            task::checkCancelled,
                            () -> {
                                isComputed[0] = true;
                                return new Path(input).open();
                            });
            return Optional.of(isComputed[0] ? lastRow.watch(rows) : lastRow.watchCached(rows));
        }

        @Override
        public Optional<Records<Object>> merge(Step.MergeStep step) throws Exception {
            if (input().redirect() != null && step.operator() instanceof MergeOperator.ReduceInPlace reduce) {
                return Optional.of(lastRow.watchIntermediate(reduces.open(reduce.operator(), step, input())));
            }
            List<Place> places = step.operator() instanceof MergeOperator.Coalesce
                    ? program.concatenated(at)
                    : step.reads(at.partition());
            List<InputPartition> parts = new ArrayList<>();
            places.forEach(place -> parts.add(partAt(place)));
            MergeOperator operator = step.operator() instanceof MergeOperator.ReduceInPlace reduce
                    ? new MergeOperator.ReduceInPlace(
                            limited(reduce.operator()), reduce.sides(), reduce.combinesOnMapSide())
                    : step.operator();
            Records<Object> rows = MergeOpener.open(operator, parts, task, services, spills);
            return Optional.of(
                    step.operator() instanceof MergeOperator.ReduceInPlace ? lastRow.watchIntermediate(rows) : rows);
        }

        @Override
        public Optional<Records<Object>> reduce(Step.ReduceStep step) throws Exception {
            Records<Object> rows = reduces.open(limited(step.operator()), step, input());
            return Optional.of(step.operator().isPartial() ? lastRow.watchPartial(rows) : lastRow.watch(rows));
        }
    }

    /** Releases the buffered rows. */
    @Override
    public void close() throws IOException {
        Cleanup cleanup = new Cleanup();
        kept.values().forEach(rows -> cleanup.run(rows::close));
        kept.clear();
        cleanup.throwFailure();
    }

    /**
     * Returns the task context for an operator whose partition index differs from the task's: below a union, or after
     * adaptation.
     */
    private TaskContext contextOf(int partition) {
        return partition == task.partition().value() ? task : new Renumbered(task, new PartitionIndex(partition));
    }

    private record Renumbered(TaskRun task, PartitionIndex partition)
            implements TaskContext, MemoryAccounts, RoutingChecksum, FailureReport {

        @Override
        public void addToChecksum(long term) {
            task.addToChecksum(term);
        }

        @Override
        public TaskAttemptId attempt() {
            return task.attempt();
        }

        @Override
        public TaskCounters counters() {
            return task.counters();
        }

        @Override
        public CodecRegistry codecs() {
            return task.codecs();
        }

        @Override
        public void checkCancelled() {
            task.checkCancelled();
        }

        @Override
        public void onInterrupt(Runnable end) {
            task.onInterrupt(end);
        }

        @Override
        public java.nio.file.Path newFile() throws IOException {
            return task.newFile();
        }

        @Override
        public LongPredicate newAccount(String name) {
            return task.newAccount(name);
        }

        @Override
        public long operatorBytes() {
            return task.operatorBytes();
        }

        @Override
        public void failedAt(Object row) {
            FailureReport.of(task).failedAt(row);
        }

        @Override
        public void requireCommit() {
            task.requireCommit();
        }
    }
}
