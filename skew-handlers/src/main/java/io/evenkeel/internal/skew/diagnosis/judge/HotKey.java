package io.evenkeel.internal.skew.diagnosis.judge;

/**
 * A key with a large share of a stage's input, with bounds on its count. Immutable.
 *
 * @param key a sample of it as a string, or its hash
 * @param atLeast the lower bound on its records
 * @param atMost the upper bound on its records
 * @param shareAtLeast the lower bound as a share of all records of the shuffle
 * @param writtenBy the stage that wrote them
 */
public record HotKey(String key, long atLeast, long atMost, double shareAtLeast, double shareAtMost, int writtenBy) {

    /** Returns the share in words: {@code 58 %}, or {@code 58 % to 61 %}. */
    public String share() {
        String low = Words.percent(shareAtLeast);
        String high = Words.percent(shareAtMost);
        return low.equals(high) ? low : low + " to " + high;
    }
}
