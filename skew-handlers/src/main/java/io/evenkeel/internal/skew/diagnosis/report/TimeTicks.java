package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.skew.diagnosis.judge.Words;

/** Round ticks for a time axis. Stateless. */
final class TimeTicks {

    private static final int MAX_STEPS = 7;
    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    private TimeTicks() {}

    /** Returns the milliseconds between two ticks of an axis of this length. */
    static long step(long millis) {
        for (long step : new long[] {1, 2, 5, 10, 20, 50, 100, 200, 500}) {
            if (millis <= step * MAX_STEPS) {
                return step;
            }
        }
        for (long unit : new long[] {SECOND, MINUTE}) {
            for (long count : new long[] {1, 2, 5, 10, 15, 30}) {
                if (millis <= count * unit * MAX_STEPS) {
                    return count * unit;
                }
            }
        }
        return HOUR * (1 + (millis - 1) / (HOUR * MAX_STEPS));
    }

    static String label(long millis) {
        return millis == 0 ? "0" : Words.time(millis).replace(".0 s", " s");
    }
}
