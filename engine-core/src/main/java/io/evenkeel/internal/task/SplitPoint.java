package io.evenkeel.internal.task;

import io.evenkeel.internal.exec.operator.Divisible;
import io.evenkeel.internal.exec.operator.InputSlice;
import io.evenkeel.internal.exec.operator.RowPacer;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.straggler.CompilerLoad;
import io.evenkeel.internal.straggler.RowSlicer;
import io.evenkeel.internal.straggler.SplitTrials;
import io.evenkeel.internal.straggler.StragglerDetector;
import io.evenkeel.internal.straggler.StragglerSettings;
import io.evenkeel.internal.straggler.SubtaskPool;
import io.evenkeel.stats.TaskMetrics;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A position in a task's pipeline at which the remaining rows can go to subtasks. It analyses the functions downstream only
 * once the task looks like a straggler. Confined to the task's thread.
 */
final class SplitPoint implements RowPacer.Check {

    /**
     * Rows that pass through the task's thread on their way to or from a subtask must cost at least this much to be
     * worth it.
     */
    private static final long MIN_NANOS_PER_MOVED_ROW = 1_000;

    /** Rows that are encoded on their way to or from another executor must cost at least this much. */
    private static final long MIN_NANOS_PER_SENT_ROW = 10_000;

    private static final int FORCED_SLICES = 5;

    /**
     * The rows that arrive at a point.
     *
     * @param pacer is ticked by the rows
     * @param divisible the same rows, if they can be detached
     * @param areUnshared whether their producer never touches them again
     * @param share the task's share of its stage's input, or 0 if that is small or unknown
     */
    record Input(
            Records<Object> rows, RowPacer pacer, @Nullable Divisible divisible, boolean areUnshared, double share) {}

    private final TaskSplitter splitter;
    private final SplittableChain chain;
    private final int position;
    private final Input input;
    private final StragglerDetector detector;

    /** If positive, the point splits after this many rows, regardless of the detector. */
    private final int forcedRows;

    private final SplitTrials trials = new SplitTrials();
    private final CompilerLoad compilers = new CompilerLoad();
    private @Nullable SubtaskPlan plan;
    private boolean isRetired;

    /** Whether a split has run since the last measurement. */
    private boolean isDistorted;

    private String reason = "";

    SplitPoint(
            TaskSplitter splitter,
            SplittableChain chain,
            int position,
            Input input,
            StragglerDetector detector,
            int forcedRows) {
        this.splitter = splitter;
        this.chain = chain;
        this.position = position;
        this.input = input;
        this.detector = detector;
        this.forcedRows = forcedRows;
    }

    /** Returns the rows of the input that are done, in the unit of its remaining rows. */
    long rows() {
        Divisible divisible = input.divisible();
        return input.pacer().rows() + (divisible == null ? 0 : divisible.skippedRows());
    }

    @Override
    public int after(long rows) {
        if (isRetired) {
            return RowPacer.NEVER;
        } else if (splitter.isSplit() || !chain.mayPause()) {
            isDistorted = true;
            return detector.interval();
        } else if (isDistorted) {
            isDistorted = false;
            detector.restart();
        }
        Divisible divisible = input.divisible();
        boolean isNews = detector.observe(rows(), divisible == null ? -1 : divisible.remainingRows());
        if (forcedRows > 0 ? rows >= forcedRows && isForced() : isNews && isStraggler()) {
            chain.pauseAt(this);
            return RowPacer.PAUSE;
        }
        return forcedRows > 0 ? 1 : detector.interval();
    }

    private boolean isForced() {
        reason = StragglerSettings.FORCED_ROWS.key() + " is set";
        return plan() != null;
    }

    private boolean isStraggler() {
        if (plan == null && !detector.isSuspect()) {
            return false;
        }
        SubtaskPlan proven = plan();
        if (proven == null) {
            return false;
        }
        reason = detector.diagnose(proven.waits()).orElse("");
        boolean movesRows = !proven.runsOutput() || !canDetach();
        double rate = detector.nanosPerRow(proven.waits());
        return !reason.isEmpty()
                && (!movesRows || rate >= MIN_NANOS_PER_MOVED_ROW)
                && (proven.waits() || !compilers.occupies(splitter.clusterSlots()))
                && trials.allowsSplit(detector.spentNanos(proven.waits()), rate);
    }

    private boolean canDetach() {
        Divisible divisible = input.divisible();
        return divisible != null && divisible.canDetach();
    }

    private @Nullable SubtaskPlan plan() {
        if (plan == null) {
            plan = splitter.plan(chain.operatorsFrom(position), chain.endsInOutput())
                    .orElse(null);
            isRetired = plan == null;
            if (plan == null || !plan.waits()) {
                detector.noteNoWaiting();
            }
        }
        return plan;
    }

    /** Starts the subtasks, after the rows have paused, and returns what they run. */
    SubtaskPlan split() throws Exception {
        SubtaskPlan proven = Objects.requireNonNull(plan);
        long[] handedOut = {0};
        LongSupplier sliceRows = () -> {
            long next = forcedRows > 0 ? forcedRows : detector.sliceRows(proven.waits(), handedOut[0]);
            handedOut[0] += next;
            return next;
        };
        long sliceBytes = splitter.sliceBytes();
        Divisible divisible = input.divisible();
        RowSlicer slicer = new RowSlicer(input.rows(), input.areUnshared(), sliceRows, sliceBytes);
        boolean isCostly =
                forcedRows > 0 ? forcedRows % 2 == 0 : detector.nanosPerRow(proven.waits()) >= MIN_NANOS_PER_SENT_ROW;
        boolean isPortable = divisible != null && canDetach() && divisible.isPortable();
        boolean usesOthers = splitter.mayUseOthers() && (isCostly || (isPortable && proven.runsOutput()));
        // Undecoded pieces of a file cannot be sent, and decoding is a small part of the work on costly rows.
        boolean decodesHere = usesOthers && !isPortable && input.areUnshared();
        SubtaskPool.Input<InputSlice> slices = divisible != null && canDetach() && !decodesHere
                ? () -> divisible.detach(sliceRows.getAsLong(), sliceBytes)
                : slicer;
        splitter.start(chain, proven, whileUseful(slices, proven), usesOthers, reason, this::finished, () -> {
            isDistorted = true;
            if (slicer.hasEnded()) {
                chain.endInput();
            } else if (!slicer.refused().isEmpty()) {
                isRetired = true;
                chain.insert(new IteratorRecords<>(slicer.refused().iterator()), position);
            }
            return true;
        });
        if (!proven.runsOutput()) {
            chain.insert(splitter.returnedRows(), position + proven.steps().size());
        }
        return proven;
    }

    /** Ends the slices early if returning their rows does not pay. Forced splits do so in turns, for tests. */
    private SubtaskPool.Input<InputSlice> whileUseful(SubtaskPool.Input<InputSlice> slices, SubtaskPlan proven) {
        if (proven.runsOutput()) {
            return slices;
        } else if (forcedRows > 0) {
            int[] left = {forcedRows % 3 == 0 ? FORCED_SLICES : Integer.MAX_VALUE};
            return () -> left[0]-- > 0 ? slices.next() : null;
        }
        long start = TaskMeter.cpuNanos();
        trials.start();
        return () -> trials.endsSplit(TaskMeter.cpuNanos() - start, splitter.clusterSlots()) ? null : slices.next();
    }

    private void finished(TaskMetrics slice) {
        boolean waits = Objects.requireNonNull(plan).waits();
        trials.addSlice(waits ? slice.times().runNanos() : slice.times().cpuNanos(), slice.recordsRead());
    }
}
