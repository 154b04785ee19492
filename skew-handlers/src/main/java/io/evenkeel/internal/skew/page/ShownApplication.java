package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import java.util.function.Function;

/** An application that can be looked at. Thread-safe. */
interface ShownApplication {

    Applications.Entry entry();

    /** Looks at what its log tells. */
    <T> T look(Function<ApplicationLog, T> view);

    /** What is said about it; not always of this very moment. */
    ApplicationVerdict verdict();

    /** Returns the threads of an executor. May wait for another process, so it is not called within {@link #look}. */
    ThreadDump threadDump(String executor);
}
