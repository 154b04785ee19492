package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;

/**
 * The tasks of a stage attempt, one per partition: the attempt that succeeded first, or, where the stage came to no
 * end, the one that ran longest. A task's data is its input or, if the stage reads nothing that is counted, its output.
 * A task that never ended reported nothing: it counts with its share of the data that the others did not read. Confined
 * to one thread.
 */
final class StageTasks {

    /** Above this share of tasks with records but no bytes, the bytes were not counted for all of them. */
    private static final double UNCOUNTED_SHARE = 0.1;
    /** A task that was stopped earlier does not indicate how long it would have taken. */
    static final long TELLING_MILLIS = 5_000;

    private static final long SHORT_MILLIS = 100;

    private final TaskTable table;
    private final int[] rows;
    private final boolean reads;
    private final long[] durations;
    private final long[] bytes;
    private final long[] records;
    private final int unfinished;

    private StageTasks(TaskTable table, int[] rows, Left left) {
        this.table = table;
        this.rows = rows;
        this.durations = column(table::durationMillis);
        long[] readBytes =
                column(row -> table.get(row, Measure.INPUT_BYTES) + table.get(row, Measure.SHUFFLE_READ_BYTES));
        long[] readRecords =
                column(row -> table.get(row, Measure.INPUT_RECORDS) + table.get(row, Measure.SHUFFLE_READ_RECORDS));
        this.reads = any(readBytes) || any(readRecords);
        this.bytes = reads
                ? readBytes
                : column(row -> table.get(row, Measure.SHUFFLE_WRITE_BYTES) + table.get(row, Measure.OUTPUT_BYTES));
        this.records = reads
                ? readRecords
                : column(row -> table.get(row, Measure.SHUFFLE_WRITE_RECORDS) + table.get(row, Measure.OUTPUT_RECORDS));
        int open = 0;
        for (int row : rows) {
            open += table.outcome(row) == TaskOutcome.SUCCEEDED ? 0 : 1;
        }
        this.unfinished = open;
        if (open > 0 && reads) {
            share(bytes, left.bytes);
            share(records, left.records);
        }
    }

    /**
     * Assigns unfinished tasks equal shares of the data that the others did not read; the median if that is unknown.
     */
    private void share(long[] values, long all) {
        long read = 0;
        long[] ended = new long[values.length - unfinished];
        int next = 0;
        for (int i = 0; i < values.length; i++) {
            if (hasEnded(i)) {
                read += values[i];
                ended[next++] = values[i];
            }
        }
        long part = all > read
                ? (all - read) / unfinished
                : Math.round(Distribution.of(ended).median());
        for (int i = 0; i < values.length; i++) {
            values[i] = hasEnded(i) ? values[i] : part;
        }
    }

    static StageTasks of(StageLog stage) {
        return of(stage, new Left(0, 0));
    }

    /**
     * Returns the tasks of a stage.
     *
     * @param left their total input; 0 if the log lacks it
     */
    static StageTasks of(StageLog stage, Left left) {
        TaskTable table = stage.tasks();
        int[] first = new int[table.rows()];
        int count = 0;
        long[] byIndex = new long[table.rows()];
        for (int row = 0; row < table.rows(); row++) {
            if (table.outcome(row) == TaskOutcome.SUCCEEDED) {
                byIndex[count++] = (long) table.index(row) << 32 | row;
            }
        }
        long[] sorted = Arrays.copyOf(byIndex, count);
        Arrays.sort(sorted);
        int kept = 0;
        for (int i = 0; i < count; i++) {
            boolean unknownIndex = sorted[i] >> 32 < 0;
            if (i == 0 || unknownIndex || sorted[i] >> 32 != sorted[i - 1] >> 32) {
                first[kept++] = (int) sorted[i];
            }
        }
        int[] ended = Arrays.copyOf(first, kept);
        return new StageTasks(
                table, inLaunchOrder(table, stage.succeeded() ? ended : withUnfinished(table, ended)), left);
    }

