package io.evenkeel.internal.skew.diagnosis.log;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** One task end while it is read; reused for the next one. Confined to the parser. */
@SuppressWarnings("EnumOrdinal") // compact columns are stored by ordinal, within one run only
final class TaskEnd {

    int stageId;
    int stageAttempt;
    int index;
    int attempt;
    long taskId;
    String executor = "";
    String host = "";
    Locality locality = Locality.UNKNOWN;
    boolean speculative;
    boolean readFromMemory;
    boolean failedFlag;
    boolean killedFlag;
    String reason = "";
    String problem = "";
    ErrorText error = ErrorText.NONE;

    final long[] measures = new long[Measure.values().length];
    /** The rows read from each exchange of a SQL plan, by the id of its accumulator. */
    final Map<Long, Long> exchangeRecords = new HashMap<>();

    private long[] accumulators = new long[64];
    private int accumulatorCount;

    void clear() {
        stageId = -1;
        stageAttempt = 0;
        index = -1;
        attempt = 0;
        taskId = -1;
        executor = "";
        host = "";
        locality = Locality.UNKNOWN;
        speculative = false;
        readFromMemory = false;
        failedFlag = false;
        killedFlag = false;
        reason = "";
        problem = "";
        error = ErrorText.NONE;
        Arrays.fill(measures, 0);
        exchangeRecords.clear();
        accumulatorCount = 0;
    }

    void addAccumulator(long accumulator) {
        if (accumulatorCount == accumulators.length) {
            accumulators = Arrays.copyOf(accumulators, 2 * accumulatorCount);
        }
        accumulators[accumulatorCount++] = accumulator;
    }

    /** Returns the ids of the accumulators that the task reported, ascending. */
    long[] accumulators() {
        long[] ids = Arrays.copyOf(accumulators, accumulatorCount);
        Arrays.sort(ids);
        return ids;
    }

    long get(Measure measure) {
        return measures[measure.ordinal()];
    }

    void set(Measure measure, long value) {
        measures[measure.ordinal()] = value;
    }

    void add(Measure measure, long value) {
        measures[measure.ordinal()] += value;
    }

    TaskOutcome outcome() {
        return switch (reason) {
            case "Success" -> TaskOutcome.SUCCEEDED;
            case "TaskKilled", "TaskCommitDenied" -> TaskOutcome.KILLED;
            case "" -> killedFlag ? TaskOutcome.KILLED : failedFlag ? TaskOutcome.FAILED : TaskOutcome.SUCCEEDED;
            default -> TaskOutcome.FAILED;
        };
    }
}
