package io.evenkeel.internal.skew.page;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.internal.event.log.LineSink;
import io.evenkeel.internal.skew.diagnosis.judge.ApplicationJudge;
import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.GrowingLog;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The application that runs in this process. Thread-safe: the log has a lock, and so has the verdict. */
final class LiveApplication implements Applications, ShownApplication, LineSink {

    /** A verdict costs time that jobs could use. */
    private static final long VERDICT_NANOS = 1_000_000_000;

    private final GrowingLog log = new GrowingLog();

    @GuardedBy("this")
    private @Nullable ApplicationVerdict verdict;

    @GuardedBy("this")
    private long judgedNanos;

    private volatile Function<String, ThreadDump> executors =
            id -> ThreadDump.unavailable("The executors are starting.");

    void takeThreadDumpsFrom(Function<String, ThreadDump> source) {
        executors = source;
    }

    @Override
    public ThreadDump threadDump(String executor) {
        return executors.apply(executor);
    }

    @Override
    public void write(byte[] lines, int length) {
        log.add(lines, length);
    }

    @Override
    public void flush() {}

    @Override
    public void finish() {}

    @Override
    public void abandon() {}

    @Override
    public Entry entry() {
        return look(application -> new Entry(
                application.id(),
                application.name(),
                application.details().user(),
                application.sparkVersion(),
                "",
                application.started(),
                application.ended()));
    }

    @Override
    public List<Entry> list() {
        Entry entry = entry();
        return entry.id().isEmpty() ? List.of() : List.of(entry);
    }

    @Override
    public Optional<ShownApplication> find(String id) {
        return entry().id().equals(id) ? Optional.of(this) : Optional.empty();
    }

    @Override
    public <T> T look(Function<ApplicationLog, T> view) {
        return log.look(System.currentTimeMillis(), view);
    }

    @Override
    public synchronized ApplicationVerdict verdict() {
        ApplicationVerdict last = verdict;
        if (last == null || System.nanoTime() - judgedNanos > VERDICT_NANOS) {
            last = look(application -> new ApplicationJudge().judge(application, "this session"));
            verdict = last;
            judgedNanos = System.nanoTime();
        }
        return last;
    }
}
