package io.evenkeel.internal.scheduler.process;

import io.evenkeel.id.JobId;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.rpc.MessageForm;
import io.evenkeel.internal.rpc.MessageInput;
import io.evenkeel.internal.rpc.MessageOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The wire format of a task launch. Parts that many tasks share are rarely included, and use Java serialisation.
 * Stateless.
 */
final class RunTaskForm implements MessageForm<ToExecutor.RunTask> {

    @Override
    public Class<ToExecutor.RunTask> type() {
        return ToExecutor.RunTask.class;
    }

    @Override
    public void write(ToExecutor.RunTask task, MessageOutput out) throws IOException {
        out.writeInt(task.job().value());
        AttemptForm.write(task.attempt(), out);
        out.writeInt(task.program());
        out.writeBytesOrNull(task.programBytes());
        out.writeBytesOrNull(task.split());
        out.writeRare(task.slice());
        out.writeInt(task.inputs());
        out.writeRare(task.outputs() == null ? null : new HashMap<>(task.outputs()));
        out.writeLong(task.stackBytes());
        out.writeInt(task.forget().size());
        for (int number : task.forget()) {
            out.writeInt(number);
        }
    }

    @Override
    @SuppressWarnings("unchecked") // the types that write() wrote
    public ToExecutor.RunTask read(MessageInput in) throws IOException {
        return new ToExecutor.RunTask(
                new JobId(in.readInt()),
                AttemptForm.read(in),
                in.readInt(),
                in.readBytesOrNull(),
                in.readBytesOrNull(),
                in.readRare(TaskReadSpec.class),
                in.readInt(),
                in.readRare(Map.class),
                in.readLong(),
                readNumbers(in));
    }

    private static List<Integer> readNumbers(MessageInput in) throws IOException {
        List<Integer> numbers = new ArrayList<>(0);
        for (int left = in.readInt(); left > 0; left--) {
            numbers.add(in.readInt());
        }
        return numbers;
    }
}
