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
 * Processes Spark's listener events on its own thread, as the skew report processes an event log. Logs the findings for
 * each stage when it completes, and for the whole application at the end. Thread-safe.
 */
final class ApplicationWatch {

    /** The event queue's capacity. Like Spark, this class drops events that don't fit; it also counts them. */
    private static final int MOST_WAITING = 10_000;

    /** A task needs about 150 bytes, and all tasks together may use a twentieth of the heap. */
    private static final long HEAP_OF_TASK = 20 * 150;

    private static final int MOST_TASKS = 1_000_000;

    /** Diagnosing stages while the job runs takes at most 1/SHARE_OF_TIME of the time, except for the first stages. */
    private static final long SHARE_OF_TIME = 200;

    private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Limits the retained application-wide events, most of which add or remove executors. */
    private static final int MOST_STANDING = 20_000;

    private static final int MAX_REWRITES = 100;

    private static final long PATIENCE_SECONDS = 10;

    private final BlockingQueue<SparkListenerEvent> events = new ArrayBlockingQueue<>(MOST_WAITING);
    private final AtomicLong missing = new AtomicLong();
    private final CountDownLatch done = new CountDownLatch(1);

    /** Whether Spark started the application; if not, it never posts the end event. */
    private volatile boolean isStarted;

    private final ShuffleCounts counts;
    private final PluginSettings settings;
    private final Configuration hadoop;
    private final Thread thread = new Thread(this::run, "evenkeel-hot-keys");

    // Confined to the watch thread.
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

    /** Returns the listener that receives Spark's events. */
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

    /** Returns false for frequent events that the report does not need. */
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

    /**
     * Waits for the report, which is written after the application's end event, or without it if it does not arrive.
     */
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

    /** Processes one event. Returns whether the application ended or the wait for its end was interrupted. */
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
            // These include stages that are skipped because their shuffle output exists.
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

    /** Returns whether an event stays relevant for the rest of the application. */
    private boolean isStanding(SparkListenerEvent event) {
        return standing.size() < MOST_STANDING
                && (event instanceof SparkListenerApplicationStart
                        || event instanceof SparkListenerEnvironmentUpdate
                        || event instanceof SparkListenerExecutorAdded
                        || event instanceof SparkListenerExecutorRemoved);
    }

    /** Discards reported state to free memory, since an application may run for weeks. */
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

    /** Logs the hot keys in a stage's output right away, since the stage that reads it may never finish. */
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

    /** Logs the cost of skew in a stage that read a shuffle with hot keys. */
    private void tell(int stageId, int attempt) {
        long now = System.nanoTime();
        if (judged > FIRST_NANOS + (now - started) / SHARE_OF_TIME) {
            return; // the final report covers it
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

    /** Adds the hot keys of a stage's shuffle output to the log. Returns whether there are any. */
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

    /** Returns the logger named after the class that users configure in Spark. */
    private static Logger logger() {
        return LoggerFactory.getLogger("io.evenkeel.spark.HotKeys");
    }
}
