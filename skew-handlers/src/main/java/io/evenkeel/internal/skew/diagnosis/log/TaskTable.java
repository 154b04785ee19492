package io.evenkeel.internal.skew.diagnosis.log;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The task attempts of one stage attempt, a column per measure. A column exists from its first value other than zero on,
 * so a stage pays only for what its tasks did. Confined to one thread.
 */
@SuppressWarnings("EnumOrdinal") // compact columns are stored by ordinal, within one run only
public final class TaskTable {

    private static final int FIRST_ROWS = 8;
    private static final int SPECULATIVE = 1;
    private static final int FROM_MEMORY = 2;

    private final long[][] columns = new long[Measure.values().length][];
    private int[] indexes = new int[FIRST_ROWS];
    private int[] attempts = new int[FIRST_ROWS];
    private int[] executors = new int[FIRST_ROWS];
    private byte[] outcomes = new byte[FIRST_ROWS];
    private byte[] localities = new byte[FIRST_ROWS];
    private byte[] flags = new byte[FIRST_ROWS];
    private int rows;

    TaskTable() {}

    /** Adds a task that had not ended at a time. */
    void add(StartedTask task, long until) {
        makeRoom();
        indexes[rows] = task.index();
        attempts[rows] = task.attempt();
        executors[rows] = task.executor();
        outcomes[rows] = (byte) TaskOutcome.RUNNING.ordinal();
        localities[rows] = (byte) task.locality().ordinal();
        flags[rows] = (byte) (task.speculative() ? SPECULATIVE : 0);
        for (int i = 0; i < task.measures().length; i++) {
            set(i, task.measures()[i]);
        }
        set(Measure.LAUNCHED.ordinal(), task.launched());
        set(Measure.FINISHED.ordinal(), until);
        rows++;
    }

    void add(TaskEnd task, int executor) {
        makeRoom();
        indexes[rows] = task.index;
        attempts[rows] = task.attempt;
        executors[rows] = executor;
        outcomes[rows] = (byte) task.outcome().ordinal();
        localities[rows] = (byte) task.locality.ordinal();
        flags[rows] = (byte) ((task.speculative ? SPECULATIVE : 0) | (task.readFromMemory ? FROM_MEMORY : 0));
        for (int i = 0; i < columns.length; i++) {
            set(i, task.measures[i]);
        }
        rows++;
    }

    /** Returns when each partition was done, by its index. */
    Map<Integer, Long> firstSuccesses() {
        Map<Integer, Long> times = new HashMap<>();
        for (int row = 0; row < rows; row++) {
            if (outcome(row) == TaskOutcome.SUCCEEDED) {
                times.merge(indexes[row], get(row, Measure.FINISHED), Math::min);
            }
        }
        return times;
    }

    /** Removes all rows from this one on. */
    void cut(int from) {
        for (long[] column : columns) {
            if (column != null) {
                Arrays.fill(column, from, rows, 0);
            }
        }
        rows = from;
    }

    private void set(int column, long value) {
        if (value != 0 && columns[column] == null) {
            columns[column] = new long[indexes.length];
        }
        if (columns[column] != null) {
            columns[column][rows] = value;
        }
    }

    public int rows() {
        return rows;
    }

    public long get(int row, Measure measure) {
        long[] column = columns[measure.ordinal()];
        return column == null ? 0 : column[row];
    }

    /** Returns the time from launch to finish as the driver saw it; at least 0. */
    public long durationMillis(int row) {
        return Math.max(0, get(row, Measure.FINISHED) - get(row, Measure.LAUNCHED));
    }

    /** Returns the partition, by its index in the stage. */
    public int index(int row) {
        return indexes[row];
    }

    public int attempt(int row) {
        return attempts[row];
    }

    /** Returns the number of the executor in {@link ApplicationLog#executors()}. */
    public int executor(int row) {
        return executors[row];
    }

    public TaskOutcome outcome(int row) {
        return TaskOutcome.values()[outcomes[row]];
    }

    public Locality locality(int row) {
        return Locality.values()[localities[row]];
    }

    public boolean speculative(int row) {
        return (flags[row] & SPECULATIVE) != 0;
    }

    /** Returns whether the task read a cached partition; only logs of Spark 1 record that. */
    public boolean readFromMemory(int row) {
        return (flags[row] & FROM_MEMORY) != 0;
    }

    private void makeRoom() {
        if (rows == indexes.length) {
            grow(2 * rows);
        }
    }

    private void grow(int size) {
        indexes = Arrays.copyOf(indexes, size);
        attempts = Arrays.copyOf(attempts, size);
        executors = Arrays.copyOf(executors, size);
        outcomes = Arrays.copyOf(outcomes, size);
        localities = Arrays.copyOf(localities, size);
        flags = Arrays.copyOf(flags, size);
        for (int i = 0; i < columns.length; i++) {
            if (columns[i] != null) {
                columns[i] = Arrays.copyOf(columns[i], size);
            }
        }
    }
}
