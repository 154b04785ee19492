package io.evenkeel.internal.skew.diagnosis.log;

/**
 * A task attempt of which the log has only the start.
 *
 * @param measures its metrics so far, by {@link Measure}; empty if the log lacks them. Never modified.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record StartedTask(
        int index, int attempt, int executor, Locality locality, boolean speculative, long launched, long[] measures) {

    StartedTask withProgress(long[] counted) {
        return new StartedTask(index, attempt, executor, locality, speculative, launched, counted);
    }
}
