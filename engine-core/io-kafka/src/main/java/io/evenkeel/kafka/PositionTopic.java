package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * The topic that stores the position of a name: its last record is current. Consumer group offsets would expire after a
 * week without a run. A writer uses the topic's name as its transactional id, and writes only if the position is
 * unchanged, so only one of several runs from the same position can advance it. Immutable.
 */
record PositionTopic(ClientSettings settings, String topic) implements Serializable {

    private static final String PREFIX = "evenkeel-position-";
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]{1,200}");
    private static final byte[] KEY = "position".getBytes(StandardCharsets.US_ASCII);

    /** The transaction timeout on this topic: a commit follows its write immediately. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** A transaction that is still open after this many were ended belongs to no program. */
    private static final int MOST_ENDED = 12;

    private static final long DEFAULT_MAX_REQUEST_BYTES = 1 << 20;

    /** For the batch header, the key and the URI of an output directory. */
    private static final int RECORD_OVERHEAD_BYTES = 1 << 10;

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /**
     * A stored position.
     *
     * @param offset of its record; -1 if there is none
     */
    record Kept(long offset, KeptPosition position) {}

    static PositionTopic of(ClientSettings settings, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "a name such as daily-report may contain only letters, digits, dots, underscores and hyphens, not '"
                            + name + "'");
        }
        return new PositionTopic(settings, PREFIX + name);
    }

    /** Returns whether a topic is a position topic. */
    static boolean isOne(String topic) {
        return topic.startsWith(PREFIX);
    }

    /** Creates the topic if it is missing. */
    void prepare(Admin admin) {
        if (new PositionTopicSetup(admin, topic).createIfMissing()) {
            onceKnown(() -> admin.describeTopics(List.of(topic)).allTopicNames().get());
        }
    }

    /**
     * Returns the stored position. It waits for a transaction that is being committed, and ends that of a dead program.
     */
    Kept read() {
        try (Admin admin = settings.admin()) {
            return read(admin);
        }
    }

    /** Returns the stored position, using an existing connection. */
    Kept read(Admin admin) {
        return read(admin, () -> openTransaction(admin).close());
    }

    /**
     * Returns the stored position to a caller that has opened this topic's transaction. That has fenced all others, and
     * opening another one would fence it.
     */
    Kept readWithin(Admin admin) {
        return read(admin, () -> TransactionEnd.settle(admin, topic, Set.of(topic)));
    }

    /**
     * Returns the stored position.
     *
     * @param whenHeldUp called when a transaction has been open for some time
     */
    private Kept read(Admin admin, Runnable whenHeldUp) {
        TopicPartition partition = new TopicPartition(topic, 0);
        long end = end(partition, admin);
        try (Consumer<byte[], byte[]> consumer = settings.consumer(IsolationLevel.READ_COMMITTED)) {
            consumer.assign(List.of(partition));
            long first = consumer.beginningOffsets(List.of(partition)).getOrDefault(partition, 0L);
            for (long back = 100; ; back *= 100) {
                long from = Math.max(first, end - back);
                Optional<ConsumerRecord<byte[], byte[]>> last = last(consumer, partition, from, end, whenHeldUp);
                if (last.isPresent()) {
                    byte[] value = Objects.requireNonNullElse(last.get().value(), new byte[0]);
                    return new Kept(last.get().offset(), KeptPosition.parse(value, topic));
                }
                if (from == first) {
                    if (first > 0) {
                        throw expired();
                    }
                    return new Kept(-1, KeptPosition.none());
                }
            }
        } catch (KafkaException e) {
            throw KafkaFailures.of("reading " + topic, e);
        }
    }

    /** Compaction does not advance the start offset, so only deletion leaves a topic without a position that starts above 0. */
    private EngineException expired() {
        return new EngineException(
                ErrorCode.INPUT_UNREADABLE,
                "Kafka has deleted the position that was stored in " + topic
                        + ", so it is unknown which records were already processed. Delete that topic and specify with"
                        + " from(...) where to resume. If an administrator creates the topic, it must be compacted: "
                        + PositionTopicSetup.compactionCommand(topic));
    }

    /** Returns the end offset, including uncommitted records. */
    private long end(TopicPartition partition, Admin admin) {
        return onceKnown(() -> admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition)
                        .get())
                .offset();
    }

    /** Retries while a broker does not know the topic: a new topic reaches the brokers one by one. */
    private <T> T onceKnown(KafkaFailures.Call<T> question) {
        long since = System.nanoTime();
        return KafkaFailures.asking("reading " + topic, () -> {
            while (true) {
                try {
                    return question.run();
                } catch (ExecutionException e) {
                    boolean isNew = e.getCause() instanceof UnknownTopicOrPartitionException
                            && System.nanoTime() - since < TIMEOUT.toNanos();
                    if (!isNew) {
                        throw e;
                    }
                    Thread.sleep(POLL.toMillis());
                }
            }
        });
    }

    private Optional<ConsumerRecord<byte[], byte[]>> last(
            Consumer<byte[], byte[]> consumer, TopicPartition partition, long from, long end, Runnable whenHeldUp) {
        Optional<ConsumerRecord<byte[], byte[]>> last = Optional.empty();
        consumer.seek(partition, from);
        long since = System.nanoTime();
        int ended = 0;
        for (long at = from; at < end; ) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                last = Optional.of(record);
            }
            long now = consumer.position(partition);
            if (now > at) {
                since = System.nanoTime();
            } else if (System.nanoTime() - since > PATIENCE.toNanos()) {
                if (ended++ == MOST_ENDED) {
                    throw TransactionEnd.leftOpen(partition, now);
                }
                whenHeldUp.run();
                since = System.nanoTime();
            }
            at = now;
        }
        return last;
    }

    private KafkaTransaction openTransaction(Admin admin) {
        return KafkaTransaction.open(settings, admin, topic, TIMEOUT, Set.of(topic));
    }

    /**
     * Stores a new position.
     *
     * @param before the {@link Kept#offset} that it follows
     * @return its own offset
     * @throws EngineException if another run has advanced the position first
     */
    long replace(long before, KeptPosition next) {
        try (Admin admin = settings.admin();
                KafkaTransaction transaction = openTransaction(admin)) {
            requireUnchanged(admin, before);
            transaction.begin();
            Future<RecordMetadata> written = transaction.sendLast(recordOf(next.bytes()));
            transaction.commit();
            return KafkaFailures.asking("writing to " + topic, written::get).offset();
        }
    }

    /**
     * Rejects advancing from a position that is no longer the latest. Holds as long as the caller's transaction is
     * open.
     */
    private void requireUnchanged(Admin admin, long before) {
        if (readWithin(admin).offset() != before) {
            throw overtaken();
        }
    }

    /** Returns the failure of a run whose starting position is no longer the latest. */
    EngineException overtaken() {
        return new EngineException(
                ErrorCode.OUTPUT_NOT_WRITABLE,
                "another run has continued from the same position, which is stored in " + topic
                        + ": this run wrote no rows; start it again. If the program has two readers with this name,"
                        + " give each its own");
    }

    /** Fails if the producer would reject the position as too large. */
    void requireFits(KeptPosition position) {
        long limit = settings.find(ProducerConfig.MAX_REQUEST_SIZE_CONFIG)
                .map(String::strip)
                .filter(bytes -> bytes.matches("\\d{1,10}"))
                .map(Long::parseLong)
                .orElse(DEFAULT_MAX_REQUEST_BYTES);
        int bytes = position.bytes().length + RECORD_OVERHEAD_BYTES;
        if (bytes > limit) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the position for " + topic + " needs " + bytes + " bytes, and max.request.size allows " + limit
                            + ": read fewer partitions under one name, or raise that setting and the topic's"
                            + " max.message.bytes");
        }
    }

    ProducerRecord<byte[], byte[]> recordOf(byte[] position) {
        return new ProducerRecord<>(topic, 0, KEY, position);
    }
}
