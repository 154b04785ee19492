package io.evenkeel.internal.scheduler.spark;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.spark.util.AccumulatorV2;
import org.jspecify.annotations.Nullable;

/**
 * Carries the reports of tasks to the driver: Spark merges a task's updates into this accumulator only if the task
 * succeeds. Reports are serialised, as only the application's loader knows their classes. Thread-safe: one lock.
 */
final class TaskReports extends AccumulatorV2<byte[], List<byte[]>> {

    private final ArrayList<byte[]> reports = new ArrayList<>();

    /** Receives the reports as they arrive; set only at the driver. */
    private final transient @Nullable Consumer<byte[]> driver;

    TaskReports(@Nullable Consumer<byte[]> driver) {
        this.driver = driver;
    }

    @Override
    public synchronized boolean isZero() {
        return reports.isEmpty();
    }

    @Override
    public synchronized AccumulatorV2<byte[], List<byte[]>> copy() {
        TaskReports copy = new TaskReports(null);
        copy.reports.addAll(reports);
        return copy;
    }

    @Override
    public synchronized void reset() {
        reports.clear();
    }

    @Override
    public synchronized void add(byte[] report) {
        reports.add(report);
    }

    @Override
    public void merge(AccumulatorV2<byte[], List<byte[]>> other) {
        for (byte[] report : other.value()) {
            if (driver == null) {
                add(report);
            } else {
                driver.accept(report);
            }
        }
    }

    @Override
    public synchronized List<byte[]> value() {
        return List.copyOf(reports);
    }
}
