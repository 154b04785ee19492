package io.evenkeel.internal.event;

import io.evenkeel.id.TaskAttemptId;
import java.io.Serializable;
import java.util.List;
import java.util.Map;

/**
 * The threads of an executor, or the reason why there is no thread dump. Immutable.
 *
 * @param problem a sentence for the user; empty if the dump was taken
 */
public record ThreadDump(List<ThreadSnapshot> threads, String problem) implements Serializable {

    /** The executor id under which the driver's JVM is always available. */
    public static final String DRIVER = "driver";

    /** Copies the threads. */
    public ThreadDump {
        threads = List.copyOf(threads);
    }

    /** Returns a dump of this JVM, in which these threads, by id, run these attempts. */
    public static ThreadDump ofThisJvm(Map<Long, TaskAttemptId> tasks) {
        return new ThreadDump(ThreadSnapshot.ofThisJvm(tasks), "");
    }

    public static ThreadDump unavailable(String problem) {
        return new ThreadDump(List.of(), problem);
    }
}
