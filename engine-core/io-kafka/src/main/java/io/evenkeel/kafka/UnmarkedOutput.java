package io.evenkeel.kafka;

import io.evenkeel.internal.error.Interrupts;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;

/**
 * Writes all messages of a run without a name in one transaction, unless an earlier attempt has committed them. Immutable.
 *
 * @param output see {@link WriteAttempt}
 */
record UnmarkedOutput(ClientSettings settings, String topic, Duration timeout, String output)
        implements PartitionAction<OutgoingMessage, Long> {

    @Override
    public Long run(Records<OutgoingMessage> rows, TaskContext context) throws Exception {
        try (Admin admin = settings.admin()) {
            WriteAttempt attempt = Interrupts.aside(() -> {
                WriteAttempt.awaitLiveAttempt(admin, output, context::checkCancelled);
                return new WriteAttempt(admin, output, timeout);
            });
            Optional<String> committed = Interrupts.aside(
                    () -> attempt.endEarlierAttempts(id -> open(admin, id).close(), context::checkCancelled));
            long written = committed.isPresent() ? rows.skip(Long.MAX_VALUE) : write(admin, attempt, rows, context);
            return Interrupts.aside(() -> {
                TransactionEnd.await(admin, committed.orElse(attempt.transactionalId()), Set.of(topic));
                return written;
            });
        }
    }

    @SuppressWarnings("try") // the heartbeat only has to be open
    private long write(Admin admin, WriteAttempt attempt, Records<OutgoingMessage> rows, TaskContext context)
            throws Exception {
        try (KafkaTransaction transaction = Interrupts.aside(() -> open(admin, attempt.transactionalId()));
                Heartbeat heartbeat = new Heartbeat(admin, attempt.transactionalId())) {
            transaction.begin();
            SentMessages sent = SentMessages.send(rows, message -> transaction.send(message.record(topic)), context);
            transaction.flush();
            context.requireCommit();
            Interrupts.aside(() -> {
                attempt.requireLatest();
                transaction.commit();
                return true;
            });
            return sent.report(context);
        }
    }

    private KafkaTransaction open(Admin admin, String id) {
        return KafkaTransaction.open(settings, admin, id, timeout, Set.of(topic));
    }
}
