package io.evenkeel.id;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The id of a task attempt, unique within a session. It is part of the attempt's file names, so that the files of two
 * attempts never collide. Immutable.
 */
public record TaskAttemptId(StageId stage, StageAttempt stageAttempt, PartitionIndex partition, AttemptNumber attempt)
        implements Serializable {

    /** Returns the part of a file name that identifies this attempt, such as {@code s3.0-p17.1}. */
    public String fileToken() {
        return "s" + stage.value() + "." + stageAttempt.value() + "-p" + partition.value() + "." + attempt.value();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TaskAttemptId that
                && stage.equals(that.stage)
                && stageAttempt.equals(that.stageAttempt)
                && partition.equals(that.partition)
                && attempt.equals(that.attempt);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * (31 * stage.value() + stageAttempt.value()) + partition.value()) + attempt.value();
    }

    @Override
    public String toString() {
        return stage + "." + stageAttempt.value() + ", " + partition + ", " + attempt;
    }
}
