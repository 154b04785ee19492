package io.evenkeel.internal.skew.diagnosis.judge;

/**
 * Data skew that was found.
 *
 * @param measure {@code records} or {@code bytes}
 * @param side which data it is about
 * @param most what the largest task has
 * @param total what all tasks have
 * @param task position of the largest task among the stage's tasks
 */
record DataSkew(String measure, DataSide side, double most, double total, int task) {}
