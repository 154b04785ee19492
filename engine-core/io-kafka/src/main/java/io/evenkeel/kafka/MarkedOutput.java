package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Interrupts;
import io.evenkeel.internal.operator.PartitionAction;
import io.evenkeel.internal.record.Records;
import io.evenkeel.kafka.PositionTopic.Kept;
import io.evenkeel.operator.TaskContext;
import java.time.Duration;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/**
 * Writes all messages of a run in one transaction, which is committed when the driver agrees. An attempt that comes later ends the
 * transactions of earlier ones, and sees in the mark whether one of them was committed. Immutable.
 *
 * @param transaction its id
 * @param mark what stands in the transaction besides, if the run has a name
 */
record TransactionOutput(
        ClientSettings settings,
        String topic,
        String transaction,
        Duration timeout,
        @Nullable RunMark mark) implements PartitionAction<OutgoingMessage, Long> {

    private static final int CHECK_EVERY = 1 << 12;

    @Override
    public Long run(Records<OutgoingMessage> rows, TaskContext context) throws Exception {
        try (Admin admin = settings.admin();
                KafkaTransaction open = Interrupts.aside(
                        () -> KafkaTransaction.open(settings, admin, transaction, timeout, topics()))) {
            if (isWritten(admin)) {
                return rows.skip(Long.MAX_VALUE);
            }
            open.begin();
            long[] written = {0, 0};
            rows.forEachRemaining(message -> {
                open.send(message.record(topic));
                written[0]++;
                written[1] += message.bytes();
                if (written[0] % CHECK_EVERY == 0) {
                    context.checkCancelled();
                }
                return true;
            });
            open.flush();
            if (mark != null) {
                open.send(mark.topic().recordOf(mark.position()));
            }
            context.requireCommit();
            Interrupts.aside(() -> {
                open.commit();
                return true;
            });
            context.counters().addWritten(written[0], written[1]);
            return written[0];
        }
    }

    /** All that the transaction writes to. */
    Set<String> topics() {
        return mark == null ? Set.of(topic) : Set.of(topic, mark.topic().topic());
    }

    /** Whether an earlier attempt has committed the run; refuses to write it if another run was faster. */
    private boolean isWritten(Admin admin) {
        if (mark == null) {
            return false;
        }
        Kept kept = mark.topic().readWithin(admin);
        if (kept.position().run().equals(mark.run())) {
            return true;
        }
        if (kept.offset() != mark.version()) {
            throw new EngineException(
                    ErrorCode.OUTPUT_NOT_WRITABLE,
                    "another run has gone on from the same position, which is kept in "
                            + mark.topic().topic() + ": this one has written nothing; start it again");
        }
        return false;
    }
}
