package io.evenkeel.internal.skew.page;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.AccumulatorUpdate;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.HotKey;
import io.evenkeel.event.OperatorDescription;
import io.evenkeel.event.StageDescription;
import io.evenkeel.event.TaskProblem;
import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.JobId;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.event.EventDetail;
import io.evenkeel.internal.event.log.ApplicationFacts;
import io.evenkeel.internal.event.log.EventLog;
import io.evenkeel.internal.event.log.EventLogSettings;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.stats.TaskCounters;
import io.evenkeel.stats.TaskMetrics;
import io.evenkeel.storage.StorageLevel;
import io.evenkeel.storage.StoredDataset;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What happens in a job of two stages, of which the second reads a hot key, with names that would be markup if somebody took
 * them for it. Confined to one thread.
 */
final class SkewedRun {

    static final String NAME = "<img src=x onerror=alert(1)> & co";
    static final String KEY = "</script><b>hot</b>";
    static final String COUNTER = "seen \"<b>\" \\ \n";
    static final String TRACE = """
        java.lang.Error: no <b>
        \tat java.base/java.util.Optional.get(Optional.java:1)
        Caused by: java.sql.SQLException: cannot reach jdbc:mysql://db/shop?password=hunter2
        \tat io.evenkeel.internal.task.TaskRun.run(TaskRun.java:2)
        \tat app//com.acme.Main.parse(Main.java:42)
        """;
    static final long START = 1_700_000_000_000L;

    private static final ExecutorId EXECUTOR = new ExecutorId("driver");
    private static final StageAttempt FIRST = new StageAttempt(0);
    private static final StageId MAPS = new StageId(0);
    private static final StageId REDUCERS = new StageId(1);
    private static final int TASKS = 4;

    private final AtomicLong clock;
    private final EventLog log;

    private SkewedRun(EventLog log, AtomicLong clock) {
        this.log = log;
        this.clock = clock;
    }

    private static ApplicationFacts facts() {
        return new ApplicationFacts(
                NAME,
                "local[2]",
                START,
                Map.of(
                        "spark.app.key",
                        "visible",
                        "spark.db.password",
                        "hunter2",
                        "spark.db.url",
                        "https://host/x?sig=hunter2"),
                Map.of("user.name", "ann", "java.home", "/jdk"));
    }

    /** One that a site shows while it happens. */
    static SkewedRun shown(LiveSite site) {
        AtomicLong clock = new AtomicLong(START);
        EventLogSettings settings = EventLogSettings.from(Configuration.of(Map.of()));
        return new SkewedRun(EventLog.show(site, "local-" + START, settings, facts(), "1.2", clock::get), clock);
    }

    /** One that is written to a directory. */
    static SkewedRun written(Path directory) {
        AtomicLong clock = new AtomicLong(START);
        EventLogSettings settings =
                EventLogSettings.from(Configuration.of(Map.of(EventLogSettings.DIRECTORY.key(), directory.toString())));
        return new SkewedRun(EventLog.open(settings, facts(), "1.2", new LocalBlockFiles(), clock::get), clock);
    }

    private static TaskAttemptId task(StageId stage, int partition) {
        return new TaskAttemptId(stage, FIRST, new PartitionIndex(partition), new AttemptNumber(0));
    }

    private static TaskMetrics read(long records) {
        TaskCounters counters = new TaskCounters();
        counters.addShuffleRead(records, records * 10);
        return counters.snapshot(1_000_000);
    }

    private static StageDescription stage(StageId id, String name, Optional<ShuffleId> output, StageId... parents) {
        OperatorDescription operator =
                new OperatorDescription(new NodeId(id.value()), "map", name, name, TASKS, "determinate", List.of());
        return new StageDescription(id, name, TASKS, List.of(parents), List.of(operator), output);
    }

    /** Begins the job, and runs its first stage. */
    SkewedRun runMaps() {
        ShuffleId shuffle = new ShuffleId(0);
        log.on(new EngineEvent.ExecutorAdded(EXECUTOR, 2, 1 << 20));
        log.on(new EngineEvent.JobStarted(
                new JobId(0),
                "count",
                List.of(
                        stage(MAPS, "groupByKey at <Main>:3", Optional.of(shuffle)),
                        stage(REDUCERS, "count at <Main>:4", Optional.empty(), MAPS)),
                2 * TASKS));
        log.on(new EngineEvent.StageStarted(MAPS, FIRST, "groupByKey", TASKS));
        for (int i = 0; i < TASKS; i++) {
            log.on(new EngineEvent.TaskStarted(task(MAPS, i), EXECUTOR, false));
            clock.addAndGet(1_000);
            log.on(new EngineEvent.TaskEnded(task(MAPS, i), EXECUTOR, Optional.empty(), read(100), List.of()));
        }
        log.on(new EngineEvent.HotKeysFound(shuffle, MAPS, 1_000_000, List.of(new HotKey(KEY, 600_000, 600_100))));
        log.on(new EngineEvent.StageEnded(MAPS, FIRST, Optional.empty()));
        return this;
    }

    /** Runs the second stage up to its last task, which has read some rows. */
    SkewedRun runToTheHotKey() {
        log.on(new EngineEvent.StageStarted(REDUCERS, FIRST, "count", TASKS));
        for (int i = 0; i < TASKS; i++) {
            log.on(new EngineEvent.TaskStarted(task(REDUCERS, i), EXECUTOR, false));
            clock.addAndGet(100);
            if (i < TASKS - 1) {
                log.on(
                        new EngineEvent.TaskEnded(
                                task(REDUCERS, i),
                                EXECUTOR,
                                Optional.empty(),
                                read(10),
                                List.of(new AccumulatorUpdate(0, COUNTER, 5))),
                        new EventDetail.Success(7, List.of(new EventDetail.Update(1, "revenue", 0.5))));
            }
        }
        clock.addAndGet(60_000);
        log.on(new EngineEvent.TaskProgressed(task(REDUCERS, TASKS - 1), EXECUTOR, read(123_456)));
        log.on(new EngineEvent.DatasetStored(
                new StoredDataset(new NodeId(7), "map at <Main>:2", StorageLevel.MEMORY_ONLY_SER_2, 4, 3, 2_048, 0)));
        return this;
    }

    /** Lets the last task fail, and the job with it. */
    SkewedRun fail() {
        EventDetail failure = new EventDetail.Failure("job 0 failed: a task failed", TRACE, "Row[key=<b>row</b>]");
        log.on(
                new EngineEvent.TaskEnded(
                        task(REDUCERS, TASKS - 1),
                        EXECUTOR,
                        Optional.of(new TaskProblem.Failed("java.lang.Error", "java.lang.Error: no <b>", TRACE)),
                        read(200_000),
                        List.of()),
                failure);
        log.on(new EngineEvent.StageEnded(REDUCERS, FIRST, Optional.of("a task failed")));
        log.on(new EngineEvent.JobEnded(new JobId(0), Optional.of(ErrorCode.JOB_FAILED), 1), failure);
        return this;
    }

    void end() {
        log.close();
    }
}
