package io.evenkeel.internal.skew.diagnosis.log;

/** Counts over a whole application. They never decrease, even when old stages are evicted. Confined to one thread. */
@SuppressWarnings("EnumOrdinal") // measures are stored by ordinal, within one run only
public final class UiTotals {

    private final long[] measures = new long[Measure.values().length];
    private final long[] tasks = new long[TaskOutcome.values().length];
    private long succeededJobs;
    private long failedJobs;
    private long succeededStages;
    private long failedStages;

    UiTotals() {}

    void add(TaskEnd task) {
        tasks[task.outcome().ordinal()]++;
        for (int i = 0; i < measures.length; i++) {
            measures[i] += task.measures[i];
        }
    }

    void jobEnded(boolean failed) {
        failedJobs += failed ? 1 : 0;
        succeededJobs += failed ? 0 : 1;
    }

    void stageEnded(boolean failed) {
        failedStages += failed ? 1 : 0;
        succeededStages += failed ? 0 : 1;
    }

    /** Returns the sum over all task attempts that have ended. */
    public long sum(Measure measure) {
        return measures[measure.ordinal()];
    }

    public long tasks(TaskOutcome outcome) {
        return tasks[outcome.ordinal()];
    }

    public long succeededJobs() {
        return succeededJobs;
    }

    public long failedJobs() {
        return failedJobs;
    }

    public long succeededStages() {
        return succeededStages;
    }

    public long failedStages() {
        return failedStages;
    }
}