    /** Sorts rows by the launch of their partition's first attempt. */
    private static int[] inLaunchOrder(TaskTable table, int[] rows) {
        Map<Integer, Long> retried = new HashMap<>();
        for (int row = 0; row < table.rows(); row++) {
            if (table.outcome(row) != TaskOutcome.SUCCEEDED) {
                retried.merge(table.index(row), table.get(row, Measure.LAUNCHED), Math::min);
            }
        }
        long first = Cores.firstLaunch(table);
        long[] keys = new long[rows.length];
        for (int i = 0; i < rows.length; i++) {
            long launched = Math.min(
                    table.get(rows[i], Measure.LAUNCHED), retried.getOrDefault(table.index(rows[i]), Long.MAX_VALUE));
            keys[i] = Math.min(Integer.MAX_VALUE, launched - first) << 32 | i;
        }
        return Arrays.stream(keys).sorted().mapToInt(key -> rows[(int) key]).toArray();
    }

    /** Adds, for each partition that no attempt finished, the attempt that ran longest until it was stopped. */
    private static int[] withUnfinished(TaskTable table, int[] ended) {
        Set<Integer> done = new HashSet<>();
        for (int row : ended) {
            done.add(table.index(row));
        }
        Map<Integer, Integer> longest = new TreeMap<>();
        for (int row = 0; row < table.rows(); row++) {
            TaskOutcome outcome = table.outcome(row);
            boolean stopped = outcome == TaskOutcome.RUNNING || outcome == TaskOutcome.KILLED;
            boolean tells = stopped && table.durationMillis(row) >= TELLING_MILLIS;
            if (tells && !done.contains(table.index(row))) {
                int candidate = row;
                longest.merge(
                        table.index(row),
                        candidate,
                        (one, other) -> table.durationMillis(one) >= table.durationMillis(other) ? one : other);
            }
        }
        int[] all = Arrays.copyOf(ended, ended.length + longest.size());
        int next = ended.length;
        for (int row : longest.values()) {
            all[next++] = row;
        }
        return all;
    }

    /** Returns how many of them had not ended when the stage or the log did. */
    int unfinished() {
        return unfinished;
    }

    boolean hasEnded(int task) {
        return table.outcome(rows[task]) == TaskOutcome.SUCCEEDED;
    }

    int count() {
        return rows.length;
    }

    /** Row of a task in its table. */
    int row(int task) {
        return rows[task];
    }

    TaskTable table() {
        return table;
    }

    /** Returns whether the data is what tasks read; otherwise it is what they wrote. */
    boolean reads() {
        return reads;
    }

    long[] durations() {
        return durations;
    }

    long[] bytes() {
        return bytes;
    }

    long[] records() {
        return records;
    }

    /** Returns whether bytes were counted, and for all tasks that have records. */
    boolean bytesUsable() {
        if (!any(bytes)) {
            return false;
        }
        int uncounted = 0;
        for (int i = 0; i < bytes.length; i++) {
            uncounted += records[i] > 0 && bytes[i] == 0 ? 1 : 0;
        }
        return uncounted <= UNCOUNTED_SHARE * bytes.length;
    }

    boolean recordsUsable() {
        return any(records);
    }

    /** Returns each task's time outside its own code; zeros where the log has no run times. */
    long[] overhead() {
        boolean known = any(column(Measure.RUN_MILLIS));
        // A run time of 0 is real if the task's code took under a millisecond.
        return column(row ->
                table.outcome(row) == TaskOutcome.SUCCEEDED && (known || table.durationMillis(row) <= SHORT_MILLIS)
                        ? Math.max(0, table.durationMillis(row) - table.get(row, Measure.RUN_MILLIS))
                        : 0);
    }

    boolean readsShuffle() {
        return any(column(Measure.SHUFFLE_READ_BYTES)) || any(column(Measure.SHUFFLE_READ_RECORDS));
    }

    long[] column(Measure measure) {
        return column(row -> table.get(row, measure));
    }

    long sum(Measure measure) {
        return Arrays.stream(column(measure)).sum();
    }

    /** Returns a value for each task, computed from its row. */
    long[] column(IntToLongFunction value) {
        long[] column = new long[rows.length];
        for (int i = 0; i < rows.length; i++) {
            column[i] = value.applyAsLong(rows[i]);
        }
        return column;
    }

    static boolean any(long[] values) {
        for (long value : values) {
            if (value != 0) {
                return true;
            }
        }
        return false;
    }

    /** The total input of a stage's tasks; 0 if the log lacks it. */
    record Left(long bytes, long records) {}
}
