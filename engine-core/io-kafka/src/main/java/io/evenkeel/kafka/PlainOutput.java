package io.evenkeel.kafka;

import io.evenkeel.internal.error.Interrupts;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** Writes the messages of a partition without a transaction, so a retry may duplicate them. Immutable. */
record PlainOutput(ClientSettings settings, String topic) implements PartitionAction<OutgoingMessage, Long> {

    @Override
    public Long run(Records<OutgoingMessage> rows, TaskContext context) throws Exception {
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        try (Producer<byte[], byte[]> producer = settings.producer(Map.of())) {
            Callback callback = (metadata, problem) -> {
                if (problem != null) {
                    failure.compareAndSet(null, problem);
                }
            };
            SentMessages sent = SentMessages.send(
                    rows,
                    message -> {
                        Future<?> unused = producer.send(message.record(topic), callback);
                        throwFailure(failure); // A send that fails may have blocked for max.block.ms.
                    },
                    context);
            Interrupts.aside(() -> {
                producer.flush();
                return true;
            });
            throwFailure(failure);
            return sent.report(context);
        } catch (KafkaException e) {
            throw KafkaFailures.of("writing to " + topic, e);
        }
    }

    private void throwFailure(AtomicReference<@Nullable Exception> failure) {
        Exception first = failure.get();
        if (first != null) {
            throw KafkaFailures.of("writing to " + topic, first);
        }
    }
}
