package io.evenkeel.internal.skew.spark;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationJudge;
import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.HotKeyLog;
import io.evenkeel.internal.skew.diagnosis.log.ParseLimits;
import io.evenkeel.internal.skew.diagnosis.log.RunningLog;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.hadoop.conf.Configuration;
import org.apache.spark.SparkFirehoseListener;
import org.apache.spark.scheduler.SparkListenerApplicationEnd;
import org.apache.spark.scheduler.SparkListenerApplicationStart;
import org.apache.spark.scheduler.SparkListenerEnvironmentUpdate;
import org.apache.spark.scheduler.SparkListenerEvent;
import org.apache.spark.scheduler.SparkListenerExecutorAdded;
import org.apache.spark.scheduler.SparkListenerExecutorRemoved;
import org.apache.spark.scheduler.SparkListenerInterface;
import org.apache.spark.scheduler.SparkListenerJobEnd;
import org.apache.spark.scheduler.SparkListenerJobStart;
import org.apache.spark.scheduler.SparkListenerStageCompleted;
import org.apache.spark.scheduler.StageInfo;
import org.apache.spark.util.JsonProtocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads what Spark tells of the application as the skew report reads an event log, on a thread of its own, and says in the
 * log what it finds: of a stage when it is done, of all at the end. Thread-safe.
 */
final class ApplicationWatch {

    /** Spark drops events that listeners don't take; so does this one, and counts them. */
    private static final int MOST_WAITING = 10_000;

    /** A task takes about 150 bytes, and all of them at most a twentieth of the heap. */
    private static final long HEAP_OF_TASK = 20 * 150;

    private static final int MOST_TASKS = 1_000_000;

    /** Judging stages while the job runs takes at most one part in so many of the time, but for the first ones. */
    private static final long SHARE_OF_TIME = 200;

    private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Executors that came and went, for the most part. */
    private static final int MOST_STANDING = 20_000;

    private static final int MAX_REWRITES = 100;

    private static final long PATIENCE_SECONDS = 10;

    private final BlockingQueue<SparkListenerEvent> events = new ArrayBlockingQueue<>(MOST_WAITING);
    private final AtomicLong missing = new AtomicLong();
    private final CountDownLatch done = new CountDownLatch(1);

    /** Whether Spark could start the application; if not, it never tells its end. */
    private volatile boolean isStarted;

    private final ShuffleCounts counts;
    private final PluginSettings settings;
    private final Configuration hadoop;
    private final Thread thread = new Thread(this::run, "evenkeel-hot-keys");

    // Of the thread only.
    private final ParseLimits limits;
    private final List<String> standing = new ArrayList<>();
    private final List<String> rewrites = new ArrayList<>();
    private RunningLog log;
    private final Map<Integer, Integer> shuffleOfStage = new HashMap<>();
    private final long started = System.nanoTime();
    private long judged;

    ApplicationWatch(ShuffleCounts counts, PluginSettings settings, Configuration hadoop) {
        this.counts = counts;
        this.settings = settings;
        this.hadoop = hadoop;
        long tasks = Math.min(MOST_TASKS, Runtime.getRuntime().maxMemory() / HEAP_OF_TASK);
        this.limits = new ParseLimits(ParseLimits.DEFAULT.maxLineBytes(), (int) tasks);
        this.log = new RunningLog(limits);
    }

    /** What Spark tells its events to. */
    SparkListenerInterface listener() {
        return new SparkFirehoseListener() {
            @Override
            public void onEvent(SparkListenerEvent event) {
                isStarted = true;
                if (isTold(event) && !events.offer(event)) {
                    missing.incrementAndGet();
                }
            }
        };
    }

    /** Events that come often and say nothing that the report needs. */
    private static boolean isTold(SparkListenerEvent event) {
        return switch (event.getClass().getSimpleName()) {
            case "SparkListenerExecutorMetricsUpdate",
                    "SparkListenerBlockUpdated",
                    "SparkListenerStageExecutorMetrics",
                    "SparkListenerSpeculativeTaskSubmitted",
                    "SparkListenerTaskGettingResult",
                    "SparkListenerTaskStart" -> false;
            default -> true;
        };
    }

    void start(String sparkVersion) {
        standing.add("{\"Event\":\"SparkListenerLogStart\",\"Spark Version\":\"" + sparkVersion + "\"}");
        standing.forEach(log::add);
        thread.setDaemon(true);
        thread.start();
    }

