package io.evenkeel.internal.skew.spark.sql;

/** Carries the reason why Spark's own plan has to run. It is an expected outcome, not a failure. */
final class Declined extends RuntimeException {

    private static final long serialVersionUID = 1;

    Declined(String reason) {
        super(reason, null, false, false);
    }

    static void unless(boolean condition, String reason) {
        if (!condition) {
            throw new Declined(reason);
        }
    }
}
