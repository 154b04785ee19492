package io.evenkeel.internal.exec.result;

import java.io.Serializable;

/** The heap that a result must fit into. Created on the driver and sent to tasks. Immutable. */
public record DriverHeap(long bytes, long processId) implements Serializable {

    /** Returns the heap of this JVM. */
    public static DriverHeap current() {
        return new DriverHeap(
                Runtime.getRuntime().maxMemory(), ProcessHandle.current().pid());
    }

    /**
     * Returns how many times its encoded size a partition's result may take on the driver: the bytes and a copy, and
     * from another process as much again for a second result that arrives at the same time.
     */
    int transferFactor() {
        return processId == ProcessHandle.current().pid() ? 2 : 4;
    }
}
