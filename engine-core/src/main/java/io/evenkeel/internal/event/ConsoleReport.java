package io.evenkeel.internal.event;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.EventListener;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.error.Credentials;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Prints job progress, as one repainted line on a terminal or as periodic lines in a log, and a summary at the end.
 * Confined to the event bus, and to the thread that closes the session at the end.
 */
public final class ConsoleReport implements EventListener, AutoCloseable {

    private static final long REPAINT_NANOS = 100_000_000;
    private static final long FIRST_LINE_NANOS = 10_000_000_000L;
    private static final long MOST_BETWEEN_LINES_NANOS = 300_000_000_000L;
    private static final int MOST_HOT_KEYS = 20;
    private static final int BAR_CELLS = 16;
    private static final String CLEAR_LINE = "\r\u001b[K";

    /** Truncates a long line at the terminal's edge: a wrapped line could not be repainted. */
    private static final String NO_WRAP = "\u001b[?7l";

    private static final String WRAP = "\u001b[?7h";

    private final PrintStream out;
    private final ConsoleSettings.Level level;
    private final LongSupplier nanoClock;
    private final int columns;
    private final long startNanos;
    private final RunTotals totals = new RunTotals();
    private final SlowestStage slowest = new SlowestStage();
    private final Map<StageId, StageProgress> running = new LinkedHashMap<>();
    private final Map<ExecutorId, Integer> slots = new HashMap<>();
    private final Set<String> hotStages = new HashSet<>();
    private long toldNanos;
    private boolean painted;

    /**
     * Creates a report.
     *
     * @param out the console; not the stream of the job's output
     * @param level the verbosity; {@code PROGRESS} only on a terminal, on which a line can be repainted
     * @param columns the width of the terminal; details are omitted from a progress line that would not fit
     */
    public ConsoleReport(PrintStream out, ConsoleSettings.Level level, LongSupplier nanoClock, int columns) {
        this.columns = columns;
        this.out = out;
        this.level = level;
        this.nanoClock = nanoClock;
        this.startNanos = nanoClock.getAsLong();
        this.toldNanos = startNanos;
    }

    @Override
    public void on(EngineEvent event) {
        totals.on(event);
        follow(event, nanoClock.getAsLong());
        if (event instanceof EngineEvent.JobEnded) {
            clear();
        } else if (level == ConsoleSettings.Level.PROGRESS) {
            paint();
        } else if (level == ConsoleSettings.Level.LINES) {
            tellNowAndThen();
        }
    }

    private void follow(EngineEvent event, long now) {
        if (event instanceof EngineEvent.StageStarted started) {
            running.put(started.stage(), new StageProgress(started, now));
        } else if (event instanceof EngineEvent.StageEnded ended) {
            StageProgress stage = running.remove(ended.stage());
            if (stage != null) {
                slowest.ended(
                        stage,
                        now,
                        slots.values().stream().mapToInt(Integer::intValue).sum());
            }
        } else if (event instanceof EngineEvent.TaskStarted started) {
            StageProgress stage = running.get(started.task().stage());
            if (stage != null) {
                stage.started(started.task(), now);
            }
        } else if (event instanceof EngineEvent.TaskProgressed progressed) {
            StageProgress stage = running.get(progressed.task().stage());
            if (stage != null) {
                stage.progressed(progressed);
            }
        } else if (event instanceof EngineEvent.TaskEnded ended) {
            StageProgress stage = running.get(ended.task().stage());
            if (stage != null) {
                stage.ended(ended, now);
            }
        } else {
            followRare(event);
        }
    }

    private void followRare(EngineEvent event) {
        if (event instanceof EngineEvent.JobStarted started) {
            slowest.started(started);
        } else if (event instanceof EngineEvent.ExecutorAdded added) {
            slots.put(added.executor(), added.slots());
        } else if (event instanceof EngineEvent.ExecutorLost lost) {
            slots.remove(lost.executor());
        } else if (event instanceof EngineEvent.HotKeysFound found) {
            String key = slowest.found(found);
            StageProgress stage = running.get(found.writer());
            String writer = stage == null ? found.writer().toString() : stage.label();
            // An iterative job finds the same keys repeatedly.
            if (level != ConsoleSettings.Level.SUMMARY
                    && hotStages.size() < MOST_HOT_KEYS
                    && hotStages.add(stage == null ? writer : stage.name())) {
                clear();
                out.println("evenkeel: hot key after " + writer + ": " + Credentials.redact(key));
            }
        }
    }

    private void paint() {
        long now = nanoClock.getAsLong();
        if (running.isEmpty() || now - toldNanos < REPAINT_NANOS) {
            return;
        }
        toldNanos = now;
        StageProgress stage = running.values().iterator().next();
        int filled = (int) (BAR_CELLS * stage.share());
        String bar = stage.stage() + " [" + "#".repeat(filled) + ".".repeat(BAR_CELLS - filled) + "] ";
        String name = "  " + stage.name() + others();
        String brief = stage.stage() + " " + stage.shortText(now) + name;
        String line = Stream.of(bar + stage.text(now) + name, bar + stage.shortText(now) + name)
                .filter(candidate -> candidate.length() <= columns)
                .findFirst()
                .orElseGet(() -> PlainText.line(brief, columns));
        out.print(CLEAR_LINE + NO_WRAP + line + WRAP);
        out.flush();
        painted = true;
    }

    private String others() {
        return running.size() == 1 ? "" : "  (and " + Amounts.counted(running.size() - 1, "more stage") + ")";
    }

    /** Prints a progress line at intervals that grow with the elapsed time. */
    private void tellNowAndThen() {
        long now = nanoClock.getAsLong();
        long between = Math.max(FIRST_LINE_NANOS, Math.min(MOST_BETWEEN_LINES_NANOS, (toldNanos - startNanos) / 4));
        if (running.isEmpty() || now - toldNanos < between) {
            return;
        }
        toldNanos = now;
        StageProgress stage = running.values().iterator().next();
        out.println("evenkeel: " + stage.label() + ": " + stage.text(now) + others());
    }

    private void clear() {
        if (painted) {
            out.print(CLEAR_LINE);
            out.flush();
            painted = false;
        }
    }

    /** Prints the summary; called once nothing runs any more. */
    @Override
    public void close() {
        clear();
        out.println("evenkeel: " + totals.summary(nanoClock.getAsLong() - startNanos));
        String stage = slowest.summary();
        if (!stage.isEmpty()) {
            out.println("evenkeel: " + Credentials.redact(stage));
        }
    }
}
