package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.CounterLog;
import io.evenkeel.internal.skew.diagnosis.log.DatasetLog;
import io.evenkeel.internal.skew.diagnosis.log.ExecutorLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.log.UiTotals;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The Prometheus metrics of applications. Stateless. */
final class Metrics {

    /** A counter that sums a task metric, which is divided by {@code divisor} to get base units. */
    private record Sum(String name, Measure measure, long divisor, String help) {}

    private static final List<Sum> SUMS = List.of(
            new Sum("task_run_seconds", Measure.RUN_MILLIS, 1_000, "Executor run time"),
            new Sum("task_cpu_seconds", Measure.CPU_NANOS, 1_000_000_000, "Executor CPU time"),
            new Sum("task_gc_seconds", Measure.GC_MILLIS, 1_000, "JVM garbage collection time"),
            new Sum("input_bytes", Measure.INPUT_BYTES, 1, "Input size"),
            new Sum("input_records", Measure.INPUT_RECORDS, 1, "Input records"),
            new Sum("output_bytes", Measure.OUTPUT_BYTES, 1, "Output size"),
            new Sum("output_records", Measure.OUTPUT_RECORDS, 1, "Output records"),
            new Sum("shuffle_read_bytes", Measure.SHUFFLE_READ_BYTES, 1, "Shuffle read size"),
            new Sum("shuffle_read_records", Measure.SHUFFLE_READ_RECORDS, 1, "Shuffle read records"),
            new Sum("shuffle_write_bytes", Measure.SHUFFLE_WRITE_BYTES, 1, "Shuffle write size"),
            new Sum("shuffle_write_records", Measure.SHUFFLE_WRITE_RECORDS, 1, "Shuffle write records"),
            new Sum("spill_bytes", Measure.DISK_SPILL_BYTES, 1, "Disk spill"));

    private Metrics() {}

    /** Returns the number of applications, and the metrics of the latest one: reading every log would take too long. */
    static Answer of(Applications applications) {
        List<Applications.Entry> all = applications.list();
        long running = all.stream().filter(Applications.Entry::isRunning).count();
        Exposition out = new Exposition();
        out.gauge("applications", "Applications that this server shows.")
                .sample(running, "status", "running")
                .sample(all.size() - running, "status", "completed");
        return all.stream()
                .findFirst()
                .flatMap(latest -> applications.find(latest.id()))
                .map(latest -> of(latest, out))
                .orElseGet(out::answer);
    }

    static Answer of(ShownApplication application, Exposition out) {
        Applications.Entry entry = application.entry();
        out.commonLabels("application_id", entry.id(), "application_name", entry.name());
        out.gauge("application_start_time_seconds", "Start of the application since the Unix epoch.")
                .sample(entry.started() / 1_000);
        return application.look(log -> {
            counters(out, log.details().ui().totals());
            activity(out, log);
            datasets(out, Datasets.cached(log));
            accumulators(out, log.details().ui().accumulators());
            return out.answer();
        });
    }

    private static void counters(Exposition out, UiTotals totals) {
        out.counter("jobs", "Jobs that have ended.")
                .sample(totals.succeededJobs(), "status", "succeeded")
                .sample(totals.failedJobs(), "status", "failed");
        out.counter("stages", "Stage attempts that have ended.")
                .sample(totals.succeededStages(), "status", "succeeded")
                .sample(totals.failedStages(), "status", "failed");
        out.counter("tasks", "Task attempts that have ended.")
                .sample(totals.tasks(TaskOutcome.SUCCEEDED), "status", "succeeded")
                .sample(totals.tasks(TaskOutcome.FAILED), "status", "failed")
                .sample(totals.tasks(TaskOutcome.KILLED), "status", "killed");
        for (Sum sum : SUMS) {
            out.counter(sum.name(), sum.help() + " of the task attempts that have ended.")
                    .sample(BigDecimal.valueOf(totals.sum(sum.measure())).divide(BigDecimal.valueOf(sum.divisor())));
        }
    }

    private static void activity(Exposition out, ApplicationLog log) {
        boolean runs = !log.endSeen();
        long[] running = log.stages().stream()
                .filter(stage -> runs && stage.completed() == 0)
                .map(StageLog::tasks)
                .flatMapToLong(tasks -> IntStream.range(0, tasks.rows())
                        .filter(row -> tasks.outcome(row) == TaskOutcome.RUNNING)
                        .mapToLong(tasks::durationMillis))
                .toArray();
        List<ExecutorLog> executors = log.executors().stream()
                .filter(each -> runs && each.removed() == 0)
                .toList();
        out.gauge("active_jobs", "Running jobs.")
                .sample(log.jobs().stream()
                        .filter(job -> runs && job.ended() == 0)
                        .count());
        out.gauge("active_stages", "Running stages.")
                .sample(log.stages().stream()
                        .filter(stage -> runs && stage.completed() == 0)
                        .count());
        out.gauge("active_tasks", "Running tasks.").sample(running.length);
        out.gauge("longest_active_task_seconds", "Duration of the longest running task.")
                .sample(Arrays.stream(running).max().orElse(0) / 1_000.0);
        out.gauge("active_executors", "Running executors.").sample(executors.size());
        out.gauge("executor_cores", "Cores of the running executors.")
                .sample(executors.stream().mapToInt(ExecutorLog::cores).sum());
        out.counter("removed_executors", "Executors that were lost or removed.")
                .sample(log.executors().stream()
                        .filter(each -> each.removed() > 0)
                        .count());
    }

    private static void datasets(Exposition out, List<DatasetLog> datasets) {
        out.gauge("cached_bytes", "Size of a cached dataset.");
        for (DatasetLog dataset : datasets) {
            String id = String.valueOf(dataset.id());
            out.sample(dataset.memoryBytes(), "id", id, "name", dataset.name(), "storage", "memory");
            out.sample(dataset.diskBytes(), "id", id, "name", dataset.name(), "storage", "disk");
        }
    }

    private static void accumulators(Exposition out, List<CounterLog> accumulators) {
        out.gauge("accumulator", "Value of a numeric accumulator of the program.");
        for (CounterLog accumulator : accumulators) {
            String value = accumulator.value();
            if (value.matches("-?([0-9]+(\\.[0-9]+)?(E-?[0-9]+)?|Infinity)|NaN")) {
                out.sample(
                        Double.parseDouble(value), "id", String.valueOf(accumulator.id()), "name", accumulator.name());
            }
        }
    }
}
