package io.evenkeel.internal.scheduler.process;

import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.rpc.MessageInput;
import io.evenkeel.internal.rpc.MessageOutput;
import java.io.IOException;

/** The wire format of an attempt id: four integers. Stateless. */
final class AttemptForm {

    private AttemptForm() {}

    static void write(TaskAttemptId attempt, MessageOutput out) throws IOException {
        out.writeInt(attempt.stage().value());
        out.writeInt(attempt.stageAttempt().value());
        out.writeInt(attempt.partition().value());
        out.writeInt(attempt.attempt().value());
    }

    static TaskAttemptId read(MessageInput in) throws IOException {
        return new TaskAttemptId(
                new StageId(in.readInt()),
                new StageAttempt(in.readInt()),
                new PartitionIndex(in.readInt()),
                new AttemptNumber(in.readInt()));
    }
}
