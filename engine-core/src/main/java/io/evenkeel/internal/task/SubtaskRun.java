package io.evenkeel.internal.task;

import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.exec.exchange.ExchangeWriter;
import io.evenkeel.internal.exec.exchange.KeyChecksum;
import io.evenkeel.internal.exec.exchange.KeyTracker;
import io.evenkeel.internal.exec.exchange.PartitionFunction;
import io.evenkeel.internal.exec.operator.FailureReport;
import io.evenkeel.internal.exec.operator.InputSlice;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.memory.MemoryManager;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.shuffle.ShuffleRecords;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.straggler.SubtaskPool;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.stats.Accumulator;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.stats.TaskCounters;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One thread of a split task. It runs a {@link SubtaskPlan} on slice after slice, with its own copy of the program, and
 * emits for each slice rows, shuffle batches or an answer, and then an {@link End}. Confined to its thread.
 */
final class SubtaskRun implements SubtaskPool.Worker<InputSlice>, TaskContext, FailureReport {

    private static final int CHUNK_ROWS = 1 << 8;
    private static final long CHUNK_BYTES = 1 << 15;

    /** The heap that a buffered row or batch takes beyond its content. */
    private static final int OVERHEAD_BYTES = 32;

    /** The memory of a subtask's map-side buffers, as a multiple of the limit for its output. */
    private static final int BUFFER_FACTOR = 4;

    /** The task that subtasks belong to, or its proxy on another executor. Thread-safe. */
    interface Parent {

        TaskAttemptId attempt();

        OpenedProgram copyOfProgram();

        /** Returns how much memory the input and the output of a slice may each take. */
        long sliceBytes();

        /** Returns the shuffle layout to start with; null for that of the first row. */
        @Nullable
        RecordLayout layout();

        /** Throws if a subtask must stop. */
        void checkSubtaskCancelled();
    }

    /** Rows that continue through the task. */
    record Rows(List<Object> rows) {}

    /** The action's answer for a slice. */
    record Answer(Object value) {}

    /** A serialised batch for a reducer. */
    @SuppressWarnings("ArrayRecordComponent") // handed over
    record ShuffleBatch(RecordLayout layout, int reducer, byte[] bytes, int rows) implements Serializable {}

    /** The value of a slice's {@link KeyChecksum}. */
    record Checksum(long value) implements Serializable {}

    /** The last output of a slice, also of one that has failed. */
    record End(TaskSplit.Subtask report, Map<AccumulatorId, Object> added, LastRow lastRow) {}

    private final Parent task;
    private final ExecutorServices services;
    private final SubtaskPlan plan;
    private final ObjectSizes sizes = new ObjectSizes();
    private @Nullable OpenedProgram opened;
    private TaskCounters counters = new TaskCounters();
    private LastRow lastRow;

    SubtaskRun(Parent task, ExecutorServices services, SubtaskPlan plan) {
        this.task = task;
        this.services = services;
        this.plan = plan;
        this.lastRow = new LastRow(services.columnRules());
    }

    @Override
    @SuppressWarnings("unchecked") // rows have the user's declared types
    public void run(InputSlice slice, SubtaskPool.Output output) throws Exception {
        TaskMeter meter = new TaskMeter();
        OpenedProgram copy = opened != null && opened.startAgain() ? opened : task.copyOfProgram();
        opened = copy;
        counters = new TaskCounters();
        lastRow = new LastRow(services.columnRules());
        lastRow.prepareFor(copy);
        meter.runs();
        try {
            PipedRows piped = new PipedRows(lastRow.watch((Records<Object>) slice.open(this)), lastRow);
            for (int step : plan.steps()) {
                piped.put(SubtaskPlan.operator(copy.program(), step), this);
            }
            try (Records<Object> rows = piped.rows()) {
                if (!plan.runsOutput()) {
                    returnRows(rows, output);
                } else if (copy.program().output() instanceof StageOutput.ToShuffle shuffle) {
                    shuffle(rows, shuffle, output);
                } else {
                    Object answer = ((StageOutput.ToAnswer) copy.program().output())
                            .action()
                            .run(rows, this);
                    output.emit(new Answer(answer), 0);
                }
            }
        } finally {
            output.emit(end(copy, meter), 0);
        }
    }

