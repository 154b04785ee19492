package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A metric that the stage page shows for each task and in the summary, under its name in the Spark UI. */
enum TaskMetric {
    GC_TIME("GC Time", Measure.GC_MILLIS, null),
    INPUT("Input Size / Records", Measure.INPUT_BYTES, Measure.INPUT_RECORDS),
    OUTPUT("Output Size / Records", Measure.OUTPUT_BYTES, Measure.OUTPUT_RECORDS),
    SHUFFLE_READ("Shuffle Read Size / Records", Measure.SHUFFLE_READ_BYTES, Measure.SHUFFLE_READ_RECORDS),
    SHUFFLE_WRITE("Shuffle Write Size / Records", Measure.SHUFFLE_WRITE_BYTES, Measure.SHUFFLE_WRITE_RECORDS),
    SPILL("Spill (Disk)", Measure.DISK_SPILL_BYTES, null);

    private final String title;
    private final Measure amount;
    private final @Nullable Measure records;

    TaskMetric(String title, Measure amount, @Nullable Measure records) {
        this.title = title;
        this.amount = amount;
        this.records = records;
    }

    /** Returns the metrics that are not 0 for all of these tasks. */
    static List<TaskMetric> presentIn(TaskTable tasks) {
        return Arrays.stream(values())
                .filter(metric -> IntStream.range(0, tasks.rows())
                        .anyMatch(row -> !metric.format(measure -> tasks.get(row, measure))
                                .isEmpty()))
                .toList();
    }

    String title() {
        return title;
    }

    /** Returns the metric as text; empty for 0. */
    String format(ToLongFunction<Measure> values) {
        long value = values.applyAsLong(amount);
        if (records != null) {
            return Cells.sizeAndRecords(value, values.applyAsLong(records));
        }
        return value == 0 ? "" : this == GC_TIME ? Words.time(value) : Words.bytes(value);
    }
}
