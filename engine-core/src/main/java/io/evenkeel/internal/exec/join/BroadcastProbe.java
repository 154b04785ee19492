package io.evenkeel.internal.exec.join;

/** An operator that probes a broadcast build side, which stays in memory while its task runs. */
public interface BroadcastProbe {

    /** Returns the size of the build side as {@link BroadcastCollector} has estimated it. */
    long buildBytes();
}
