package io.evenkeel.internal.event.log;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.internal.event.EventDetail;
import io.evenkeel.internal.storage.BlockFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes an event log in Apache Spark's format, on its own thread. The engine never waits for it: events that do not
 * fit in the queue are dropped and counted, which the log, its reader and a warning report. If the log becomes
 * unwritable, the job continues without it.
 *
 * <p>{@link #on} is called by the event bus, {@link #close} by any thread; everything else belongs to the log's thread.
 */
public final class EventLog implements EventDetail.Listener, AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration JOB_PATIENCE = Duration.ofSeconds(2);
    private static final long LOOK_MILLIS = 20;
    private static final int BATCH_BYTES = 64 << 10;
    private static final int ID_TRIES = 1_000;

    /** How long a line may be buffered before it is flushed. */
    private static final long LINGER_NANOS = 200_000_000;

    /** An event and when it happened; without an event it only wakes the log's thread. */
    private record Entry(
            long millis,
            @Nullable EngineEvent event,
            @Nullable EventDetail detail) {}

    private final LineSink sink;
    /** The log's name in messages. */
    private final String place;

    private final EventLines lines;
    private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
    private final BlockingQueue<Entry> queue;
    private final LongSupplier clock;
    private final String version;
    private final String id;
    /** The dropped events, each counted once by the thread that drops it: a publisher or the log's own. */
    private final AtomicLong missing = new AtomicLong();

    private final AtomicInteger runningJobs = new AtomicInteger();
    private final AtomicBoolean closing = new AtomicBoolean();
    private final Thread thread;
    private final Thread hook = new Thread(this::finishWithTheJvm, "evenkeel-event-log-end");
    private long missingTold;
    private long batchNanos;

    private EventLog(
            String id,
            LineSink sink,
            String place,
            boolean tellsProgress,
            EventLogSettings settings,
            ApplicationFacts facts,
            String version,
            LongSupplier clock) {
        this.id = id;
        this.sink = sink;
        this.place = place;
        this.clock = clock;
        this.version = version;
        this.queue = new ArrayBlockingQueue<>(settings.queueCapacity());
        this.lines = new EventLines(
                new ApplicationLines(
                        id,
                        facts,
                        new Redaction(
                                settings.redaction(), facts.settings().getOrDefault(LivePageSettings.TOKEN.key(), ""))),
                new ExtensionLines(settings.redactKeys()),
                tellsProgress,
                batch);
        this.thread = new Thread(this::write, "evenkeel-event-log");
        thread.setDaemon(true);
    }

    /**
     * Begins a log, under an id made of the application's start that no other log in the directory has.
     *
     * @param clock milliseconds since 1970
     * @param version of the engine
     * @throws EngineException with {@link ErrorCode#OUTPUT_NOT_WRITABLE} if the log can't be created
     */
    public static EventLog open(
            EventLogSettings settings, ApplicationFacts facts, String version, BlockFiles files, LongSupplier clock) {
        for (int i = 0; ; i++) {
            String id = "local-" + (facts.startMillis() + i);
            try {
                LogFiles sink = new LogFiles(settings, id, files);
                return new EventLog(id, sink, sink.place().toString(), false, settings, facts, version, clock).begun();
            } catch (FileAlreadyExistsException e) {
                if (i == ID_TRIES) {
                    throw notWritable(settings, e);
                }
            } catch (IOException e) {
                throw notWritable(settings, e);
            }
        }
    }

    /**
     * Begins a log with task progress, which the web UI reads while it is written.
     *
     * @param id the application's
     */
    public static EventLog show(
            LivePage page,
            String id,
            EventLogSettings settings,
            ApplicationFacts facts,
            String version,
            LongSupplier clock) {
        return new EventLog(id, page.lines(), "of the web UI", true, settings, facts, version, clock).begun();
    }

    private EventLog begun() {
        thread.start();
        Runtime.getRuntime().addShutdownHook(hook);
        return this;
    }

    private static EngineException notWritable(EventLogSettings settings, IOException e) {
        return new EngineException(
                ErrorCode.OUTPUT_NOT_WRITABLE,
                "cannot create an event log in " + settings.directory().toAbsolutePath() + " ("
                        + EventLogSettings.DIRECTORY.key() + "): " + e,
                e);
    }

    /** Returns the application id in the log. */
    public String id() {
        return id;
    }

    /** Returns the final path of the log's file or directory. */
    public Path place() {
        return Path.of(place);
    }

    @Override
    public void on(EngineEvent event) {
        enqueue(event, null);
    }

    @Override
    public void on(EngineEvent event, EventDetail detail) {
        enqueue(event, detail);
    }

    private void enqueue(EngineEvent event, @Nullable EventDetail detail) {
        if (event instanceof EngineEvent.JobStarted) {
            runningJobs.incrementAndGet();
        } else if (event instanceof EngineEvent.JobEnded) {
            runningJobs.decrementAndGet();
        }
        if (!queue.offer(new Entry(clock.getAsLong(), event, detail)) && missing.getAndIncrement() == 0) {
            log().warn(
                            "The event log {} is incomplete: its event queue is full. The job"
                                    + " continues. A larger {} may help.",
                            place,
                            EventLogSettings.QUEUE_CAPACITY.key());
        }
    }

    private void write() {
        try {
            lines.begin(version);
            flush();
            while (!closing.get() || !queue.isEmpty()) {
                take();
            }
            tellMissing();
            lines.end(clock.getAsLong());
            flush();
            sink.finish();
        } catch (IOException | RuntimeException e) {
            log().warn("The event log {} is incomplete: writing it failed. The job continues.", place, e);
            sink.abandon();
            discard();
        }
        if (missing.get() > 0) {
            log().warn("The event log {} is incomplete: {} events are missing.", place, missing.get());
        }
    }

    /** Processes one event, or flushes if none arrives. */
    private void take() throws IOException {
        EngineEvent event = null;
        Entry entry = next();
        if (entry != null && entry.event() != null) {
            event = entry.event();
            if (batch.size() == 0) {
                batchNanos = System.nanoTime();
            }
            lines.event(entry.millis(), event, entry.detail());
            tellMissing();
        }
        boolean waitedEnough = System.nanoTime() - batchNanos >= LINGER_NANOS;
        if (batch.size() >= BATCH_BYTES || (batch.size() > 0 && (event == null || waitedEnough || isTelling(event)))) {
            flush();
        }
    }

    private @Nullable Entry next() {
        try {
            return queue.poll(LINGER_NANOS, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            return null; // an interrupt does not end this thread; the loop checks again
        }
    }

    /** Returns whether a user may read the log after this event. */
    private static boolean isTelling(EngineEvent event) {
        return !(event instanceof EngineEvent.TaskStarted || event instanceof EngineEvent.TaskEnded);
    }

    private void tellMissing() {
        long now = missing.get();
        if (now > missingTold) {
            lines.missing(clock.getAsLong(), now - missingTold);
            missingTold = now;
        }
    }

    private void flush() throws IOException {
        sink.write(batch.toByteArray(), batch.size());
        sink.flush();
        batch.reset();
    }

    private void discard() {
        while (!closing.get()) {
            count(next());
        }
        for (Entry left = queue.poll(); left != null; left = queue.poll()) {
            count(left);
        }
    }

    private void count(@Nullable Entry lost) {
        if (lost != null && lost.event() != null) {
            missing.incrementAndGet();
        }
    }

    /** Writes the remaining events, and the end of the application. Idempotent. */
    @Override
    public void close() {
        finish();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // the JVM is shutting down, and the hook runs or has run
        }
    }

    /** At JVM shutdown, waits for the runner's thread to end the running jobs, so that the log records their ends. */
    private void finishWithTheJvm() {
        waitForThread(JOB_PATIENCE, () -> runningJobs.get() > 0);
        finish();
    }

    private void finish() {
        closing.set(true);
        queue.offer(new Entry(0, null, null)); // wakes the thread; if the queue is full, its events do
        waitForThread(PATIENCE, () -> true);
        if (thread.isAlive()) {
            log().warn("The event log {} is incomplete: writing it takes too long", place);
        }
    }

    private void waitForThread(Duration most, BooleanSupplier worthIt) {
        boolean interrupted = false;
        long end = System.nanoTime() + most.toNanos();
        while (thread.isAlive() && worthIt.getAsBoolean() && System.nanoTime() < end) {
            try {
                thread.join(LOOK_MILLIS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static Logger log() {
        return LoggerFactory.getLogger(EventLog.class);
    }
}
