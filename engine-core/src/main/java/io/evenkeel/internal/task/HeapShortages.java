package io.evenkeel.internal.task;

import io.evenkeel.id.StageId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers where this JVM ran out of heap, because the JVM includes a stack trace only in the first few errors.
 * Thread-safe: one lock.
 */
public final class HeapShortages {

    private static final int MOST = 100;

    private final Map<StageId, String> functions = Collections.synchronizedMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<StageId, String> eldest) {
            return size() > MOST;
        }
    });

    /** Returns the function in which a stage ran out of heap, now or when last known; empty if never known. */
    String function(StageId stage, StackTraceElement[] calls) {
        if (calls.length > 0) {
            functions.put(stage, RunningFunction.of(calls));
        }
        return functions.getOrDefault(stage, "");
    }
}
