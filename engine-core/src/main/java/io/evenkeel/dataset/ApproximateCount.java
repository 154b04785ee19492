package io.evenkeel.dataset;

/**
 * A row count estimated from the partitions that finished before a timeout. Immutable.
 *
 * @param rows the estimate
 * @param atLeast the lower bound of the 95% confidence interval, assuming that partitions are similar
 * @param atMost the upper bound of that interval
 * @param isComplete whether all rows were counted, in which case the three numbers are equal
 */
public record ApproximateCount(long rows, long atLeast, long atMost, boolean isComplete) {}
