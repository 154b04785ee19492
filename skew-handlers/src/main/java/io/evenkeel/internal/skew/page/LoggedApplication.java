package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.internal.skew.diagnosis.judge.ApplicationJudge;
import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import java.util.function.Function;

/** An application whose log was read. Immutable: the log is no longer modified. */
record LoggedApplication(Applications.Entry entry, ApplicationLog log, ApplicationVerdict verdict)
        implements ShownApplication {

    LoggedApplication(Applications.Entry entry, ApplicationLog log) {
        this(entry, log, new ApplicationJudge().judge(log, entry.source()));
    }

    @Override
    public ThreadDump threadDump(String executor) {
        return ThreadDump.unavailable("Thread dumps are not available through the history server.");
    }

    @Override
    public <T> T look(Function<ApplicationLog, T> view) {
        return view.apply(log);
    }
}
