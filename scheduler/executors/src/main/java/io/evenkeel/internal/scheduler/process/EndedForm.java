package io.evenkeel.internal.scheduler.process;

import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.exec.result.Answers;
import io.evenkeel.internal.rpc.MessageForm;
import io.evenkeel.internal.rpc.MessageInput;
import io.evenkeel.internal.rpc.MessageOutput;
import io.evenkeel.internal.task.RowCounts;
import io.evenkeel.internal.task.TaskSplit;
import io.evenkeel.stats.TaskMetrics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The wire format of an attempt's end. All but simple results use Java serialisation. Stateless. */
final class EndedForm implements MessageForm<ToDriver.Ended> {

    @Override
    public Class<ToDriver.Ended> type() {
        return ToDriver.Ended.class;
    }

    @Override
    public void write(ToDriver.Ended ended, MessageOutput out) throws IOException {
        AttemptForm.write(ended.attempt(), out);
        FiguresForm.write(ended.metrics(), out);
        FiguresForm.write(ended.rows(), out);
        out.writeRare(ended.made().isEmpty() ? null : new ArrayList<>(ended.made()));
        boolean isPlain = ended.end() instanceof ToDriver.Answered answered
                && answered.added().isEmpty()
                && answered.split().subtasks().isEmpty();
        out.writeBoolean(isPlain);
        if (isPlain) {
            EncodedRows answer = ((ToDriver.Answered) ended.end()).answer();
            out.writeUTF(answer.codec());
            out.writeInt(answer.rows());
            out.writeBytesOrNull(answer.bytes());
        } else {
            out.writeRare(ended.end());
        }
    }

    @Override
    @SuppressWarnings("unchecked") // the types that write() wrote
    public ToDriver.Ended read(MessageInput in) throws IOException {
        TaskAttemptId attempt = AttemptForm.read(in);
        TaskMetrics metrics = FiguresForm.read(TaskMetrics.class, in);
        RowCounts rows = FiguresForm.read(RowCounts.class, in);
        List<?> made = in.readRare(List.class);
        ToDriver.End end = in.readBoolean()
                ? new ToDriver.Answered(readAnswer(in), Map.of(), TaskSplit.NONE)
                : Objects.requireNonNull(in.readRare(ToDriver.End.class));
        return new ToDriver.Ended(attempt, end, metrics, rows, made == null ? List.of() : (List) made);
    }

    /**
     * An answer that does not fit in the heap fails its job; if the message were lost instead, the job would wait for
     * ever.
     */
    private static EncodedRows readAnswer(MessageInput in) throws IOException {
        String codec = in.readUTF();
        int rows = in.readInt();
        try {
            return new EncodedRows(codec, rows, Objects.requireNonNull(in.readBytesOrNull()));
        } catch (OutOfMemoryError e) {
            return Answers.dropped();
        }
    }
}