    /** Waits for the report, which is written when the application's end is heard of; if that does not come, without it. */
    void finish() {
        try {
            if (!isStarted || !done.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                thread.interrupt();
                done.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            boolean isOver = false;
            while (!isOver) {
                isOver = take();
            }
            report();
        } catch (Throwable e) {
            logger().warn("Evenkeel stops detecting hot keys; the job continues without it: {}", Surprise.of(e));
        } finally {
            done.countDown();
            events.clear();
        }
    }

    /** Whether the application's end was heard of, or is no longer waited for. */
    private boolean take() {
        SparkListenerEvent event;
        try {
            event = events.take();
        } catch (InterruptedException e) {
            return true;
        }
        if (event instanceof RewriteEvent rewrite) {
            if (rewrites.size() < MAX_REWRITES) {
                rewrites.add(rewrite.line());
            }
            return false;
        }
        String line = JsonProtocol.sparkEventToJsonString(event);
        log.add(line);
        if (isStanding(event)) {
            standing.add(line);
        } else if (event instanceof SparkListenerJobEnd && log.isFull()) {
            report();
            beginAnew();
        }
        if (event instanceof SparkListenerJobStart start) {
            // Among them are stages that are skipped, since their shuffle is there.
            for (Object stage : ScalaSeq.toList(start.productElement(2))) {
                note((StageInfo) stage);
            }
        } else if (event instanceof SparkListenerStageCompleted completed) {
            note(completed.stageInfo());
            tellKeys(completed.stageInfo());
            tell(completed.stageInfo().stageId(), completed.stageInfo().attemptNumber());
        }
        return event instanceof SparkListenerApplicationEnd;
    }

    /** Whether an event says something that holds for the rest of the application. */
    private boolean isStanding(SparkListenerEvent event) {
        return standing.size() < MOST_STANDING
                && (event instanceof SparkListenerApplicationStart
                        || event instanceof SparkListenerEnvironmentUpdate
                        || event instanceof SparkListenerExecutorAdded
                        || event instanceof SparkListenerExecutorRemoved);
    }

    /** An application may run for weeks: what was reported makes room for what comes. */
    private void beginAnew() {
        log = new RunningLog(limits);
        standing.forEach(log::add);
        shuffleOfStage.clear();
        rewrites.clear();
    }

    private void note(StageInfo stage) {
        if (stage.shuffleDepId().isDefined()) {
            shuffleOfStage.put(stage.stageId(), (Integer) stage.shuffleDepId().get());
        }
    }

    /** Says which keys are hot in what a stage wrote: the stage that reads it may never come to an end. */
    private void tellKeys(StageInfo stage) {
        if (addHotKeys(stage.stageId())) {
            log.application()
                    .shuffleOf(stage.stageId())
                    .ifPresent(shuffle -> logger().info(StageLine.of(
                            stage.stageId(),
                            StageLine.place(log.application(), stage.stageId(), stage.name()),
                            shuffle)));
        }
    }

    /** Says what a stage costs that read a shuffle with hot keys. */
    private void tell(int stageId, int attempt) {
        long now = System.nanoTime();
        if (judged > FIRST_NANOS + (now - started) / SHARE_OF_TIME) {
            return; // the report at the end has it
        }
        Optional<StageLog> stage = log.application().stages().stream()
                .filter(each -> each.id() == stageId && each.attempt() == attempt)
                .findFirst();
        if (stage.isPresent() && stage.get().parents().stream().anyMatch(this::addHotKeys)) {
            new ApplicationJudge()
                    .judgeStage(log.application(), stageId, attempt)
                    .filter(StageVerdict::isFinding)
                    .ifPresent(verdict -> logger().warn(StageLine.of(verdict)));
        }
        judged += System.nanoTime() - now;
    }

    /** Gives the log the hot keys of the shuffle that a stage wrote; whether there are any. */
    private boolean addHotKeys(int stageId) {
        Integer shuffleId = shuffleOfStage.get(stageId);
        Optional<CountedShuffle> shuffle = shuffleId == null ? Optional.empty() : counts.of(shuffleId);
        List<HotKeyLog> keys = shuffle.map(CountedShuffle::hotKeys).orElse(List.of());
        if (shuffleId != null && !keys.isEmpty()) {
            log.hotKeys(stageId, shuffleId, shuffle.get().rows(), keys);
        }
        return !keys.isEmpty();
    }

    private void report() {
        if (!isStarted) {
            return;
        }
        log.missing(missing.get());
        shuffleOfStage.keySet().forEach(this::addHotKeys);
        ApplicationLog application = log.finish();
        ApplicationVerdict verdict =
                new ApplicationJudge().judge(application, application.id()).withRewrites(rewrites);
        SkewReport report = new SkewReport(verdict);
        if (report.isWorthReading()) {
            logger().warn(report.text());
        } else {
            logger().info("Evenkeel: {}", verdict.headline());
        }
        if (!settings.reports().isEmpty()) {
            try {
                logger().info("The skew report is in {}", report.write(settings.reports(), hadoop));
            } catch (IOException | RuntimeException e) {
                logger().warn(
                                "The skew report can't be written to {} ({}): {}",
                                settings.reports(),
                                PluginSettings.REPORTS.key(),
                                Surprise.of(e));
            }
        }
    }

    /** Under the name that users gave Spark. */
    private static Logger logger() {
        return LoggerFactory.getLogger("io.evenkeel.spark.HotKeys");
    }
}
