package io.evenkeel.internal.event;

/** The accumulators in which readers count the unreadable rows that they skipped. Stateless. */
public final class SkippedRowCounters {

    /** The name of each of them, shown to users and used for the totals of a run. */
    public static final String NAME = "rows left out";

    private SkippedRowCounters() {}
}
