package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.Locality;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Determines whether tasks waited for the executors that have their data, while others had nothing to do. Stateless.
 */
final class LocalityRule {

    static final String WAIT = "spark.locality.wait";
    /** The others override the first, each for one locality level. */
    static final List<String> WAITS = List.of(WAIT, WAIT + ".process", WAIT + ".node", WAIT + ".rack");

    private static final Pattern NO_TIME = Pattern.compile("0+[a-z]*");
    private static final long MIN_MILLIS = 1_000;
    private static final double MIN_SHARE = 0.1;
    /** Otherwise single tasks are slow, which has causes of its own. */
    private static final double LEVEL_RATIO = 3;

    private static final double IDLE = 0.25;
    private static final double MOST = 0.8;
    /** Datasets that name the executor for each partition without being persisted. */
    private static final Pattern ON_EXECUTORS = Pattern.compile("Kafka|StateStore|BlockRDD|DataSourceRDD");

    private LocalityRule() {}

    static Optional<StageFinding> find(StageFacts facts, ApplicationLog application) {
        StageTasks tasks = facts.tasks();
        TaskTable table = tasks.table();
        boolean prefersExecutors = prefersExecutors(facts.stage());
        int near = 0;
        for (int i = 0; i < tasks.count(); i++) {
            Locality locality = table.locality(tasks.row(i));
            near += (locality == Locality.PROCESS_LOCAL && prefersExecutors) || locality == Locality.NODE_LOCAL ? 1 : 0;
        }
        long from = Cores.firstLaunch(table);
        long to = lastFirstAttempt(table);
        Distribution durations = Distribution.of(tasks.durations());
        boolean isLevel = durations.max() < LEVEL_RATIO * Math.max(1, durations.median());
        if (neverWaits(application)
                || !isLevel
                || tasks.count() <= facts.cores()
                || near < MOST * tasks.count()
                || to - from < MIN_MILLIS) {
            return Optional.empty();
        }
        long took = to - from + Math.round(durations.median());
        long after = facts.scheduleMillis();
        if (took - after < Math.max(MIN_MILLIS, MIN_SHARE * took)) {
            return Optional.empty();
        }
        double idle = facts.cluster().idleShare(from, to);
        if (idle < IDLE) {
            return Optional.empty();
        }
        String text = Math.round(idle * facts.cores()) + " of " + facts.cores() + " cores were idle for "
                + Words.time(to - from) + " while tasks waited for the executors that have their data";
        return Optional.of(new StageFinding(
                StageClass.LOCALITY_WAIT,
                text,
                facts.load().withLocalityWait(took - after),
                facts.load(),
                Optional.empty(),
                Optional.empty()));
    }

    private static boolean neverWaits(ApplicationLog application) {
        return application.setting(WAIT).isPresent()
                && WAITS.stream()
                        .flatMap(key -> application.setting(key).stream())
                        .allMatch(wait -> NO_TIME.matcher(wait.strip()).matches());
    }

    /** Spark calls a task PROCESS_LOCAL also if any executor is as good: that is, if no executor stores its data. */
    private static boolean prefersExecutors(StageLog stage) {
        return stage.rdds().isEmpty()
                || stage.rdds().stream()
                        .anyMatch(rdd -> rdd.persisted()
                                || ON_EXECUTORS.matcher(rdd.name()).find());
    }

    /** Speculative copies and retries start late for another reason. */
    private static long lastFirstAttempt(TaskTable table) {
        long last = 0;
        for (int row = 0; row < table.rows(); row++) {
            last = table.attempt(row) == 0 ? Math.max(last, table.get(row, Measure.LAUNCHED)) : last;
        }
        return last;
    }
}
