package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.Serializable;
import org.slf4j.LoggerFactory;

/**
 * The policy for records that were deleted before they were read. Immutable.
 *
 * @param areAllowed whether the loss is only logged
 */
record LostRecords(boolean areAllowed) implements Serializable {

    /**
     * Checks a range against the partition's current earliest offset.
     *
     * @return the offset at which reading starts
     * @throws EngineException if records are lost and that is not allowed
     */
    long check(OffsetRange range, long earliest) {
        long missing = Math.min(earliest, range.end()) - range.start();
        if (missing <= 0) {
            return range.start();
        }
        String notice = "Kafka has deleted records of " + range.part() + " that were not read yet: up to " + missing
                + ", from offset " + range.start() + " to " + (range.start() + missing - 1);
        if (!areAllowed) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE,
                    notice
                            + ". Retain them longer (retention.ms, retention.bytes of the topic), or"
                            + " skip them with allowLostRecords()");
        }
        LoggerFactory.getLogger(LostRecords.class).warn("{}", notice);
        return range.start() + missing;
    }
}
