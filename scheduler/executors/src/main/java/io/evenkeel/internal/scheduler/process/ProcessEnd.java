package io.evenkeel.internal.scheduler.process;

import io.evenkeel.internal.rpc.EndpointRef;
import io.evenkeel.internal.task.RunningFunction;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;

/**
 * The end of an executor's process: at the driver's request, or by a function of the program, which is then reported to
 * the driver. Thread-safe.
 */
final class ProcessEnd {

    /** Files are deleted meanwhile; then the process ends in any case. */
    private static final Duration MOST_TO_END = Duration.ofSeconds(5);

    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private volatile boolean isExpected;

    /** Ends the process, even if a shutdown hook of the program hangs. */
    void come() {
        isExpected = true;
        Thread last = new Thread(
                () -> {
                    try {
                        Thread.sleep(MOST_TO_END.toMillis());
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    Runtime.getRuntime().halt(1);
                },
                "evenkeel-last");
        last.setDaemon(true);
        last.start();
        System.exit(0);
    }

    /** Starts reporting to the driver when the program ends the process. */
    void tellOfOthers(EndpointRef driver) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> look(driver), "evenkeel-exit"));
    }

    private void look(EndpointRef driver) {
        if (isExpected) {
            return;
        }
        for (Map.Entry<Thread, StackTraceElement[]> thread :
                Thread.getAllStackTraces().entrySet()) {
            if (Arrays.stream(thread.getValue()).anyMatch(ProcessEnd::exits)) {
                try {
                    driver.ask(new ToDriver.Exits(RunningFunction.of(thread.getValue())), PATIENCE)
                            .join();
                } catch (RuntimeException e) {
                    // the driver learns that the process is gone, and not why
                }
                return;
            }
        }
    }

    private static boolean exits(StackTraceElement frame) {
        return frame.getClassName().equals("java.lang.Runtime")
                && frame.getMethodName().equals("exit");
    }
}
