package io.evenkeel.internal.exec.exchange;

/** How hash partitioning treats rows whose key is null. */
public enum NullKeys {
    /** They go to one reducer, like the rows of any other key. */
    TOGETHER,
    /** They match nothing but appear in the result, so they are distributed round-robin. */
    SPREAD,
    /** They match nothing and do not appear in the result, so they are not written. */
    DROPPED
}
