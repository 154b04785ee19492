package io.evenkeel.internal.task;

import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.exec.operator.InputSlice;
import io.evenkeel.internal.exec.result.Answers;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.straggler.RowSlicer;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The messages that a split task exchanges with another executor. Rows are sent encoded, and only if they are
 * immutable. Stateless.
 */
final class SubtaskMessages {

    private SubtaskMessages() {}

    /** The work that a borrowed slot performs on slices. */
    @SuppressWarnings("ArrayRecordComponent") // handed over
    record Work(TaskAttemptId attempt, byte[] program, SubtaskPlan plan, long sliceBytes) implements Serializable {}

    /** A slice, and the shuffle layout to start with. */
    record Request(InputSlice.Portable slice, @Nullable RecordLayout layout) implements Serializable {}

    /**
     * The output of a slice.
     *
     * @param outputs empty if the slice has failed there, or its output cannot be sent
     * @param isLast whether the executor has taken its slot back
     */
    record Response(List<Serializable> outputs, boolean isLast) implements Serializable {}

    private record Rows(EncodedRows rows) implements Serializable {}

    private record Answer(EncodedRows answer) implements Serializable {}

    private record End(TaskSplit.Subtask report, Map<AccumulatorId, EncodedRows> added) implements Serializable {}

    /** Returns a slice in a form that can be sent; throws if it has none. */
    static InputSlice.Portable portable(InputSlice slice, CodecRegistry codecs) {
        if (slice instanceof InputSlice.Portable portable) {
            return portable;
        } else if (slice instanceof InputSlice.OfRows held) {
            EncodedRows rows = encode(held.rows(), codecs);
            return context -> InputSlice.of(rows.decode(context.codecs())).open(context);
        }
        throw new IllegalArgumentException("the slice cannot be sent");
    }

    /** Returns an output of a {@link SubtaskRun} in a form that can be sent; throws if it has none. */
    static Serializable encodeOutput(Object output, CodecRegistry codecs) {
        if (output instanceof SubtaskRun.Rows rows) {
            return new Rows(encode(rows.rows(), codecs));
        } else if (output instanceof SubtaskRun.Answer answer) {
            return new Answer(Answers.encode(answer.value(), codecs));
        } else if (output instanceof SubtaskRun.End end) {
            return new End(end.report(), AccumulatorUpdates.encode(end.added(), codecs));
        }
        return (Serializable) output;
    }

    @SuppressWarnings("NullAway") // the answer is what the action returned
    static Object decodeOutput(Serializable output, ExecutorServices services) {
        CodecRegistry codecs = services.codecs();
        if (output instanceof Rows rows) {
            return new SubtaskRun.Rows(rows.rows().decode(codecs));
        } else if (output instanceof Answer answer) {
            return new SubtaskRun.Answer(Answers.decode(answer.answer(), codecs));
        } else if (output instanceof End end) {
            return new SubtaskRun.End(
                    end.report(), AccumulatorUpdates.decode(end.added(), codecs), new LastRow(services.columnRules()));
        }
        return output;
    }

    private static EncodedRows encode(List<?> rows, CodecRegistry codecs) {
        if (!RowSlicer.areImmutable(rows)) {
            throw new IllegalArgumentException("the rows are not immutable");
        }
        return EncodedRows.encode(rows, codecs);
    }
}
