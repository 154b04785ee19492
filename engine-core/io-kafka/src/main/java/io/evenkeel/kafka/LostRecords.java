package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.Serializable;
import org.slf4j.LoggerFactory;

/**
 * What happens where records that are to be read were deleted. Immutable.
 *
 * @param areAllowed whether that is noted only
 */
record LostRecords(boolean areAllowed) implements Serializable {

    /**
     * Holds a range against where the partition begins by now.
     *
     * @return where reading begins
     * @throws EngineException if something is missing that must not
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
