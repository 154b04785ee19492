package io.evenkeel.internal.skew.diagnosis.judge;

import java.util.Locale;

/** A cause of lost time, or a failure. */
public enum FindingKind {
    FAILED("Failure"),
    DATA_SKEW("Data skew"),
    STRAGGLER("Straggler tasks"),
    NESTED_LOOP_JOIN("Nested loop join"),
    TOO_FEW_TASKS("Too few tasks"),
    SINGLE_MERGE("Single-task merge"),
    TOO_MANY_TASKS("Too many tasks"),
    LOCALITY_WAIT("Locality wait"),
    SPILL("Spill"),
    FAILED_ATTEMPTS("Failed task attempts"),
    RECOMPUTED("Recomputation"),
    GARBAGE_COLLECTION("GC time"),
    FETCH_WAIT("Shuffle fetch wait"),
    DRIVER_TIME("Driver time"),
    WAITING_FOR_EXECUTORS("Waiting for executors"),
    SMALL_FILES_READ("Small input files"),
    SMALL_FILES_WRITTEN("Small output files"),
    LARGE_BROADCAST("Large broadcast");

    private final String label;

    FindingKind(String label) {
        this.label = label;
    }

    /** Returns its name in JSON. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String label() {
        return label;
    }
}
