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
 * The topic in which the position of a name is kept: its last record counts. Offsets of consumer groups would be gone after a week
 * without a run. Whoever writes does so in a transaction of the topic's name, and only if nobody has written since: so of several
 * runs from one position one can move on. Immutable.
 */
record PositionTopic(ClientSettings settings, String topic) implements Serializable {

    private static final String PREFIX = "evenkeel-position-";
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]{1,200}");
    private static final byte[] KEY = "position".getBytes(StandardCharsets.US_ASCII);

    /** How long a transaction may be open that writes here, before it is ended: its commit comes right behind. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** What is open when so many were ended is no program's. */
    private static final int MOST_ENDED = 12;

    private static final long DEFAULT_MAX_REQUEST_BYTES = 1 << 20;

    /** For the batch header, the key and the URI of an output directory. */
    private static final int RECORD_OVERHEAD_BYTES = 1 << 10;

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /**
     * What is kept.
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

    /** Whether the topic of this name is the engine's own. */
    static boolean isOne(String topic) {
        return topic.startsWith(PREFIX);
    }

    /** Makes the topic where it is not there yet. */
    void prepare(Admin admin) {
        if (new PositionTopicSetup(admin, topic).createIfMissing()) {
            onceKnown(() -> admin.describeTopics(List.of(topic)).allTopicNames().get());
        }
    }

    /** What is kept; a transaction that is just being committed is waited for, and that of a program that has died is ended. */
    Kept read() {
        try (Admin admin = settings.admin()) {
            return read(admin);
        }
    }

    /** The same by a connection that there is. */
    Kept read(Admin admin) {
        return read(admin, () -> openTransaction(admin).close());
    }

    /** The same for whoever has opened the transaction that writes here: it has ended all others, and another one would end it. */
    Kept readWithin(Admin admin) {
        return read(admin, () -> TransactionEnd.settle(admin, topic, Set.of(topic)));
    }

    /**
     * The same.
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

    /** With what is not committed yet. */
    private long end(TopicPartition partition, Admin admin) {
        return onceKnown(() -> admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition)
                        .get())
                .offset();
    }

    /** Asks again while a broker has not heard of the topic: it may be new, and they hear of it one after the other. */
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
     * Keeps another position.
     *
     * @param before the {@link Kept#offset} that it follows
     * @return its own
     * @throws EngineException if somebody else was faster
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

    /** Refuses to move on from a position that is not the last any more. Holds as long as the caller's transaction is open. */
    private void requireUnchanged(Admin admin, long before) {
        if (readWithin(admin).offset() != before) {
            throw overtaken();
        }
    }

    /** The failure of a run whose starting position is no longer the latest. */
    EngineException overtaken() {
        return new EngineException(
                ErrorCode.OUTPUT_NOT_WRITABLE,
                "another run has continued from the same position, which is stored in " + topic
                        + ": this one has written nothing; start it again. If the program has two readers with this name,"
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
