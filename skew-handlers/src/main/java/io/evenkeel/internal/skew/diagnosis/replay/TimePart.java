package io.evenkeel.internal.skew.diagnosis.replay;

import java.util.Locale;

/** A part of an application's wall time. Every millisecond belongs to exactly one. */
public enum TimePart {
    STARTUP("start-up"),
    DRIVER("driver"),
    /** A shell waits for its user, or a stream for its next trigger. */
    IDLE("idle"),
    WAITING_FOR_EXECUTORS("waiting for executors"),
    USEFUL_WORK("useful work"),
    /** Stages compute again what an earlier one has computed. */
    RECOMPUTED("recomputation"),
    /** Joins compare pairs of rows that do not match. */
    NESTED_LOOPS("nested loop joins"),
    /** Single tasks take far longer than others with as much data. */
    STRAGGLERS("stragglers"),
    /** Cores are idle while the longest tasks finish, or because there are too few tasks. */
    IMBALANCE("imbalance"),
    FAILED_ATTEMPTS("failed attempts"),
    GARBAGE_COLLECTION("GC time"),
    FETCH_WAIT("fetch wait"),
    /** Scheduler delay, locality wait, task deserialization and result transfer. */
    SCHEDULING("scheduler delay");

    private final String label;

    TimePart(String label) {
        this.label = label;
    }

    /** Returns its name in JSON and CSS. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String label() {
        return label;
    }
}
