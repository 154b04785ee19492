package io.evenkeel.kafka;

import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.util.function.Consumer;

/** Counts what a task has passed to a producer. Confined to the task's thread. */
final class SentMessages {

    private static final int CHECK_EVERY = 1 << 12;

    private long count;
    private long bytes;

    private SentMessages() {}

    /** Sends all messages, unless the task is cancelled. */
    static SentMessages send(Records<OutgoingMessage> messages, Consumer<OutgoingMessage> producer, TaskContext context)
            throws Exception {
        SentMessages sent = new SentMessages();
        messages.forEachRemaining(message -> {
            producer.accept(message);
            sent.bytes += message.bytes();
            if (++sent.count % CHECK_EVERY == 0) {
                context.checkCancelled();
            }
            return true;
        });
        return sent;
    }

    /** Adds the messages to the task's counters once they are written, and returns their number. */
    long report(TaskContext context) {
        context.counters().addWritten(count, bytes);
        return count;
    }
}
