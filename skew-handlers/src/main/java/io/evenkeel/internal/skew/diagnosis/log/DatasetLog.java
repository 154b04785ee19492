package io.evenkeel.internal.skew.diagnosis.log;

/**
 * The cached state of a persisted dataset.
 *
 * @param level as the Spark UI describes it
 * @param cached the number of its cached partitions
 */
public record DatasetLog(
        int id, String name, String level, int partitions, int cached, long memoryBytes, long diskBytes) {}
