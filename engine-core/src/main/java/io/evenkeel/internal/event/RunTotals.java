package io.evenkeel.internal.event;

import io.evenkeel.event.AccumulatorUpdate;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.EventListener;
import io.evenkeel.stats.TaskMetrics;
import java.util.Locale;

/** Sums over everything a session ran, from its events. Confined to the event bus. */
final class RunTotals implements EventListener {

    private int jobs;
    private int failedJobs;
    private int tasks;
    private int failedTasks;
    private int skippedStages;
    private TaskMetrics metrics = TaskMetrics.none();

    /** The rows and lines that successful tasks skipped or repaired, and how many of them were skipped. */
    private long malformed;

    private long leftOut;

    @Override
    public void on(EngineEvent event) {
        if (event instanceof EngineEvent.JobEnded ended) {
            jobs++;
            failedJobs += ended.error().isPresent() ? 1 : 0;
        } else if (event instanceof EngineEvent.TaskEnded ended) {
            tasks++;
            failedTasks += ended.problem().isPresent() ? 1 : 0;
            metrics = metrics.plus(ended.metrics());
            if (ended.problem().isEmpty()) {
                malformed += ended.metrics().malformedInputs();
                leftOut += ended.added().stream()
                        .filter(update -> update.name().equals(SkippedRowCounters.NAME))
                        .mapToLong(AccumulatorUpdate::amount)
                        .sum();
            }
        } else if (event instanceof EngineEvent.StageSkipped) {
            skippedStages++;
        }
    }

    /** Returns a one-line summary of jobs, tasks, data volumes and spills. */
    String summary(long nanos) {
        StringBuilder line = new StringBuilder();
        line.append(Amounts.counted(jobs, "job"));
        line.append(failedJobs == 0 ? "" : " (" + failedJobs + " failed)");
        line.append(", ").append(Amounts.counted(tasks, "task"));
        line.append(failedTasks == 0 ? "" : " (" + failedTasks + " failed)");
        line.append(skippedStages == 0 ? "" : ", " + Amounts.counted(skippedStages, "stage") + " skipped");
        line.append(", read ").append(metrics.recordsRead()).append(" records (");
        line.append(Amounts.size(metrics.bytesRead())).append(")");
        line.append(", shuffled ")
                .append(Amounts.size(metrics.shuffleBytesWritten()))
                .append(" out and ");
        line.append(Amounts.size(metrics.shuffleBytesRead())).append(" in");
        line.append(", ").append(Amounts.counted(metrics.spills(), "spill"));
        line.append(metrics.spills() == 0 ? "" : " (" + Amounts.size(metrics.spilledBytes()) + ")");
        line.append(leftOut == 0 ? "" : ", " + Amounts.counted(leftOut, "bad row") + " left out");
        line.append(malformed <= leftOut ? "" : ", " + Amounts.counted(malformed - leftOut, "line") + " repaired");
        line.append(", ").append(String.format(Locale.ROOT, "%.1f s", nanos / 1e9));
        return line.toString();
    }
}
