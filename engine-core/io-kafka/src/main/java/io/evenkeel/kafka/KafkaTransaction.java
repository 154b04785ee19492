package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Interrupts;
import io.evenkeel.internal.error.Thrown;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.LoggerFactory;

/**
 * A transaction, or the right to begin one. Opening one fences all earlier producers with the same id: a commit that
 * they had started is completed, anything else is aborted, and they can no longer commit. Closing aborts an uncommitted
 * transaction. Confined to one thread.
 */
final class KafkaTransaction implements AutoCloseable {

    /** The number of tries for a commit that times out; each waits for {@code max.block.ms}, by default a minute. */
    private static final int COMMIT_TRIES = 10;

    private static final Duration CLOSING = Duration.ofSeconds(10);

    private final Producer<byte[], byte[]> producer;
    private final String id;
    private final Duration timeout;
    private State state = State.OPEN;
    private long beganNanos = System.nanoTime();

    private enum State {
        OPEN,
        BEGUN,
        COMMITTING,
        ENDED
    }

    private KafkaTransaction(Producer<byte[], byte[]> producer, String id, Duration timeout) {
        this.producer = producer;
        this.id = id;
        this.timeout = timeout;
    }

    /**
     * Opens a transaction, and ends all others of this id.
     *
     * @param timeout after which the broker aborts it if it is still open
     * @param topics the topics that it writes
     */
    static KafkaTransaction open(
            ClientSettings settings, Admin admin, String id, Duration timeout, Set<String> topics) {
        TransactionEnd.settle(admin, id, topics);
        Producer<byte[], byte[]> producer = settings.producer(Map.of(
                ProducerConfig.TRANSACTIONAL_ID_CONFIG,
                id,
                ProducerConfig.TRANSACTION_TIMEOUT_CONFIG,
                Math.toIntExact(timeout.toMillis())));
        KafkaTransaction opened = new KafkaTransaction(producer, id, timeout);
        try {
            opened.calling("opening the transaction " + id, () -> {
                producer.initTransactions();
                return true;
            });
            return opened;
        } catch (RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    /** Looks up the topic, which the broker creates if auto-creation is enabled. */
    void requireTopic(String topic) {
        calling("looking up the topic " + topic, () -> producer.partitionsFor(topic));
    }

    void begin() {
        calling("beginning the transaction " + id, () -> {
            producer.beginTransaction();
            return true;
        });
        state = State.BEGUN;
        beganNanos = System.nanoTime();
    }

    /** Sends a record asynchronously; a later call reports a failure. */
    void send(ProducerRecord<byte[], byte[]> record) {
        Future<?> unused = sendLast(record);
    }

    /** Sends a record, and returns the future of its offset. */
    Future<RecordMetadata> sendLast(ProducerRecord<byte[], byte[]> record) {
        return calling("writing to " + record.topic(), () -> producer.send(record));
    }

    /** Waits until all is sent. */
    void flush() {
        calling("writing in the transaction " + id, () -> {
            producer.flush();
            return true;
        });
    }

    /** Commits all that was sent. */
    void commit() {
        state = State.COMMITTING;
        for (int tries = 1; ; tries++) {
            try {
                producer.commitTransaction();
                state = State.ENDED;
                return;
            } catch (TimeoutException e) { // The commit continues, and may be requested again.
                if (tries == COMMIT_TRIES) {
                    throw new EngineException(
                            ErrorCode.OUTPUT_NOT_WRITABLE,
                            "no broker reports whether the transaction " + id
                                    + " is committed; the next start of the program"
                                    + " finds out, if it reads since its last run",
                            e);
                }
            } catch (KafkaException e) {
                state = State.BEGUN;
                throw failed("committing the transaction " + id, e);
            }
        }
    }

    private <T> T calling(String what, Supplier<T> call) {
        try {
            return call.get();
        } catch (KafkaException e) {
            throw failed(what, e);
        }
    }

    private EngineException failed(String what, KafkaException failure) {
        for (Throwable cause : Thrown.causes(failure)) {
            if (cause instanceof ProducerFencedException
                    || cause instanceof InvalidProducerEpochException
                    || cause instanceof InvalidTxnStateException) {
                return ended(failure);
            }
        }
        return KafkaFailures.of(what, failure);
    }

    private EngineException ended(KafkaException failure) {
        boolean isLate = System.nanoTime() - beganNanos >= timeout.toNanos();
        return new EngineException(
                ErrorCode.OUTPUT_NOT_WRITABLE,
                isLate
                        ? "the broker aborted the transaction " + id + " after its timeout of " + timeout.toSeconds()
                                + " s, and nothing is written: raise the writer's transaction.timeout.ms (the brokers'"
                                + " transaction.max.timeout.ms is its limit), or write less at a time"
                        : "this program was fenced by another one while it wrote in the transaction " + id
                                + "; it wrote no rows",
                failure);
    }

    /** Aborts what was begun and is not being committed, and frees the connection. */
    @Override
    public void close() {
        Interrupts.aside(() -> {
            if (state == State.BEGUN) {
                try {
                    producer.abortTransaction();
                } catch (KafkaException | IllegalStateException e) {
                    LoggerFactory.getLogger(KafkaTransaction.class)
                            .debug("The transaction {} was aborted by the broker", id, e);
                }
            }
            state = State.ENDED;
            producer.close(CLOSING);
            return true;
        });
    }
}
