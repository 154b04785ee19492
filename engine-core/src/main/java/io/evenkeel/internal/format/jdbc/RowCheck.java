package io.evenkeel.internal.format.jdbc;

import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Date;
import org.jspecify.annotations.Nullable;

/**
 * Instructs the tasks of a job to store a {@link PartitionChecksum} in the ledger. Immutable.
 *
 * @param partitions the number of partitions
 * @param compares whether the task of a partition that is already written fails if its rows differ
 * @param programStart when the driver's JVM started
 */
public record RowCheck(int partitions, boolean compares, Instant programStart) implements Serializable {

    /** Allows for truncated times and for the clocks of other machines. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    /** Called at the driver. */
    public static RowCheck of(int partitions, boolean compares) {
        long start = ManagementFactory.getRuntimeMXBean().getStartTime();
        return new RowCheck(partitions, compares, Instant.ofEpochMilli(start));
    }

    /** Returns whether the program may have read a value from the clock, so that it differs after a restart. */
    @SuppressWarnings("JavaUtilDate") // a property may have this class
    boolean isCurrentTime(@Nullable Object value) {
        if (value instanceof Instant instant) {
            return isCurrent(instant);
        } else if (value instanceof Long millis) {
            return isCurrent(Instant.ofEpochMilli(millis));
        } else if (value instanceof Date date) {
            return isCurrent(Instant.ofEpochMilli(date.getTime()));
        } else if (value instanceof OffsetDateTime time) {
            return isCurrent(time.toInstant());
        } else if (value instanceof ZonedDateTime time) {
            return isCurrent(time.toInstant());
        }
        return value instanceof LocalDateTime local
                && (isCurrent(local.toInstant(ZoneOffset.UTC))
                        || isCurrent(local.atZone(ZoneId.systemDefault()).toInstant()));
    }

    private boolean isCurrent(Instant time) {
        return time.isAfter(programStart.minus(TOLERANCE))
                && time.isBefore(Instant.now().plus(TOLERANCE));
    }
}
