package io.evenkeel.internal.skew.diagnosis.log;

import java.util.List;

/** Determines from an error's text whether a task ran out of memory. */
final class MemoryShortage {

    private static final List<String> SIGNS = List.of(
            "OutOfMemory",
            "SplitAndRetryOOM",
            "RetryOOM",
            "GC overhead limit",
            "Java heap space",
            "exceeding memory limits",
            "exceeding physical memory limits",
            "beyond the 'PHYSICAL' memory limit",
            "Consider boosting spark",
            "SparkOutOfMemoryError",
            "OUT_OF_MEMORY",
            "OOMKilled",
            "exit code 137",
            "exited with code 137",
            "code 52",
            "status: 137",
            "MemoryError",
            "UNABLE_TO_ACQUIRE_MEMORY",
            "Not enough memory to build",
            "Requested array size exceeds");

    private MemoryShortage() {}

    static boolean isNamedIn(String text) {
        for (String sign : SIGNS) {
            if (text.contains(sign)) {
                return true;
            }
        }
        return false;
    }
}
