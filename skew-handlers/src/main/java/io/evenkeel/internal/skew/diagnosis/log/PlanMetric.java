package io.evenkeel.internal.skew.diagnosis.log;

/**
 * A number that Spark keeps for an operator of a SQL plan.
 *
 * @param accumulator the id under which tasks, stages and the driver report it
 * @param name such as {@code number of output rows}
 * @param type what it counts: {@code sum}, {@code size}, {@code timing} (milliseconds), {@code nsTiming} or {@code average}
 */
public record PlanMetric(long accumulator, String name, String type) {

    /** The name of the metric that counts the rows read from an exchange. */
    public static final String RECORDS_READ = "records read";
}
