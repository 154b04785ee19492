package io.evenkeel.internal.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.AccumulatorUpdate;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.HotKey;
import io.evenkeel.event.StageDescription;
import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.JobId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.stats.TaskCounters;
import io.evenkeel.stats.TaskMetrics;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ConsoleReportTest {

    private static final StageId STAGE = new StageId(3);
    private static final StageAttempt FIRST = new StageAttempt(0);
    private static final ExecutorId EXECUTOR = new ExecutorId("driver");

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final AtomicLong clock = new AtomicLong();

    private ConsoleReport report(ConsoleSettings.Level level) {
        return new ConsoleReport(new PrintStream(written, true, StandardCharsets.UTF_8), level, clock::get, 130);
    }

    private String text() {
        return written.toString(StandardCharsets.UTF_8);
    }

    private static TaskAttemptId task(int partition) {
        return new TaskAttemptId(STAGE, FIRST, new PartitionIndex(partition), new AttemptNumber(0));
    }

    private static TaskMetrics read(long records, long bytes) {
        TaskCounters counters = new TaskCounters();
        counters.addRead(records, bytes);
        return counters.snapshot(7);
    }

    private void pass(int seconds) {
        clock.addAndGet(seconds * 1_000_000_000L);
    }

    /** A stage of three tasks on two slots: one is done after two seconds, the others run. */
    private void runOneOfThreeTasks(ConsoleReport report) {
        TaskCounters counters = new TaskCounters();
        counters.addRead(1000, 5 << 20);
        counters.addSpill(10, 2 << 20);
        counters.addShuffleWritten(10, 512);
        report.on(new EngineEvent.ExecutorAdded(EXECUTOR, 2, 1 << 20));
        report.on(new EngineEvent.StageStarted(STAGE, FIRST, "map at Main.java:3", 3));
        report.on(new EngineEvent.TaskStarted(task(0), EXECUTOR, false));
        report.on(new EngineEvent.TaskStarted(task(1), EXECUTOR, false));
        pass(2);
        report.on(new EngineEvent.TaskEnded(task(0), EXECUTOR, Optional.empty(), counters.snapshot(7), List.of()));
        report.on(new EngineEvent.TaskStarted(task(2), EXECUTOR, false));
    }

    private void endTheOthers(ConsoleReport report) {
        report.on(new EngineEvent.TaskEnded(task(2), EXECUTOR, Optional.empty(), read(1, 0), List.of()));
        report.on(new EngineEvent.TaskEnded(task(1), EXECUTOR, Optional.empty(), read(1, 0), List.of()));
        report.on(new EngineEvent.StageEnded(STAGE, FIRST, Optional.empty()));
        report.on(new EngineEvent.JobEnded(new JobId(0), Optional.empty(), 1));
    }

    @Test
    void theLineShowsHowFarTheStageIsAndIsGoneAtTheEnd() {
        ConsoleReport report = report(ConsoleSettings.Level.PROGRESS);
        runOneOfThreeTasks(report);
        assertThat(text())
                .endsWith("stage 3 [#####...........] 1/3 tasks, 1 running, 1.0 thousand rows, 5.0 MB, 1 spill, 2.0 s,"
                        + " about 2.0 s left  map at Main.java:3\u001b[?7h");
        pass(1);
        report.on(new EngineEvent.TaskProgressed(task(2), EXECUTOR, read(500, 1 << 20)));
        assertThat(text()).contains("1/3 tasks, 2 running, 1.5 thousand rows, 6.0 MB, 1 spill, 3.0 s  map");
        pass(57);
        report.on(new EngineEvent.TaskProgressed(task(1), EXECUTOR, read(4000, 1 << 20)));
        assertThat(text())
                .endsWith(
                        "[#####...........] 1/3 tasks; task 1 running for 1 min 0 s (mean 2.0 s)  map at Main.java:3\u001b[?7h");
        endTheOthers(report);
        assertThat(text()).endsWith("\r\u001b[K");
    }

    @Test
    void theTimeLeftIsThatOfTheTasksThatAreDone() {
        ConsoleReport report = report(ConsoleSettings.Level.PROGRESS);
        report.on(new EngineEvent.StageStarted(STAGE, FIRST, "map at Main.java:3", 21));
        report.on(new EngineEvent.TaskStarted(task(0), EXECUTOR, false));
        pass(4);
        report.on(new EngineEvent.TaskEnded(task(0), EXECUTOR, Optional.empty(), read(0, 0), List.of()));
        report.on(new EngineEvent.TaskStarted(task(1), EXECUTOR, false));
        pass(1);
        report.on(new EngineEvent.TaskProgressed(task(1), EXECUTOR, read(0, 0)));
        assertThat(text()).contains("1/21 tasks, 1 running, 5.0 s, about 1 min 19 s left  map");
    }

    @Test
    void inALogThereIsALineNowAndThen() {
        ConsoleReport report = report(ConsoleSettings.Level.LINES);
        runOneOfThreeTasks(report);
        assertThat(text()).isEmpty();
        for (int second = 0; second < 3600; second++) {
            pass(1);
            report.on(new EngineEvent.TaskProgressed(task(1), EXECUTOR, read(second, 0)));
        }
        assertThat(text())
                .startsWith("evenkeel: stage 3, map at Main.java:3: 1/3 tasks, 2 running, 1.0 thousand rows, 5.0 MB, "
                        + "1 spill, 10.0 s; task 1 running for 10.0 s (mean 2.0 s)\n")
                .doesNotContain("\u001b");
        assertThat(text().lines()).hasSizeBetween(10, 40);
    }

    @Test
    void theSummaryNamesTheSlowestStageAndWhatSkewCost() {
        ConsoleReport report = report(ConsoleSettings.Level.SUMMARY);
        StageId writer = new StageId(1);
        report.on(new EngineEvent.JobStarted(
                new JobId(0),
                "collect at Main.java:9",
                List.of(new StageDescription(STAGE, "map", 3, List.of(writer), List.of(), Optional.empty())),
                3));
        report.on(new EngineEvent.HotKeysFound(
                new ShuffleId(1), writer, 2_000_000, List.of(new HotKey("d\u001be", 900_000, 900_001))));
        runOneOfThreeTasks(report);
        pass(1);
        report.on(new EngineEvent.TaskEnded(task(2), EXECUTOR, Optional.empty(), read(1, 0), List.of()));
        pass(57);
        endTheOthers(report);
        assertThat(text()).isEmpty();
        report.close();
        // The longest took 60 s; 63 s of work on two slots take 31.5 s.
        assertThat(text().lines().skip(1))
                .containsExactly(
                        "evenkeel: slowest was stage 3, map at Main.java:3: 1 min 0 s; uneven tasks cost about 28.5 s,"
                                + " most in stage 3, where the key 'd<1b>e' has 45 % of 2.0 million records");
    }

    @Test
    void hotKeysAreToldOnceForEachPlaceInTheProgram() {
        ConsoleReport report = report(ConsoleSettings.Level.LINES);
        for (int loop = 0; loop < 3; loop++) {
            StageId stage = new StageId(loop);
            report.on(new EngineEvent.StageStarted(stage, FIRST, "groupByKey at Main.java:3", 2));
            report.on(new EngineEvent.HotKeysFound(
                    new ShuffleId(loop), stage, 200_000, List.of(new HotKey("de", 120_000, 120_001))));
            report.on(new EngineEvent.StageEnded(stage, FIRST, Optional.empty()));
        }
        assertThat(text())
                .isEqualTo("evenkeel: hot key after stage 0, groupByKey at Main.java:3: 'de' has 60 % of 200.0"
                        + " thousand records\n");
    }

    @Test
    void aShortRunHasOneLine() {
        ConsoleReport report = report(ConsoleSettings.Level.SUMMARY);
        TaskCounters counters = new TaskCounters();
        counters.addRead(1000, 5 << 20);
        counters.addSpill(10, 2 << 20);
        counters.addShuffleWritten(10, 512);
        report.on(new EngineEvent.StageStarted(STAGE, FIRST, "map at Main.java:3", 2));
        report.on(new EngineEvent.TaskEnded(task(0), EXECUTOR, Optional.empty(), counters.snapshot(7), List.of()));
        clock.addAndGet(500_000_000);
        report.on(new EngineEvent.StageEnded(STAGE, FIRST, Optional.of("one failed")));
        report.on(new EngineEvent.JobEnded(new JobId(0), Optional.of(ErrorCode.JOB_FAILED), 1));
        report.close();
        assertThat(text())
                .isEqualTo(
                        "evenkeel: 1 job (1 failed), 1 task, read 1000 records (5.0 MB), shuffled 512 B out and 0 B in,"
                                + " 1 spill (2.0 MB), 0.5 s\n");
    }

    @Test
    void badRowsAndRepairedLinesAreToldApart() {
        ConsoleReport report = report(ConsoleSettings.Level.SUMMARY);
        TaskCounters counters = new TaskCounters();
        counters.addMalformedInputs(5);
        List<AccumulatorUpdate> added = List.of(
                new AccumulatorUpdate(1, SkippedRowCounters.NAME, 3), new AccumulatorUpdate(2, "of the program", 9));
        report.on(new EngineEvent.TaskEnded(task(0), EXECUTOR, Optional.empty(), counters.snapshot(7), added));
        report.close();
        assertThat(text()).contains(", 3 bad rows left out, 2 lines repaired, ");
    }
}
