package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import java.util.function.Function;

/** An application that the web UI shows. Thread-safe. */
interface ShownApplication {

    Applications.Entry entry();

    default Links links() {
        return new Links(entry().id());
    }

    /** Applies a function to its log. Calls must not be nested. */
    <T> T look(Function<ApplicationLog, T> view);

    /** Returns its diagnosis, which may be a second old. */
    ApplicationVerdict verdict();

    /** Returns the threads of an executor. May wait for another process, so it is not called within {@link #look}. */
    ThreadDump threadDump(String executor);
}
