package io.evenkeel.kafka;

import io.evenkeel.internal.error.Interrupts;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.record.Records;
import io.evenkeel.kafka.PositionTopic.Kept;
import io.evenkeel.operator.TaskContext;
import java.time.Duration;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;

/**
 * Writes all messages of a named run in one transaction, together with a record in the position topic. A later attempt reads that
 * record to learn whether an earlier one committed. Immutable.
 */
record MarkedOutput(ClientSettings settings, String topic, Duration timeout, RunMark mark)
        implements PartitionAction<OutgoingMessage, Long> {

    @Override
    @SuppressWarnings("try") // the heartbeat only has to be open
    public Long run(Records<OutgoingMessage> rows, TaskContext context) throws Exception {
        String id = mark.topic().topic();
        try (Admin admin = settings.admin()) {
            // Another run or attempt that began to write first is allowed to finish.
            boolean isFirst = context.attempt().attempt().value() == 0;
            while (Interrupts.aside(() -> isFirst ? Heartbeat.isWriting(admin, id) : Heartbeat.isAlive(admin, id))) {
                context.checkCancelled();
            }
            try (KafkaTransaction transaction = Interrupts.aside(
                            () -> KafkaTransaction.open(settings, admin, id, timeout, Set.of(topic, id)));
                    Heartbeat heartbeat = new Heartbeat(admin, id)) {
                if (Interrupts.aside(() -> isWritten(admin))) {
                    return rows.skip(Long.MAX_VALUE);
                }
                transaction.begin();
                SentMessages sent =
                        SentMessages.send(rows, message -> transaction.send(message.record(topic)), context);
                transaction.flush();
                transaction.send(mark.topic().recordOf(mark.position()));
                context.requireCommit();
                Interrupts.aside(() -> {
                    transaction.commit();
                    return true;
                });
                return sent.report(context);
            }
        }
    }

    /** Returns whether an earlier attempt has committed the run. Fails if another run has committed instead. */
    private boolean isWritten(Admin admin) {
        Kept kept = mark.topic().readWithin(admin);
        if (kept.position().run().equals(mark.run())) {
            return true;
        }
        if (kept.offset() != mark.version()) {
            throw mark.topic().overtaken();
        }
        return false;
    }
}