    private End end(OpenedProgram copy, TaskMeter meter) {
        Map<AccumulatorId, Object> added = new HashMap<>();
        Map<AccumulatorId, Long> numbers = new HashMap<>();
        for (Accumulator accumulator : copy.accumulators()) {
            accumulator.gathered().ifPresent(gathered -> added.put(accumulator.identity(), gathered));
            if (accumulator instanceof LongAccumulator number) {
                numbers.put(number.identity(), number.value());
            }
        }
        return new End(
                new TaskSplit.Subtask(services.executor(), counters.snapshot(meter.times()), lastRow.counts(), numbers),
                added,
                lastRow);
    }

    private void returnRows(Records<Object> rows, SubtaskPool.Output output) throws Exception {
        List<Object> chunk = new ArrayList<>();
        long[] bytes = {0};
        Runnable flush = () -> {
            output.emit(new Rows(new ArrayList<>(chunk)), bytes[0]);
            chunk.clear();
            bytes[0] = 0;
        };
        rows.forEachRemaining(row -> {
            chunk.add(plan.copiesRows() ? ValueCopier.copy(row) : row);
            bytes[0] += OVERHEAD_BYTES + sizes.of(row);
            if (chunk.size() == CHUNK_ROWS || bytes[0] >= CHUNK_BYTES) {
                flush.run();
            }
            return true;
        });
        flush.run();
    }

    /** Uses a small memory pool of its own: in the shared one it could wait for memory that its own task holds. */
    private void shuffle(Records<Object> rows, StageOutput.ToShuffle shuffle, SubtaskPool.Output output)
            throws Exception {
        long bytes = BUFFER_FACTOR * task.sliceBytes();
        try (TaskMemory memory = new MemoryManager(2 * bytes).forTask(attempt())) {
            SpillContext spills = new SpillContext(
                    attempt(), memory, services.directories(), services.files(), counters, services.sortSettings());
            KeyChecksum checksum = ShuffleTask.checksum(shuffle);
            KeyTracker keys = ShuffleTask.tracker(shuffle, checksum, false, services);
            ExchangeWriter exchange = new ExchangeWriter(
                    PartitionFunction.of(shuffle.rule(), 0, codecs()),
                    new Batches(output),
                    keys,
                    codecs(),
                    memory,
                    bytes);
            RecordLayout layout = task.layout();
            if (layout != null) {
                exchange.beginWith(layout.rowType(codecs()));
            }
            ShuffleTask.encode(rows, shuffle, exchange, checksum, this, services.columnRules(), spills, bytes);
            counters.notePeakExecutionBytes(memory.peakBytes());
            output.emit(keys.sketch(), 0);
            if (checksum != null) {
                output.emit(new Checksum(checksum.value()), 0);
            }
        }
    }

    private static final class Batches implements ShuffleRecords {

        private final SubtaskPool.Output output;
        private @Nullable RecordLayout current;

        Batches(SubtaskPool.Output output) {
            this.output = output;
        }

        @Override
        public void layout(RecordLayout layout) {
            current = layout;
        }

        @Override
        public void write(int reducer, byte[] bytes, int offset, int length, int rows) {
            byte[] copy = Arrays.copyOfRange(bytes, offset, offset + length);
            output.emit(
                    new ShuffleBatch(Objects.requireNonNull(current), reducer, copy, rows), OVERHEAD_BYTES + length);
        }
    }

    @Override
    public TaskAttemptId attempt() {
        return task.attempt();
    }

    @Override
    public PartitionIndex partition() {
        return task.attempt().partition();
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
        task.checkSubtaskCancelled();
    }

    @Override
    public void failedAt(Object row) {
        lastRow.keep(row, false);
    }

    @Override
    public void requireCommit() {
        throw new IllegalStateException("a subtask commits nothing");
    }
}
